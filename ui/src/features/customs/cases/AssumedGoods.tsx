// Asks what a shipment holds of its orders, where no record says so.

import { TextInput } from "@mantine/core";
import type { AssumedGoods } from "../../../api/generated";
import { Banner } from "../../../components/Blocks";
import { ambiguousNumberError, decimalToTrimmedInput, parseAmount } from "../../../shared/form/numbers";
import { joinParts, useLocale } from "../../../shared/format/format";

/** The quantities that were changed, by product. */
export type TypedQuantities = Record<string, string>;

const parse = (text: string) => parseAmount(text.trim() || "0");

/** Null while a quantity cannot be read. */
export function statedGoods(assumed: AssumedGoods[], typed: TypedQuantities): AssumedGoods[] | null {
  const goods = assumed.flatMap(({ product, quantity }) => {
    const text = typed[product];
    const amount = text === undefined ? quantity : parse(text);
    return amount && amount !== "ambiguous" ? { product, quantity: { ...quantity, ...amount } } : [];
  });
  return goods.length === assumed.length ? goods : null;
}

interface Props {
  assumed: AssumedGoods[];
  typed: TypedQuantities;
  onChange(typed: TypedQuantities): void;
}

export function AssumedGoodsInputs({ assumed, typed, onChange }: Props) {
  const { t } = useLocale();
  const problem = (text = "") =>
    parse(text) === "ambiguous"
      ? t("errors.ambiguous-number", ambiguousNumberError(text).values)
      : !parse(text) && t("errors.not-a-number");
  return (
    <Banner tone="late" title={t("customs.assumed")} id="assumed-goods">
      {t("customs.assumed-why")}
      {assumed.map(({ product, quantity }) => (
        <TextInput
          key={product}
          mt="xs"
          maw={320}
          inputMode="decimal"
          label={joinParts(
            decodeURIComponent(product.slice(product.lastIndexOf(":") + 1)),
            t(`units.${quantity.unit}`),
          )}
          value={typed[product] ?? decimalToTrimmedInput(quantity.value, quantity.scale)}
          error={problem(typed[product])}
          onChange={({ currentTarget }) => onChange({ ...typed, [product]: currentTarget.value })}
        />
      ))}
    </Banner>
  );
}
