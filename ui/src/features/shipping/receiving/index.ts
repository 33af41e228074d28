// Declares the feature for scan mode, which looks up labels, and receives or repacks the packages of a shipment.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { heldText } from "../../../shared/navigation/heldText";
import { routeUrl } from "../../../shared/navigation/route";

const ScanPage = lazyComponent(async () => (await import("./Page")).ScanPage);
const CountPage = lazyComponent(async () => (await import("./CountPage")).CountPage);
const RecountPage = lazyComponent(async () => (await import("./RecountPage")).RecountPage);
const ResumeCount = lazyComponent(async () => (await import("./CountPage")).ResumeCount);

export const scan = {
  pages: {
    scan({ query, settings: { sounds } }) {
      const shipment = query.get("shipment");
      const initialCode = heldText(query) ?? query.get("code");
      const key = query.toString();
      return shipment
        ? createElement(CountPage, { key, of: { shipment, repack: query.has("repack") }, sounds })
        : createElement(ScanPage, { key, initialCode, sounds });
    },
  },
  forms: [
    // The core stores counts as drafts of these kinds.
    ...["receipt", "repacking"].map((kind) => ({ kind, fields: [], home: ["shipments"], Page: ResumeCount })),
    { kind: "recount", fields: [], home: ["shipments"], Page: RecountPage },
  ],
  correction: ({ payload, private: sealed }) =>
    payload.kind === "logistics.annotated.1" && sealed?.receipt ? { parts: ["form", "recount"] } : undefined,
  commands(_session, { parts }) {
    const shipment = parts[0] === "subject" && parts[1]?.startsWith("shipment:") ? parts[1] : null;
    return [
      { key: "scan", labelKey: "search.count", href: routeUrl(["scan"], { shipment }), synonymKeys: ["scan.title"] },
    ];
  },
} satisfies Feature;
