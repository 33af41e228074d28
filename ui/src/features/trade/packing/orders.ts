// Keeps the rows of the packing form in step with the orders that are chosen for the shipment.

import { useEffect } from "react";
import type { PackingDraft } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import type { GridRow } from "../../../shared/grid/block";
import { initialValues, ordersOf, type ShipValues } from "./values";

/** The rows once the orders are those of `chosen`, which has the open rows of each. */
export function rowsForOrders(values: ShipValues, proposal: PackingDraft, chosen: PackingDraft): GridRow[] {
  const before = values.rowOrders ?? proposal.orders;
  const after = chosen.orders;
  const packed = values.rows.filter((row) => proposal.packing && row.range?.trim());
  // Cartons that were packed for the wrong order go to the right one as they are.
  if (packed.length > 0 && !proposal.orders.some((number) => after.includes(number)))
    return packed.map((row) => ({ ...row, order: "" }));
  const named = (rows: GridRow[], [only, other]: string[]) =>
    rows.map((row) => ({ ...row, order: row.order || (row.product && !other && only) || "" }));
  const kept = named(values.rows, before).filter(({ order }) => !order || after.includes(order));
  const isAdded = (order: string) => !before.includes(order) && !(packed.length > 0 && before.length === 0);
  const added = named(initialValues(chosen).rows, after).filter(({ order }) => isAdded(order));
  return [...kept, ...added].map((row) => (after.length > 1 ? row : { ...row, order: "" }));
}

/** Marks follow the orders unless they were typed or are signed. */
function marksForOrders(values: ShipValues, proposal: PackingDraft, chosen: PackingDraft) {
  const isProposed = !proposal.packing && (values.marks ?? "") === (values.proposedMarks ?? proposal.input.marks ?? "");
  const marks = chosen.input.marks ?? "";
  return isProposed ? { marks, proposedMarks: marks } : {};
}

/** The proposal with the customer and goods of the chosen orders. */
export function useChosenOrders(proposal: PackingDraft, values: ShipValues, set: (values: ShipValues) => void) {
  const orders = [...(values.orders ?? [])].sort();
  const isChanged = orders.join() !== ordersOf(proposal.input).join();
  const enabled = orders.length > 0 && (isChanged || values.rowOrders !== undefined);
  const whole = useCall({ call: "packing-draft", subject: proposal.input.subject, orders }, { enabled });
  const open = useCall({ call: "packing-draft", subject: orders[0] ?? "", orders }, { enabled }).data;
  useEffect(() => {
    if (enabled && open && open.orders.join() !== (values.rowOrders ?? proposal.orders).join())
      set({
        ...values,
        ...marksForOrders(values, proposal, open),
        rows: rowsForOrders(values, proposal, open),
        rowOrders: open.orders,
      });
  });
  return (enabled && whole.data) || proposal;
}
