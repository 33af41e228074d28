// The lender's book: ageing, open positions with their alerts, and the exposure to each firm against our limit.

import { IconDownload } from "@tabler/icons-react";
import { useState } from "react";
import type { LendingAgeing, LendingExposure, LendingPosition } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import {
  ButtonRow,
  EmptyState,
  Link,
  SecondaryButton,
  Section,
  Soft,
  Subline,
  Warning,
} from "../../../components/Blocks";
import { saveFile } from "../../../components/FileDrop";
import { ErrorBanner, QueryStatus } from "../../../shared/CallStatus";
import { idOf, useLocale } from "../../../shared/format";
import { subjectUrl } from "../../../shared/route";
import { WhenUnlocked } from "../../../shared/Unlock";
import { AlertChips, DaysLate, FigureTable } from "./Figures";
import { LimitButton, LimitDialog } from "./LimitDialog";

function useColumns(...names: string[]): string[] {
  const { t } = useLocale();
  return names.map((name) => t(`lending.columns.${name}`));
}

function Ageing({ ageing }: { ageing: LendingAgeing[] }) {
  const { t, f } = useLocale();
  const buckets = [0, 1, 2, 3, 4].map((bucket) => t(`lending.bucket.${bucket}`));
  const rows = ageing.map(({ currency, total, buckets }) => ({
    key: currency,
    cells: [currency, ...[...buckets, total].map((amount) => (amount > 0 ? f.money({ amount, currency }) : "–"))],
  }));
  const columns = [t("lending.columns.currency"), ...buckets, t("lending.columns.total")];
  return (
    <Section title={t("lending.ageing")} id="ageing">
      <FigureTable columns={columns} texts={1} rows={rows} />
    </Section>
  );
}

function Export() {
  const { t, f } = useLocale();
  const save = useCallMutation<"lending-export">((file) => saveFile(file.name, file.content));
  return (
    <ButtonRow>
      {save.data && <Soft role="status">{t("lists.export.saved", { name: save.data.name })}</Soft>}
      <ErrorBanner error={save.error} />
      {(["xlsx", "csv"] as const).map((format) => (
        <SecondaryButton
          key={format}
          leftSection={format === "xlsx" && <IconDownload size={14} />}
          onClick={() => save.mutate({ call: "lending-export", format, language: f.language })}
          data-testid={`export-${format}`}
        >
          {t(`lists.export.${format}`)}
        </SecondaryButton>
      ))}
    </ButtonRow>
  );
}

function Positions({ positions }: { positions: LendingPosition[] }) {
  const { t, f } = useLocale();
  const columns = useColumns("number", "borrower", "debtor", "alerts", "due", "outstanding");
  const unknown = positions.filter((position) => !position.outstanding).length;
  const rows = positions.map((position) => ({
    key: position.subject,
    cells: [
      <span key="number">
        <Link href={subjectUrl(position.subject)}>{position.number}</Link>
        <Subline>{t(`lending.types.${position.type}`)}</Subline>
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
      position.outstanding ? f.money(position.outstanding) : t("lending.unknown-amount"),
    ],
  }));
  return (
    <Section title={t("lending.positions")} actions={<Export />} id="positions">
      {unknown > 0 && <Warning role="status">{t("lending.unknown", { count: unknown })}</Warning>}
      <FigureTable columns={columns} texts={4} rows={rows} />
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
    const available =
      limit !== null && (total > limit ? <AlertChips key="a" alerts={["limit"]} /> : money(limit - total));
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
  const { positions, exposures, ageing } = book.data;
  return (
    <div data-testid="book">
      {ageing.length > 0 && <Ageing ageing={ageing} />}
      {positions.length > 0 ? <Positions positions={positions} /> : <EmptyState>{t("lending.book-empty")}</EmptyState>}
      <Exposures exposures={exposures} />
    </div>
  );
}
