// Declares the feature for asking other firms to agree to a correction, and for answering them.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";

const AskPage = lazyComponent(async () => (await import("./AskPage")).AskPage);
const RequestPage = lazyComponent(async () => (await import("./RequestPage")).RequestPage);

export const consent = {
  pages: {
    "ask-consent": ({ id, query }) =>
      createElement(AskPage, { key: id, record: id, reason: query.get("reason") ?? "" }),
    consent: ({ id }) => createElement(RequestPage, { key: id, request: id }),
  },
} satisfies Feature;
