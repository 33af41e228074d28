// The lender's book: ageing, open positions with their alerts, and the exposure to each firm against our limit.

import { useState } from "react";
import type { LendingAgeing, LendingExposure, LendingOffer, LendingPosition } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { EmptyState, Link, SecondaryButton, Section, Subline, Warning } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { idOf, joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { useBalanceLine } from "./balanceLine";
import { AlertChips, DaysLate, Export, FigureTable, UnderCorrection } from "./Figures";
import { LimitButton, LimitDialog, UncoveredChip } from "./LimitDialog";

function useColumns(...names: string[]): string[] {
  const { t } = useLocale();
  return names.map((name) => t(`lending.columns.${name}`));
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

function Positions({ positions }: { positions: LendingPosition[] }) {
  const { t, f } = useLocale();
  const columns = useColumns("number", "borrower", "debtor", "alerts", "due", "outstanding");
  const balanceLine = useBalanceLine();
  const unknown = positions.filter((position) => !position.outstanding).length;
  const rows = positions.map((position) => ({
    key: position.subject,
    cells: [
      <span key="number">
        <Link href={subjectUrl(position.subject)}>{position.number}</Link>
        <Subline>
          {joinParts(
            t(`lending.types.${position.type}`),
            position.awaits_payout && t("lending.columns.awaiting-payout"),
          )}
        </Subline>
      </span>,
      f.local(position.borrower.name),
      f.local(position.debtor?.name),
      <span key="alerts" className="sr-line">
        <AlertChips alerts={position.alerts} />
      </span>,
      <span key="due">
        {f.date(position.due)}
        <DaysLate days={position.days_late} />
      </span>,
      <span key="outstanding">
        {position.outstanding ? f.money(position.outstanding) : t("lending.unknown-amount")}
        {position.outstanding && position.balance && <Subline>{f.pair(...balanceLine(position.balance))}</Subline>}
      </span>,
    ],
  }));
  return (
    <Section title={t("lending.positions")} actions={<Export />} id="positions">
      {unknown > 0 && <Warning role="status">{t("lending.unknown", { count: unknown })}</Warning>}
      <FigureTable columns={columns} texts={4} rows={rows} />
    </Section>
  );
}

function Offers({ offers }: { offers: LendingOffer[] }) {
  const { t, f } = useLocale();
  const columns = [...useColumns("number", "borrower"), t("fields.until"), t("fields.amount")];
  const rows = offers.map((offer) => ({
    key: offer.subject,
    cells: [
      <span key="number">
        <Link href={subjectUrl(offer.subject)}>{offer.number}</Link>
        <Subline>{t(`lending.types.${offer.type}`)}</Subline>
      </span>,
      f.local(offer.borrower.name),
      f.day(offer.until),
      offer.amount ? f.money(offer.amount) : t("lending.unknown-amount"),
    ],
  }));
  return (
    <Section title={t("lending.offers")} id="offers">
      <FigureTable columns={columns} texts={2} rows={rows} />
    </Section>
  );
}

function Exposures({ exposures }: { exposures: LendingExposure[] }) {
  const { t, f } = useLocale();
  const [isAdding, setAdding] = useState(false);
  const columns = useColumns("firm", "outstanding", "as-debtor", "limit", "available");
  const rows = exposures.map((exposure) => {
    const { firm, currency, total, as_debtor, limit } = exposure;
    const money = (amount: number) => f.money({ amount, currency });
    const left = limit !== null && (
      <span key="a" className="sr-line" style={{ justifyContent: "flex-end" }}>
        {total > limit && <AlertChips alerts={["limit"]} />}
        {money(limit - total)}
      </span>
    );
    const available = left || <UncoveredChip key="u" exposure={exposure} all={exposures} />;
    const change = <LimitButton key="l" exposure={exposure} />;
    return {
      key: `${idOf(firm.id)} ${currency}`,
      cells: [f.local(firm.name), money(total), as_debtor > 0 && money(as_debtor), change, available],
    };
  });
  const add = (
    <WhenUnlocked>
      <SecondaryButton onClick={() => setAdding(true)} data-testid="add-limit">
        {t("lending.set-limit")}
      </SecondaryButton>
    </WhenUnlocked>
  );
  return (
    <Section title={t("lending.exposures")} actions={add} id="exposures">
      {rows.length > 0 && <FigureTable columns={columns} texts={1} rows={rows} />}
      {isAdding && <LimitDialog onClose={() => setAdding(false)} />}
    </Section>
  );
}

export function LendingBookPage() {
  const { t } = useLocale();
  const book = useCall({ call: "lending-book" });
  if (!book.isSuccess) return <QueryStatus query={book} />;
  const { positions, offers, exposures, ageing } = book.data;
  return (
    <div data-testid="book">
      {book.data.lacks_limits && <Warning role="status">{t("home.entries.lending-limits-unchecked")}</Warning>}
      <UnderCorrection numbers={book.data.under_correction} />
      {ageing.length > 0 && <Ageing ageing={ageing} />}
      {positions.length > 0 ? <Positions positions={positions} /> : <EmptyState>{t("lending.book-empty")}</EmptyState>}
      {offers.length > 0 && <Offers offers={offers} />}
      <Exposures exposures={exposures} />
    </div>
  );
}
