// Lists our own and peers' signed records that await the validators, with their progress and any action required of us.

import { Button } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { PendingRecordLine } from "../../../api/generated";
import { ButtonRow, Hint, Link, SecondaryButton, UnfoldButton, Warning } from "../../../components/Blocks";
import { DocumentList } from "../../../shared/files/Documents";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { recordUrl, subjectUrl } from "../../../shared/navigation/route";
import { type Body, bodyOf, kindOf } from "../../../shared/records/payload";
import { RecordBody, SubjectLink } from "../../../shared/records/RecordBody";
import { StateChip } from "../../../shared/subject/State";
import { DIRECT_EXCHANGE_ROUTE, isOnLedger, useRecordTitles } from "../direct-exchange/exchangeHelpers";
import { ConfirmActions } from "./ConfirmActions";

/** The record's progress from our side: one that a peer shared with us counts as received. */
const progressState = (line: PendingRecordLine): string =>
  line.progress === "shared" && !line.mine ? "received" : line.progress;

function useProgressText(): (line: PendingRecordLine) => string {
  const { t, f } = useLocale();
  return (line) => {
    const others = line.held_by.map((name) => f.local(name)).filter(Boolean);
    const names = new Intl.ListFormat(f.language, { type: "conjunction" }).format(others);
    const state = progressState(line);
    if (state === "shared" && names) return t("desks.progress.shared-with", { names });
    return t(`desks.progress.${state}`, { name: f.local(line.name) });
  };
}

/** Accepts or declines an offer by opening its form directly, since the shipment may not be on the ledger yet. */
function OfferActions({ line }: { line: PendingRecordLine }) {
  const { t } = useLocale();
  const titles = useRecordTitles();
  const { shipment, packages } = bodyOf(line.payload);
  if (kindOf(line.payload) !== "logistics.handover-offered")
    return (
      <ButtonRow>
        <Button size="sm" component="a" href={subjectUrl(line.subject.subject)} data-testid={`desk-answer-${line.id}`}>
          {t("desks.answer")}
        </Button>
      </ButtonRow>
    );
  const answer = (kind: string, more: Body) => () => {
    const about = typeof shipment === "string" ? shipment : line.subject.subject;
    openPrefilled(kind, { shipment: about, offer: line.id, ...more }, { about, back: DIRECT_EXCHANGE_ROUTE });
  };
  const about = titles.subject(line.subject);
  return (
    <ButtonRow>
      <Button
        size="sm"
        onClick={answer("logistics.handover-accepted", { packages })}
        aria-label={t("desks.accept-name", { name: about })}
        data-testid={`desk-accept-${line.id}`}
      >
        {t("desks.accept")}
      </Button>
      <SecondaryButton
        size="sm"
        onClick={answer("logistics.handover-ended", {})}
        aria-label={t("desks.decline-name", { name: about })}
        data-testid={`desk-decline-${line.id}`}
      >
        {t("desks.decline")}
      </SecondaryButton>
    </ButtonRow>
  );
}

function PendingRecordCard({ line }: { line: PendingRecordLine }) {
  const { t, f } = useLocale();
  const titles = useRecordTitles();
  const progress = useProgressText();
  const [open, setOpen] = useState(line.to_answer);
  const names = { [line.subject.subject]: line.subject };
  const kind = titles.kind(line.payload);
  const signer = line.mine ? t("desks.by-us") : t("desks.by", { name: f.local(line.name) });
  return (
    <article className="sr-card sr-exchange-card" aria-label={kind} data-testid={`waiting-${line.id}`}>
      <div className="sr-exchange-head">
        <div className="sr-exchange-text">
          <strong>{kind}</strong>
          <span>
            {isOnLedger(line.subject) ? (
              <SubjectLink id={line.subject.subject} names={names} />
            ) : (
              titles.subject(line.subject)
            )}
          </span>
        </div>
        <StateChip state={progressState(line)} />
      </div>
      <Hint>
        {signer}
        {" · "}
        <time dateTime={line.claimed} title={line.claimed}>
          {f.stamp(line.claimed)}
        </time>
        {" · "}
        {progress(line)}
      </Hint>
      {line.not_kept && (
        <Warning data-testid="not-kept">{t("desks.not-kept", { why: errorMessage(t, line.not_kept) })}</Warning>
      )}
      <div className="sr-exchange-foot">
        <UnfoldButton aria-expanded={open} onClick={() => setOpen(!open)}>
          {t("records.says")}
        </UnfoldButton>
        <Link href={recordUrl(line.id)}>{t("network.see-record")}</Link>
      </div>
      {open && <RecordBody payload={line.payload} names={names} above={line.subject.subject} />}
      {line.documents.length > 0 && <DocumentList documents={line.documents} />}
      {line.to_confirm && <ConfirmActions line={line} confirmation={line.to_confirm} />}
      {line.to_answer && !line.to_confirm && <OfferActions line={line} />}
    </article>
  );
}

export function PendingRecords(props: { lines: PendingRecordLine[] }) {
  return (
    <div className="sr-stack">
      {props.lines.map((line) => (
        <PendingRecordCard key={line.id} line={line} />
      ))}
    </div>
  );
}
