// The officer's cases: the open ones by risk, each with its main reasons, or the closed ones. Both can be searched.

import { Button, FileButton, Loader, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconSearch } from "@tabler/icons-react";
import { useState } from "react";
import type { WorklistPage, WorklistQuery } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, EmptyState, Hint, QuietButton, SecondaryButton } from "../../../components/Blocks";
import { FilterChip } from "../../../components/Chip";
import { base64Of } from "../../../components/FileDrop";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { Pager } from "../../../shared/list/Pager";
import { replaceRoute, useRoute } from "../../../shared/navigation/route";
import { CaseTable } from "./CaseTable";

const PAGE_CASES = 200;
const NAMED_CHANGES = 5;
const SOURCES = ["ledger", "table"] as const;

type Opening = ReturnType<typeof useRefreshingMutation<"declarations-open">>;
type Removal = ReturnType<typeof useRefreshingMutation<"declarations-remove">>;

function FileButtons({ query, opening }: { query: WorklistQuery; opening: Opening }) {
  const { t, f } = useLocale();
  const save = useCallMutation<"worklist-export">((file) => saveFile(file.name, file.content));
  const open = async (file: File | null) =>
    file && opening.mutate({ call: "declarations-open", name: file.name, file: await base64Of(file) });
  return (
    <>
      {/* A new input after each file, so that the same file can be chosen again once it is corrected. */}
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
      {(["xlsx", "csv"] as const).map((format) => (
        <SecondaryButton
          key={format}
          size="xs"
          title={t(`lists.export.${format}-hint`)}
          onClick={() => save.mutate({ call: "worklist-export", query, format, language: f.language })}
          data-testid={`export-${format}`}
        >
          {t(`lists.export.${format}`)}
        </SecondaryButton>
      ))}
      <ErrorBanner error={save.error} />
    </>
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

function Cases({ page, query, show }: ListProps) {
  const { t, f } = useLocale();
  if (page.cases.length) return <CaseTable cases={page.cases} closed={query.closed} />;
  const others = query.closed ? page.open : page.closed;
  if (query.text && others > 0) {
    const action = <Button onClick={() => show({ closed: !query.closed })}>{t("risk.show-matches")}</Button>;
    const key = query.closed ? "risk.only-open" : "risk.only-closed";
    return <EmptyState action={action}>{t(key, { number: f.number(others) })}</EmptyState>;
  }
  if (query.text || query.source) return <EmptyState>{t("forms.nothing-found")}</EmptyState>;
  const none = query.closed ? t("risk.none-closed") : f.text([t("customs.desk-empty"), t("risk.or-table")]);
  return <EmptyState>{none}</EmptyState>;
}

function Filters({ page, query, show }: Omit<ListProps, "page"> & { page?: WorklistPage }) {
  const { t, f } = useLocale();
  return (
    <>
      {(["open", "closed"] as const).map((name) => (
        <FilterChip
          key={name}
          id={`chip-${name}`}
          label={t(`risk.${name}`)}
          count={page && f.number(page[name])}
          pressed={query.closed === (name === "closed")}
          onClick={() => show({ closed: name === "closed" })}
        />
      ))}
      {(page?.is_mixed || query.source) &&
        SOURCES.map((name) => (
          <FilterChip
            key={name}
            id={`chip-${name}`}
            label={t(`risk.source.${name}`)}
            pressed={query.source === name}
            onClick={() => show({ source: query.source === name ? undefined : name })}
          />
        ))}
    </>
  );
}

export function Worklist() {
  const { t } = useLocale();
  const route = useRoute();
  const closed = route.query.has("closed");
  const source = SOURCES.find((name) => name === route.query.get("source"));
  const [typed, setTyped] = useState(route.query.get("text") ?? "");
  const [text] = useDebouncedValue(typed, 250);
  const [offset, setOffset] = useState(0);
  const query = { closed, text, source };
  const cases = useCall({ call: "worklist", query, offset, limit: PAGE_CASES }, { keepPrevious: true });
  const opening = useRefreshingMutation<"declarations-open">();
  const removal = useRefreshingMutation<"declarations-remove">();
  const page = cases.data;
  const total = page?.[closed ? "closed" : "open"] ?? 0;
  // The list may have shrunk.
  if (page && offset > 0 && offset >= total) setOffset(0);
  const isOutdated = typed !== text || cases.isPlaceholderData || opening.isPending || removal.isPending;
  // The route holds the search, so that it is still there on the way back from a case.
  const show = (change: Partial<WorklistQuery>) => {
    const next = { ...query, text: typed, ...change };
    setTyped(next.text);
    setOffset(0);
    replaceRoute(route.parts, { closed: next.closed ? "1" : null, text: next.text, source: next.source ?? null });
  };
  return (
    <div className="sr-stack sr-officer">
      <div className="sr-officer-tools">
        <Filters page={page} query={query} show={show} />
        <TextInput
          size="xs"
          className="sr-officer-search"
          leftSection={isOutdated || cases.isFetching ? <Loader size={14} /> : <IconSearch size={14} />}
          aria-label={t("risk.search")}
          placeholder={t("risk.search")}
          value={typed}
          onChange={(event) => show({ text: event.currentTarget.value })}
          data-testid="case-search"
        />
        <FileButtons query={query} opening={opening} />
      </div>
      {removal.submittedAt > opening.submittedAt ? (
        <RemovalResult removal={removal} />
      ) : (
        <OpeningResult opening={opening} />
      )}
      {page && isOutdated && <Hint role="status">{t("risk.updating")}</Hint>}
      <div className="sr-officer-cases" aria-busy={isOutdated}>
        {page ? <Cases page={page} query={query} show={show} /> : <QueryStatus query={cases} lines={8} />}
      </div>
      <Pager offset={offset} size={PAGE_CASES} total={total} onTurn={setOffset} />
      {page && !closed && !typed && (
        <RemoveTables tables={page.tables} removal={removal} onRemoved={() => show({ source: undefined })} />
      )}
    </div>
  );
}
