// The page of sanctions screening: a typed name, the hits among all partners, and the imported lists.

import { Button, Stack, TextInput } from "@mantine/core";
import { useState } from "react";
import type { SanctionsList, SanctionsScreening } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Hint,
  PageFrame,
  PageHead,
  QuietButton,
  SecondaryButton,
  Section,
  Soft,
  SubmitForm,
  Warning,
} from "../../../components/Blocks";
import { base64Of, FileDrop } from "../../../components/FileDrop";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { ExportButton } from "../../../shared/list/ListTools";
import { firmDay } from "../../../shared/time/zones";
import { SanctionsHitList } from "./SanctionsHits";

/** A list that keeps less than this share of its entries may be a partial file. */
const USUAL_SHARE_KEPT = 0.9;

function NameResult({ name }: { name: string }) {
  const { t } = useLocale();
  const query = useCall({ call: "sanctions-screen", names: [name], subject: null });
  if (!query.data) return <QueryStatus query={query} lines={1} />;
  if (query.data.hits.length > 0) return <SanctionsHitList hits={query.data.hits} />;
  return <Hint data-testid="sanctions-not-found">{t("sanctions.not-found", { name })}</Hint>;
}

function NameSection() {
  const { t } = useLocale();
  const [typed, setTyped] = useState("");
  const [name, setName] = useState("");
  return (
    <Section title={t("sanctions.check")}>
      <SubmitForm onSubmit={() => setName(typed.trim())}>
        <ButtonRow style={{ alignItems: "end", marginBottom: 8 }}>
          <TextInput
            flex={1}
            label={t("sanctions.check-label")}
            value={typed}
            onChange={(event) => setTyped(event.currentTarget.value)}
            data-testid="sanctions-name"
          />
          <Button type="submit">{t("sanctions.check-button")}</Button>
        </ButtonRow>
      </SubmitForm>
      {name && name === typed.trim() && <NameResult name={name} />}
    </Section>
  );
}

function PartnersSection({ screening }: { screening: SanctionsScreening }) {
  const { t, f } = useLocale();
  const exports = <ExportButton request={(format, language) => ({ call: "sanctions-export", format, language })} />;
  const hasHits = screening.hits.length > 0;
  return (
    <Section title={t("sanctions.partners")} actions={hasHits && <ButtonRow>{exports}</ButtonRow>}>
      {!hasHits && <Hint>{t("sanctions.no-hits", { n: f.number(screening.screened) })}</Hint>}
      <SanctionsHitList hits={screening.hits} />
    </Section>
  );
}

function ListLine({ list }: { list: SanctionsList }) {
  const { t, f } = useLocale();
  const [asks, setAsks] = useState(false);
  const removing = useRefreshingMutation<"sanctions-remove">();
  const counts = t("sanctions.counts", { entries: f.number(list.entries), aliases: f.number(list.aliases) });
  const before = list.entries_before ?? 0;
  return (
    <div data-testid="sanctions-list">
      <strong>{list.name}</strong> <Soft>{joinParts(t("sanctions.dated", { day: f.date(list.date) }), counts)}</Soft>{" "}
      {asks && (
        <SecondaryButton onClick={() => removing.mutate({ call: "sanctions-remove", list: list.name })}>
          {t("sanctions.remove-confirm", { list: list.name })}
        </SecondaryButton>
      )}
      <QuietButton size="compact-sm" onClick={() => setAsks(!asks)}>
        {t(asks ? "common.back" : "sanctions.remove")}
      </QuietButton>
      {list.outdated && <Warning>{t("sanctions.outdated", { list: list.name })}</Warning>}
      {list.entries < before * USUAL_SHARE_KEPT && (
        <Warning>{t("sanctions.shrunk", { entries: f.number(before) })}</Warning>
      )}
      {list.format === "ofac" && list.aliases === 0 && <Warning>{t("sanctions.no-aliases")}</Warning>}
      <ErrorBanner error={removing.error} />
    </div>
  );
}

function ListsSection({ lists }: { lists: SanctionsList[] }) {
  const { t } = useLocale();
  const importing = useRefreshingMutation<"sanctions-import">();
  const onFile = async (file: File) => {
    const date = firmDay(new Date(file.lastModified));
    importing.mutate({ call: "sanctions-import", file: file.name, content: await base64Of(file), list: null, date });
  };
  return (
    <Section title={t("sanctions.lists")}>
      <Stack gap="xs">
        {lists.length === 0 && <Hint>{t("errors.sanctions.no-lists")}</Hint>}
        {lists.map((list) => (
          <ListLine key={list.name} list={list} />
        ))}
        <ErrorBanner error={importing.error} />
        <FileDrop id="sanctions-drop" title={t("sanctions.drop")} button={t("sanctions.choose")} onFile={onFile}>
          {importing.isPending && <Hint role="status">{t("sanctions.importing")}</Hint>}
        </FileDrop>
      </Stack>
    </Section>
  );
}

export function SanctionsPage() {
  const { t } = useLocale();
  const query = useCall({ call: "sanctions-screen", names: null, subject: null });
  const screening = query.data;
  // Asked apart, so that a list can be replaced while screening runs or fails.
  const lists = useCall({ call: "sanctions-screen", names: [], subject: null }).data?.lists;
  return (
    <PageFrame layout="narrow">
      <PageHead title={t("sanctions.title")} subtitle={t("sanctions.lead")} />
      <QueryStatus query={query} />
      {screening && screening.lists.length > 0 && (
        <>
          <NameSection />
          <PartnersSection screening={screening} />
        </>
      )}
      {lists && <ListsSection lists={lists} />}
    </PageFrame>
  );
}
