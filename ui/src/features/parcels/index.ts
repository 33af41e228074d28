// Declares the feature for consumers' orders and their shops.

import { IconPackage } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../shared/navigation/feature";
import { routeUrl } from "../../shared/navigation/route";

const ParcelsPage = lazyComponent(async () => (await import("./orders/Page")).ParcelsPage);
const ShopsPage = lazyComponent(async () => (await import("./orders/Shops")).ShopsPage);
const UnknownLotsPage = lazyComponent(async () => (await import("./unknown-lots/Page")).UnknownLotsPage);
const ParcelDetail = lazyComponent(async () => (await import("./orders/Detail")).ParcelDetail);
const CustomsList = lazyComponent(async () => (await import("./declare/CustomsList")).CustomsList);

export const parcels = {
  pages: {
    parcels: ({ query }) => createElement(ParcelsPage, { key: query.get("held") }),
    "parcels/lots": () => createElement(UnknownLotsPage),
    "parcels/shops": () => createElement(ShopsPage),
  },
  nav: { name: "parcels", path: ["parcels"], icon: IconPackage },
  tabs: [{ key: "shops", labelKey: "parcels.shops.title", href: routeUrl(["parcels", "shops"]) }],
  parts: { ConsumerOrderPage: ParcelDetail, ParcelCustomsList: CustomsList },
} satisfies Feature;
