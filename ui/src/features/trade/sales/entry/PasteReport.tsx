// Shows how a pasted block was read, so that nothing is taken on trust: columns, rows left out, currency and total.

import type { LineColumn, PastedLines } from "../../../../api/generated";
import { Hint, SecondaryButton, Warning } from "../../../../components/Blocks";
import { useLocale } from "../../../../shared/format/format";
import { parseMinorUnits } from "../../../../shared/format/money";

const ROLES: LineColumn[] = [
  "number",
  "customer-article",
  "name",
  "quantity",
  "unit",
  "cartons",
  "per-carton",
  "price",
  "amount",
  "discount",
  "text",
  "ignored",
];
const MAX_SKIPPED_SHOWN = 12;

interface PasteReportProps {
  read: PastedLines;
  currency: string;
  /** The sum of the grid in minor units, if it has prices. */
  sum?: number;
  /** The same with discount, fees and VAT. A pasted total may be either. */
  total?: number;
  onColumns(columns: LineColumn[]): void;
  onCurrency?(currency: string): void;
}

function ColumnChoices({ read, onColumns }: PasteReportProps) {
  const { t } = useLocale();
  const choose = (column: number, role: string) =>
    onColumns(read.columns.map(([, before], n) => (n === column ? (role as LineColumn) : before)));
  return (
    <div className="sr-pasted-columns">
      {read.columns.map(([label, role], n) => (
        <label key={n}>
          <span title={label}>{label || n + 1}</span>
          <select value={role} onChange={(e) => choose(n, e.currentTarget.value)} data-testid={`pasted-column-${n}`}>
            {ROLES.map((one) => (
              <option key={one} value={one}>
                {t(`sales.columns.${one}`)}
              </option>
            ))}
          </select>
        </label>
      ))}
    </div>
  );
}

export function PasteReport(props: PasteReportProps) {
  const { t, f } = useLocale();
  const { read, currency, sum, onCurrency } = props;
  const total = read.total === null ? undefined : parseMinorUnits(read.total, currency);
  const skipped = [...read.skipped.slice(0, MAX_SKIPPED_SHOWN), read.skipped.length > MAX_SKIPPED_SHOWN && "…"];
  const otherCurrencies = onCurrency ? read.currencies.filter((one) => one !== currency) : [];
  return (
    <div className="sr-pasted" role="status" data-testid="pasted">
      <Hint>{t("sales.pasted", { lines: read.lines.length })}</Hint>
      {read.unread && <Warning>{t("sales.unread-columns", { columns: read.unread.join(", ") })}</Warning>}
      {Object.entries(read.left_out ?? {}).map(
        ([what, names]) =>
          names.length > 0 && (
            <Warning key={what}>
              {t(`import.left-out.${what}`, {
                value: [...names.slice(0, MAX_SKIPPED_SHOWN), ...(names.length > MAX_SKIPPED_SHOWN ? ["…"] : [])].join(
                  ", ",
                ),
              })}
            </Warning>
          ),
      )}
      <ColumnChoices {...props} />
      {read.skipped.length > 0 && (
        <Hint data-testid="pasted-skipped">{t("sales.skipped", { rows: skipped.filter(Boolean).join(" | ") })}</Hint>
      )}
      {otherCurrencies.map((other) => (
        <Warning key={other}>
          {t("sales.other-currency", { other, currency })}{" "}
          <SecondaryButton onClick={() => onCurrency?.(other)} data-testid="pasted-currency">
            {t("sales.use", { what: other })}
          </SecondaryButton>
        </Warning>
      ))}
      {typeof total === "number" && sum !== undefined && total !== sum && total !== props.total && (
        <Warning data-testid="pasted-total">
          {t("sales.other-total", {
            stated: f.money({ amount: total, currency }),
            sum: f.money({ amount: sum, currency }),
          })}
        </Warning>
      )}
    </div>
  );
}
