// Shows the hits of sanctions screening with their reasons, and lets the user clear a false one.

import { Stack, TextInput } from "@mantine/core";
import { useState } from "react";
import type { SanctionsHit, SigningEffect } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  Banner,
  ButtonRow,
  Hint,
  Link,
  QuietButton,
  SecondaryButton,
  Soft,
  SubmitForm,
  UnfoldButton,
} from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";

const FIRST_HITS = 20;

function ClearForm({ hit, onClose }: { hit: SanctionsHit; onClose(): void }) {
  const { t } = useLocale();
  const [note, setNote] = useState("");
  const clearing = useRefreshingMutation<"sanctions-clear">();
  return (
    <SubmitForm onSubmit={() => clearing.mutate({ call: "sanctions-clear", hit: hit.id, note })}>
      <TextInput
        my={8}
        autoFocus
        label={t("sanctions.note")}
        placeholder={t("sanctions.note-example")}
        value={note}
        onChange={(event) => setNote(event.currentTarget.value)}
        data-testid="sanctions-note"
      />
      <ErrorBanner error={clearing.error} />
      <ButtonRow>
        <SecondaryButton type="submit" loading={clearing.isPending} data-testid="sanctions-clear-save">
          {t("sanctions.clear-save")}
        </SecondaryButton>
        <QuietButton size="compact-sm" onClick={onClose}>
          {t("common.back")}
        </QuietButton>
      </ButtonRow>
    </SubmitForm>
  );
}

function OpenHit({ hit, title, here }: { hit: SanctionsHit; title: string; here?: string }) {
  const { t } = useLocale();
  const [isClearing, setClearing] = useState(false);
  const words = hit.words.map(([ours, theirs]) => (ours === theirs ? ours : `${ours} ≈ ${theirs}`));
  const facts = [
    [t("sanctions.alias"), hit.listed === hit.entry ? "" : hit.listed],
    [t("sanctions.columns.programme"), hit.programme],
    [t("sanctions.columns.reference"), hit.reference],
    [t("sanctions.columns.score"), String(hit.score)],
    [t("sanctions.words"), joinParts(...words)],
    [t("sanctions.details"), hit.details],
  ];
  return (
    <Banner tone="late" title={title} id="sanctions-hit">
      <div style={{ display: "flex", flexWrap: "wrap", gap: "4px 20px", margin: "4px 0" }}>
        {facts
          .filter(([, value]) => value)
          .map(([label, value]) => (
            <div key={label}>
              <Soft>{label}</Soft> {value}
            </div>
          ))}
      </div>
      {isClearing ? (
        <ClearForm hit={hit} onClose={() => setClearing(false)} />
      ) : (
        <ButtonRow>
          <SecondaryButton onClick={() => setClearing(true)} data-testid="sanctions-clear">
            {t("sanctions.clear")}
          </SecondaryButton>
          {hit.subject && hit.subject !== here && (
            <Link href={subjectUrl(hit.subject)}>
              {t(/^(party|partner):/.test(hit.subject) ? "sanctions.open-partner" : "sanctions.open-document")}
            </Link>
          )}
        </ButtonRow>
      )}
    </Banner>
  );
}

function Hit({ hit, here }: { hit: SanctionsHit; here?: string }) {
  const { t, f } = useLocale();
  const reopening = useRefreshingMutation<"sanctions-clear">();
  const title = t("sanctions.hit", { name: hit.name, entry: hit.entry, list: hit.list });
  if (!hit.cleared) return <OpenHit hit={hit} title={title} here={here} />;
  return (
    <div data-testid="sanctions-cleared">
      <Hint>
        {joinParts(title, t("sanctions.cleared", { day: f.day(hit.cleared.at), note: hit.cleared.note }))}{" "}
        <UnfoldButton onClick={() => reopening.mutate({ call: "sanctions-clear", hit: hit.id, note: null })}>
          {t("sanctions.reopen")}
        </UnfoldButton>
      </Hint>
      <ErrorBanner error={reopening.error} />
    </div>
  );
}

/** `here` is the subject whose page this is, which needs no link. */
export function SanctionsHitList({ hits, here }: { hits: SanctionsHit[]; here?: string }) {
  const { t } = useLocale();
  const [showsAll, setShowsAll] = useState(false);
  if (hits.length === 0) return null;
  return (
    <Stack gap="xs" my="xs">
      {(showsAll ? hits : hits.slice(0, FIRST_HITS)).map((hit) => (
        <Hit key={`${hit.subject} ${hit.id}`} hit={hit} here={here} />
      ))}
      {!showsAll && hits.length > FIRST_HITS && (
        <UnfoldButton onClick={() => setShowsAll(true)}>{t("sanctions.more", { n: hits.length })}</UnfoldButton>
      )}
    </Stack>
  );
}

/** The hits of these names, or of the firms that a subject names; nothing if there are none. */
export function SanctionsHits({ subject, names }: { subject?: string; names?: string[] }) {
  const { data, error } = useCall({ call: "sanctions-screen", names: names ?? null, subject: subject ?? null });
  return data ? <SanctionsHitList hits={data.hits} here={subject} /> : <ErrorBanner error={error} />;
}

/** The hits of which a review or the preview of a batch warns. */
export function SanctionsWarnings({ effects }: { effects: SigningEffect[] }) {
  const { t, f } = useLocale();
  return effects.map((effect, n) => (
    <Banner key={n} tone="late" title={t("consequences.sanctions-hit", f.values(effect))} id="review-sanctions" />
  ));
}
