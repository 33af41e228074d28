// Shows commercial lines and the way from their sum to the total. The core calculates every amount.

import type { ReactNode } from "react";
import type { Line, OrderTerms, PriceCalculation, PricedLine, Prices } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Digits, Subline } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { priceDigits } from "./orderTerms";
import { perSellingUnit, soldQuantityText } from "./sellingUnits";

/** The amounts of a record's commercial lines, if it has any and they give its lines and prices. */
export function useCalculation(
  terms: OrderTerms | undefined,
  lines: Array<{ product: string; quantity?: unknown }>,
  prices: Prices | undefined,
) {
  const stated = {
    pricing: terms?.pricing,
    prices,
    lines: lines.map(({ product, quantity }) => ({ product, quantity })),
  };
  const request = stated as { pricing: NonNullable<OrderTerms["pricing"]>; prices: Prices; lines: Line[] };
  return (
    useCall({ call: "pricing-amounts", ...request }, { enabled: Boolean(stated.pricing && prices) }).data ?? undefined
  );
}

function LineTerms({ line, calculation: { currency, taxes } }: { line: PricedLine; calculation: PriceCalculation }) {
  const { t, f } = useLocale();
  const discount = line.discount_rate ? f.share(line.discount_rate) : f.money({ amount: line.discount, currency });
  const unit = line.selling_unit;
  const price = perSellingUnit(t, f.digits(priceDigits(unit?.price ?? line.price, currency)), unit);
  const parts = [
    line.customer_article && f.pair(t("sales.columns.customer-article"), line.customer_article),
    line.text,
    `${soldQuantityText(t, f, line.quantity, unit)} × ${price}`,
    line.discount > 0 ? `${t("sales.discount")} ${discount}` : undefined,
    taxes.length > 1 ? t("sales.vat-added", { rate: f.share(line.vat_rate ?? 0) }) : undefined,
  ];
  return <Subline>{joinParts(...parts)}</Subline>;
}

/** Without `nameOf` it shows only the sums. */
export function CalculationTable(props: { calculation: PriceCalculation; nameOf?(product: string): ReactNode }) {
  const { t, f } = useLocale();
  const { calculation, nameOf } = props;
  const { currency, discount, discount_rate, vat_included, fees, subtotal, total } = calculation;
  const money = (amount: number) => <Digits>{f.money({ amount, currency })}</Digits>;
  const row = (label: ReactNode, amount: ReactNode, key?: number) => (
    <tr key={key}>
      <th scope="row">{label}</th>
      <td>{amount}</td>
    </tr>
  );
  const described = (line: PricedLine) => (
    <>
      {nameOf?.(line.product)}
      <LineTerms line={line} calculation={calculation} />
    </>
  );
  const taxes = calculation.taxes.map(({ rate, tax }) =>
    row(t(vat_included ? "sales.vat-included" : "sales.vat-added", { rate: f.share(rate) }), money(tax), rate),
  );
  return (
    <table className="sr-prices sr-prices-disclosed" data-testid="calculation">
      <tbody>
        {nameOf &&
          calculation.lines.map((line, n) => row(described(line), line.free ? t("sales.free") : money(line.amount), n))}
      </tbody>
      <tfoot>
        {(subtotal !== total || discount > 0) && row(t("sales.subtotal"), money(subtotal))}
        {discount > 0 && row(`${t("sales.discount")} ${discount_rate ? f.share(discount_rate) : ""}`, money(-discount))}
        {fees.map((fee, n) => row(fee.text ?? t(`sales.fee.${fee.kind}`), money(fee.amount), n))}
        {!vat_included && taxes}
        {row(t("forms.prices-sum"), <strong>{money(total)}</strong>)}
        {vat_included && taxes}
      </tfoot>
    </table>
  );
}
