// Declares the feature for declarations and the officer's worklist.

import { IconBuildingBank } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";
import { FilingWarning } from "../filings/OutdatedFiling";
import { forms } from "./forms";

const CustomsPage = lazyComponent(async () => (await import("./Page")).CustomsPage);
const CustomsDetail = lazyComponent(async () => (await import("./Detail")).CustomsDetail);
const ExportDraft = lazyComponent(async () => (await import("./Declare")).ExportDraft);

export const customs = {
  pages: { customs: ({ id }) => createElement(CustomsPage, { tab: id }) },
  details: { filing: CustomsDetail },
  forms: [...forms, { kind: "customs.export", home: ["customs"], fields: [], Page: ExportDraft }],
  correction: ({ payload: { kind } }) =>
    kind === "customs.filed.1" || kind === "customs.amended.1" ? { parts: ["form", "customs.amended"] } : undefined,
  nav: { name: "customs", path: ["customs"], icon: IconBuildingBank },
  tabs: [
    { key: "filings", labelKey: "tables.filings", href: routeUrl(["customs", "filings"]) },
    { key: "customs-rules", labelKey: "filings.rules.title", href: routeUrl(["customs", "rules"]) },
  ],
  commands: (session) =>
    session.locked
      ? []
      : [{ key: "declare", labelKey: "actions.customs.filed", href: routeUrl(["customs", "declare"]) }],
  parts: { FilingWarning },
} satisfies Feature;
