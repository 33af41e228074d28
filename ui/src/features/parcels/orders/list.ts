// The state of the list of parcels: its filter, which is in the URL, its visible rows and its selection.

import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useCallback, useState } from "react";
import type { ParcelFilter, ParcelStage } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { call } from "../../../api/host";
import { periodOf } from "../../../shared/list/ListTools";
import { heldText } from "../../../shared/navigation/heldText";
import { replaceRoute, useRoute } from "../../../shared/navigation/route";

/** Two blocks are loaded, since the visible rows may span them. */
const BLOCK_ROWS = 100;
const NONE: ReadonlySet<string> = new Set();

export function useParcelFilter() {
  const { query } = useRoute();
  const url: Record<string, string | undefined> = Object.fromEntries(query);
  const { status, undeclared, shop, day } = url;
  // A name stays out of the URL, which a browser's history keeps.
  const [typed, setTyped] = useState(heldText(query) ?? "");
  const [text] = useDebouncedValue(typed.trim() || undefined, 150);
  const [sort, setSort] = useState({ key: "date", descending: true });
  const period = periodOf(query);
  const stage = url.stage ?? (text || status || undeclared || day || period ? "all" : "to-ship");
  const filter: ParcelFilter = {
    ...{ status, undeclared, shop, day, period, text, sort: sort.key, descending: sort.descending },
    stage: stage === "all" ? undefined : (stage as ParcelStage),
  };
  const show = (change: typeof url) => replaceRoute(["parcels"], { ...url, open: undefined, ...change });
  return { filter, show, typed, setTyped, sort, setSort, open: url.open ?? null };
}

export type ParcelChoices = ReturnType<typeof useParcelFilter>;

export function useParcelRows(filter: ParcelFilter) {
  const [offset, setOffset] = useState(0);
  const request = { call: "parcels-list", filter, offset, limit: 2 * BLOCK_ROWS } as const;
  const page = useQuery({
    queryKey: [request.call, request, offset],
    queryFn: async () => ({ ...(await call(request)), offset }),
    placeholderData: keepPreviousData,
  });
  const onRange = useCallback((first: number) => setOffset(first - (first % BLOCK_ROWS)), []);
  return { page, onRange, rowAt: (index: number) => page.data?.rows[index - page.data.offset] };
}

/** It outlasts an action, so that shipped orders can be printed although they have left the list. The next tick begins anew. */
export function useParcelSelection(filter: ParcelFilter) {
  const scope = JSON.stringify({ ...filter, sort: undefined, descending: undefined });
  const [state, setState] = useState({ scope, ticked: NONE, isUsed: false });
  const clear = () => setState({ scope, ticked: NONE, isUsed: false });
  if (state.scope !== scope) clear();
  const tick = (orders: string[], on: boolean) =>
    setState((before) => {
      if (before.scope !== scope) return before;
      const ticked = new Set(before.isUsed && on ? NONE : before.ticked);
      for (const order of orders) on ? ticked.add(order) : ticked.delete(order);
      return { scope, ticked, isUsed: before.isUsed && !on };
    });
  const select = useCallMutation<"parcels-select">();
  const tickRange = (first: number, count: number, on: boolean) =>
    select.mutate(
      { call: "parcels-select", filter },
      { onSuccess: (all) => tick(all.slice(first, first + count), on) },
    );
  return {
    ...{ ticked: state.ticked, error: select.error, tick, tickRange, clear },
    tickAll: () => tickRange(0, Number.POSITIVE_INFINITY, true),
    markUsed: () => setState((before) => ({ ...before, isUsed: true })),
  };
}
