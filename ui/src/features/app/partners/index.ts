// Declares the list of companies and partners and the page of each, which show what all features know of a firm.

import { IconUsers } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";

const PartiesPage = lazyComponent(async () => (await import("./Page")).PartiesPage);
const PartyDetail = lazyComponent(async () => (await import("./Page")).PartyDetail);

export const partners = {
  pages: { parties: () => createElement(PartiesPage) },
  details: { party: PartyDetail, partner: PartyDetail },
  nav: { name: "parties", path: ["parties"], icon: IconUsers },
} satisfies Feature;
