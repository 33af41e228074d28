// The officer's cases: the open ones by risk, each with its main reasons, or the closed ones. Both can be searched.

import { Button, FileButton, Loader } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { type ReactNode, useState } from "react";
import type { WorklistPage, WorklistQuery } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, EmptyState, Hint, QuietButton, SecondaryButton } from "../../../components/Blocks";
import { base64Of } from "../../../components/FileDrop";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { ExportButton } from "../../../shared/list/ListTools";
import { ListFrame } from "../../../shared/list/RowsTable";
import { type ListChip, ListToolbar, SearchField } from "../../../shared/list/Toolbar";
import { usePages } from "../../../shared/list/usePages";
import { replaceRoute, useRoute } from "../../../shared/navigation/route";
import { CaseTable } from "./CaseTable";

const PAGE_CASES = 200;
const NAMED_CHANGES = 5;
const SOURCES = ["ledger", "table"] as const;

type Opening = ReturnType<typeof useRefreshingMutation<"declarations-open">>;
type Removal = ReturnType<typeof useRefreshingMutation<"declarations-remove">>;

function OpenTableButton({ opening }: { opening: Opening }) {
  const { t } = useLocale();
  const open = async (file: File | null) =>
    file && opening.mutate({ call: "declarations-open", name: file.name, file: await base64Of(file) });
  // A new input after each file, so that the same file can be chosen again once it is corrected.
  return (
    <FileButton
      key={opening.submittedAt}
      onChange={open}
      inputProps={{ "aria-label": t("risk.table.open"), "data-testid": "declarations-file" } as object}
    >
      {(button) => (
        <SecondaryButton size="xs" loading={opening.isPending} {...button}>
          {t("risk.table.open")}
        </SecondaryButton>
      )}
    </FileButton>
  );
}

function OpeningResult({ opening }: { opening: Opening }) {
  const { t, f } = useLocale();
  const read = opening.data;
  if (!read) return <ErrorBanner error={opening.error} />;
  const numbers = read.changed.slice(0, NAMED_CHANGES + 1).map((number, n) => (n < NAMED_CHANGES ? number : "…"));
  return (
    <Hint role="status">
      {f.text([
        t("risk.table.added", { added: f.number(read.added), decided: f.number(read.decided) }),
        read.known > 0 && t("risk.table.known", { number: f.number(read.known) }),
        read.changed.length > 0 &&
          t("risk.table.changed", { number: f.number(read.changed.length), numbers: numbers.join(", ") }),
        read.unknown.length > 0 && t("risk.table.unknown", { columns: f.list(read.unknown) }),
      ])}
    </Hint>
  );
}

function RemoveTables({ tables, removal, onRemoved }: { tables: string[]; removal: Removal; onRemoved(): void }) {
  const { t } = useLocale();
  const [chosen, setChosen] = useState<string | null>(null);
  const close = () => setChosen(null);
  return (
    <ButtonRow>
      {tables.map((name) => (
        <QuietButton key={name} size="xs" onClick={() => setChosen(name)}>
          {t("risk.table.remove", { name })}
        </QuietButton>
      ))}
      {chosen !== null && (
        <Dialog opened title={t("risk.table.remove", { name: chosen })} onClose={close}>
          <p>{t("risk.table.remove-effect")}</p>
          <ButtonRow>
            <Button
              loading={removal.isPending}
              onClick={() =>
                removal.mutate(
                  { call: "declarations-remove", name: chosen },
                  { onSuccess: onRemoved, onSettled: close },
                )
              }
              data-testid="remove-table"
            >
              {t("risk.table.remove-confirm")}
            </Button>
            <QuietButton onClick={close}>{t("common.back")}</QuietButton>
          </ButtonRow>
        </Dialog>
      )}
    </ButtonRow>
  );
}

function RemovalResult({ removal }: { removal: Removal }) {
  const { t, f } = useLocale();
  const done = removal.data;
  if (!done) return <ErrorBanner error={removal.error} />;
  const counts = { removed: f.number(done.removed), kept: f.number(done.kept) };
  return <Hint role="status">{t("risk.table.removed", counts)}</Hint>;
}

interface ListProps {
  page: WorklistPage;
  query: WorklistQuery;
  show(change: Partial<WorklistQuery>): void;
}

function NoCases({ page, query, show, firstStep }: ListProps & { firstStep: ReactNode }) {
  const { t, f } = useLocale();
  const others = query.closed ? page.open : page.closed;
  if (query.text && others > 0) {
    const action = <Button onClick={() => show({ closed: !query.closed })}>{t("risk.show-matches")}</Button>;
    const key = query.closed ? "risk.only-open" : "risk.only-closed";
    return <EmptyState action={action}>{t(key, { number: f.number(others) })}</EmptyState>;
  }
  if (query.text || query.source) return <EmptyState>{t("forms.nothing-found")}</EmptyState>;
  const none = query.closed ? t("risk.none-closed") : f.text([t("customs.desk-empty"), t("risk.or-table")]);
  return <EmptyState action={firstStep}>{none}</EmptyState>;
}

function useChips({ page, query, show }: Omit<ListProps, "page"> & { page?: WorklistPage }): ListChip[] {
  const { t } = useLocale();
  const stages = (["open", "closed"] as const).map((id) => ({
    id,
    label: t(`risk.${id}`),
    count: page?.[id],
    pressed: query.closed === (id === "closed"),
    onClick: () => show({ closed: id === "closed" }),
  }));
  const sources = SOURCES.map((id) => ({
    id,
    label: t(`risk.source.${id}`),
    pressed: query.source === id,
    onClick: () => show({ source: query.source === id ? undefined : id }),
  }));
  return page?.is_mixed || query.source ? [...stages, ...sources] : stages;
}

export function Worklist() {
  const { t } = useLocale();
  const route = useRoute();
  const closed = route.query.has("closed");
  const source = SOURCES.find((name) => name === route.query.get("source"));
  const [typed, setTyped] = useState(route.query.get("text") ?? "");
  const [text] = useDebouncedValue(typed, 250);
  const query = { closed, text, source };
  const request = { call: "worklist", query, limit: PAGE_CASES } as const;
  const {
    query: asked,
    first: page,
    pages,
    loadMore,
  } = usePages(request, PAGE_CASES, (one) => (closed ? one.closed : one.open));
  const opening = useRefreshingMutation<"declarations-open">();
  const removal = useRefreshingMutation<"declarations-remove">();
  const cases = pages.flatMap((one) => one.cases);
  const isEmpty = page?.open === 0 && page.closed === 0 && !typed && !text && !source && !asked.isPlaceholderData;
  const isOutdated = typed !== text || asked.isPlaceholderData || opening.isPending || removal.isPending;
  // The route holds the search, so that it is still there on the way back from a case.
  const show = (change: Partial<WorklistQuery>) => {
    const next = { ...query, text: typed, ...change };
    setTyped(next.text);
    replaceRoute(route.parts, { closed: next.closed ? "1" : null, text: next.text, source: next.source ?? null });
  };
  const chips = useChips({ page, query, show });
  const openTable = <OpenTableButton opening={opening} />;
  const search = (
    <SearchField
      {...((isOutdated || asked.isFetching) && { leftSection: <Loader size={14} /> })}
      aria-label={t("risk.search")}
      placeholder={t("risk.search")}
      value={typed}
      onText={(next) => show({ text: next })}
      data-testid="case-search"
    />
  );
  return (
    <ListFrame>
      {!isEmpty && (
        <ListToolbar search={search} chips={chips}>
          {openTable}
          <ExportButton request={(format, language) => ({ call: "worklist-export", query, format, language })} />
        </ListToolbar>
      )}
      <QueryStatus query={asked} lines={8} />
      {page && cases.length === 0 && <NoCases {...{ page, query, show }} firstStep={isEmpty && openTable} />}
      {cases.length > 0 && (
        <div className="sr-list sr-officer-cases" aria-busy={isOutdated} data-testid="worklist">
          <CaseTable key={JSON.stringify(query)} {...{ cases, closed, loadMore }} />
        </div>
      )}
      <div className="sr-list-footer">
        {removal.submittedAt > opening.submittedAt ? (
          <RemovalResult removal={removal} />
        ) : (
          <OpeningResult opening={opening} />
        )}
        {page && isOutdated && <Hint role="status">{t("risk.updating")}</Hint>}
        {page && !closed && !typed && page.tables.length > 0 && (
          <RemoveTables tables={page.tables} removal={removal} onRemoved={() => show({ source: undefined })} />
        )}
      </div>
    </ListFrame>
  );
}
