// Declares the feature for sanctions screening.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";
import { SanctionsHits, SanctionsWarnings } from "./SanctionsHits";

const SanctionsPage = lazyComponent(async () => (await import("./Sanctions")).SanctionsPage);

export const sanctions = {
  pages: { "parties/sanctions": () => createElement(SanctionsPage) },
  tabs: [{ key: "sanctions", labelKey: "sanctions.title", href: routeUrl(["parties", "sanctions"]) }],
  parts: { SanctionsHits, SanctionsWarnings },
} satisfies Feature;
