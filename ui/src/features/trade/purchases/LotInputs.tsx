// The lines of a goods receipt: one row for each lot.

import { Button, TextInput } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { Detail, UserError } from "../../../api/generated";
import { DateField } from "../../../shared/form/DateField";
import { useLocale } from "../../../shared/format/format";
import { useProductLabel } from "./ReceivedLots";
import { isBlank, type LotRow, withFurtherLot } from "./values";

const COLUMNS = {
  number: "goods-receipt.lot",
  received: "fields.received",
  rejected: "fields.rejected",
  expires: "fields.expires",
} as const;
type Column = keyof typeof COLUMNS;

interface LotInputsProps {
  detail: Detail;
  lots: LotRow[];
  problemOf(row: LotRow, column: Column): UserError | undefined;
  set(lots: LotRow[]): void;
}

function isEditable({ known: { source, expected, lot } }: LotRow, column: Column): boolean {
  const isOurs = source === "typed" || (source === "untracked" && !expected);
  if (column === "number") return isOurs;
  return column !== "expires" || isOurs || lot !== null;
}

function LotInputRow({ detail, lots, problemOf, set, row, at }: LotInputsProps & { row: LotRow; at: number }) {
  const { t, f } = useLocale();
  const product = useProductLabel(detail)(row.known);
  const isSameProduct = (other?: LotRow) => other?.known.ordered_as === row.known.ordered_as;
  const isLast = !isSameProduct(lots[at + 1]);
  const enter = (column: Column, text: string) => {
    const next = lots.map((one) => (one === row ? { ...row, [column]: text } : one));
    // Whoever types one lot number may have a second.
    set(column === "number" && isLast ? withFurtherLot(next, at) : next);
  };
  const input = (column: Column) => {
    const problem = problemOf(row, column);
    const isAmount = column === "received" || column === "rejected";
    const props = {
      "aria-label": `${t(COLUMNS[column])}: ${product} ${row.known.number}`,
      maxLength: 60,
      value: row[column],
      error: problem && errorMessage(t, problem),
      "data-testid": `field-lines.${at}.${column}`,
    };
    if (column === "expires") return <DateField {...props} onChange={(text) => enter(column, text)} />;
    return (
      <TextInput
        {...props}
        inputMode={isAmount ? "decimal" : undefined}
        rightSection={isAmount && <small className="sr-soft">{t(`units.${row.known.received.unit}`)}</small>}
        autoComplete="off"
        onChange={(event) => enter(column, event.currentTarget.value)}
      />
    );
  };
  return (
    <tr>
      <th scope="row" className={isSameProduct(lots[at - 1]) ? "sr-soft" : undefined}>
        {product}
      </th>
      <td className="sr-receipt-amount">{f.quantity(row.known.expected)}</td>
      {(Object.keys(COLUMNS) as Column[]).map((column) => (
        <td key={column} className="sr-receipt-input">
          {isEditable(row, column) ? input(column) : row[column]}
        </td>
      ))}
      <td>
        {isLast && !isBlank(row) && (
          <Button
            size="compact-xs"
            variant="subtle"
            onClick={() => set(withFurtherLot(lots, at))}
            data-testid={`further-lot-${at}`}
          >
            {t("goods-receipt.further-lot")}
          </Button>
        )}
      </td>
    </tr>
  );
}

export function LotInputs(props: LotInputsProps) {
  const { t } = useLocale();
  return (
    <table className="sr-receipt-lots" data-testid="field-lines">
      <thead>
        <tr>
          {["types.product", "goods-receipt.expected", ...Object.values(COLUMNS)].map((key) => (
            <th key={key} scope="col">
              {t(key)}
            </th>
          ))}
          <td />
        </tr>
      </thead>
      <tbody>
        {props.lots.map((row, at) => (
          <LotInputRow key={at} {...props} row={row} at={at} />
        ))}
      </tbody>
    </table>
  );
}
