// Adds returns and erasure to an order's page, and the retention period to the list.

import type { ParcelExtension } from "../extensions";
import { Retention } from "./Erasure";
import { Returns } from "./Returns";

export const extension: ParcelExtension = { rank: 60, OrderSection: Returns, ListActions: Retention };
