// Lists records signed here that can never be confirmed, with the reason, the record that prevailed and a way to
// resubmit.

import { Button } from "@mantine/core";
import { useContext, useState } from "react";
import { errorMessage } from "../../api/errors";
import type { RejectedRecordLine } from "../../api/generated";
import {
  ButtonRow,
  Hint,
  Link,
  Paragraph,
  SecondaryButton,
  Section,
  UnfoldButton,
  Warning,
} from "../../components/Blocks";
import { ErrorBanner } from "../../shared/CallStatus";
import { openPrefilled } from "../../shared/form/open";
import { useLocale } from "../../shared/format";
import { type Body, bodyOf, kindOf } from "../../shared/payload";
import { FormsContext, RecordBody, SubjectLink } from "../../shared/RecordBody";
import { recordUrl } from "../../shared/route";
import { DIRECT_EXCHANGE_ROUTE, isOnLedger, useExchangeMutation, useRecordTitles } from "./exchangeHelpers";

/** Dismisses a rejected record after one confirmation. */
function DismissButton({ line, title }: { line: RejectedRecordLine; title: string }) {
  const { t } = useLocale();
  const [confirming, setConfirming] = useState(false);
  const mutation = useExchangeMutation<"aside-done">();
  if (!confirming) {
    return (
      <SecondaryButton
        size="sm"
        onClick={() => setConfirming(true)}
        aria-label={`${t("desks.let-go")}: ${title}`}
        data-testid={`let-go-${line.id}`}
      >
        {t("desks.let-go")}
      </SecondaryButton>
    );
  }
  return (
    <fieldset className="sr-exchange-confirm" aria-label={t("desks.let-go")}>
      <Paragraph>{t("desks.let-go-why", { what: title })}</Paragraph>
      <ErrorBanner error={mutation.error} />
      <ButtonRow>
        <Button
          size="sm"
          variant="light"
          color="red"
          autoFocus
          loading={mutation.isPending}
          onClick={() => mutation.mutate({ call: "aside-done", id: line.id })}
          data-testid={`let-go-sure-${line.id}`}
        >
          {t("desks.let-go-sure")}
        </Button>
        <Button size="sm" variant="subtle" color="gray" onClick={() => setConfirming(false)}>
          {t("desks.let-go-not")}
        </Button>
      </ButtonRow>
    </fieldset>
  );
}

function RejectedRecordCard({ line }: { line: RejectedRecordLine }) {
  const { t, f } = useLocale();
  const titles = useRecordTitles();
  const [open, setOpen] = useState(false);
  const kind = kindOf(line.payload);
  const hasForm = useContext(FormsContext).some((form) => form.kind === kind);
  const names = { [line.subject.subject]: line.subject };
  const title = `${titles.kind(line.payload)}, ${titles.subject(line.subject)}`;
  const resubmit = () => {
    const privateValues = line.private as Body | undefined;
    openPrefilled(kind, bodyOf(line.payload), {
      about: line.subject.subject,
      again: line.id,
      back: DIRECT_EXCHANGE_ROUTE,
      privateValues,
    });
  };
  return (
    <article className="sr-card sr-exchange-card" aria-label={title} data-testid={`aside-${line.id}`}>
      <div className="sr-exchange-head">
        <div className="sr-exchange-text">
          <strong>{titles.kind(line.payload)}</strong>
          <span>
            {isOnLedger(line.subject) ? (
              <SubjectLink id={line.subject.subject} names={names} />
            ) : (
              titles.subject(line.subject)
            )}
          </span>
        </div>
        <time className="sr-soft" dateTime={line.at} title={f.stamp(line.at)}>
          {f.ago(line.at)}
        </time>
      </div>
      <Warning>{errorMessage(t, line.why)}</Warning>
      <div className="sr-exchange-foot">
        {line.instead && (
          <Link href={recordUrl(line.instead)} data-testid={`instead-${line.id}`}>
            {t("desks.instead")}
          </Link>
        )}
        <UnfoldButton aria-expanded={open} onClick={() => setOpen(!open)}>
          {t("desks.said")}
        </UnfoldButton>
      </div>
      {open && <RecordBody payload={line.payload} names={names} above={line.subject.subject} />}
      <ButtonRow>
        {hasForm && (
          <Button
            size="sm"
            onClick={resubmit}
            aria-label={`${t("desks.again")}: ${title}`}
            data-testid={`again-${line.id}`}
          >
            {t("desks.again")}
          </Button>
        )}
        <DismissButton line={line} title={title} />
      </ButtonRow>
    </article>
  );
}

export function RejectedRecords({ lines }: { lines: RejectedRecordLine[] }) {
  const { t } = useLocale();
  if (!lines.length) return null;
  return (
    <Section title={t("desks.aside")} id="desk-aside">
      <Hint>{t("desks.aside-why")}</Hint>
      <div className="sr-stack">
        {lines.map((line) => (
          <RejectedRecordCard key={line.id} line={line} />
        ))}
      </div>
    </Section>
  );
}
