// Tables of what an invoice or credit note bills, of invoices with their balances, and of payments.

import type { ReactNode } from "react";
import type { Billed, BilledLine, InvoiceSheet, PaymentLine, PricedLine, TaxGroup } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Link, Section, Subline, TableHead } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { decodeEscapes } from "../../../shared/format/escapes";
import { type Formats, joinParts, useLocale } from "../../../shared/format/format";
import { minorDigits } from "../../../shared/format/money";
import { subjectUrl } from "../../../shared/navigation/route";
import type { SubjectNames } from "../../../shared/records/RecordBody";
import { StateChip } from "../../../shared/subject/State";
import { perSellingUnit, soldQuantityText } from "../sales/sellingUnits";
import { PaymentNotes } from "./Money";
import { deductedOf, plainAmountOf, statedParts } from "./stated";
import "./billing.css";

/** Unit prices are in ten-thousandths. */
const PRICE_SCALE = 4;

/** A unit price with at least the currency's decimals. */
export function priceDigits(price: number, currency: string): { value: number; scale: number } {
  let value = price;
  let scale = PRICE_SCALE;
  while (scale > minorDigits(currency) && value % 10 === 0) [value, scale] = [value / 10, scale - 1];
  return { value, scale };
}

/** Formats minor units without the currency, for columns that name it once. */
export const amountText = (f: Formats, amount: number, currency: string): string =>
  f.digits({ value: amount, scale: minorDigits(currency) });

/** A table that scrolls sideways where the page is narrow. */
export function BillTable(props: { label: string; id?: string; children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
    <div className="sr-bill" tabIndex={0} data-testid={props.id}>
      <table aria-label={props.label}>{props.children}</table>
    </div>
  );
}

/** A label, its amount, and whether they are shown. */
type SumRow = [string, number, boolean];

const sumOf = (amounts: number[]) => amounts.reduce((sum, amount) => sum + amount, 0);

/** The commercial lines, or else the products. */
function linesOf(
  billed: Billed,
): Array<BilledLine & Partial<PricedLine> & { order?: string | null; newPrice?: number }> {
  if (!billed.parts) return billed.lines;
  return statedParts(billed).flatMap(({ order, calculation: { lines }, new_prices = [] }) =>
    lines.map((line, n) => {
      const reduced = new_prices[n - lines.length + new_prices.length];
      return { ...line, order, newPrice: reduced?.selling_price ?? reduced?.price };
    }),
  );
}

/** The sums below the lines, from the goods to the amount payable. */
export function BilledSums({ billed, isCredit, span }: { billed: Billed; isCredit: boolean; span?: number }) {
  const { t, f } = useLocale();
  const { currency, freight, deposit } = billed;
  const parts = statedParts(billed);
  const adjustment = plainAmountOf(billed);
  const deducted = deductedOf(billed);
  const calculations = parts.map((part) => part.calculation);
  const goods = sumOf(linesOf(billed).map((line) => line.amount));
  const discount = sumOf(calculations.map((calculation) => calculation.discount));
  const total = sumOf(billed.lines.map((line) => line.amount)) + freight + billed.adjustment;
  const taxOf = (groups: TaxGroup[]) => sumOf(groups.map((group) => group.tax));
  const taxesOfParts = (isIncluded: boolean) =>
    calculations.flatMap((part) => (part.vat_included === isIncluded ? part.taxes : []));
  // These are at the invoice's prices.
  const exactTaxes = billed.parts?.some((part) => part.stated) ? undefined : billed.stated_taxes;
  const taxes = (isIncluded: boolean) => {
    const groups = taxesOfParts(isIncluded);
    return groups.some(({ rate }) => rate > 0) ? (exactTaxes ?? groups) : groups;
  };
  const rounding = taxOf(taxesOfParts(false)) - taxOf(taxes(false));
  const vatRows = (label: string, groups: TaxGroup[]) =>
    [...new Set(groups.map(({ rate }) => rate))].map((rate): SumRow => {
      const tax = sumOf(groups.map((group) => (group.rate === rate ? group.tax : 0)));
      return [t(label, { rate: f.share(rate) }), tax, true];
    });
  const rows: SumRow[] = [
    [t("billing.goods"), goods, goods !== 0 && (goods !== total || discount !== 0)],
    [t("sales.discount"), -discount, discount !== 0],
    [t("fields.freight"), freight, freight !== 0 && parts.length === 0],
    ...calculations.flatMap(({ fees }) =>
      fees.map((fee): SumRow => [fee.text ?? t(`sales.fee.${fee.kind}`), fee.amount, true]),
    ),
    ...vatRows("sales.vat-added", taxes(false)),
    [t("billing.vat.rounding"), rounding, rounding !== 0],
    [
      t(adjustment > 0 ? "billing.credit-amount" : "billing.reduction"),
      adjustment,
      adjustment !== 0 && !billed.opening,
    ],
    [t("billing.earlier-reductions"), -deducted, deducted !== 0],
    ...vatRows(
      "sales.vat-included",
      parts.flatMap((part) => part.adjustment_taxes),
    ),
    [t("billing.total"), total, true],
    ...vatRows("sales.vat-included", taxes(true)),
    [t(isCredit ? "billing.deposit-freed" : "billing.deposit-set-off"), -deposit, deposit !== 0],
    [t(isCredit ? "billing.taken-off" : "billing.payable"), total - deposit, deposit !== 0],
  ];
  return (
    <tfoot data-testid="billed-sums">
      {rows
        .filter(([, , shown]) => shown)
        .map(([label, amount], n) => (
          <tr key={n}>
            <th scope="row" colSpan={span}>
              {label}
            </th>
            <td>{f.money({ amount, currency })}</td>
          </tr>
        ))}
    </tfoot>
  );
}

/** The own number in a subject's id. */
export function numberOf(subject: string): string {
  return decodeEscapes(subject.slice(subject.lastIndexOf(":") + 1));
}

/** The lines and sums of an invoice or credit note. */
export function BilledTable({ billed, names, isCredit }: { billed: Billed; names: SubjectNames; isCredit: boolean }) {
  const { t, f } = useLocale();
  const columns = [t("billing.product"), t("fields.quantity"), t("billing.price"), t("fields.amount")];
  const shipments = billed.parts?.flatMap((part) => part.shipments.map(({ shipment }) => shipment)) ?? [
    billed.shipment,
  ];
  const priceOf = ({ price, selling_unit: unit }: Pick<PricedLine, "price" | "selling_unit">) =>
    perSellingUnit(t, f.digits(priceDigits(unit?.price ?? price, billed.currency)), unit);
  const discountOf = ({ discount, discount_rate: rate }: Partial<PricedLine>) =>
    !!discount && `${t("sales.discount")} ${rate ? f.share(rate) : amountText(f, discount, billed.currency)}`;
  return (
    <BillTable label={t(isCredit ? "fields.credited" : "fields.billed")} id="billed">
      <caption className="sr-soft">
        {joinParts(
          f.date(billed.day),
          billed.opening && t("fields.marketplace.invoiced.opening"),
          billed.replaces && t("billing.replaces", { number: billed.replaces }),
          ...[...new Set(shipments)].map((shipment) => shipment && numberOf(shipment)),
          billed.supply && f.pair(t("billing.vat.label"), t(`billing.vat.treatment.${billed.supply.treatment}`)),
          billed.supply?.note,
          billed.supply?.day && f.pair(t("billing.vat.supply-day"), f.date(billed.supply.day)),
          billed.letter_of_credit && f.pair(t("sales.letter-of-credit"), billed.letter_of_credit),
          billed.consignee && f.pair(t("sales.consignee"), billed.consignee),
          billed.notify && f.pair(t("billing.notify-name"), `${billed.notify.name}, ${billed.notify.address}`),
          billed.reason,
          billed.is_final === true && t("billing.forgone"),
        )}
      </caption>
      {linesOf(billed).length > 0 && <TableHead columns={columns} />}
      <tbody>
        {linesOf(billed).map((line, n) => (
          <tr key={n}>
            <th scope="row">
              <Link href={subjectUrl(line.product)}>{numberOf(line.product)}</Link> {f.local(names[line.product]?.name)}
              <Subline>
                {joinParts(line.order && numberOf(line.order), line.customer_article, line.text, discountOf(line))}
              </Subline>
              {line.newPrice !== undefined && (
                <Subline>
                  {f.pair(t("billing.new-price"), f.digits(priceDigits(line.newPrice, billed.currency)))}
                </Subline>
              )}
            </th>
            <td>{soldQuantityText(t, f, line.quantity, line.selling_unit)}</td>
            <td>{priceOf(line)}</td>
            <td>{line.free ? t("sales.free") : amountText(f, line.amount, billed.currency)}</td>
          </tr>
        ))}
      </tbody>
      <BilledSums billed={billed} isCredit={isCredit} span={linesOf(billed).length > 0 ? 3 : 1} />
    </BillTable>
  );
}

/** The states that the ledger does not tell from open or settled. */
export function refinedState(invoice: InvoiceSheet): string | undefined {
  if (invoice.void) return "cancelled";
  if (invoice.is_part_paid) return "part-paid";
  return !invoice.cancelled && (invoice.balance?.open ?? 0) < 0 ? "in-credit" : undefined;
}

function InvoiceRow({ invoice }: { invoice: InvoiceSheet }) {
  const { t, f } = useLocale();
  const { balance } = invoice;
  const late = balance && balance.days_late > 0 && t("billing.days-late", { count: balance.days_late });
  return (
    <tr>
      <th scope="row">
        <Link href={subjectUrl(invoice.subject)}>{invoice.number}</Link>{" "}
        <StateChip
          state={refinedState(invoice) ?? (invoice.cancelled ? "cancelled" : invoice.standing)}
          subjectType="invoice"
        />
      </th>
      <td>
        {f.date(invoice.due)}
        {late && <small className={balance.open > 0 ? "sr-late-text sr-block" : "sr-soft sr-block"}>{late}</small>}
      </td>
      <td>{balance && f.money({ amount: balance.total, currency: balance.currency })}</td>
      <td>
        {invoice.is_incomplete ? (
          <StateChip state="unreadable" />
        ) : (
          balance && amountText(f, balance.open, balance.currency)
        )}
      </td>
    </tr>
  );
}

/** Invoices with their due dates, totals and open amounts. */
export function InvoiceTable({ invoices }: { invoices: readonly InvoiceSheet[] }) {
  const { t } = useLocale();
  return (
    <BillTable label={t("tables.invoices")} id="invoice-table">
      <TableHead columns={[t("types.invoice"), t("billing.due"), t("billing.total"), t("billing.open")]} />
      <tbody>
        {invoices.map((invoice) => (
          <InvoiceRow key={invoice.subject} invoice={invoice} />
        ))}
      </tbody>
    </BillTable>
  );
}

/** Payments, deposits and refunds, oldest first. `side` is ours: the seller confirms, and the buyer reports. */
export function PaymentTable(props: {
  label: string;
  payments: readonly PaymentLine[];
  currency: string;
  side?: "seller" | "buyer";
  /** The day of an imported invoice, which its payments of unknown day bear too. */
  openingDay?: string;
}) {
  const { t, f } = useLocale();
  const { currency } = props;
  const dayText = (day: string) => (day === props.openingDay ? t("billing.before-import") : f.date(day));
  return (
    <BillTable label={props.label}>
      <TableHead columns={[props.label, t("billing.charges"), t("fields.amount"), null]} />
      <tbody>
        {props.payments.map((line) => (
          <tr key={line.record}>
            <th scope="row">
              {joinParts(dayText(line.transfer.day), line.transfer.reference)}
              <PaymentNotes line={line} currency={currency} />
              {!line.confirmed && (
                <Subline>{t(line.transfer.set_off ? "billing.set-off.unconfirmed" : "orders.not-come")}</Subline>
              )}
            </th>
            <td>{line.transfer.charges !== 0 && amountText(f, line.transfer.charges, currency)}</td>
            <td>{f.money({ amount: line.amount, currency })}</td>
            <td>{props.side === (line.confirmed ? "seller" : "buyer") && <CorrectButton record={line.record} />}</td>
          </tr>
        ))}
      </tbody>
    </BillTable>
  );
}

/** The invoices for a shipment's goods, if there are any. */
export function ShipmentInvoices({ subject }: { subject: string }) {
  const { t } = useLocale();
  const invoices = useCall({ call: "billing", subject }).data?.invoices ?? [];
  if (!invoices.length) return null;
  return (
    <Section title={t("tables.invoices")} id="shipment-invoices">
      <InvoiceTable invoices={invoices} />
    </Section>
  );
}
