// The lines, fees, discount, VAT and deductions in the form of an invoice or credit note.

import { NativeSelect } from "@mantine/core";
import { useMemo } from "react";
import type { BillableLine, BillingDraft, Row } from "../../../api/generated";
import { Hint } from "../../../components/Blocks";
import { Foldable } from "../../../shared/form/MoreFields";
import { ProductField } from "../../../shared/form/ProductField";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Grid, type GridColumn, type GridRow } from "../../../shared/grid/Grid";
import { sellingUnitText } from "../sales/sellingUnits";
import { moneyText, OptionalField, TextField } from "./inputs";
import { plainAmountOf } from "./stated";
import { amountText } from "./Tables";
import { chargesOf, feeRows, hasNoOrder, lineRows, type PartProps, priceChangeOf, withQuantity } from "./values";

function useLineColumns(draft: BillingDraft, credits: boolean): GridColumn[] {
  const { t, f } = useLocale();
  return useMemo(() => {
    const lines = new Map(draft.lines.map((line) => [line.key, line]));
    const hasSeveralOrders = draft.lines.some((line) => line.order !== draft.lines[0]?.order);
    const cell = (key: string, label: string): GridColumn => ({ key, label: t(label), width: 96, numeric: true });
    const show =
      (text: (line: BillableLine, row: GridRow) => string | undefined, otherwise?: string) => (row: GridRow) => {
        const line = lines.get(row.key ?? "");
        return line ? text(line, row) : otherwise;
      };
    const name = show((line) =>
      joinParts(
        hasSeveralOrders && line.order,
        // Before the name, which may be cut off.
        line.billed.selling_unit && t("billing.priced-per", { unit: sellingUnitText(t, f, line.billed.selling_unit) }),
        `${line.number} ${f.local(line.name)}`,
        line.billed.text,
      ),
    );
    const kinds = [...new Set(draft.lines.flatMap((line) => line.billed.selling_unit?.kind ?? []))];
    const packages = {
      ...cell("packages", kinds.length === 1 ? `sales.selling-units.${kinds[0]}` : "billing.selling-units"),
      show: (row: GridRow) => (row.content ? undefined : ""),
    };
    const earlier = [
      {
        ...cell("whole", credits ? "billing.invoiced" : "billing.ordered"),
        show: show((line) => f.quantity(line.whole), ""),
      },
      {
        ...cell("before", credits ? "billing.credited" : "billing.invoiced"),
        show: show((line) => f.digits(line.before), ""),
      },
    ];
    return [
      { key: "name", label: t("billing.product"), show: (row) => name(row) ?? row.number ?? "" },
      ...(hasNoOrder(draft) ? [] : earlier),
      ...(kinds.length > 0 ? [packages] : []),
      cell("quantity", "fields.quantity"),
      { ...cell("price", "billing.price"), show: show((_, row) => (credits ? row.price : undefined)) },
      ...(credits
        ? [{ ...cell("new_price", "billing.new-price"), show: show((line) => (line.billed.free ? "" : undefined)) }]
        : []),
      {
        ...cell("discount", "sales.discount"),
        optional: true,
        show: show((line, row) => (line.billed.free ? t("sales.free") : credits ? row.discount : undefined)),
      },
      {
        ...cell("amount", "fields.amount"),
        show: show((line) => amountText(f, priceChangeOf(draft, line).amount, draft.billed.currency), ""),
      },
    ];
  }, [draft, credits, t, f]);
}

const editLine = (row: GridRow, key: string, text: string): GridRow => ({
  ...row,
  [key]: text,
  ...((key === "quantity" || key === "packages") && withQuantity(row, key, text)),
  ...(key === "price" && { isPriceTyped: "yes" }),
  ...(key === "discount" && { isDiscountTyped: "yes" }),
});

function Lines({ credits, replaces, draft, typed, problems, set }: PartProps) {
  const { t } = useLocale();
  const columns = useLineColumns(draft, credits);
  const rows = useMemo(() => lineRows(draft, typed.rows), [typed.rows, draft]);
  const grid = { path: "lines", label: t("fields.lines"), columns, rows, problems };
  // A proposed VAT rate also differs from the order, but has its own explanation.
  const hasTypedPrice = rows.some((row) => row.isPriceTyped || row.isDiscountTyped);
  const isEdited = replaces || hasTypedPrice || (typed.fees ?? typed.discount) !== undefined;
  const add = ({ subject, number, quantity }: Row) =>
    set({ rows: [...rows, { product: subject, number, unit: quantity?.unit ?? "H87", quantity: "1" }] });
  return (
    <>
      {rows.length > 0 && <Grid {...grid} fixed edit={editLine} onChange={(next) => set({ rows: next })} />}
      {isEdited && draft.billed.parts?.some((part) => part.repriced) && <Hint>{t("billing.repriced")}</Hint>}
      {credits && rows.length > 0 && <Hint>{t("billing.new-price-hint")}</Hint>}
      {hasNoOrder(draft) && (
        <>
          <ProductField
            key={rows.length}
            label={t("billing.add-product")}
            path="add-product"
            from={["products"]}
            {...{ required: false, error: undefined, value: undefined, known: [], set: () => undefined }}
            onPick={(product) => product && add(product)}
          />
          <Hint>{t("billing.without-order")}</Hint>
        </>
      )}
    </>
  );
}

function Fees({ credits, draft, typed, problems, set }: PartProps) {
  const { t } = useLocale();
  const { currency } = draft.billed;
  const columns = useMemo((): GridColumn[] => {
    const name = (kind?: string) => t(`sales.fee.${kind || "other"}`);
    const options = ["", "freight", "insurance", "mould"].map((value) => ({ value, label: name(value) }));
    return [
      {
        key: "kind",
        label: t("sales.fees"),
        width: 170,
        options,
        show: (row) => (credits ? name(row.kind) : undefined),
      },
      { key: "text", label: t("sales.columns.fee-text"), show: (row) => (credits ? (row.text ?? "") : undefined) },
      { key: "amount", label: `${t("sales.columns.fee")} (${currency})`, width: 130, numeric: true },
    ];
  }, [t, currency, credits]);
  const rows = typed.fees ?? feeRows(draft);
  if (credits && !rows.length) return null;
  return (
    <Foldable name={t("sales.fees")} isEmpty={rows.length === 0}>
      <Grid
        path="fees"
        label={t("sales.fees")}
        {...{ columns, rows, problems }}
        fixed={credits}
        onChange={(fees) => set({ fees })}
      />
    </Foldable>
  );
}

function Charges({ draft, typed, problems, set }: PartProps) {
  const { t } = useLocale();
  const proposed = chargesOf(draft);
  const field = (name: "discount" | "vat") => ({ name, problems, set, value: typed[name] ?? proposed[name] });
  return (
    <>
      <OptionalField
        {...field("discount")}
        label={t("sales.total-discount")}
        hint={t("sales.discount-hint", { currency: draft.billed.currency })}
      />
      <OptionalField
        {...field("vat")}
        label={t("sales.vat")}
        set={(rate) => set({ ...rate, vat_treatment: undefined })}
      />
      {field("vat").value && (
        <NativeSelect
          label={t("sales.vat_mode")}
          data={["added", "included"].map((value) => ({ value, label: t(`sales.vat-mode.${value}`) }))}
          value={typed.vat_mode ?? proposed.vat_mode}
          onChange={(event) => set({ vat_mode: event.currentTarget.value })}
          data-testid="field-vat_mode"
        />
      )}
    </>
  );
}

export function BillingAmounts(part: PartProps) {
  const { t, f } = useLocale();
  const { credits, replaces, draft, typed, problems, set } = part;
  const { currency, adjustment, deposit } = draft.billed;
  const money = (name: "reduction" | "deposit" | "total", proposed: number) => ({
    ...{ name, problems, set, unit: currency },
    value: typed[name] ?? (proposed ? `${proposed < 0 ? "-" : ""}${moneyText(Math.abs(proposed), currency)}` : ""),
  });
  if (draft.billed.opening) return <TextField {...money("total", adjustment)} label={t("billing.total")} />;
  const available = t("billing.deposit-left", { amount: f.money({ amount: draft.available, currency }) });
  // A plain amount is a usual way to credit.
  const Reduction = credits ? TextField : OptionalField;
  const isTaxed = draft.lines.some((line) => line.billed.vat_rate);
  return (
    <>
      <Lines {...part} />
      <Fees {...part} />
      <div className="sr-bill-fields">
        {!credits && <Charges {...part} />}
        <Reduction
          {...money("reduction", credits ? Math.max(replaces ? plainAmountOf(draft.billed) : 0, 0) : -adjustment)}
          label={t(credits ? "billing.credit-amount" : "billing.reduction")}
          hint={isTaxed ? t(credits ? "billing.with-vat" : "billing.after-vat") : undefined}
        />
        {!credits && (draft.available > 0 || typed.deposit) && (
          <TextField {...money("deposit", deposit)} label={t("billing.deposit-set-off")} hint={available} />
        )}
      </div>
    </>
  );
}
