// Declares the feature for blocks and single records.

import { IconLink } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { PrivateFieldValue } from "./PrivateFieldValue";
import { ReviewWarnings } from "./ReviewWarnings";

const LedgerPage = lazyComponent(async () => (await import("./Page")).LedgerPage);
const RecordPage = lazyComponent(async () => (await import("./RecordPage")).RecordPage);

export const ledger = {
  pages: { ledger: () => createElement(LedgerPage), record: ({ id }) => createElement(RecordPage, { key: id, id }) },
  nav: { name: "ledger", path: ["ledger"], icon: IconLink },
  parts: { PrivateFieldValue, ReviewWarnings },
} satisfies Feature;
