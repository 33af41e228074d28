// Form fields for quantities per order line, shown beside a reference quantity. Used for goods receipts and returns.

import { TextInput } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { JsonValue, Quantity, Unit, UserError } from "../../../api/generated";
import { Fieldset, Hint } from "../../../components/Blocks";
import { ambiguousNumberError, decimalToInput, parseAmount } from "../../../shared/form/numbers";
import type { CustomField, CustomFieldProps, ParsedField } from "../../../shared/form/spec";
import { nameOf, shortId, useLocale } from "../../../shared/format/format";
import { FieldError } from "../../../shared/inputs/controls";
import type { Body } from "../../../shared/records/payload";

interface QuantityRow {
  product: string;
  unit: Unit;
  /** The reference quantity shown beside the inputs. */
  known: Quantity | null;
  /** The typed text for each quantity column. */
  amounts: string[];
  /** The supplier's lot number, in a draft of release 0.2.0. */
  lot?: string;
}

/** The field's value. All of it is saved with a draft. */
export interface LineQuantities {
  /** The shipment that was counted. */
  shipment?: string;
  /** The shipment was counted before, and this count replaces that one. */
  isRecount?: boolean;
  rows: QuantityRow[];
}

export const amountText = (amount: Quantity | null | undefined): string =>
  amount?.value ? decimalToInput(amount.value, amount.scale) : "";

const hasQuantity = (row: QuantityRow) => row.amounts.some((text) => text.trim());

/** The products of the lines that have a quantity, in order. */
export const countedProducts = (count: LineQuantities): string[] =>
  count.rows.filter(hasQuantity).map((row) => row.product);

function parseQuantities(members: readonly string[], value: unknown, path: string): ParsedField {
  const count = value as LineQuantities | undefined;
  const errors: UserError[] = [];
  const lines = (count?.rows ?? []).filter(hasQuantity).map((row, n) => {
    const line: Body = { product: row.product };
    members.forEach((member, m) => {
      const text = row.amounts[m]?.trim() || (m === 0 ? "0" : "");
      const amount = parseAmount(text, row.unit);
      if (amount === "ambiguous" || (text && !amount)) {
        const { problem, values } = amount ? ambiguousNumberError(text) : { problem: "not-a-number", values: {} };
        errors.push({ code: problem, field: `${path}.${n}.${member}`, values, retry: false });
        return;
      }
      // A rejected quantity of zero is omitted.
      if (amount && (m === 0 || amount.value > 0)) line[member] = { ...amount, unit: row.unit };
    });
    return line;
  });
  return lines.length ? { value: lines as JsonValue, inner: errors } : {};
}

function fillQuantities(members: readonly string[], value: JsonValue): LineQuantities {
  const lines = value as unknown as Array<{ [member: string]: Quantity } & { product: never }>;
  const row = (line: (typeof lines)[number]): QuantityRow => ({
    product: String(line.product),
    unit: (line[members[0] ?? ""] as Quantity).unit,
    known: null,
    amounts: members.map((member) => (line[member]?.value === 0 ? "0" : amountText(line[member]))),
  });
  return { rows: lines.map(row) };
}

/** Merges prefilled quantities into the default rows, keeping each row's reference quantity. */
function mergeQuantities(defaults: unknown, prefill: unknown): LineQuantities {
  const known = defaults as LineQuantities;
  const prefilled = prefill as LineQuantities;
  if (!known.rows.length) return prefilled;
  const amounts = (row: QuantityRow) => prefilled.rows.find((one) => one.product === row.product)?.amounts;
  const rows = known.rows.map((row) => ({ ...row, amounts: amounts(row) ?? row.amounts.map(() => "") }));
  // A return that is being corrected may hold all of a product, so that none is on hand.
  const others = prefilled.rows.filter(({ product }) => rows.every((row) => row.product !== product));
  return { ...known, rows: [...rows, ...others] };
}

function QuantityTable(props: CustomFieldProps & { members: readonly string[]; referenceLabel: string }) {
  const { members, path, problems, detail, value, set, label, referenceLabel } = props;
  const { t, f } = useLocale();
  const count = (value ?? { rows: [] }) as LineQuantities;
  const names = detail?.names ?? {};
  const fieldError = problems.find((problem) => problem.field === path);
  const columnLabel = (member: string) => t(`fields.${member}`);
  const setAmount = (at: number, m: number, text: string) => {
    const change = (row: QuantityRow, n: number) =>
      n === at ? { ...row, amounts: row.amounts.map((old, o) => (o === m ? text : old)) } : row;
    set({ ...count, rows: count.rows.map(change) });
  };
  const lineOf = (at: number) => count.rows.slice(0, at).filter(hasQuantity).length;
  return (
    <Fieldset path={path} legend={count.shipment ? t("orders.came-with", { number: shortId(count.shipment) }) : label}>
      {count.isRecount && <Hint>{t("orders.count-again")}</Hint>}
      <table className="sr-prices">
        <thead>
          <tr>
            <td />
            <th scope="col">{count.isRecount ? t("orders.counted-before") : referenceLabel}</th>
            {members.map((member) => (
              <th key={member} scope="col">
                {columnLabel(member)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {count.rows.map((row, n) => {
            const name = nameOf(row.product, names, f.language);
            return (
              <tr key={row.product}>
                <th scope="row">{name}</th>
                <td className="sr-num">{row.known ? f.quantity(row.known) : ""}</td>
                {members.map((member, m) => {
                  const problem =
                    hasQuantity(row) && problems.find((one) => one.field === `${path}.${lineOf(n)}.${member}`);
                  return (
                    <td key={member}>
                      <TextInput
                        inputMode="decimal"
                        className="sr-num"
                        aria-label={`${columnLabel(member)}: ${name}`}
                        value={row.amounts[m] ?? ""}
                        rightSection={<small className="sr-soft">{t(`units.${row.unit}`)}</small>}
                        rightSectionWidth={44}
                        error={problem && errorMessage(t, problem)}
                        onChange={(event) => setAmount(n, m, event.currentTarget.value)}
                        data-testid={`field-${path}.${n}.${member}`}
                      />
                    </td>
                  );
                })}
              </tr>
            );
          })}
        </tbody>
      </table>
      <FieldError error={fieldError} />
    </Fieldset>
  );
}

/** Columns of a goods receipt: the quantity received, and how much of it is rejected. */
const RECEIPT_COLUMNS = ["received", "rejected"] as const;
export const receiptField: CustomField = {
  Input: function Came(props) {
    const { t } = useLocale();
    return <QuantityTable {...props} members={RECEIPT_COLUMNS} referenceLabel={t("orders.in-shipment")} />;
  },
  parse: (value, path) => parseQuantities(RECEIPT_COLUMNS, value, path),
  fill: (value) => fillQuantities(RECEIPT_COLUMNS, value),
  merge: mergeQuantities,
};

/** The column of a return. */
const RETURN_COLUMNS = ["quantity"] as const;
export const returnField: CustomField = {
  Input: function GoesBack(props) {
    const { t } = useLocale();
    return <QuantityTable {...props} members={RETURN_COLUMNS} referenceLabel={t("orders.there")} />;
  },
  parse: (value, path) => parseQuantities(RETURN_COLUMNS, value, path),
  fill: (value) => fillQuantities(RETURN_COLUMNS, value),
  merge: mergeQuantities,
};
