// Lists the rejected records with their reasons, and signs them again.

import { Button } from "@mantine/core";
import { type ReactNode, useContext, useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { RejectedRecordLine, SignedAgainLine } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Hint,
  Link,
  Paragraph,
  SecondaryButton,
  Section,
  UnfoldButton,
  Warning,
} from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { recordUrl } from "../../../shared/navigation/route";
import { PrivateFieldList } from "../../../shared/records/PrivateFields";
import { type Body, bodyOf, kindOf } from "../../../shared/records/payload";
import { FormsContext, RecordBody, SubjectLink } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { FIRST_PAGES } from "../../../shared/signing/exchangePages";
import { isOnLedger, useExchangeMutation, useRecordTitles } from "../direct-exchange/exchangeHelpers";
import { RejectedReturns } from "./RejectedReturns";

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
          onClick={() => mutation.mutate({ call: "aside-done", pages: FIRST_PAGES, id: line.id })}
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

/** The private fields that tell a record apart. Sealed details, such as the secret of hidden codes, stay out of sight. */
function shownFields(line: RejectedRecordLine) {
  const fields = Object.entries(line.private ?? {});
  const isAnnotation = kindOf(line.payload).endsWith(".annotated");
  return Object.fromEntries(fields.filter(([name]) => !isAnnotation || ["amount", "transfer", "text"].includes(name)));
}

/** What signing a record again comes to, if it is not simply signed as it was. */
function Outcome({ outcome }: { outcome: SignedAgainLine }) {
  const { t } = useLocale();
  const mutation = useRefreshingMutation<"sign-again">();
  if (!outcome.problem) return null;
  return (
    <>
      <Warning>{errorMessage(t, mutation.data?.records[0]?.problem ?? outcome.problem)}</Warning>
      <ErrorBanner error={mutation.error} />
      {["rejected.newer", "rejected.namesake", "rejected.entered-again"].includes(outcome.problem.code) && (
        <ButtonRow>
          <SecondaryButton
            size="sm"
            disabled={mutation.isPending}
            onClick={() => mutation.mutate({ call: "sign-again", ids: [outcome.id], overwrite: true })}
          >
            {t("desks.again-anyway")}
          </SecondaryButton>
        </ButtonRow>
      )}
    </>
  );
}

/** A form is for a record that needs a change. It cannot hold an invoice's lines or a bank transfer. */
function suitsForm(line: RejectedRecordLine, outcome?: SignedAgainLine) {
  const problem = outcome?.problem?.code;
  if (line.private?.billed || line.private?.transfer) return false;
  if (problem === "rejected.unproved" || problem === "rejected.recorded") return false;
  // These forms have no number, or would put the record on the subject that has taken it.
  if (problem === "shared.already-exists" && line.subject.type === "order") return false;
  if (line.why.code === "rejected.depends" || problem === "rejected.namesake") return false;
  return line.why.code !== "node.too-late" || problem !== undefined;
}

function RejectedRecordCard({ line, outcome }: { line: RejectedRecordLine; outcome?: SignedAgainLine }) {
  const { t, f } = useLocale();
  const titles = useRecordTitles();
  const [open, setOpen] = useState(false);
  const kind = kindOf(line.payload);
  const hasForm = useContext(FormsContext).some((form) => form.kind === kind) && suitsForm(line, outcome);
  const names = { [line.subject.subject]: line.subject };
  const title = `${titles.kind(line.payload)}, ${titles.subject(line.subject)}`;
  // The signer may be a replaced computer. Only the outcome speaks of our own key.
  const lackedMandate = line.why.code === "shared.mandate";
  const resubmit = () => {
    const privateValues = line.private as Body | undefined;
    openPrefilled(kind, bodyOf(line.payload), {
      about: line.subject.subject,
      again: line.id,
      back: "network/rejected",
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
      <Warning>{lackedMandate ? t("desks.no-mandate") : errorMessage(t, line.why)}</Warning>
      {outcome && (lackedMandate || outcome.problem?.code !== line.why.code) && <Outcome outcome={outcome} />}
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
      {open && <PrivateFieldList payload={line.payload} fields={shownFields(line)} names={names} />}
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

/** Says how many records were signed, and which documents have another number now. */
function SignedSummary({ records }: { records: SignedAgainLine[] }) {
  const { t } = useLocale();
  return (
    <div role="status" data-testid="signed-again">
      <Paragraph>{t("desks.again-done", { number: records.filter((line) => !line.problem).length })}</Paragraph>
      {records
        .filter((line) => line.new_number)
        .map((line) => (
          <Warning key={line.id}>
            {line.subject.number}: {t("desks.new-number", { number: line.new_number })}
          </Warning>
        ))}
    </div>
  );
}

export function RejectedRecords({
  lines,
  total,
  pager,
}: {
  lines: RejectedRecordLine[];
  total: number;
  pager: ReactNode;
}) {
  const { t } = useLocale();
  const { locked } = useSession();
  const ids = lines.map((line) => line.id);
  const preview = useCall({ call: "sign-again", ids, dry_run: true }, { enabled: ids.length > 0 && !locked });
  const mutation = useRefreshingMutation<"sign-again">();
  const isPaged = total > lines.length;
  // The preview covers this page, so it takes the records of other pages for left out.
  const previewed = preview.data?.records.filter((line) => !isPaged || line.problem?.code !== "rejected.depends");
  const outcomes = new Map(previewed?.map((outcome) => [outcome.id, outcome]));
  const ready = ids.filter((id) => outcomes.get(id)?.problem === null);
  // These may become ready once the others are confirmed.
  const later = ids.filter((id) =>
    ["rejected.still-valid", "rejected.depends"].includes(outcomes.get(id)?.problem?.code ?? ""),
  );
  const summary = mutation.data && <SignedSummary records={mutation.data.records} />;
  if (!lines.length) return summary;
  // The list is about to be refreshed if it names a record that is gone.
  const previewError = preview.error?.code === "rejected.gone" ? null : preview.error;
  return (
    <Section title={t("desks.aside")} id="desk-aside">
      {summary}
      <Hint>{t("desks.aside-why")}</Hint>
      <ErrorBanner error={mutation.error ?? previewError} />
      <div className="sr-stack">
        <RejectedReturns lines={lines} />
        {locked && <Hint>{t("errors.locked")}</Hint>}
        {(isPaged ? !locked : ready.length > 0) && (
          <div>
            <Hint>{t("desks.again-all-why")}</Hint>
            <Button
              loading={mutation.isPending}
              onClick={() => mutation.mutate({ call: "sign-again", ids: isPaged ? undefined : [...ready, ...later] })}
              data-testid="sign-all-again"
            >
              {t("desks.again-all", { number: isPaged ? total : ready.length })}
            </Button>
          </div>
        )}
        {[...outcomes.values(), ...(mutation.data?.records ?? [])].some(
          (line) => line.problem?.code === "shared.already-exists",
        ) && (
          <div>
            <Hint>{t("desks.renumber-why")}</Hint>
            <Button
              loading={mutation.isPending}
              onClick={() => mutation.mutate({ call: "sign-again", renumber: true })}
            >
              {t("desks.renumber")}
            </Button>
          </div>
        )}
        {pager}
        {lines.map((line) => (
          <RejectedRecordCard key={line.id} line={line} outcome={outcomes.get(line.id)} />
        ))}
      </div>
    </Section>
  );
}
