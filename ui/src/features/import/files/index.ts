// Declares the feature for the import of spreadsheets and EPCIS files.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";

const ImportPage = lazyComponent(async () => (await import("./Page")).ImportPage);
const ReadingsPage = lazyComponent(async () => (await import("../readings/Page")).ReadingsPage);
const StatusPage = lazyComponent(async () => (await import("./StatusPage")).StatusPage);
const UndoPage = lazyComponent(async () => (await import("./UndoPage")).UndoPage);

export const fileImport = {
  pages: {
    import: () => createElement(ImportPage),
    "import/readings": ({ query }) => createElement(ReadingsPage, { onlyNew: query.has("new") }),
    "import/undo": ({ query }) => createElement(UndoPage, { key: query.get("id"), id: Number(query.get("id")) }),
    status: () => createElement(StatusPage),
  },
  commands: (session) =>
    session.locked
      ? []
      : [{ key: "import", labelKey: "search.import", href: routeUrl(["import"]), synonymKeys: ["search.also.import"] }],
} satisfies Feature;
