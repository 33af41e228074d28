// The table of suppliers' invoices, whichever way they came, and the unpaid ones on a supplier's page.

import { useState } from "react";
import type { Payable, SupplierAdvance } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, Hint, Link, SecondaryButton, Subline, TableHead } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { daysFromToday, useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import { MoneyButton } from "../billing/Money";
import { BillTable } from "../billing/Tables";

const PAYABLES_PAGE_SIZE = 25;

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

export function PayableNumber({ invoice }: { invoice: Payable }) {
  const { t } = useLocale();
  return (
    <>
      <Link href={payableUrl(invoice)}>{invoice.number}</Link>
      {invoice.has_conflict && <small className="sr-late-text sr-block">{t("payables.check")}</small>}
    </>
  );
}

/** The total with its credit notes, or what is open with what only the supplier has booked. */
export function PayableAmount({ invoice, of }: { invoice: Payable; of: "total" | "open" }) {
  const { t, f } = useLocale();
  if (invoice.is_incomplete) return null;
  const money = (amount: number) => f.money({ amount, currency: invoice.currency });
  return (
    <>
      {money(invoice[of])}
      {of === "total" && invoice.credited !== 0 && (
        <Subline>{f.pair(t("billing.credited"), money(invoice.credited))}</Subline>
      )}
      {of === "open" && invoice.unrecorded > 0 && (
        <Subline>{f.pair(t("payables.only-supplier"), money(invoice.unrecorded))}</Subline>
      )}
    </>
  );
}

export function UnrecordedAdvice({ invoices }: { invoices: readonly Payable[] }) {
  const { t } = useLocale();
  return invoices.some(({ unrecorded }) => unrecorded > 0) && <Hint>{t("payables.unrecorded-advice")}</Hint>;
}

/** The invoices on the page of a purchase or a supplier. */
export function PayableTable({ invoices }: { invoices: readonly Payable[] }) {
  const { t, f } = useLocale();
  if (invoices.length === 0) return null;
  return (
    <>
      <BillTable label={t("tables.supplier-invoices")} id="supplier-invoices">
        <TableHead columns={["types.invoice", "billing.due", "billing.total", "billing.open"].map((key) => t(key))} />
        <tbody>
          {invoices.map((invoice) => (
            <tr key={invoice.id}>
              <th scope="row">
                <PayableNumber invoice={invoice} /> <PayableState invoice={invoice} />
              </th>
              <td>{f.date(invoice.due)}</td>
              <td>
                <PayableAmount invoice={invoice} of="total" />
              </td>
              <td>
                <PayableAmount invoice={invoice} of="open" />
              </td>
            </tr>
          ))}
        </tbody>
      </BillTable>
      <UnrecordedAdvice invoices={invoices} />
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
