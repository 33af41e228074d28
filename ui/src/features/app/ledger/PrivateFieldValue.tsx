// Displays the value of any private field, with the screens of the feature that it belongs to.

import { useContext } from "react";
import type { JsonValue } from "../../../api/generated";
import { Digits } from "../../../components/Blocks";
import { totalPrice } from "../../../shared/form/prices";
import { useLocale } from "../../../shared/format/format";
import type { PrivateFieldProps } from "../../../shared/navigation/parts";
import { bodyOf, isShipmentPlan, kindOf } from "../../../shared/records/payload";
import { FormsContext, MemberValue, RecordLink } from "../../../shared/records/RecordBody";
import { CreditReportView, isCreditReport } from "../../finance/credit/CreditReport";
import { billingValue } from "../../trade/billing/privateValues";
import { readTerms } from "../../trade/sales/orderTerms";
import { findPricedLines, isPrices, PriceTable } from "../../trade/sales/PriceTable";
import { CustomerTermsFacts, OrderTermsFacts } from "../../trade/sales/TermsFacts";
import { readableDetails } from "./readableDetails";

/** Lists the records whose private fields are enclosed. Their values appear with the records they belong to. */
function EnclosedRecords(props: { enclosed: object }) {
  return Object.keys(props.enclosed).map((record) => (
    <div key={record}>
      <RecordLink id={record} />
    </div>
  ));
}

/** Imported fields stored as decimal text; the weight is in kilograms. */
const DECIMAL_FIELDS = ["weight", "volume", "quantity", "freight"];

export function PrivateFieldValue({ name, fields, payload, names }: PrivateFieldProps) {
  const { t, f } = useLocale();
  const kind = kindOf(payload);
  const form = useContext(FormsContext).find((one) => one.kind === kind);
  const body = bodyOf(payload);
  const value = fields[name];
  const billing = billingValue(name, fields, names);
  if (billing !== undefined && billing !== null) return billing;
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
  if (isShipmentPlan(kind) && DECIMAL_FIELDS.includes(name)) {
    const digits = f.decimal(String(value));
    return <Digits>{name === "weight" ? `${digits} kg` : digits}</Digits>;
  }
  const field = form?.private?.find((one) => one.path === name);
  const shown = readableDetails(name, value, names) as JsonValue;
  return <MemberValue name={name} value={shown} names={names} kind={kind} field={field} parent={body} />;
}
