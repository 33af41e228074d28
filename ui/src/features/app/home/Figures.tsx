// The figures beside the tasks of Home, by the firm's roles. Each comes from the call behind the list to which it leads.

import { useQueries } from "@tanstack/react-query";
import type { AccountSide, CustomerBalance, Money, SalesReport } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { call } from "../../../api/host";
import { useLocale } from "../../../shared/format/format";
import { FREIGHT_CHIPS, POSITION_CHIPS } from "../../../shared/list/freightNames";
import { routeUrl } from "../../../shared/navigation/route";
import { useMainPages } from "../../customs/worklist/authority";
import { netBalance } from "../../trade/billing/Money";
import { FigureCard, type FigureLine } from "./FigureCard";

const COUNTS_ONLY = { text: "", sort: "at", descending: true, offset: 0, limit: 1 };
const SALES = { call: "sales-report", query: { by: "customer" }, limit: 1 } as const;
const SHIPMENT_PROBLEMS = [...FREIGHT_CHIPS, "late", "held"];
const COSTLY_CHIPS = ["demurrage", "back-in-terminal"];

/** The list of each card of counts, with the chip of its main figure and those of its lines. */
const COUNTS = {
  board: { table: "shipments", main: "open", others: [...SHIPMENT_PROBLEMS, ...POSITION_CHIPS] },
  orders: { table: "orders", main: "unshipped", others: ["due-to-ship", "uninvoiced", "unreceived"] },
} as const;

function toneOf(chip: string): FigureLine["tone"] {
  if (COSTLY_CHIPS.includes(chip)) return "refused";
  return SHIPMENT_PROBLEMS.includes(chip) ? "late" : undefined;
}

/** `amounts` replaces the counts of some chips. */
function Counts({ id, amounts }: { id: keyof typeof COUNTS; amounts?: Record<string, string | undefined> }) {
  const { t, f } = useLocale();
  const { table, main, others } = COUNTS[id];
  const { data, error } = useCall({ call: "list", table, chip: main, ...COUNTS_ONLY });
  const countOf = (chip: string) => data?.chips[chip] ?? 0;
  const lines = others.filter(countOf).map((chip) => ({
    id: chip,
    label: t([`lists.chip.${table}.${chip}`, `states.${chip}`]),
    value: amounts?.[chip] || f.number(countOf(chip)),
    href: routeUrl([table], { chip }),
    tone: toneOf(chip),
  }));
  const total = countOf(main);
  return (
    <FigureCard
      id={id}
      title={t(total ? `home.figures.${id}` : `nav.${table}`)}
      href={routeUrl([table], total ? { chip: main } : {})}
      totals={total ? [f.number(total)] : []}
      lines={lines}
      error={error}
    />
  );
}

/** Formats the amounts that are not zero, as main figures or as a line that leads to `href`. */
function useAmounts(href: string) {
  const { t, f } = useLocale();
  const texts = (amounts: Money[]) => amounts.filter(({ amount }) => amount !== 0).map((money) => f.money(money));
  const line = (id: string, amounts: Money[], tone?: FigureLine["tone"]): FigureLine[] => {
    const value = texts(amounts).join("\n");
    return value ? [{ id, label: t(`home.figures.${id}`), value, href, tone }] : [];
  };
  return { texts, line };
}

/** The first age is what is not due yet. */
const overdueOf = (ages: number[]) => ages.slice(1).reduce((sum, amount) => sum + amount, 0);

function MonthBars({ report: { months, total, currency } }: { report: SalesReport }) {
  const { f } = useLocale();
  const highest = Math.max(1, ...total.months);
  return (
    <span className="sr-home-bars" aria-hidden="true">
      {total.months.map((amount, n) => (
        <span
          key={months[n]}
          title={f.pair(months[n] ?? "", f.money({ amount, currency }))}
          style={{ height: `${(100 * Math.max(amount, 0)) / highest}%` }}
        />
      ))}
    </span>
  );
}

function Sales() {
  const { t } = useLocale();
  const href = routeUrl(["orders", "sales"]);
  const { texts, line } = useAmounts(href);
  const first = useCall(SALES);
  const requests = (first.data?.currencies ?? []).slice(1).map((currency) => ({ ...SALES, currency }));
  const others = useQueries({
    queries: requests.map((request) => ({ queryKey: [request.call, request], queryFn: () => call(request) })),
  });
  const reports = [first, ...others].flatMap(({ data }) => data ?? []);
  const thisMonth = reports.map(({ total, currency }) => ({ amount: total.months.at(-1) ?? 0, currency }));
  return (
    <FigureCard
      id="sales"
      title={t("home.figures.sales")}
      href={href}
      totals={texts(reports.map(({ total, currency }) => ({ amount: total.net, currency })))}
      lines={line("this-month", thisMonth)}
      error={first.error}
      isIncomplete={first.data?.is_incomplete || others.some((query) => query.isError)}
    >
      {first.data?.currencies.length === 1 && <MonthBars report={first.data} />}
    </FigureCard>
  );
}

const amountsOf = (sums: CustomerBalance[], amount: (sum: CustomerBalance) => number | undefined): Money[] =>
  sums.map((sum) => ({ amount: amount(sum) ?? 0, currency: sum.currency }));

/** A currency in which more is paid than is owed stands in a card of its own, as a credit. */
function Balances({ side }: { side: AccountSide }) {
  const { t } = useLocale();
  const href = routeUrl(["orders", "balances"], { side });
  const { texts, line } = useAmounts(href);
  const { data, error } = useCall({ call: "account-balances", side, limit: 1 });
  const debts = data?.totals.filter((sum) => netBalance(sum) >= 0) ?? [];
  const credits = data?.totals.filter((sum) => netBalance(sum) < 0) ?? [];
  const overdue = ({ ageing }: CustomerBalance) => overdueOf(ageing);
  // The balance is net of these, and would otherwise look too low beside what is overdue.
  const prepaid = amountsOf(debts, (sum) => sum.deposits);
  const unallocated = amountsOf(debts, (sum) => sum.on_account);
  const inCredit = amountsOf(debts, (sum) => sum.in_credit);
  const invoices = amountsOf(credits, (sum) => sum.open + (sum.in_credit ?? 0));
  return (
    <>
      <FigureCard
        id={`${side}-balance`}
        title={t(`account.balances.${side}`)}
        href={href}
        totals={texts(amountsOf(debts, netBalance))}
        lines={[
          ...line("overdue", amountsOf(debts, overdue), "late"),
          ...line("prepaid", prepaid),
          ...line("unallocated", unallocated),
          ...line("in-credit", inCredit),
        ]}
        error={error}
        isIncomplete={data?.is_incomplete}
      />
      {!error && (
        <FigureCard
          id={`${side}-credit`}
          title={t(`home.figures.${side}-credit`)}
          href={href}
          totals={texts(amountsOf(credits, (sum) => -netBalance(sum)))}
          lines={[...line("invoices", invoices), ...line("overdue", amountsOf(credits, overdue), "late")]}
          error={null}
        />
      )}
    </>
  );
}

function Orders() {
  const { f } = useLocale();
  const { data, isError } = useCall({ call: "account-balances", side: "customer", limit: 1 });
  const known = isError || data?.is_incomplete ? undefined : data?.uninvoiced;
  return <Counts id="orders" amounts={{ uninvoiced: known?.map((money) => f.money(money)).join("\n") }} />;
}

function Exposure() {
  const { t, f } = useLocale();
  const href = routeUrl(["credit", "book"]);
  const { texts, line } = useAmounts(href);
  const { data, error } = useCall({ call: "lending-book" });
  const sums = data?.ageing ?? [];
  const overdue = sums.map(({ buckets, currency }) => ({ amount: overdueOf(buckets), currency }));
  const lines = line("overdue", overdue, "late");
  // No fault: a guarantor need not know the value of the contract.
  const unknown = data?.positions.filter((position) => !position.outstanding).length;
  if (unknown) lines.push({ id: "unknown", label: t("home.figures.unknown"), value: f.number(unknown), href });
  return (
    <FigureCard
      id="exposure"
      title={t("home.figures.exposure")}
      href={href}
      totals={texts(sums.map(({ total, currency }) => ({ amount: total, currency })))}
      lines={lines}
      error={error}
    />
  );
}

export function Figures() {
  const pages = useMainPages();
  const worksOnShipments = pages[0] === "shipments";
  return (
    <div className="sr-home-figures" data-testid="home-figures">
      {worksOnShipments && <Counts id="board" />}
      {pages[0] === "credit" && <Exposure />}
      {pages.includes("orders") && (
        <>
          <Sales />
          <Orders />
          <Balances side="customer" />
          <Balances side="supplier" />
        </>
      )}
    </div>
  );
}
