// The open invoices and orders of a customer or supplier, what each gets, and what becomes of the difference.

import { Checkbox, TextInput } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { Allocation, CashReceiptDraft, PayableItem, UserError } from "../../../api/generated";
import { Hint, SecondaryButton, TableHead } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { joinParts, useLocale } from "../../../shared/format/format";
import { moneyText } from "./inputs";
import {
  type ReceiptValues,
  shownMoney,
  type TypedAllocation,
  tick,
  tickedCredits,
  tickedItems,
  wantedSum,
} from "./receiptValues";
import { BillTable } from "./Tables";

export interface ReceiptProps {
  draft: CashReceiptDraft;
  typed: ReceiptValues;
  problems: UserError[];
  set(change: ReceiptValues): void;
}

const NO_REPORT = "none";

export const isSent = (draft: CashReceiptDraft): boolean => draft.side === "supplier";

function AllocationOptions(props: {
  allocation: Allocation;
  waives: boolean;
  isSent: boolean;
  mayWaive: boolean;
  edit(change: Partial<TypedAllocation>): void;
}) {
  const { t, f } = useLocale();
  const { item, amount, confirms } = props.allocation;
  const money = (sum: number) => f.money({ amount: sum, currency: item.currency });
  const reports = item.reports
    .filter((report) => !report.transfer.set_off)
    .map((report) => ({
      value: report.record,
      label: joinParts(money(report.amount), f.date(report.transfer.day)),
    }));
  return (
    <>
      {item.due && amount < item.open && (props.mayWaive || props.waives) && (
        <Checkbox
          size="xs"
          mt={8}
          ml={32}
          label={t(props.isSent ? "account.supplier.discount" : "billing.write-off", {
            amount: money(item.open - amount),
          })}
          checked={props.waives}
          onChange={(event) => props.edit({ write_off: event.currentTarget.checked })}
          data-testid={`waive-${item.number}`}
        />
      )}
      {reports.length > 0 && (
        <Select
          label={t("orders.reported")}
          data={[...reports, { value: NO_REPORT, label: t("billing.no-report") }]}
          value={confirms ?? NO_REPORT}
          onChange={(record) => record && props.edit({ confirms: record === NO_REPORT ? "" : record })}
          allowDeselect={false}
        />
      )}
    </>
  );
}

function ItemRow({
  item,
  movesFrom,
  draft,
  typed,
  problems,
  set,
}: ReceiptProps & { item: PayableItem; movesFrom?: string }) {
  const { t, f } = useLocale();
  const ticked = tickedItems(typed, draft);
  const at = ticked.findIndex(({ subject }) => subject === item.subject);
  const own = ticked[at];
  const allocation = draft.allocations.find((other) => other.item.subject === item.subject);
  const edit = (change: Partial<TypedAllocation>) =>
    set({ allocations: ticked.map((other) => (other === own ? { ...other, ...change } : other)) });
  const toggle = () =>
    set(own ? { allocations: ticked.filter((other) => other !== own) } : tick(typed, draft, item, movesFrom));
  const problem = problems.find(({ field }) => field === `allocations.${at}`);
  return (
    <tr>
      <th scope="row">
        <Checkbox
          label={joinParts(item.number, !item.due && t("kinds.billing.deposit"))}
          checked={!!own}
          onChange={toggle}
          data-testid={`pay-${item.number}`}
        />
        {own && allocation && (
          <AllocationOptions
            allocation={allocation}
            waives={!!own.write_off}
            isSent={isSent(draft)}
            mayWaive={draft.worth?.amount !== 0 && !(isSent(draft) && draft.source)}
            edit={edit}
          />
        )}
      </th>
      <td>{item.due && f.date(item.due)}</td>
      <td>{f.money({ amount: item.open, currency: item.currency })}</td>
      <td className="sr-allocated">
        {own && (
          <TextInput
            size="xs"
            aria-label={f.pair(t("account.allocated"), item.number)}
            inputMode="decimal"
            value={own.text ?? moneyText(allocation?.amount ?? 0, item.currency)}
            onChange={(event) => edit({ text: event.currentTarget.value })}
            error={problem && errorMessage(t, problem)}
            data-testid={`allocated-${item.number}`}
          />
        )}
      </td>
    </tr>
  );
}

/** Invoices by their due dates, and then orders. A row keeps its place when it is ticked. */
const sortKey = (item: PayableItem) => `${item.due ?? "9999"} ${item.number}`;

/** With `movesFrom`, no money is left, so a further tick takes the money of that item. */
export function ItemTable({ movesFrom, ...props }: ReceiptProps & { movesFrom?: PayableItem }) {
  const { t } = useLocale();
  const { allocations, others } = props.draft;
  const items = [...allocations.map(({ item }) => item), ...others].sort((a, b) =>
    sortKey(a).localeCompare(sortKey(b)),
  );
  // The core proposes credits only together with the items.
  const set = (change: ReceiptValues) => props.set({ ...change, credits: tickedCredits(props.typed, props.draft) });
  if (!items.length) return <Hint>{t("account.no-items")}</Hint>;
  return (
    <>
      <BillTable label={t("account.items")} id="receipt-items">
        <TableHead columns={[t("account.items"), t("billing.due"), t("billing.open"), t("account.allocated")]} />
        <tbody>
          {items.map((item) => (
            <ItemRow key={item.subject} {...props} set={set} item={item} movesFrom={movesFrom?.subject} />
          ))}
        </tbody>
      </BillTable>
      {movesFrom && others.length > 0 && <Hint>{t("account.tick-moves", { number: movesFrom.number })}</Hint>}
    </>
  );
}

/** A supplier's credit notes and overpaid invoices. */
export function Credits({ draft, typed, set }: ReceiptProps) {
  const { t, f } = useLocale();
  const ticked = tickedCredits(typed, draft) ?? [];
  const toggle = (id: string) =>
    set({ credits: ticked.includes(id) ? ticked.filter((other) => other !== id) : [...ticked, id] });
  return draft.credits?.map(({ item: { subject, number, open, currency }, is_chosen, uses }) => {
    const used = uses.reduce((sum, [, amount]) => sum + amount, 0);
    return (
      <Checkbox
        key={subject}
        label={t("account.supplier.use-credit", { number, amount: f.money({ amount: open, currency }) })}
        description={is_chosen && t("account.supplier.credit-used", { amount: f.money({ amount: used, currency }) })}
        checked={ticked.includes(subject)}
        onChange={() => toggle(subject)}
        data-testid={`deduct-${number}`}
      />
    );
  });
}

export function Difference({ draft, typed, set }: ReceiptProps) {
  const { t, f } = useLocale();
  const { currency, amount: value } = draft.worth ?? { currency: draft.currency, amount: draft.amount + draft.charges };
  const wanted = wantedSum(draft);
  const gap = wanted > 0 && value > 0 ? wanted - value : 0;
  const amount = f.money({ amount: Math.abs(gap), currency });
  const isDifference = typed.isDifference ?? draft.exchange_difference;
  const asCharges = () =>
    set({
      ...shownMoney(typed, draft),
      charges: moneyText(draft.charges + gap, currency),
      allocations: tickedItems(typed, draft),
    });
  const isWaived = draft.allocations.every(({ input, item, amount: paid }) => input.write_off || paid >= item.open);
  // A larger gap is a part payment.
  const isSmall = Math.abs(gap) * 10 <= wanted;
  return (
    <>
      {gap > 0 && !isDifference && !isWaived && (
        <Hint data-testid="payment-left">{t("orders.left-to-pay", { amount })}</Hint>
      )}
      {gap > 0 && isSmall && !draft.worth && !draft.source && !isSent(draft) && !isDifference && (
        <SecondaryButton onClick={asCharges} data-testid="as-charges">
          {t("account.as-charges", { amount })}
        </SecondaryButton>
      )}
      {gap !== 0 && ((isSmall && !isSent(draft)) || draft.worth || isDifference) && (
        <Checkbox
          label={t("account.as-difference", { amount })}
          checked={isDifference}
          onChange={(event) => set({ isDifference: event.currentTarget.checked })}
          data-testid="as-difference"
        />
      )}
      {draft.rest > 0 && (
        <strong role="status" data-testid="receipt-rest">
          {t(isSent(draft) ? "account.supplier.rest" : "account.rest", {
            amount: f.money({ amount: draft.rest, currency: draft.currency }),
          })}
        </strong>
      )}
    </>
  );
}
