// The tables, chips and buttons that the pages of loans and of the book share.

import { IconAlertTriangle } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { LendingAlert, LoanSchedule } from "../../../api/generated";
import { ButtonRow, Subline, Warning } from "../../../components/Blocks";
import { Chip } from "../../../components/Chip";
import { useLocale } from "../../../shared/format/format";
import { ExportButton } from "../../../shared/list/ListTools";

interface FigureTableProps {
  /** The headers; those after the first `texts` are of figures. */
  columns: string[];
  texts: number;
  rows: Array<{ key: string; cells: ReactNode[] }>;
  total?: ReactNode[];
}

export function FigureTable({ columns, texts, rows, total }: FigureTableProps) {
  const align = (n: number) => (n < texts ? undefined : "sr-lending-figure");
  const cellsOf = (cells: ReactNode[]) =>
    columns.map((column, n) => (
      <td key={column} className={align(n)}>
        {cells[n]}
      </td>
    ));
  return (
    <div className="sr-lending-table">
      <table>
        <thead>
          <tr>
            {columns.map((column, n) => (
              <th key={column} scope="col" className={align(n)}>
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.key}>{cellsOf(row.cells)}</tr>
          ))}
        </tbody>
        {total && (
          <tfoot>
            <tr>{cellsOf(total)}</tr>
          </tfoot>
        )}
      </table>
    </div>
  );
}

export function DaysLate({ days, isPaid }: { days: number; isPaid?: boolean }) {
  const { t } = useLocale();
  if (days > 0 && isPaid) return <Subline className="sr-block">{t("lending.paid-late", { count: days })}</Subline>;
  return days > 0 && <Subline className="sr-lending-late sr-block">{t("lending.days-late", { count: days })}</Subline>;
}

/** With `paid`, it also shows what is paid of each instalment. */
export function ScheduleTable({ schedule, paid }: { schedule: LoanSchedule; paid?: number }) {
  const { t, f } = useLocale();
  const { amount, lines, total } = schedule;
  const money = (minor: number) => f.money({ ...amount, amount: minor });
  const names = ["day", "principal", "interest", "instalment", ...(paid === undefined ? [] : ["paid"])];
  const rows = lines.map((line) => ({
    key: line.day,
    cells: [
      <span key="day">
        {f.date(line.day)}
        <DaysLate days={line.days_late} isPaid={line.paid === line.principal + line.interest} />
      </span>,
      ...[line.principal, line.interest, line.principal + line.interest].map(money),
      line.paid > 0 && money(line.paid),
    ],
  }));
  const sums = [amount.amount, total - amount.amount, total, paid ?? 0].map(money);
  const columns = names.map((name) => t(`lending.columns.${name}`));
  return <FigureTable columns={columns} texts={1} rows={rows} total={[t("lending.columns.total"), ...sums]} />;
}

export function AlertChips({ alerts }: { alerts: LendingAlert[] }) {
  const { t } = useLocale();
  return alerts.map((alert) => (
    <Chip key={alert} tone={alert === "limit" ? "late" : "refused"} icon={IconAlertTriangle} id={`alert-${alert}`}>
      {t(`lending.alerts.${alert}`)}
    </Chip>
  ));
}

export function UnderCorrection({ numbers }: { numbers?: string[] }) {
  const { t, f } = useLocale();
  if (!numbers) return null;
  return <Warning role="status">{t("consequences.lending-under-correction", { numbers: f.list(numbers) })}</Warning>;
}

/** Saves the schedule of `loan`, or without one the book. */
export function Export({ loan }: { loan?: string }) {
  return (
    <ButtonRow>
      <ExportButton request={(format, language) => ({ call: "lending-export", loan, format, language })} />
    </ButtonRow>
  );
}
