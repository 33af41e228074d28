// The page of one record: its details and its proof, with each step expandable to the raw values.

import { IconCheck, IconX } from "@tabler/icons-react";
import { useState } from "react";
import type { ProofStep, RecordDetail, Row, TimelineEntry } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import {
  Facts,
  Link,
  Note,
  PageFrame,
  PageHead,
  Section,
  SoftParagraph,
  UnfoldButton,
} from "../../../components/Blocks";
import { CorrectEntry } from "../../../shared/correction/CorrectButton";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { DocumentList } from "../../../shared/files/Documents";
import { ExportMenu } from "../../../shared/files/ExportMenu";
import { useLocale } from "../../../shared/format/format";
import { recordUrl, routeUrl } from "../../../shared/navigation/route";
import { PrivateFields } from "../../../shared/records/PrivateFields";
import { bodyOf, kindName } from "../../../shared/records/payload";
import { RecordBody, SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { RecordStateChip, SourceCount, StateChip } from "../../../shared/subject/State";
import { awaitsConfirmation, ClockGap } from "../../../shared/subject/Timeline";
import { RecordEffectsSection } from "./RecordEffects";

function ProofStepItem({ step }: { step: ProofStep }) {
  const { t, f } = useLocale();
  const [open, setOpen] = useState(false);
  const values = f.values(step);
  // The plural count: the possible number of block signatures, otherwise the number of records.
  const count = Number(values.of ?? values.count ?? 0);
  const Mark = step.passed ? IconCheck : IconX;
  return (
    <li className={`sr-check sr-check-${step.passed ? "passed" : "failed"}`} data-testid={`proof-step-${step.code}`}>
      <button type="button" aria-expanded={open} onClick={() => setOpen(!open)}>
        <Mark size={16} aria-hidden="true" />
        <span>{t([`proof.${step.code}`, "proof.other"], { ...values, count, code: step.code })}</span>
      </button>
      {open && <pre className="sr-raw">{step.detail}</pre>}
    </li>
  );
}

function RecordFacts({ entry, subjects, names }: { entry: TimelineEntry; subjects: Row[]; names: SubjectNames }) {
  const { t, f } = useLocale();
  return (
    <Facts
      items={[
        [
          t("records.claimed-time"),
          <time key="c" title={entry.claimed}>
            {f.stamp(entry.claimed)}
          </time>,
        ],
        [
          t("records.witnessed-time"),
          entry.witnessed && (
            <>
              <time title={entry.witnessed}>{f.stamp(entry.witnessed)}</time>
              <ClockGap entry={entry} />
              {entry.self_dated && <div className="sr-soft">{t("records.self-dated")}</div>}
            </>
          ),
        ],
        [
          t("ledger.block"),
          entry.height !== null && (
            <Link href={routeUrl(["ledger"], { block: String(entry.height) })}>{f.number(entry.height)}</Link>
          ),
        ],
        [
          t("review.writes"),
          // Once the record is in a block, the effects section covers these subjects.
          entry.height === null &&
            subjects.map((row) => (
              <div key={row.subject}>
                <SubjectLink id={row.subject} names={names} />
              </div>
            )),
        ],
      ]}
    />
  );
}

/** The documents the record references. For undisclosed ones, shows only that they exist. */
function RecordDocuments(props: { record: RecordDetail }) {
  const { t } = useLocale();
  const { documents, text } = props.record;
  if (!documents.length && !text.includes('"name":"document.')) return null;
  return (
    <Section title={t("documents.title")} id="record-documents">
      {documents.length > 0 ? (
        <DocumentList documents={documents} />
      ) : (
        <SoftParagraph>{t("documents.names")}</SoftParagraph>
      )}
    </Section>
  );
}

function RecordContent({ record }: { record: RecordDetail }) {
  const { t, f } = useLocale();
  const [raw, setRaw] = useState(false);
  const { entry, subjects, proof, text } = record;
  const names = Object.fromEntries(subjects.map((row) => [row.subject, row]));
  const isOwn = useSession().party === entry.party;
  return (
    <>
      <PageHead
        title={kindName(t, entry.payload, entry.private)}
        subtitle={entry.clerk ?? f.local(entry.party_name)}
        status={
          <>
            <RecordStateChip entry={entry} />
            {entry.suspected && <StateChip state="suspected" title={t("records.suspected")} />}
            {entry.sources > 1 && <SourceCount count={entry.sources} />}
            {awaitsConfirmation(entry) && <StateChip state="single-sourced" title={t("records.sources-one")} />}
            {entry.corrected_by && (
              <Link href={recordUrl(entry.corrected_by)}>
                {t(entry.voided_by ? "correct.is-void" : "records.corrected")}
              </Link>
            )}
          </>
        }
      >
        <CorrectEntry entry={entry} />
        <ExportMenu record={entry.id} type="record" migrated={isOwn && "brought" in bodyOf(entry.payload)} />
      </PageHead>
      <RecordFacts entry={entry} subjects={subjects} names={names} />
      <Section title={t("records.says")}>
        <RecordBody payload={entry.payload} names={names} />
        <PrivateFields entry={entry} names={names} />
      </Section>
      <RecordDocuments record={record} />
      <RecordEffectsSection entry={entry} />
      <Section title={t("proof.title")} id="proof">
        {proof.length === 0 && <SoftParagraph>{t("proof.none")}</SoftParagraph>}
        <ul className="sr-checks">
          {proof.map((step) => (
            <ProofStepItem key={step.code} step={step} />
          ))}
        </ul>
        {entry.sources < 2 && <Note>{t("proof.not-true")}</Note>}
      </Section>
      <Section title={t("records.raw")}>
        <p className="sr-mono">{entry.id}</p>
        <UnfoldButton aria-expanded={raw} onClick={() => setRaw(!raw)}>
          {t("review.bytes")}
        </UnfoldButton>
        {raw && <pre className="sr-raw">{text}</pre>}
      </Section>
    </>
  );
}

export function RecordPage(props: { id: string }) {
  const record = useCall({ call: "record", id: props.id });
  return (
    <PageFrame layout="narrow" data-testid="record-page">
      <QueryStatus query={record} />
      {record.data && <RecordContent record={record.data} />}
    </PageFrame>
  );
}
