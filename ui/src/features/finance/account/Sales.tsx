// Net sales in one currency: a chart of the months, and a table by customer or product.

import { useState } from "react";
import type { SalesQuery, SalesReport, SalesRow, SalesRows, SalesSums } from "../../../api/generated";
import { EmptyState, Hint, Link, PageFrame, PageHead, Soft, Warning } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { descending } from "../../../components/Table";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { minorDigits } from "../../../shared/format/money";
import { ExportButton } from "../../../shared/list/ListTools";
import { ListFrame, openUrl, type RowsColumn, RowsTable } from "../../../shared/list/RowsTable";
import { type FurtherFilter, ListToolbar } from "../../../shared/list/Toolbar";
import { usePages } from "../../../shared/list/usePages";
import { OrderTabs } from "../../../shared/navigation/PageTabs";
import { subjectUrl } from "../../../shared/navigation/route";
import { currentYear } from "../../../shared/time/clock";
import { CustomerSelect } from "../../trade/billing/CustomerSelect";
import { amountText } from "../../trade/billing/Tables";
import "./sales.css";

const PAGE_SIZE = 50;
/** The years before the current one that can be chosen. */
const YEARS = 10;
const LAST_12_MONTHS = "last";

function Chart({ report: { months, total, currency } }: { report: SalesReport }) {
  const { t, f } = useLocale();
  // Credit notes can make a month negative.
  const top = Math.max(1, ...total.months);
  const bottom = Math.min(0, ...total.months);
  const percent = (amount: number) => `${(100 * amount) / (top - bottom)}%`;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
    <ol className="sr-sales-chart" tabIndex={0} aria-label={t("account.sales.net")} data-testid="sales-chart">
      {total.months.map((amount, n) => (
        <li key={months[n]} title={f.money({ amount, currency })}>
          <svg aria-hidden="true">
            <line x1="0" x2="100%" y1={percent(top)} y2={percent(top)} />
            <rect x="15%" width="70%" y={percent(top - Math.max(amount, 0))} height={percent(Math.abs(amount))} />
          </svg>
          <strong>{f.number(Math.round(amount / 10 ** minorDigits(currency)))}</strong>
          <Soft>{months[n]}</Soft>
        </li>
      ))}
    </ol>
  );
}

function SalesTable(props: { report: SalesReport; rows: SalesRow[]; by: SalesRows; loadMore?(): void }) {
  const { t, f } = useLocale();
  const { rows, by, loadMore } = props;
  const { months, total, currency } = props.report;
  const totalRow: SalesRow = { subject: "", number: "", name: {}, sums: total };
  const isUsed = (amountOf: (sums: SalesSums) => number | undefined) =>
    [totalRow, ...rows].some(({ sums }) => amountOf(sums));
  const figure = (key: string, label: string, amountOf: (sums: SalesSums) => number | undefined) => ({
    key,
    label,
    right: true,
    always: true,
    cell: ({ sums }: SalesRow) => (amountOf(sums) ? amountText(f, amountOf(sums) ?? 0, currency) : "–"),
  });
  const name = (row: SalesRow) => {
    if (row === totalRow) return t("account.sales.total");
    if (!row.subject) return t("account.sales.no-product");
    return <Link href={subjectUrl(row.subject)}>{joinParts(f.local(row.name), row.number)}</Link>;
  };
  const hasOpening = isUsed((sums) => sums.opening);
  const columns: RowsColumn<SalesRow>[] = [
    { key: "name", label: t(`account.sales.${by}`), cell: name },
    figure("net", `${t("account.sales.net")} (${currency})`, (sums) => sums.net),
    ...months.flatMap((month, n) =>
      isUsed((sums) => sums.months[n]) ? figure(month, month, (sums) => sums.months[n]) : [],
    ),
    ...(hasOpening ? [figure("opening", t("account.sales.opening"), (sums) => sums.opening)] : []),
  ];
  return (
    <>
      <RowsTable
        id="sales"
        label={t("account.sales.net")}
        {...{ columns, rows, loadMore }}
        totals={[totalRow]}
        keyOf={({ subject }) => subject ?? ""}
        sort={descending("net")}
        onOpen={({ subject }) => subject && openUrl(subjectUrl(subject))}
      />
      <div className="sr-list-footer">
        <Hint>{f.text([t("account.sales.why"), hasOpening && t("account.sales.opening-why")])}</Hint>
      </div>
    </>
  );
}

function useFilters(query: SalesQuery, onChange: (query: SalesQuery) => void): FurtherFilter[] {
  const { t } = useLocale();
  const years = Array.from({ length: YEARS + 1 }, (_, n) => String(currentYear() - n));
  const monthOf = (year: string, month: string) => (year === LAST_12_MONTHS ? undefined : `${year}-${month}`);
  const period = (
    <Select
      label={t("account.sales.period")}
      data={[
        { value: LAST_12_MONTHS, label: t("account.sales.last-months") },
        ...years.map((value) => ({ value, label: value })),
      ]}
      value={query.from?.slice(0, 4) ?? LAST_12_MONTHS}
      onChange={(year) => year && onChange({ ...query, from: monthOf(year, "01"), to: monthOf(year, "12") })}
    />
  );
  const customer = (
    <CustomerSelect
      value={query.customer}
      placeholder={t("account.sales.all-customers")}
      onChange={(customer) => onChange({ ...query, customer, by: customer ? "product" : query.by })}
    />
  );
  return [
    { key: "period", control: period, isInUse: query.from !== undefined },
    { key: "customer", control: customer, isInUse: !!query.customer },
  ];
}

export function SalesPage() {
  const { t } = useLocale();
  const [shown, show] = useState<{ query: SalesQuery; currency?: string }>({
    query: { by: "customer" },
  });
  const { query, currency } = shown;
  const asked = usePages({ call: "sales-report", ...shown, limit: PAGE_SIZE }, PAGE_SIZE, (page) => page.row_count);
  const report = asked.first;
  const hasSales = report !== undefined && report.currencies.length > 0;
  const groupings = (["customer", "product"] as const).map((by) => ({
    id: by,
    label: t(`account.sales.${by}`),
    pressed: by === query.by,
    onClick: () => show({ currency, query: { ...query, by } }),
  }));
  const currencies = (report?.currencies ?? []).map((id) => ({
    id,
    label: id,
    pressed: id === report?.currency,
    onClick: () => show({ query, currency: id }),
  }));
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.orders")} />
      <OrderTabs tab="sales" />
      <ListFrame>
        <ListToolbar
          chips={hasSales ? [...groupings, ...(currencies.length > 1 ? currencies : [])] : []}
          filters={useFilters(query, (next) => show({ query: next }))}
        >
          {hasSales && (
            <ExportButton request={(format, language) => ({ call: "sales-export", query, format, language })} />
          )}
        </ListToolbar>
        <QueryStatus query={asked.query} />
        {report?.is_incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>}
        {report && !hasSales && <EmptyState>{t("account.sales.empty")}</EmptyState>}
        {hasSales && (
          <>
            <Chart report={report} />
            <SalesTable
              report={report}
              rows={asked.pages.flatMap((page) => page.rows)}
              by={query.by}
              loadMore={asked.loadMore}
            />
          </>
        )}
      </ListFrame>
    </PageFrame>
  );
}
