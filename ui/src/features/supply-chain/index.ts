// Declares the feature for products, lots, serialised items and EPCIS events.

import { IconBox } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../shared/feature";
import { forms } from "./forms";

const GoodsPage = lazyComponent(async () => (await import("./Page")).GoodsPage);
const GoodsDetail = lazyComponent(async () => (await import("./Detail")).GoodsDetail);
const RecallCasePage = lazyComponent(async () => (await import("./recall/Page")).RecallCasePage);
const EpcPage = lazyComponent(async () => (await import("./Events")).EpcPage);
const EventDetail = lazyComponent(async () => (await import("./EventDetail")).EventDetail);

export const supplyChain = {
  pages: {
    recall: ({ id }) => createElement(RecallCasePage, { key: id, id }),
    epc: ({ id }) => createElement(EpcPage, { id, key: id }),
    goods: ({ id }) => createElement(GoodsPage, { tab: id }),
  },
  details: { product: GoodsDetail, lot: GoodsDetail, item: GoodsDetail, disclosed: GoodsDetail, event: EventDetail },
  forms,
  nav: { name: "goods", path: ["goods", "lots"], icon: IconBox, subpages: ["recall"] },
} satisfies Feature;
