// Declares the feature for companies and business partners.

import { IconUsers } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { forms } from "./forms";

const PartiesPage = lazyComponent(async () => (await import("./Page")).PartiesPage);
const PartyDetail = lazyComponent(async () => (await import("./Page")).PartyDetail);
const ErasuresPage = lazyComponent(async () => (await import("../sealed/Erasures")).ErasuresPage);

export const parties = {
  pages: {
    parties: () => createElement(PartiesPage),
    "parties/erasures": () => createElement(ErasuresPage),
  },
  details: { party: PartyDetail, partner: PartyDetail },
  forms,
  correction: (entry) => (entry.payload.kind === "parties.partner-merged.1" ? null : undefined),
  nav: { name: "parties", path: ["parties"], icon: IconUsers },
} satisfies Feature;
