// Net sales in one currency: a chart of the months, and a table by customer or product.

import { SegmentedControl } from "@mantine/core";
import { useState } from "react";
import type { SalesQuery, SalesReport, SalesRows, SalesSums } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import {
  ButtonRow,
  EmptyState,
  Hint,
  Link,
  PageFrame,
  PageHead,
  Soft,
  TableHead,
  Warning,
} from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { CustomerSelect } from "../../../shared/billing/CustomerSelect";
import { amountText, BillTable } from "../../../shared/billing/Tables";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { joinParts, useLocale } from "../../../shared/format/format";
import { minorDigits } from "../../../shared/format/money";
import { Pager } from "../../../shared/list/Pager";
import { OrderTabs } from "../../../shared/navigation/PageTabs";
import { subjectUrl } from "../../../shared/navigation/route";
import { currentYear } from "../../../shared/time/clock";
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

function SalesTable({ report: { months, total, rows, currency }, by }: { report: SalesReport; by: SalesRows }) {
  const { t, f } = useLocale();
  const all = [total, ...rows.map((row) => row.sums)];
  const hasOpening = all.some((sums) => sums.opening !== 0);
  const isUsed = (_: unknown, n: number) => all.some((sums) => sums.months[n] !== 0);
  const head = [`${t("account.sales.net")} (${currency})`, ...months.filter(isUsed)];
  if (hasOpening) head.push(t("account.sales.opening"));
  const cells = (sums: SalesSums) => {
    const amounts = [sums.net, ...sums.months.filter(isUsed), sums.opening];
    return head.map((label, n) => <td key={label}>{amounts[n] ? amountText(f, amounts[n] ?? 0, currency) : "–"}</td>);
  };
  return (
    <>
      <BillTable label={t("account.sales.net")} id="sales-table">
        <TableHead columns={[t(`account.sales.${by}`), ...head]} />
        <tbody>
          {rows.map(({ subject, number, name, sums }) => (
            <tr key={subject}>
              <th scope="row">
                {subject ? (
                  <Link href={subjectUrl(subject)}>{joinParts(f.local(name), number)}</Link>
                ) : (
                  t("account.sales.no-product")
                )}
              </th>
              {cells(sums)}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{t("account.sales.total")}</th>
            {cells(total)}
          </tr>
        </tfoot>
      </BillTable>
      <Hint>{f.text([t("account.sales.why"), hasOpening && t("account.sales.opening-why")])}</Hint>
    </>
  );
}

function Filters({ query, onChange }: { query: SalesQuery; onChange(query: SalesQuery): void }) {
  const { t } = useLocale();
  const years = Array.from({ length: YEARS + 1 }, (_, n) => String(currentYear() - n));
  const monthOf = (year: string, month: string) => (year === LAST_12_MONTHS ? undefined : `${year}-${month}`);
  return (
    <div className="sr-bill-fields">
      <Select
        label={t("account.sales.period")}
        data={[
          { value: LAST_12_MONTHS, label: t("account.sales.last-months") },
          ...years.map((value) => ({ value, label: value })),
        ]}
        value={query.from?.slice(0, 4) ?? LAST_12_MONTHS}
        onChange={(year) => year && onChange({ ...query, from: monthOf(year, "01"), to: monthOf(year, "12") })}
      />
      <CustomerSelect
        value={query.customer}
        placeholder={t("account.sales.all-customers")}
        onChange={(customer) => onChange({ ...query, customer, by: customer ? "product" : query.by })}
      />
    </div>
  );
}

export function SalesPage() {
  const { t, f } = useLocale();
  const [shown, show] = useState<{ query: SalesQuery; currency?: string; offset?: number }>({
    query: { by: "customer", basis: "dated" },
  });
  const { query, currency, offset = 0 } = shown;
  const asked = useCall({ call: "sales-report", ...shown, limit: PAGE_SIZE }, { keepPrevious: true });
  const save = useCallMutation<"sales-export">((file) => saveFile(file.name, file.content));
  const report = asked.data;
  return (
    <PageFrame layout="wide">
      <PageHead title={t("nav.orders")}>
        <Action
          loading={save.isPending}
          onClick={() => save.mutate({ call: "sales-export", query, format: "xlsx", language: f.language })}
          data-testid="export-xlsx"
        >
          {t("lists.export.xlsx")}
        </Action>
      </PageHead>
      <OrderTabs tab="sales" />
      <div className="sr-bill-stack sr-sales">
        <ErrorBanner error={save.error} />
        <Filters query={query} onChange={(next) => show({ query: next })} />
        {!report && <QueryStatus query={asked} />}
        {report?.is_incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>}
        {report?.currencies.length === 0 && <EmptyState>{t("account.sales.empty")}</EmptyState>}
        {report && report.currencies.length > 0 && (
          <>
            <ButtonRow>
              <SegmentedControl
                data={["customer", "product"].map((value) => ({ value, label: t(`account.sales.${value}`) }))}
                value={query.by}
                onChange={(by) => show({ currency, query: { ...query, by: by as SalesRows } })}
              />
              <SegmentedControl
                aria-label={t("account.sales.currency")}
                data={report.currencies}
                value={report.currency}
                onChange={(next) => show({ query, currency: next })}
              />
            </ButtonRow>
            <Chart report={report} />
            <SalesTable report={report} by={query.by} />
            <Pager
              offset={offset}
              size={PAGE_SIZE}
              total={report.row_count}
              onTurn={(next) => show({ ...shown, offset: next })}
            />
          </>
        )}
      </div>
    </PageFrame>
  );
}
