// Displays a record's private fields, such as prices, amounts and notes, as far as they are disclosed to us.

import { useContext } from "react";
import type { JsonValue, OrderTerms, Payload, Prices, Row, TimelineEntry } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Digits, Facts, Hint, Subline } from "../../components/Blocks";
import { billingValue } from "../billing/privateValues";
import { CreditReportView, isCreditReport } from "../credit/CreditReport";
import { type PricedOrderLine, pricedLines } from "../form/prices";
import { useLocale } from "../format/format";
import { readableDetails } from "../goods/goodsDetails";
import { CalculationTable, useCalculation } from "../sales/CalculationTable";
import { CustomerTermsFacts, OrderTermsFacts } from "../sales/TermsFacts";
import { readTerms, shownPrice } from "../sales/terms";
import { isShipmentPlan } from "../shipping/shipmentFields";
import { type Body, bodyOf, kindOf } from "./payload";
import { FormsContext, MemberValue, RecordLink, SubjectLink, type SubjectNames } from "./RecordBody";

/** Finds the priced lines, wherever they are nested in the body. */
function findPricedLines(body: Body): PricedOrderLine[] {
  if (Array.isArray(body.lines)) return pricedLines({ path: "prices", type: "prices" }, body);
  const inner = Object.values(body).filter((value) => value && typeof value === "object" && !Array.isArray(value));
  return inner.map((value) => findPricedLines(value as Body)).find((lines) => lines.length) ?? [];
}

/** Validates the shape: no validator has checked private fields, so they are untrusted input. */
function isPrices(value: unknown): value is Prices {
  const { currency, freight, lines } = (value ?? {}) as Partial<Prices>;
  const validCurrency = typeof currency === "string" && /^[A-Z]{3}$/.test(currency);
  return validCurrency && Array.isArray(lines) && [freight, ...lines].every(Number.isSafeInteger);
}

/** The total of all lines and the freight. */
export const totalPrice = (prices: Prices): number => prices.lines.reduce((sum, line) => sum + line, prices.freight);

/** A table of line prices with the total. */
export function PriceTable(props: {
  prices: Prices;
  terms?: OrderTerms;
  lines: PricedOrderLine[];
  names: SubjectNames;
}) {
  const { t, f } = useLocale();
  const calculation = useCalculation(props.terms, props.lines, props.prices);
  if (calculation)
    return <CalculationTable calculation={calculation} nameOf={(id) => <SubjectLink id={id} names={props.names} />} />;
  const { currency, freight, lines } = props.prices;
  const money = (amount: number) => <Digits>{f.money({ amount, currency })}</Digits>;
  return (
    <table className="sr-prices sr-prices-disclosed" data-testid="prices">
      <tbody>
        {lines.map((amount, n) => {
          const line = props.lines[n];
          const price = line?.quantity && shownPrice(props.terms ?? {}, n, line.quantity, { amount, currency });
          return (
            <tr key={line?.key ?? n}>
              <th scope="row">
                {line ? <SubjectLink id={line.product} names={props.names} /> : n + 1}
                {line?.quantity && (
                  <Subline>
                    {f.quantity(line.quantity)}
                    {price && ` × ${f.digits(price)}`}
                  </Subline>
                )}
              </th>
              <td>{money(amount)}</td>
            </tr>
          );
        })}
        {freight > 0 && (
          <tr>
            <th scope="row">{t("fields.freight")}</th>
            <td>{money(freight)}</td>
          </tr>
        )}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">{t("forms.prices-sum")}</th>
          <td>
            <strong>{money(totalPrice(props.prices))}</strong>
          </td>
        </tr>
      </tfoot>
    </table>
  );
}

/** Lists the records whose private fields are enclosed. Their values appear with the records they belong to. */
function EnclosedRecords(props: { enclosed: object }) {
  return Object.keys(props.enclosed).map((record) => (
    <div key={record}>
      <RecordLink id={record} />
    </div>
  ));
}

/** The keys of a field's label, the most specific first. */
const labelKeys = (kind: string, name: string): string[] => [
  `fields.${kind}.${name}`,
  ...(isShipmentPlan(kind) ? [`fields.imported.${name}`] : []),
  ...(name === "payable_entry" ? ["account.supplier.title"] : []),
  `fields.${name}`,
];

/** Imported fields stored as decimal text; the weight is in kilograms. */
const DECIMAL_FIELDS = ["weight", "volume", "quantity", "freight"];

function PrivateFieldValue({
  name,
  value,
  payload,
  names,
  fields,
}: {
  fields: Record<string, unknown>;
  name: string;
  value: unknown;
  payload: Payload;
  names: SubjectNames;
}) {
  const { t, f } = useLocale();
  const kind = kindOf(payload);
  const form = useContext(FormsContext).find((one) => one.kind === kind);
  const body = bodyOf(payload);
  if (name === "enclosed") return <EnclosedRecords enclosed={value as object} />;
  const total = isPrices(fields.prices)
    ? { amount: totalPrice(fields.prices), currency: fields.prices.currency }
    : null;
  if (name === "parcel_events" && Array.isArray(value))
    return f.list(value.map((event) => t(`parcels.status.${event?.status}`)));
  if (name === "terms") return <OrderTermsFacts value={value} total={total} />;
  if (name === "customer_terms") return <CustomerTermsFacts value={value} />;
  if (isPrices(value))
    return <PriceTable prices={value} terms={readTerms(fields.terms)} lines={findPricedLines(body)} names={names} />;
  if (isCreditReport(value)) return <CreditReportView report={value} />;
  const decimal = isShipmentPlan(kind) && DECIMAL_FIELDS.includes(name) && /^(-?\d+)(?:\.(\d+))?$/.exec(String(value));
  if (decimal) {
    const [, whole = "", fraction = ""] = decimal;
    const digits = f.digits({ value: Number(whole + fraction), scale: fraction.length });
    return <Digits>{name === "weight" ? `${digits} kg` : digits}</Digits>;
  }
  const field = form?.private?.find((one) => one.path === name);
  const shown = readableDetails(name, value, names) as JsonValue;
  return <MemberValue name={name} value={shown} names={names} kind={kind} field={field} parent={body} />;
}

/** Lists private fields with their labels. */
export function PrivateFieldList(props: { payload: Payload; fields: Record<string, unknown>; names: SubjectNames }) {
  const { t } = useLocale();
  const kind = kindOf(props.payload);
  const privateFields = useContext(FormsContext).find((one) => one.kind === kind)?.private;
  const entries = Object.entries(props.fields).map(([name, value]): [string, React.ReactNode] => [
    t(privateFields?.find((one) => one.path === name)?.label ?? labelKeys(kind, name), name),
    billingValue(name, props.fields, props.names) ?? (
      <PrivateFieldValue key={name} {...props} name={name} value={value} />
    ),
  ]);
  return <Facts items={entries} />;
}

/** The members of an order's body that its private fields show better: priced lines, and the payment period. */
export function membersShownPrivately(payload: Payload, fields: Record<string, unknown> = {}): string[] {
  const { lines, periods } = bodyOf(payload) as {
    lines?: unknown[];
    periods?: { payment: number; withdrawal: number };
  };
  const days = readTerms(fields.terms).schedule?.map((one) => one.days ?? 0);
  const isPriced = isPrices(fields.prices) && fields.prices.lines.length === lines?.length;
  const isScheduled =
    periods?.withdrawal === 0 && days !== undefined && (periods.payment === 0 || days.includes(periods.payment));
  return [...(isPriced ? ["lines"] : []), ...(isScheduled ? ["periods"] : [])];
}

/** Members through which a record adopts another record's private fields. */
const ADOPTING_MEMBERS = ["prices", "amount", "quotation"];

interface AdoptedFields {
  /** The record that holds the adopted fields, and those disclosed to us. */
  payload: Payload;
  fields: Record<string, unknown>;
  names: SubjectNames;
}

/** Resolves the commitments in an answer to the private fields they bind, so that the signer can read them. */
export function useAdoptedFields(props: {
  payload: Payload;
  written: Row[];
  names: SubjectNames;
}): AdoptedFields | null {
  const body = bodyOf(props.payload);
  // Agreeing to a change also accepts its prices.
  const names = typeof body.agreed === "object" ? [...ADOPTING_MEMBERS, "offer"] : ADOPTING_MEMBERS;
  const adopting = names.filter((name) => typeof body[name] === "string");
  const about = ["invoice", "order"].flatMap((type) => props.written.filter((row) => row.type === type))[0]?.subject;
  const opened = useCall(
    { call: "open", subject: about ?? "" },
    { enabled: adopting.length > 0 && about !== undefined },
  );
  const isReferenced = (entry: TimelineEntry) =>
    adopting.some((name) => entry.id === body[name] || entry.committed?.[name] === body[name]);
  const entry = opened.data?.timeline.find(isReferenced);
  const fields = Object.fromEntries(Object.entries(entry?.private ?? {}).filter(([name]) => !name.endsWith("note")));
  if (!entry || !Object.keys(fields).length) return null;
  return { payload: entry.payload, fields, names: { ...opened.data?.names, ...props.names } };
}

/** Shows a timeline record's disclosed private fields and names the undisclosed ones. */
export function PrivateFields(props: { entry: TimelineEntry; names: SubjectNames }) {
  const { t, f } = useLocale();
  const { entry } = props;
  const { payload, private: disclosed = {}, private_closed: closed = [], private_awaited: awaited = [] } = entry;
  // Where and how the signer read a carrier's words withholds nothing about the movement.
  const undisclosed = closed.filter((name) => name !== "status_origin" && name !== "status_source");
  if (!Object.keys(disclosed).length && !undisclosed.length) return null;
  const kind = kindOf(payload);
  const label = (name: string) => t(labelKeys(kind, name), name);
  const names = undisclosed.filter((name) => !awaited.includes(name)).map(label);
  return (
    <section className="sr-confided" aria-label={t("records.private")} data-testid="confided">
      <Hint>{t("records.private")}</Hint>
      <PrivateFieldList payload={payload} fields={disclosed} names={props.names} />
      {awaited.length > 0 && (
        <Hint data-testid="confided-awaited">{t("mailbox.on-its-way", { what: f.list(awaited.map(label)) })}</Hint>
      )}
      {names.length > 0 && (
        <Hint data-testid="confided-closed">
          {t("records.private-closed", { what: f.list(names), name: f.local(entry.party_name) })}
        </Hint>
      )}
    </section>
  );
}
