// Declares the feature for status feeds: the watched folder and carriers' endpoints.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";

const FeedsPage = lazyComponent(async () => (await import("./Page")).FeedsPage);

export const feeds = { pages: { feeds: () => createElement(FeedsPage) } } satisfies Feature;
