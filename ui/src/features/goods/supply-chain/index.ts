// Declares the feature for products, lots, serialised items and EPCIS events.

import { IconBox } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/feature";
import { forms } from "./forms";

const GoodsPage = lazyComponent(async () => (await import("./Page")).GoodsPage);
const GoodsDetail = lazyComponent(async () => (await import("./Detail")).GoodsDetail);
const EpcPage = lazyComponent(async () => (await import("../events/Events")).EpcPage);
const EventDetail = lazyComponent(async () => (await import("../events/EventDetail")).EventDetail);

export const supplyChain = {
  pages: {
    epc: ({ id }) => createElement(EpcPage, { id, key: id }),
    goods: ({ id }) => createElement(GoodsPage, { tab: id }),
  },
  details: { product: GoodsDetail, lot: GoodsDetail, item: GoodsDetail, disclosed: GoodsDetail, event: EventDetail },
  forms,
  nav: { name: "goods", path: ["goods", "lots"], icon: IconBox, subpages: ["recall"] },
} satisfies Feature;
