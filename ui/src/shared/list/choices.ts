// What the user has chosen in a list. Text, chip, period, train and customer are in the URL, so that a link or a saved
// form can open a filtered list.

import { useDebouncedValue, useSessionStorage } from "@mantine/hooks";
import { useCallback, useEffect, useState } from "react";
import type { ListFilter, ListPeriod, ListQuery, OfferFilter, Table as TableName } from "../../api/generated";
import { ascending, descending, type Sort } from "../../components/Table";
import { heldText, holdText } from "../navigation/heldText";
import { replaceRoute, setQueryParameter, useRoute } from "../navigation/route";
import { useHasShops } from "../session/shops";
import { periodOf } from "./ListTools";

export interface RowFilter {
  our_stock?: boolean;
  by?: string;
  offers?: OfferFilter;
}

export interface ListScope {
  table: TableName;
  path: string[];
  /** The status chips, the most needed first. The first is the default. */
  chips: readonly string[];
  /** An additional row filter, whose controls go in `tools`. */
  only?: RowFilter;
  /** The column by which those chips sort, ascending, that have an order of their own. */
  chipSorts?: Record<string, string>;
  /** Whether a text or period looks in all rows, unless the user has chosen a chip. Pasted numbers always do. */
  searchesAll?: boolean;
}

interface UrlChoices {
  text?: string;
  chip?: string;
  period?: ListPeriod;
  conveyance?: string;
  run?: string;
  party?: string;
  open?: string;
}

/** Stands in the URL for the run without a date, which is an empty text in a query. */
const UNDATED_RUN = "none";
const NO_NUMBERS: string[] = [];
/** Columns that show more than the row's field of their name, with the key that sorts by what they show. */
const RENAMED_SORTS: Partial<Record<TableName, { column: string; key: string }>> = {
  shipments: { column: "status", key: "working_status" },
  orders: { column: "due", key: "delivery_by" },
};

/** How each list opens: master data by name or number, documents with the newest first. Others sort by number, descending. */
const DEFAULT_SORTS: Partial<Record<TableName, Sort>> = {
  products: ascending("number"),
  parties: ascending("name"),
  listings: ascending("name"),
  lots: descending("date"),
  orders: descending("date"),
  invoices: descending("date"),
  // These have no date of their own, and a new one ends last.
  certificates: descending("due"),
  tenders: descending("due"),
  guarantees: descending("due"),
  finance: descending("due"),
  // These wait for an answer, and show when the last one came.
  filings: descending("at"),
  inquiries: descending("at"),
  disputes: descending("at"),
};

function readUrl(query: URLSearchParams): UrlChoices {
  const [chip, conveyance, run, party] = ["chip", "conveyance", "run", "party"].map(
    (key) => query.get(key) ?? undefined,
  );
  return { chip, period: periodOf(query), conveyance, run: run === UNDATED_RUN ? "" : run, party };
}

export type ListChoices = ReturnType<typeof useListChoices>;

/** The search text. In a shop's list of orders it may name a consumer, and the URL holds only a key for it. */
function useSearchText(table: TableName) {
  const route = useRoute();
  const isPersonal = useHasShops() && table === "orders";
  const [text, setText] = useState(heldText(route.query) ?? route.query.get("text") ?? "");
  const [debouncedText] = useDebouncedValue(text, 150);
  const textParameters = useCallback(
    (typed: string) => (isPersonal && typed ? { text: "", held: holdText(typed) } : { text: typed, held: "" }),
    [isPersonal],
  );
  useEffect(() => {
    for (const [name, value] of Object.entries(textParameters(debouncedText))) setQueryParameter(name, value);
  }, [debouncedText, textParameters]);
  // The palette may link to the list that is open.
  const linkedText = route.query.get("text");
  const [seenText, setSeenText] = useState(linkedText);
  if (linkedText !== seenText) {
    setSeenText(linkedText);
    if (linkedText && linkedText !== debouncedText) setText(linkedText);
  }
  return { text, setText, debouncedText, textParameters };
}

export function useListChoices(scope: ListScope) {
  const route = useRoute();
  const { text, setText, debouncedText, textParameters } = useSearchText(scope.table);
  const [chosenSort, setSort] = useState<Sort>();
  const [restored, setRestored] = useState(0);
  // Kept for the session, so that a pasted list survives opening a row and coming back.
  const [numbers, setNumbers] = useSessionStorage<string[]>({
    key: `sealroad-numbers-${scope.table}`,
    defaultValue: NO_NUMBERS,
    getInitialValueInEffect: false,
  });
  const url = readUrl(route.query);
  const isSearch = numbers.length > 0 || (scope.searchesAll && (debouncedText.trim() !== "" || url.period));
  const defaultChip = isSearch ? "all" : (scope.chips[0] ?? "all");
  const renamed = RENAMED_SORTS[scope.table];
  const chipSort = scope.chipSorts?.[url.chip ?? defaultChip];
  const sort = chosenSort ?? (chipSort ? ascending(chipSort) : (DEFAULT_SORTS[scope.table] ?? descending("number")));
  const { conveyance, run, party } = url;
  const filter: ListFilter = { conveyance, run, party, numbers: numbers.length > 0 ? numbers : undefined };
  const query: ListQuery = {
    table: scope.table,
    text: debouncedText,
    ...scope.only,
    // A view that an earlier version saved names a filter of the ledger's stage.
    chip: scope.chips.find((chip) => chip === `working-${url.chip}`) ?? url.chip ?? defaultChip,
    sort: sort.key === renamed?.column ? renamed.key : sort.key,
    descending: sort.descending,
    period: url.period,
    filter: Object.values(filter).some((value) => value !== undefined) ? filter : undefined,
  };
  /** Changes the choices in the URL. The side panel closes unless `open` is given. */
  const show = (change: UrlChoices) => {
    const { period, ...next } = { ...url, text, ...change };
    replaceRoute(scope.path, {
      ...next,
      ...textParameters(next.text),
      ...period,
      run: next.run === "" ? UNDATED_RUN : next.run,
    });
  };
  const chooseChip = (chip: string) => show({ chip: chip === defaultChip ? undefined : chip });
  /** Replaces all choices. */
  const restore = (saved: ListQuery) => {
    const { conveyance, run, party, numbers } = saved.filter ?? {};
    setRestored(restored + 1);
    setText(saved.text);
    setSort({ key: saved.sort === renamed?.key ? renamed.column : saved.sort, descending: saved.descending });
    setNumbers(numbers ?? NO_NUMBERS);
    show({ text: saved.text, chip: saved.chip, period: saved.period, conveyance, run, party });
  };
  return {
    ...{ text, setText, sort, setSort, numbers, setNumbers, query, show, chooseChip, restore },
    /** Counts the restored views, after each of which the table reads its columns again. */
    restored,
    selected: route.query.get("open"),
    /** Whether a link asks for all rows to be selected. */
    selectsAll: route.query.get("select") === "all",
  };
}
