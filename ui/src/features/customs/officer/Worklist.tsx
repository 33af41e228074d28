// The officer's cases: the open ones by risk, each with its main reasons, or the closed ones. Both can be searched.

import { Button, FileButton, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconSearch } from "@tabler/icons-react";
import { useState } from "react";
import type { WorklistPage, WorklistQuery } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, EmptyState, Hint, QuietButton, SecondaryButton } from "../../../components/Blocks";
import { FilterChip } from "../../../components/Chip";
import { base64Of, saveFile } from "../../../components/FileDrop";
import { ErrorBanner, QueryStatus } from "../../../shared/CallStatus";
import { useLocale } from "../../../shared/format";
import { replaceRoute, useRoute } from "../../../shared/route";
import { CaseTable } from "./CaseTable";

const PAGE_CASES = 200;
const MAX_CASES = 2_000;

type Opening = ReturnType<typeof useRefreshingMutation<"declarations-open">>;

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
      {save.data && <Hint role="status">{t("lists.export.saved", { name: save.data.name })}</Hint>}
      <ErrorBanner error={save.error} />
    </>
  );
}

function OpeningResult({ opening }: { opening: Opening }) {
  const { t, f } = useLocale();
  const read = opening.data;
  if (!read) return <ErrorBanner error={opening.error} />;
  return (
    <Hint role="status">
      {f.text([
        t("risk.table.added", { added: f.number(read.added), decided: f.number(read.decided) }),
        read.unknown.length > 0 && t("risk.table.unknown", { columns: f.list(read.unknown) }),
      ])}
    </Hint>
  );
}

function RemoveTables({ tables }: { tables: string[] }) {
  const { t } = useLocale();
  const remove = useRefreshingMutation<"declarations-remove">();
  return (
    <ButtonRow>
      {tables.map((name) => (
        <QuietButton key={name} size="xs" onClick={() => remove.mutate({ call: "declarations-remove", name })}>
          {t("risk.table.remove", { name })}
        </QuietButton>
      ))}
      <ErrorBanner error={remove.error} />
    </ButtonRow>
  );
}

function Cases({ page, query }: { page: WorklistPage; query: WorklistQuery }) {
  const { t, f } = useLocale();
  if (page.cases.length) return <CaseTable cases={page.cases} closed={query.closed} />;
  if (query.text) return <EmptyState>{t("forms.nothing-found")}</EmptyState>;
  const none = query.closed ? t("risk.none-closed") : f.text([t("customs.desk-empty"), t("risk.or-table")]);
  return <EmptyState>{none}</EmptyState>;
}

export function Worklist() {
  const { t, f } = useLocale();
  const route = useRoute();
  const closed = route.query.has("closed");
  const [typed, setTyped] = useState(route.query.get("text") ?? "");
  const [text] = useDebouncedValue(typed, 250);
  const [limit, setLimit] = useState(PAGE_CASES);
  const query = { closed, text };
  const cases = useCall({ call: "worklist", query, limit }, { keepPrevious: true });
  const opening = useRefreshingMutation<"declarations-open">();
  const page = cases.data;
  // The route holds the search, so that it is still there on the way back from a case.
  const show = (isClosed: boolean, words: string) => {
    setTyped(words);
    replaceRoute(route.parts, { closed: isClosed ? "1" : null, text: words });
  };
  return (
    <div className="sr-stack sr-officer">
      <div className="sr-officer-tools">
        {(["open", "closed"] as const).map((name) => (
          <FilterChip
            key={name}
            id={`chip-${name}`}
            label={t(`risk.${name}`)}
            count={page && f.number(page[name])}
            pressed={closed === (name === "closed")}
            onClick={() => show(name === "closed", typed)}
          />
        ))}
        <TextInput
          size="xs"
          className="sr-officer-search"
          leftSection={<IconSearch size={14} />}
          aria-label={t("risk.search")}
          placeholder={t("risk.search")}
          value={typed}
          onChange={(event) => show(closed, event.currentTarget.value)}
          data-testid="case-search"
        />
        <FileButtons query={query} opening={opening} />
      </div>
      <OpeningResult opening={opening} />
      {page ? <Cases page={page} query={query} /> : <QueryStatus query={cases} lines={8} />}
      {page && limit < Math.min(closed ? page.closed : page.open, MAX_CASES) && (
        <Button variant="default" size="xs" onClick={() => setLimit(limit + PAGE_CASES)}>
          {t("risk.more")}
        </Button>
      )}
      {page && !closed && <RemoveTables tables={page.tables} />}
    </div>
  );
}
