// Lists the firm's readings: confirms those that feeds have met, and changes any.

import { Checkbox, Group, TextInput } from "@mantine/core";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { KnownReading, ReadingChoice } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Hint, PageHead, QuietButton, SecondaryButton, Subline, TableHead } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { MeaningSelect } from "./MeaningSelect";
import { MisreadSection } from "./Misread";

const PAGE_ROWS = 50;

/** Saves only on Enter, since a change holds for the whole firm at once. */
function TypedAnswer({ onSubmit }: { onSubmit(answer: string): void }) {
  const { t } = useTranslation();
  return (
    <TextInput
      size="xs"
      mt={4}
      aria-label={t("import.review.type-answer")}
      placeholder={t("import.review.type-answer")}
      onKeyDown={({ key, currentTarget }) => {
        const answer = currentTarget.value.trim();
        if (key === "Enter" && answer) onSubmit(answer);
      }}
    />
  );
}

function ReadingRow(props: { known: KnownReading; onConfirm(choice: ReadingChoice): void; onForget(): void }) {
  const { t } = useTranslation();
  const { reading, source, is_answer, accepts_text } = props.known;
  const confirm = (meaning: string) => props.onConfirm({ id: reading.id, meaning, shown: reading.meaning });
  return (
    <tr className={reading.is_new ? "sr-warning" : undefined}>
      <td>
        {reading.is_decisive ? <strong>{reading.text}</strong> : reading.text}
        <Subline>
          {joinParts(
            reading.topic === "column" && t("import.review.column"),
            reading.is_decisive && t("import.review.decisive"),
            source,
          )}
        </Subline>
      </td>
      <td>
        <MeaningSelect reading={reading} onChange={confirm} />
        {accepts_text && <TypedAnswer onSubmit={confirm} />}
      </td>
      <td>
        {reading.is_new && (
          <SecondaryButton onClick={() => confirm(reading.meaning)}>{t("import.review.confirm-one")}</SecondaryButton>
        )}
        {is_answer && (
          <QuietButton size="compact-sm" onClick={props.onForget}>
            {t("import.answers.forget")}
          </QuietButton>
        )}
      </td>
    </tr>
  );
}

const unconfirmedOf = (readings: KnownReading[]): ReadingChoice[] =>
  readings.flatMap(({ reading: { id, meaning, is_new } }) => (is_new ? [{ id, meaning, shown: meaning }] : []));

export function ReadingsPage({ onlyNew }: { onlyNew: boolean }) {
  const { t, i18n } = useTranslation();
  const [query, setQuery] = useState({ text: "", only_new: onlyNew, offset: 0 });
  const { data, error, refetch } = useCall(
    { call: "import-readings", ...query, limit: PAGE_ROWS, language: i18n.language },
    { keepPrevious: true, fresh: true },
  );
  const confirmation = useRefreshingMutation<"import-readings-confirm">();
  const forget = useRefreshingMutation<"import-answer-forget">();
  if (data && query.offset > 0 && query.offset >= data.total) setQuery({ ...query, offset: 0 });
  const confirm = (readings: ReadingChoice[]) =>
    confirmation.mutate({ call: "import-readings-confirm", readings }, { onError: () => refetch() });
  const listed = data?.readings ?? [];
  const unconfirmed = unconfirmedOf(listed);
  return (
    <div className="sr-page">
      <PageHead title={t("import.review.title")} subtitle={t("import.review.why")}>
        {unconfirmed.length > 0 && (
          <Action
            isMain
            loading={confirmation.isPending}
            onClick={() => confirm(unconfirmed)}
            data-testid="readings-confirm"
          >
            {t("import.review.confirm-listed", { n: unconfirmed.length })}
          </Action>
        )}
      </PageHead>
      <MisreadSection />
      <Group my={12}>
        <TextInput
          w={320}
          aria-label={t("import.review.search")}
          placeholder={t("import.review.search")}
          value={query.text}
          onChange={(event) => setQuery({ ...query, text: event.currentTarget.value, offset: 0 })}
        />
        <Checkbox
          label={t("import.review.only-new")}
          checked={query.only_new}
          onChange={(event) => setQuery({ ...query, only_new: event.currentTarget.checked, offset: 0 })}
        />
      </Group>
      <ErrorBanner error={error ?? confirmation.error ?? forget.error} />
      {data?.total === 0 && <Hint>{t("import.review.none")}</Hint>}
      {listed.length > 0 && (
        <table className="sr-grid" data-testid="readings">
          <TableHead columns={[t("import.review.in-file"), t("import.review.meaning"), null]} />
          <tbody>
            {listed.map((known) => (
              <ReadingRow
                key={`${known.reading.id} ${known.reading.meaning}`}
                known={known}
                onConfirm={(choice) => confirm([choice])}
                onForget={() => forget.mutate({ call: "import-answer-forget", id: known.reading.id })}
              />
            ))}
          </tbody>
        </table>
      )}
      <Pager
        offset={query.offset}
        size={PAGE_ROWS}
        total={data?.total ?? 0}
        onTurn={(offset) => setQuery({ ...query, offset })}
      />
    </div>
  );
}
