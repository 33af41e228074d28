// Both sides of a firm's account: what is owed by currency and age, the payments, invoices and orders.

import { useState } from "react";
import type {
  CustomerAccount,
  CustomerBalance,
  CustomerOrder,
  CustomerPayment,
  PaymentHabit,
} from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { ButtonRow, Facts, Hint, Link, Section, Subline, TableHead, Warning } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { subjectUrl } from "../../../shared/navigation/route";
import { RowStates } from "../../../shared/subject/State";
import { ageLabels, CorrectPaymentButton, MoneyButton, netBalance, PaymentNotes } from "../../trade/billing/Money";
import { RejectedNotice } from "../../trade/billing/RejectedNotice";
import { amountText, BillTable, InvoiceTable } from "../../trade/billing/Tables";
import { AccountConflicts, SupplierInvoices } from "../../trade/payables/Payables";
import { StatementButton } from "./Statement";

export const PAGE_SIZE = 25;
const LISTS = ["payments", "invoices", "orders"] as const;

function Balances({
  balances,
  credits,
  isSupplier,
}: Pick<CustomerAccount, "balances" | "credits"> & { isSupplier?: boolean }) {
  const { t, f } = useLocale();
  const credit = ({ currency }: CustomerBalance) => credits?.[currency] ?? 0;
  const row = (label: string, amountOf: (balance: CustomerBalance) => number, className?: string) =>
    (amountOf === netBalance || balances.some(amountOf)) && (
      <tr key={label}>
        <th scope="row">{label}</th>
        {balances.map((balance) => (
          <td key={balance.currency}>
            <span className={amountOf(balance) ? className : undefined}>
              {amountText(f, amountOf(balance), balance.currency)}
            </span>
          </td>
        ))}
      </tr>
    );
  return (
    <BillTable
      label={t(isSupplier ? "account.balances.supplier" : "billing.balance")}
      id={isSupplier ? "supplier-balance" : "customer-balance"}
    >
      <tbody>
        <tr>
          <th scope="row">
            <strong>{t("billing.open")}</strong>
          </th>
          {balances.map(({ currency, open }) => (
            <td key={currency}>
              <strong>{f.money({ amount: open, currency })}</strong>
            </td>
          ))}
        </tr>
        {ageLabels(t).map((label, n) =>
          row(
            label,
            (balance) => (balance.ageing[n] ?? 0) + (n ? 0 : credit(balance)),
            n > 0 ? "sr-late-text" : undefined,
          ),
        )}
        {row(t("account.in-credit"), (balance) => 0 - credit(balance))}
        {row(t("billing.deposits-held"), (balance) => 0 - balance.deposits)}
        {row(
          t(isSupplier ? "account.supplier.on-account" : "account.on-account"),
          (balance) => 0 - (balance.on_account ?? 0),
        )}
        {balances.some((balance) => netBalance(balance) !== balance.open) && row(t("account.balance"), netBalance)}
        {row(t("billing.uninvoiced"), (balance) => balance.uninvoiced)}
      </tbody>
    </BillTable>
  );
}

function PaidItem({ payment: { subject, number }, isSupplier }: { payment: CustomerPayment; isSupplier: boolean }) {
  const { t } = useLocale();
  if (isSupplier) return number || t("account.supplier.on-account");
  if (/^part(y|ner):/.test(subject)) return t("account.on-account");
  return <Link href={subjectUrl(subject)}>{number}</Link>;
}

function Habit({ habit }: { habit: PaymentHabit }) {
  const { t, f } = useLocale();
  if (!habit.paid) return <Hint>{t("billing.never-paid")}</Hint>;
  const share = f.share(Math.round((habit.on_time * 100) / habit.paid) * 100);
  return (
    <Facts
      items={[
        [t("billing.on-time"), `${f.number(habit.on_time)} / ${f.number(habit.paid)} (${share})`],
        [t("billing.mean-late"), t("orders.days", { count: habit.mean_days_late })],
        [t("billing.most-late"), t("orders.days", { count: habit.most_days_late })],
      ]}
    />
  );
}

/** The sum that the bank statement shows. Some of its parts may be on another page of the list. */
function WholeTransfer({ payment }: { payment: string }) {
  const { t, f } = useLocale();
  const parts = useCall({ call: "supplier-payment", payment }, { fresh: true }).data ?? [];
  const sent = parts.map(({ line }) => line.transfer.foreign ?? line);
  const currency = sent[0]?.currency;
  if (!currency || sent.some((part) => part.currency !== currency)) return null;
  const amount = sent.reduce((sum, part) => sum + part.amount, 0);
  return <Subline>{t("payables.part-of", { amount: f.money({ amount, currency }) })}</Subline>;
}

/** Likewise for money from a customer. */
function WholeReceipt({ record }: { record: string }) {
  const { t, f } = useLocale();
  const whole = useCall({ call: "receipt-draft", input: { about: "" }, corrects: { record } }).data;
  return whole ? <Subline>{t("payables.part-of", { amount: f.money(whole) })}</Subline> : null;
}

/** With `supplier`, its subject, they are ours to that firm. */
function PaymentTable({ payments, supplier }: { payments: CustomerPayment[]; supplier?: string }) {
  const { t, f } = useLocale();
  const title = t(supplier ? "account.supplier.payments" : "orders.payments");
  const amounts = supplier ? [t("fields.amount")] : [t("billing.charges"), t("billing.received")];
  const row = (payment: CustomerPayment, n: number) => {
    const { subject, currency, line } = payment;
    const { record, transfer, amount } = line;
    const receipt = !supplier && !transfer.moved && !transfer.returned && transfer.receipt;
    const [first, second] = receipt ? payments.filter((other) => other.line.transfer.receipt === receipt) : [];
    const isDivided = !transfer.moved && payments.some((other) => other !== payment && other.line.record === record);
    return (
      <tr key={`${record} ${n}`}>
        <th scope="row">
          <PaidItem payment={payment} isSupplier={!!supplier} />{" "}
          {joinParts(/^order:[^\n]*$/.test(subject) && t("kinds.billing.deposit"), !supplier && transfer.reference)}
          {supplier && transfer.reference && <Subline>{transfer.reference}</Subline>}
          {supplier && isDivided && <WholeTransfer payment={record} />}
          {first && second && <WholeReceipt record={first.line.record} />}
          <PaymentNotes line={line} currency={currency} />
        </th>
        <td>{f.date(transfer.day)}</td>
        {!supplier && <td>{transfer.charges !== 0 && amountText(f, transfer.charges, currency)}</td>}
        <td>{f.money({ amount, currency })}</td>
        <td>
          {supplier ? <CorrectPaymentButton payment={record} supplier={supplier} /> : <CorrectButton record={record} />}
        </td>
      </tr>
    );
  };
  return (
    <BillTable label={title} id={supplier ? "supplier-payments" : "customer-payments"}>
      <TableHead columns={[title, t("billing.day"), ...amounts, null]} />
      <tbody>{payments.map(row)}</tbody>
    </BillTable>
  );
}

function OrderTable({ orders, isSupplier }: { orders: CustomerOrder[]; isSupplier?: boolean }) {
  const { t, f } = useLocale();
  const columns = isSupplier
    ? ["payables.purchase", "billing.total"]
    : ["types.order", "billing.total", "billing.invoiced"];
  return (
    <BillTable label={t("tables.orders")} id={isSupplier ? "supplier-purchases" : "customer-orders"}>
      <TableHead columns={columns.map((key) => t(key))} />
      <tbody>
        {orders.map(({ row, balance }) => (
          <tr key={row.subject}>
            <th scope="row">
              <Link href={subjectUrl(row.subject)}>{row.number}</Link> <RowStates row={row} brief />
            </th>
            <td>
              {balance && f.money({ amount: balance.ordered ?? balance.total, currency: balance.currency })}
              {balance?.ordered !== undefined && (
                <Subline>{f.pair(t("billing.repriced-total"), amountText(f, balance.total, balance.currency))}</Subline>
              )}
            </td>
            {!isSupplier && <td>{balance && amountText(f, balance.invoiced, balance.currency)}</td>}
          </tr>
        ))}
      </tbody>
    </BillTable>
  );
}

/** Shown for a party or partner to which we have sold or quoted, or whose money we hold. */
export function CustomerAccountSection({ subject }: { subject: string }) {
  const { t } = useLocale();
  const [offsets, setOffsets] = useState({ payments: 0, invoices: 0, orders: 0 });
  const pages = { payments_offset: offsets.payments, invoices_offset: offsets.invoices, orders_offset: offsets.orders };
  const account = useCall(
    { call: "customer-account", subject, limit: PAGE_SIZE, ...pages },
    { keepPrevious: true },
  ).data;
  if (!account || LISTS.every((list) => !account.totals[list])) return <RejectedNotice count={account?.rejected} />;
  const { balances, habit, invoices, orders, payments = [], totals } = account;
  const holdsMoney = balances.some((balance) => (balance.on_account ?? 0) > 0);
  // A list shrinks when records are rejected.
  const shrunk = LISTS.find((list) => offsets[list] > 0 && offsets[list] >= totals[list]);
  if (shrunk) setOffsets({ ...offsets, [shrunk]: 0 });
  const pager = (list: (typeof LISTS)[number]) => (
    <Pager
      offset={offsets[list]}
      size={PAGE_SIZE}
      total={totals[list]}
      onTurn={(offset) => setOffsets({ ...offsets, [list]: offset })}
    />
  );
  return (
    <Section title={t("billing.balance")} id="customer-account">
      <div className="sr-bill-stack">
        <ButtonRow>
          <MoneyButton form="receipt" about={subject} />
          {holdsMoney && <MoneyButton form="move" about={subject} label={t("account.allocate")} />}
          {holdsMoney && <MoneyButton form="refund" about={subject} />}
          <StatementButton customer={subject} />
        </ButtonRow>
        <RejectedNotice count={account.rejected} />
        {!!account.incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>}
        {balances.length > 0 && <Balances balances={balances} credits={account.credits} />}
        <Habit habit={habit} />
        {payments.length > 0 && <PaymentTable payments={payments} />}
        {pager("payments")}
        {invoices.length > 0 && <InvoiceTable invoices={invoices} />}
        {pager("invoices")}
        {orders.length > 0 && <OrderTable orders={orders} />}
        {pager("orders")}
      </div>
    </Section>
  );
}

/** Shown for a party or partner from which we have bought, or that we owe or have paid. */
export function SupplierAccountSection({ subject }: { subject: string }) {
  const { t } = useLocale();
  const [offset, setOffset] = useState(0);
  const [ordersOffset, setOrdersOffset] = useState(0);
  const side = "supplier";
  const request = { call: "customer-account", subject, side, limit: PAGE_SIZE, payments_offset: offset } as const;
  const account = useCall({ ...request, orders_offset: ordersOffset }, { keepPrevious: true }).data;
  if (!account || (!account.balances.length && LISTS.every((list) => !account.totals[list]))) return null;
  const { balances, payments = [], totals } = account;
  const holdsMoney = balances.some((balance) => (balance.on_account ?? 0) > 0);
  if (offset > 0 && offset >= totals.payments) setOffset(0);
  return (
    <Section title={t("account.supplier.title")} id="supplier-account">
      <div className="sr-bill-stack">
        <ButtonRow>
          <MoneyButton side={side} form="receipt" about={subject} />
          {holdsMoney && <MoneyButton side={side} form="move" about={subject} />}
          {(holdsMoney || account.credits) && <MoneyButton side={side} form="refund" about={subject} />}
          <StatementButton side={side} customer={subject} />
        </ButtonRow>
        {!!account.incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>}
        {balances.length > 0 && <Balances balances={balances} credits={account.credits} isSupplier />}
        {balances.length === 0 && !account.incomplete && <Hint>{t("account.nothing-open")}</Hint>}
        <SupplierInvoices supplier={subject} />
        {holdsMoney && <AccountConflicts supplier={subject} />}
        {payments.length > 0 && <PaymentTable payments={payments} supplier={subject} />}
        <Pager offset={offset} size={PAGE_SIZE} total={totals.payments} onTurn={setOffset} />
        {account.orders.length > 0 && <OrderTable orders={account.orders} isSupplier />}
        <Pager offset={ordersOffset} size={PAGE_SIZE} total={totals.orders} onTurn={setOrdersOffset} />
      </div>
    </Section>
  );
}
