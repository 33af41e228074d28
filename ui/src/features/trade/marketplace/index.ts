// Declares the feature for listings, tenders, certificates and reviews.

import { IconBuildingStore } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";
import { buyerForms } from "../buyers/buyerForms";
import { forms } from "./forms";
import { BackedClaims, ListPrice, PicturedName, RatingAndFlags } from "./ListingCells";

const MarketPage = lazyComponent(async () => (await import("./Page")).MarketPage);
const MarketDetail = lazyComponent(async () => (await import("./Detail")).MarketDetail);

export const marketplace = {
  pages: { market: ({ id }) => createElement(MarketPage, { tab: id }) },
  details: { listing: MarketDetail, certificate: MarketDetail, review: MarketDetail, tender: MarketDetail },
  forms: [...forms, ...buyerForms],
  nav: { name: "market", path: ["market"], icon: IconBuildingStore },
  tabs: [{ key: "certificates", labelKey: "tables.certificates", href: routeUrl(["market", "certificates"]) }],
  parts: { BackedClaims, ListPrice, PicturedName, RatingAndFlags },
} satisfies Feature;
