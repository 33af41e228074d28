// Declares the feature for the import of spreadsheets and EPCIS files.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/feature";
import { routeUrl } from "../../../shared/route";

const ImportPage = lazyComponent(async () => (await import("./Page")).ImportPage);
const StatusPage = lazyComponent(async () => (await import("./StatusPage")).StatusPage);

export const fileImport = {
  pages: { import: () => createElement(ImportPage), status: () => createElement(StatusPage) },
  commands: (session) =>
    session.locked
      ? []
      : [{ key: "import", labelKey: "search.import", href: routeUrl(["import"]), synonymKeys: ["search.also.import"] }],
} satisfies Feature;
