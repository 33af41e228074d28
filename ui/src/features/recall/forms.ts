// Form definitions for starting and ending a recall.

import type { Detail } from "../../api/generated";
import { REASON } from "../../shared/form/commonFields";
import { asStandalone, type Form } from "../../shared/form/spec";
import { lazyComponent } from "../../shared/navigation/feature";

function activeRecalls(detail: Detail) {
  const view = detail.view;
  const recalls = "recalls" in view ? view.recalls : [];
  return recalls.map((r) => ({
    id: r.record,
    kind: "supply-chain.recalled",
    note: r.reason.en ?? r.reason.zh ?? r.reason.de ?? "",
  }));
}

const recallForm: Form = {
  kind: "supply-chain.recalled",
  Page: lazyComponent(async () => (await import("./Form")).RecallFormPage),
  home: ["goods", "recalls"],
  fields: [
    { path: "about", type: "subjects", from: ["lots", "items", "products"] },
    { path: "hazard", type: "select", options: ["serious", "other", "quality"] },
    { path: "reason", type: "local", wide: true, abroad: true },
    { path: "instruction", type: "local", wide: true, abroad: true },
  ],
  start: (from) => ({ about: from.detail ? [from.detail.row.subject] : [] }),
};

const endRecallForm: Form = {
  kind: "supply-chain.recall-ended",
  home: ["goods", "recalls"],
  fields: [
    { path: "recall", type: "record", candidates: activeRecalls },
    { path: "about", type: "subjects", from: ["lots", "items", "products"] },
    REASON,
  ],
  start: (from) => ({
    about: from.detail ? [from.detail.row.subject] : [],
    recall: from.detail ? activeRecalls(from.detail)[0]?.id : undefined,
  }),
};

export const forms: Form[] = [asStandalone(recallForm), endRecallForm];
