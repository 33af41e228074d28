// Declares the feature for scan mode, which looks up labels and counts the packages of a shipment.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../shared/feature";
import { routeUrl } from "../../shared/route";

const ScanPage = lazyComponent(async () => (await import("./Page")).ScanPage);

export const scan = {
  pages: {
    scan: ({ query, settings }) =>
      createElement(ScanPage, {
        key: query.get("code") ?? "",
        initialCode: query.get("code"),
        shipment: query.get("shipment"),
        sounds: settings.sounds,
      }),
  },
  commands(_session, { parts }) {
    const shipment = parts[0] === "subject" && parts[1]?.startsWith("shipment:") ? parts[1] : null;
    return [
      { key: "scan", labelKey: "search.count", href: routeUrl(["scan"], { shipment }), synonymKeys: ["scan.title"] },
    ];
  },
} satisfies Feature;
