// Declares the feature for recalls.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../shared/navigation/feature";
import { forms } from "./forms";

const RecallCasePage = lazyComponent(async () => (await import("./Page")).RecallCasePage);
const RecallsPage = lazyComponent(async () => (await import("./ListPage")).RecallsPage);

export const recall = {
  pages: {
    recall: ({ id }) => createElement(RecallCasePage, { key: id, id }),
    "goods/recalls": () => createElement(RecallsPage),
  },
  forms,
} satisfies Feature;
