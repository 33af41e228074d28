// A request for consent: the records that would be void, what follows from that, and the answers.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import type { VoidRequestPage } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Banner, ButtonRow, Facts, PageHead, SecondaryButton, Section } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, shareText, useLocale } from "../../../shared/format/format";
import { PrivateFields } from "../../../shared/records/PrivateFields";
import { kindName, kindOf } from "../../../shared/records/payload";
import { RecordBody } from "../../../shared/records/RecordBody";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

export function RequestPage({ request }: { request: string }) {
  const { t, f } = useLocale();
  const query = useCall({ call: "void-request", request }, { fresh: true });
  const review = useCallMutation<"review-void-answer">();
  const [note, setNote] = useState("");
  if (review.data) {
    const signing = { review: review.data, kind: "parties.consent-answered", draft: null, names: {} };
    return <ReviewScreen {...signing} after={[]} onBack={review.reset} />;
  }
  if (!query.data) return <QueryStatus query={query} />;
  const { is_ours: isOurs, status, ...page } = query.data;
  const isOpen = ["asked", "agreed", "declined"].includes(status);
  const answer = (agreed: boolean) => review.mutate({ call: "review-void-answer", request, agreed, note });
  return (
    <div className="sr-form" data-testid="consent-page">
      <PageHead
        title={t(isOurs ? "consent.title-ours" : "consent.title-theirs", { party: f.local(page.other) })}
        subtitle={t(`consent.status.${status}`, { day: f.day(page.until) })}
      />
      <Facts
        items={[
          [t("consent.reason"), page.reason ?? t("consent.reason-awaited")],
          [t("consent.answer"), page.answer],
        ]}
      />
      <Losses page={query.data} />
      <ErrorBanner error={review.error} />
      {isOpen && (
        <TextInput
          label={t("consent.note")}
          value={note}
          maxLength={1000}
          onChange={(event) => setNote(event.currentTarget.value)}
        />
      )}
      <ButtonRow>
        {isOurs && status !== "asked" && status !== "corrected" && <CorrectButton record={page.record} size="sm" />}
        {isOpen && !isOurs && status !== "agreed" && (
          <Button onClick={() => answer(true)} loading={review.isPending} data-testid="consent-agree">
            {t("consent.agree")}
          </Button>
        )}
        {isOpen && (isOurs || status !== "declined") && (
          <SecondaryButton onClick={() => answer(false)} data-testid="consent-decline">
            {t(isOurs ? "consent.withdraw" : "consent.decline")}
          </SecondaryButton>
        )}
      </ButtonRow>
    </div>
  );
}

function Losses({ page }: { page: VoidRequestPage }) {
  const { t, f } = useLocale();
  const names = Object.fromEntries(page.records.map(([, row]) => [row.subject, row]));
  return (
    <>
      {page.unknown > 0 && <Banner tone="refused" title={t("consent.unknown", { number: page.unknown })} />}
      {page.penalties.map(({ we_owe: weOwe, contract, clause, before, after, value }) => (
        <Banner
          key={`${contract} ${clause}`}
          tone="late"
          title={t(weOwe ? "consent.penalty-owed" : "consent.penalty-due", {
            contract,
            clause,
            before: shareText(f, before, value),
            after: shareText(f, after, value),
          })}
        />
      ))}
      {page.records.map(([entry, row]) => (
        <Section key={entry.id} title={joinParts(kindName(t, entry.payload), row.number, f.day(entry.claimed))}>
          <p>{t([`consent.loss.${kindOf(entry.payload)}`, "consent.loss.other"])}</p>
          <RecordBody payload={entry.payload} names={names} />
          <PrivateFields entry={entry} names={names} />
        </Section>
      ))}
    </>
  );
}
