// Every call that returns the direct exchange page names pages, or it would list all pending and rejected records.

import type { ExchangePages } from "../../api/generated";

export const EXCHANGE_PAGE_SIZE = 50;
export const FIRST_PAGES: ExchangePages = { waiting: 0, aside: 0 };
