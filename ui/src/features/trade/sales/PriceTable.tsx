// Shows the private prices of a record's lines.

import type { OrderTerms, Payload, Prices } from "../../../api/generated";
import { Digits, Subline } from "../../../components/Blocks";
import { type PricedOrderLine, pricedLines, totalPrice } from "../../../shared/form/prices";
import { useLocale } from "../../../shared/format/format";
import { type Body, bodyOf } from "../../../shared/records/payload";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { CalculationTable, useCalculation } from "./CalculationTable";
import { readTerms, shownPrice } from "./orderTerms";

/** Finds the priced lines, wherever they are nested in the body. */
export function findPricedLines(body: Body): PricedOrderLine[] {
  if (Array.isArray(body.lines)) return pricedLines({ path: "prices", type: "prices" }, body);
  const inner = Object.values(body).filter((value) => value && typeof value === "object" && !Array.isArray(value));
  return inner.map((value) => findPricedLines(value as Body)).find((lines) => lines.length) ?? [];
}

/** Validates the shape: no validator has checked private fields, so they are untrusted input. */
export function isPrices(value: unknown): value is Prices {
  const { currency, freight, lines } = (value ?? {}) as Partial<Prices>;
  const validCurrency = typeof currency === "string" && /^[A-Z]{3}$/.test(currency);
  return validCurrency && Array.isArray(lines) && [freight, ...lines].every(Number.isSafeInteger);
}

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
