// The lines of a quotation or order with its discount, fees and VAT, and the total that the core calculates from them.

import { NativeSelect, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useMemo } from "react";
import { errorMessage } from "../../../../api/errors";
import type { OrderInput } from "../../../../api/generated";
import { useCall } from "../../../../api/hooks";
import { Hint, Soft } from "../../../../components/Blocks";
import { Foldable, MoreFields } from "../../../../shared/form/MoreFields";
import { useLocale } from "../../../../shared/format/format";
import { Grid, type GridColumn } from "../../../../shared/grid/Grid";
import { FieldError } from "../../../../shared/inputs/controls";
import { CalculationTable } from "../CalculationTable";
import { feeOfLine, hasCharges } from "./charges";
import { LinesGrid } from "./LinesGrid";
import { type LineRow, listIn } from "./lines";
import type { OrderFormState } from "./useOrderForm";

const TYPING_PAUSE_MS = 200;
/** The fields on which the total depends. */
const PRICE_FIELDS = /^(lines|discount|fees|vat|freight|currency)\b/;
/** The further fields on which VAT depends, unless it is entered. */
const VAT_FIELDS = /^(party|delivery|terms\.ship_to)\b/;

/** The amounts, while every figure can be read and they are more than the sum of the lines, as with domestic VAT. */
function useAmounts({ input, problems }: OrderFormState["assembled"]) {
  const { purpose, order, party, lines, currency, freight, discount, fees, vat } = input;
  const hasProblem = (fields: RegExp) => problems.some(({ field }) => fields.test(field ?? ""));
  const mayAddVat = (purpose === "sale" || purpose === "quotation") && !hasProblem(VAT_FIELDS);
  const sale = mayAddVat && { order, party, delivery: input.delivery, terms: { ship_to: input.terms?.ship_to } };
  const isReadable = (hasCharges(input) || mayAddVat) && !hasProblem(PRICE_FIELDS);
  const prices = { purpose, lines, currency, freight, discount, fees, vat };
  const typed = isReadable ? JSON.stringify({ ...prices, ...sale }) : "null";
  const settled: OrderInput = JSON.parse(useDebouncedValue(typed, TYPING_PAUSE_MS)[0]);
  const query = useCall({ call: "order-amounts", input: settled }, { enabled: settled !== null, keepPrevious: true });
  const isShown = isReadable && (hasCharges(input) || Boolean(query.data?.taxes.length));
  return isShown ? { amounts: query.data, error: query.error } : {};
}

function Charges({ form: { values, problems, set, context } }: { form: OrderFormState }) {
  const { t } = useLocale();
  const { currency, isTaxed } = context;
  const columns = useMemo((): GridColumn[] => {
    const options = ["freight", "insurance", "mould", "other"].map((value) => ({
      value,
      label: t(`sales.fee.${value}`),
    }));
    return [
      { key: "kind", label: t("sales.fees"), width: 170, options },
      { key: "text", label: t("sales.columns.fee-text") },
      { key: "amount", label: `${t("sales.columns.fee")} (${currency})`, width: 130, numeric: true },
      ...(isTaxed ? [{ key: "vat_rate", label: t("sales.columns.vat_rate"), width: 64, numeric: true }] : []),
    ];
  }, [t, currency, isTaxed]);
  const problemAt = (path: string) => problems.find(({ field }) => field === path);
  const input = (path: "discount" | "vat" | "vat_mode") => {
    const problem = problemAt(path);
    return {
      value: values[path] ?? "",
      error: problem && errorMessage(t, problem),
      onChange: (event: { currentTarget: { value: string } }) => set({ [path]: event.currentTarget.value }),
      "data-testid": `field-${path}`,
    };
  };
  const modes = ["", "included"].map((value) => ({ value, label: t(`sales.vat-mode.${value || "added"}`) }));
  const isEmpty = (path: "discount" | "vat") => !values[path] && !problemAt(path);
  const hasNoFees = !values.fees?.length && !problemAt("fees");
  return (
    <Foldable isEmpty={isEmpty("discount") && isEmpty("vat") && hasNoFees}>
      <div className="sr-order-terms sr-above">
        <Foldable isEmpty>
          <Hint>{t("sales.free-hint")}</Hint>
        </Foldable>
        <div className="sr-fields">
          <Foldable name={t("sales.total-discount")} isEmpty={isEmpty("discount")}>
            <TextInput
              label={t("sales.total-discount")}
              placeholder={t("sales.discount-hint", { currency })}
              {...input("discount")}
            />
          </Foldable>
          <Foldable name={t("sales.vat")} isEmpty={isEmpty("vat")}>
            <TextInput label={t("sales.vat")} inputMode="decimal" {...input("vat")} />
          </Foldable>
          {isTaxed && <NativeSelect label={t("sales.vat_mode")} data={modes} {...input("vat_mode")} />}
        </div>
        <Foldable name={t("sales.fees")} isEmpty={hasNoFees}>
          <Grid
            path="fees"
            label={t("sales.fees")}
            rows={values.fees ?? []}
            {...{ columns, problems }}
            onChange={(fees) => set({ fees })}
          />
          <FieldError error={problemAt("fees")} />
        </Foldable>
      </div>
    </Foldable>
  );
}

export function PricedLines({ form }: { form: OrderFormState }) {
  const { t, f } = useLocale();
  const { values, problems, products, seller, context, set } = form;
  const { sum, input } = form.assembled;
  const { amounts, error } = useAmounts(form.assembled);
  const isPlain = !hasCharges(input);
  const total = isPlain ? (sum ?? 0) + (input.freight ?? 0) : amounts?.total;
  const list = listIn(form.usual, values.currency);
  const source = list ? t("sales.from-list", { name: list.name }) : t("sales.from-listings");
  const setRows = (rows: LineRow[]) => {
    const moved = rows.filter((row) => row.fee).map((row) => feeOfLine(row, context));
    set({
      rows: rows.filter((row) => !row.fee),
      ...(moved.length > 0 && { fees: [...(values.fees ?? []), ...moved] }),
    });
  };
  return (
    <div className="sr-order-lines">
      <MoreFields>
        <LinesGrid
          path="lines"
          layout="priced"
          rows={values.rows}
          {...{ problems, products, seller, context, total }}
          sum={isPlain ? sum : amounts?.subtotal}
          onChange={setRows}
          onCurrency={(currency) => set({ currency })}
        />
        <Charges form={form} />
      </MoreFields>
      <div className="sr-order-sum">
        <Hint>{error ? errorMessage(t, error) : context.listPrice && source}</Hint>
        {amounts ? (
          <CalculationTable calculation={amounts} />
        ) : (
          <output data-testid="prices-sum">
            <Soft>{t("forms.prices-sum")}</Soft>{" "}
            <strong className="sr-num">
              {total === undefined ? "–" : f.money({ amount: total, currency: values.currency })}
            </strong>
          </output>
        )}
      </div>
    </div>
  );
}
