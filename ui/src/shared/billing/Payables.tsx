// The table of suppliers' invoices, whichever way they came, and the unpaid ones on a supplier's page.

import { type ReactNode, useState } from "react";
import type { Payable, SupplierAdvance } from "../../api/generated";
import { useCall, useRefreshingMutation } from "../../api/hooks";
import { Banner, Hint, Link, SecondaryButton, Subline, TableHead } from "../../components/Blocks";
import { ErrorBanner } from "../errors/CallStatus";
import { daysFromToday, useLocale } from "../format/format";
import { Pager } from "../list/Pager";
import { routeUrl, subjectUrl } from "../navigation/route";
import { WhenUnlocked } from "../session/Unlock";
import { StateChip } from "../subject/State";
import { MoneyButton } from "./Money";
import { BillTable } from "./Tables";

export const PAYABLES_PAGE_SIZE = 25;

/** A member's invoice is a subject with a page of its own. */
export const payableUrl = ({ number, subject }: Pick<Payable, "number" | "subject">) =>
  subject.startsWith("invoice:") ? subjectUrl(subject) : routeUrl(["orders", "supplier-invoice"], { subject, number });

function stateOf({ is_incomplete, is_cancelled, open, paid, due }: Payable): string {
  if (is_incomplete) return "unreadable";
  if (open < 0) return "in-credit";
  if (is_cancelled) return "cancelled";
  if (open === 0) return "settled";
  if (daysFromToday(`${due}T12:00`) < 0) return "late";
  return paid > 0 ? "part-paid" : "unpaid";
}

export const PayableState = ({ invoice }: { invoice: Payable }) => (
  <StateChip state={stateOf(invoice)} subjectType="invoice" />
);

export const PayButton = ({ invoice }: { invoice: Payable }) => (
  <MoneyButton side="supplier" form="receipt" about={invoice.subject} item={invoice.id} />
);

export const PurchaseLinks = ({ invoice }: { invoice: Payable }) =>
  invoice.shares.map(({ order, number }) => (
    <div key={order}>
      <Link href={subjectUrl(order)}>{number}</Link>
    </div>
  ));

/** Asks about what two computers have entered while they were apart. */
export function ConflictNotice({ item }: { item: Payable | SupplierAdvance }) {
  const { t } = useLocale();
  const { mutate, isPending, error } = useRefreshingMutation<"supplier-lines-confirm">();
  if (!item.has_conflict) return null;
  return (
    <Banner tone="late" id="supplier-conflict" title={t("supplier-invoice.conflict")}>
      <WhenUnlocked>
        <SecondaryButton loading={isPending} onClick={() => mutate({ call: "supplier-lines-confirm", item: item.id })}>
          {t("payables.confirm")}
        </SecondaryButton>
      </WhenUnlocked>
      <ErrorBanner error={error} />
    </Banner>
  );
}

/** The same for the money on a supplier's account. */
export function AccountConflicts({ supplier }: { supplier: string }) {
  const advances = useCall({ call: "payable-book", subject: supplier }).data?.advances ?? [];
  return advances.map((advance) => <ConflictNotice key={`${advance.id} ${advance.currency}`} item={advance} />);
}

interface TableProps {
  invoices: readonly Payable[];
  /** Adds the columns that a page has room for, and a panel has not. */
  isWide?: boolean;
  actions?(invoice: Payable): ReactNode;
}

function PayableRow({ invoice, isWide, actions }: Omit<TableProps, "invoices"> & { invoice: Payable }) {
  const { t, f } = useLocale();
  const money = (amount: number) => !invoice.is_incomplete && f.money({ amount, currency: invoice.currency });
  return (
    <tr>
      <th scope="row">
        <Link href={payableUrl(invoice)}>{invoice.number}</Link> <PayableState invoice={invoice} />
        {invoice.has_conflict && <small className="sr-late-text sr-block">{t("payables.check")}</small>}
      </th>
      {isWide && (
        <>
          <td className="sr-bill-supplier">
            <Link href={subjectUrl(invoice.supplier)}>{f.local(invoice.supplier_name)}</Link>
          </td>
          <td>
            <PurchaseLinks invoice={invoice} />{" "}
          </td>
          <td>{f.date(invoice.day)}</td>
        </>
      )}
      <td>{f.date(invoice.due)}</td>
      <td>
        {money(invoice.total)}
        {invoice.credited !== 0 && <Subline>{f.pair(t("billing.credited"), money(invoice.credited) || "")}</Subline>}
      </td>
      <td>
        {money(invoice.open)}
        {invoice.unrecorded > 0 && !invoice.is_incomplete && (
          <Subline>{f.pair(t("payables.only-supplier"), money(invoice.unrecorded) || "")}</Subline>
        )}
      </td>
      {actions && <td>{actions(invoice)}</td>}
    </tr>
  );
}

export function PayableTable({ invoices, ...row }: TableProps) {
  const { t } = useLocale();
  if (invoices.length === 0) return null;
  const wide = row.isWide ? ["account.supplier.name", "payables.purchase", "columns.date"] : [];
  const columns = ["types.invoice", ...wide, "billing.due", "billing.total", "billing.open"].map((key) => t(key));
  return (
    <>
      <BillTable label={t("tables.supplier-invoices")} id="supplier-invoices">
        <TableHead columns={row.actions ? [...columns, null] : columns} />
        <tbody>
          {invoices.map((invoice) => (
            <PayableRow key={invoice.id} invoice={invoice} {...row} />
          ))}
        </tbody>
      </BillTable>
      {invoices.some(({ unrecorded }) => unrecorded > 0) && <Hint>{t("payables.unrecorded-advice")}</Hint>}
    </>
  );
}

export function SupplierInvoices({ supplier }: { supplier: string }) {
  const { t } = useLocale();
  const [offset, setOffset] = useState(0);
  const limit = PAYABLES_PAGE_SIZE;
  const { data, error } = useCall({ call: "payables", supplier, unpaid: true, text: "", offset, limit });
  if (!data) return <ErrorBanner error={error} />;
  // The list shrinks as invoices are paid.
  if (offset > 0 && offset >= data.total) setOffset(0);
  return (
    <>
      <PayableTable invoices={data.rows} />
      <Pager offset={offset} size={limit} total={data.total} onTurn={setOffset} />
      <Link href={routeUrl(["orders", "supplier-invoices"], { supplier, chip: "all" })}>
        {t("payables.all-of-supplier")}
      </Link>
    </>
  );
}
