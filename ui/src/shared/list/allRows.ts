// Loads every row of a list, for a screen that chooses among them by what the core cannot filter.

import { useQuery } from "@tanstack/react-query";
import type { ListQuery, Row } from "../../api/generated";
import { call } from "../../api/host";

const PAGE_ROWS = 500;

async function allRows(query: ListQuery): Promise<Row[]> {
  const rows: Row[] = [];
  for (;;) {
    const page = await call({ call: "list", ...query, offset: rows.length, limit: PAGE_ROWS });
    rows.push(...page.rows);
    if (page.rows.length < PAGE_ROWS || rows.length >= page.total) return rows;
  }
}

export function useAllRows(query: ListQuery, enabled: boolean): Row[] | undefined {
  return useQuery({ queryKey: ["list", "all", query], queryFn: () => allRows(query), enabled }).data;
}
