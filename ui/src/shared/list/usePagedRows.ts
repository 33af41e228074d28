// Loads the visible rows of a list, and then their figures.

import { useQueries } from "@tanstack/react-query";
import { useCallback, useState } from "react";
import type { ListQuery, Rows, Table as TableName } from "../../api/generated";
import { poll } from "../../api/host";
import type { ListRow } from "./listColumns";

const PAGE_SIZE = 100;

/** The tables whose rows have a date, and where it applies amounts and references. */
export const TRADE_TABLES: readonly TableName[] = [
  "orders",
  "invoices",
  "shipments",
  "lots",
  "finance",
  "loans",
  "guarantees",
  "filings",
];

const FIGURE_TABLES: readonly TableName[] = ["orders", "products", "parties", "listings"];

/** The rows of each page, with all that is known of them so far. */
function useCompletedRows(table: TableName, pages: (Rows | undefined)[]): ListRow[][] {
  const figures = useQueries({
    queries: pages.map((page, position) => {
      const subjects = page?.rows.map((row) => row.subject) ?? [];
      return {
        // Pages that are still loading must not share a key.
        queryKey: ["list-figures", table, page ? subjects : position],
        queryFn: () => poll({ call: "list-figures", table, subjects }),
        enabled: FIGURE_TABLES.includes(table) && subjects.length > 0,
      };
    }),
  });
  return pages.map((page, position) =>
    (page?.rows ?? []).map((row, at) => ({
      ...row,
      trade: page?.trade?.[at],
      marks: page?.marks?.[at],
      figures: figures[position]?.data?.[at],
      figuresError: figures[position]?.error,
    })),
  );
}

export function usePagedRows(query: ListQuery) {
  const [pages, setPages] = useState<number[]>([0]);
  const trade = TRADE_TABLES.includes(query.table) || undefined;
  const pageRequest = (page: number) =>
    ({ call: "list", ...query, trade, offset: page * PAGE_SIZE, limit: PAGE_SIZE }) as const;
  const results = useQueries({
    queries: pages.map((page) => ({
      queryKey: ["list", pageRequest(page)],
      queryFn: () => poll(pageRequest(page)),
      placeholderData: (previous: Awaited<ReturnType<typeof poll<ReturnType<typeof pageRequest>>>> | undefined) =>
        previous,
    })),
  });
  const first = results[0];
  const rows = useCompletedRows(
    query.table,
    results.map((result) => result.data),
  );
  const rowAt = (index: number) => rows[pages.indexOf(Math.floor(index / PAGE_SIZE))]?.[index % PAGE_SIZE];
  const onRange = useCallback((from: number, to: number) => {
    const wanted: number[] = [0];
    for (let page = Math.floor(from / PAGE_SIZE); page <= Math.floor(to / PAGE_SIZE); page += 1)
      if (page > 0) wanted.push(page);
    setPages((previous) => (previous.join() === wanted.join() ? previous : wanted));
  }, []);
  return { first, rowAt, onRange, loaded: rows.flat() };
}
