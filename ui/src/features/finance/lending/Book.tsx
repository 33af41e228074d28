// The lender's book: ageing, and one list at a time of the open positions, our offers and the exposure to each firm.

import { useState } from "react";
import type {
  LendingAgeing,
  LendingBook,
  LendingExposure,
  LendingOffer,
  LendingPosition,
} from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { EmptyState, Hint, Link, SecondaryButton, Section, Subline, Warning } from "../../../components/Blocks";
import { ascending, descending } from "../../../components/Table";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { idOf, joinParts, useLocale } from "../../../shared/format/format";
import { ListFrame, openUrl, type RowsColumn, RowsTable } from "../../../shared/list/RowsTable";
import { ListToolbar } from "../../../shared/list/Toolbar";
import { subjectUrl, useFilterParameter } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { useBalanceLine } from "./balanceLine";
import { AlertChips, DaysLate, Export, FigureTable, UnderCorrection } from "./Figures";
import { LimitButton, LimitDialog, UncoveredChip } from "./LimitDialog";

const LISTS = ["positions", "offers", "exposures"] as const;

/** Only amounts of one currency are compared. Each currency stays together, the first of the list on top. */
function amountOrder(currencies: Array<string | undefined>) {
  const distinct = [...new Set(currencies)];
  return (amount: number, currency: string) => [-distinct.indexOf(currency), amount];
}

function Ageing({ ageing }: { ageing: LendingAgeing[] }) {
  const { t, f } = useLocale();
  const buckets = [0, 1, 2, 3, 4].map((bucket) => t(`lending.bucket.${bucket}`));
  const isAnyAwaited = ageing.some((line) => line.awaiting_payout > 0);
  const rows = ageing.map(({ currency, total, awaiting_payout, buckets }) => {
    const amounts = [...(isAnyAwaited ? [awaiting_payout] : []), ...buckets, total];
    const cells = amounts.map((amount) => (amount > 0 ? f.money({ amount, currency }) : "–"));
    return { key: currency, cells: [currency, ...cells] };
  });
  const awaited = isAnyAwaited ? [t("lending.columns.awaiting-payout")] : [];
  const columns = [t("lending.columns.currency"), ...awaited, ...buckets, t("lending.columns.total")];
  return (
    <Section title={t("lending.ageing")} id="ageing">
      <FigureTable columns={columns} texts={1} rows={rows} />
    </Section>
  );
}

/** The columns with which positions and offers begin. */
function useLeadingColumns<R extends LendingPosition | LendingOffer>(): RowsColumn<R>[] {
  const { t, f } = useLocale();
  return [
    {
      key: "number",
      label: t("lending.columns.number"),
      cell: (row) => (
        <>
          <Link href={subjectUrl(row.subject)}>{row.number}</Link>
          <Subline>
            {joinParts(
              t(`lending.types.${row.type}`),
              "awaits_payout" in row && row.awaits_payout && t("lending.columns.awaiting-payout"),
            )}
          </Subline>
        </>
      ),
      sortValue: ({ number }) => number,
    },
    {
      key: "borrower",
      label: t("lending.columns.borrower"),
      cell: ({ borrower }) => f.local(borrower.name),
      sortValue: ({ borrower }) => f.local(borrower.name),
    },
  ];
}

const SUBJECT_ROWS = {
  keyOf: ({ subject }: { subject: string }) => subject,
  onOpen: ({ subject }: { subject: string }) => openUrl(subjectUrl(subject)),
};

function Positions({ rows }: { rows: LendingPosition[] }) {
  const { t, f } = useLocale();
  const balanceLine = useBalanceLine();
  const unknown = rows.filter((position) => !position.outstanding).length;
  const order = amountOrder(rows.map(({ outstanding }) => outstanding?.currency));
  const columns: RowsColumn<LendingPosition>[] = [
    ...useLeadingColumns<LendingPosition>(),
    {
      key: "debtor",
      label: t("lending.columns.debtor"),
      cell: ({ debtor }) => f.local(debtor?.name),
      sortValue: ({ debtor }) => debtor && f.local(debtor.name),
    },
    { key: "alerts", label: t("lending.columns.alerts"), cell: ({ alerts }) => <AlertChips alerts={alerts} /> },
    {
      key: "due",
      label: t("lending.columns.due"),
      cell: ({ due, days_late }) => (
        <>
          {f.date(due)}
          <DaysLate days={days_late} />
        </>
      ),
      sortValue: ({ due }) => due,
    },
    {
      key: "outstanding",
      label: t("lending.columns.outstanding"),
      right: true,
      cell: ({ outstanding, balance }) => (
        <>
          {outstanding ? f.money(outstanding) : t("lending.unknown-amount")}
          {outstanding && balance && <Subline>{f.pair(...balanceLine(balance))}</Subline>}
        </>
      ),
      sortValue: ({ outstanding }) => outstanding && order(outstanding.amount, outstanding.currency),
    },
  ];
  if (rows.length === 0) return <EmptyState>{t("lending.book-empty")}</EmptyState>;
  return (
    <>
      {unknown > 0 && <Warning role="status">{t("lending.unknown", { count: unknown })}</Warning>}
      <RowsTable
        id="lending-positions"
        label={t("lending.positions")}
        sort={ascending("due")}
        {...{ columns, rows, ...SUBJECT_ROWS }}
      />
    </>
  );
}

function Offers({ rows }: { rows: LendingOffer[] }) {
  const { t, f } = useLocale();
  const order = amountOrder(rows.map(({ amount }) => amount?.currency));
  const columns: RowsColumn<LendingOffer>[] = [
    ...useLeadingColumns<LendingOffer>(),
    { key: "until", label: t("fields.until"), cell: ({ until }) => f.day(until), sortValue: ({ until }) => until },
    {
      key: "amount",
      label: t("fields.amount"),
      right: true,
      cell: ({ amount }) => (amount ? f.money(amount) : t("lending.unknown-amount")),
      sortValue: ({ amount }) => amount && order(amount.amount, amount.currency),
    },
  ];
  return (
    <>
      <Hint>{t("lending.offers")}</Hint>
      <RowsTable
        id="lending-offers"
        label={t("lending.offers")}
        sort={ascending("until")}
        {...{ columns, rows, ...SUBJECT_ROWS }}
      />
    </>
  );
}

function Available({ exposure, all }: { exposure: LendingExposure; all: LendingExposure[] }) {
  const { f } = useLocale();
  const { limit, total, currency } = exposure;
  if (limit === null) return <UncoveredChip exposure={exposure} all={all} />;
  return (
    <>
      {total > limit && <AlertChips alerts={["limit"]} />}
      {f.money({ amount: limit - total, currency })}
    </>
  );
}

function Exposures({ rows }: { rows: LendingExposure[] }) {
  const { t, f } = useLocale();
  const [edited, setEdited] = useState<LendingExposure>();
  const order = amountOrder(rows.map(({ currency }) => currency));
  const figure = (key: string, amountOf: (row: LendingExposure) => number | null): RowsColumn<LendingExposure> => ({
    key,
    label: t(`lending.columns.${key}`),
    right: true,
    cell(row) {
      const amount = amountOf(row);
      return amount !== null && f.money({ amount, currency: row.currency });
    },
    sortValue(row) {
      const amount = amountOf(row);
      return amount === null ? null : order(amount, row.currency);
    },
  });
  const nameOf = ({ firm }: LendingExposure) => f.local(firm.name);
  const columns: RowsColumn<LendingExposure>[] = [
    { key: "firm", label: t("lending.columns.firm"), cell: nameOf, sortValue: nameOf },
    figure("outstanding", ({ total }) => total),
    figure("as-debtor", ({ as_debtor }) => as_debtor || null),
    { ...figure("limit", ({ limit }) => limit), cell: (row) => <LimitButton exposure={row} /> },
    {
      ...figure("available", ({ limit, total }) => (limit === null ? null : limit - total)),
      cell: (row) => <Available exposure={row} all={rows} />,
    },
  ];
  return (
    <>
      <RowsTable<LendingExposure>
        id="lending-exposures"
        label={t("lending.exposures")}
        {...{ columns, rows }}
        keyOf={({ firm, currency }) => `${idOf(firm.id)} ${currency}`}
        sort={descending("outstanding")}
        onOpen={setEdited}
      />
      {edited && <LimitDialog exposure={edited} onClose={() => setEdited(undefined)} />}
    </>
  );
}

function BookLists({ book }: { book: LendingBook }) {
  const { t } = useLocale();
  const [chosen, choose] = useFilterParameter("chip");
  const [isAdding, setAdding] = useState(false);
  const filled = LISTS.filter((name) => book[name].length > 0);
  const list = filled.find((name) => name === chosen) ?? filled[0] ?? "positions";
  const chips = filled.map((id) => ({
    id,
    label: t(id === "exposures" ? "lending.exposures" : `lending.lists.${id}`),
    count: book[id].length,
    pressed: id === list,
    onClick: () => choose(id),
  }));
  return (
    <ListFrame data-testid={list}>
      <ListToolbar chips={chips}>
        <WhenUnlocked>
          <SecondaryButton size="xs" onClick={() => setAdding(true)} data-testid="add-limit">
            {t("lending.set-limit")}
          </SecondaryButton>
        </WhenUnlocked>
        {book.positions.length > 0 && <Export />}
      </ListToolbar>
      {list === "positions" && <Positions rows={book.positions} />}
      {list === "offers" && <Offers rows={book.offers} />}
      {list === "exposures" && <Exposures rows={book.exposures} />}
      {isAdding && <LimitDialog onClose={() => setAdding(false)} />}
    </ListFrame>
  );
}

export function LendingBookPage() {
  const { t } = useLocale();
  const book = useCall({ call: "lending-book" });
  if (!book.isSuccess) return <QueryStatus query={book} />;
  const { ageing, lacks_limits, under_correction } = book.data;
  return (
    <div className="sr-lending-book" data-testid="book">
      {lacks_limits && <Warning role="status">{t("home.entries.lending-limits-unchecked")}</Warning>}
      <UnderCorrection numbers={under_correction} />
      {ageing.length > 0 && <Ageing ageing={ageing} />}
      <BookLists book={book.data} />
    </div>
  );
}
