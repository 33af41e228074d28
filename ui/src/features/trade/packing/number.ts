// Keeps the number of a new shipment the next one for its day of packing, unless one was typed.

import { type Dispatch, type SetStateAction, useEffect } from "react";
import { useCall } from "../../../api/hooks";
import { parseDate } from "../../../shared/form/dates";
import type { ShipValues } from "./values";

export function useProposedNumber(isNew: boolean, values: ShipValues, set: Dispatch<SetStateAction<ShipValues>>) {
  const opened = values.opened as ShipValues | undefined;
  const enabled = isNew && [values.proposedNumber, opened?.number].includes(values.number);
  const day = parseDate((values.at as { text?: string } | undefined)?.text ?? "")?.day;
  const query = useCall({ call: "number-series", series: "shipment", day }, { enabled, fresh: true });
  const next = enabled && !query.isFetching ? query.data?.next : undefined;
  useEffect(() => {
    if (next && next !== values.number) set((now) => ({ ...now, number: next, proposedNumber: next }));
  });
}
