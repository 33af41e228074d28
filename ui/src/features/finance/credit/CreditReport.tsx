// Displays a credit report: the company's score in each role, broken down into factors that expand to their records.

import { IconChevronDown } from "@tabler/icons-react";
import { useState } from "react";
import type { CreditFacts, CreditPart, CreditReport, CreditRole, RecordDetail } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Facts, Link, Mono, Paragraph, PlainList, SoftParagraph, UnfoldButton } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { recordUrl, subjectUrl } from "../../../shared/navigation/route";
import { kindOf } from "../../../shared/records/payload";
import { useWorksAlone } from "../../../shared/session/session";
import { recordTime } from "../../../shared/time/clock";
import {
  countedFacts,
  followsBooks,
  MAX_SCORE,
  ScoreBacking,
  ScorePoints,
  UnpaidDebts,
  useShownReport,
} from "./CreditScore";

/** The number of records shown initially. */
const INITIAL_RECORDS = 10;

/** Per system, the subject types on whose page a record can be corrected by its author or disputed. */
const DISPUTE_SUBJECT_TYPES: Record<string, string[]> = {
  contracts: ["contract"],
  credit: ["finance", "guarantee", "loan"],
  customs: ["filing"],
  logistics: ["shipment"],
  marketplace: ["invoice", "order"],
};

function disputeSubject(record: RecordDetail): string | undefined {
  const types = DISPUTE_SUBJECT_TYPES[kindOf(record.entry.payload).split(".")[0] ?? ""] ?? [];
  return types.flatMap((type) => record.subjects.filter((row) => row.type === type))[0]?.subject;
}

function RecordLine({ id, own }: { id: string; own: boolean }) {
  const { t, f } = useLocale();
  const record = useCall({ call: "record", id });
  // Consent covers the report, not the records behind it.
  if (record.isError) return <li title={id}>{t("report.record-not-held")}</li>;
  const entry = record.data?.entry;
  const subject = record.data && disputeSubject(record.data);
  const labelParts = entry && [
    t(`kinds.${kindOf(entry.payload)}`),
    f.local(entry.party_name),
    f.day(recordTime(entry)),
  ];
  return (
    <li>
      <Link href={recordUrl(id)} title={id}>
        {labelParts ? joinParts(...labelParts) : <Mono>{id.slice(0, 16)}</Mono>}
      </Link>
      {own && subject && (
        <Link href={subjectUrl(subject)} data-testid="dispute">
          {t("report.dispute")}
        </Link>
      )}
    </li>
  );
}

function FactorRecords({ ids, own }: { ids: string[]; own: boolean }) {
  const { t } = useLocale();
  const [limit, setLimit] = useState(INITIAL_RECORDS);
  const more = ids.length - limit;
  return (
    <div className="sr-part-records">
      {own && <SoftParagraph>{t("report.dispute-why")}</SoftParagraph>}
      <PlainList>
        {ids.slice(0, limit).map((id) => (
          <RecordLine key={id} id={id} own={own} />
        ))}
      </PlainList>
      {more > 0 && (
        <UnfoldButton onClick={() => setLimit(limit + 5 * INITIAL_RECORDS)}>
          {t("report.more", { count: more })}
        </UnfoldButton>
      )}
    </div>
  );
}

/** One score factor as a waterfall bar that starts where the previous one ends. */
function ScoreFactor({ part, offset, own }: { part: CreditPart; offset: number; own: boolean }) {
  const { f } = useLocale();
  const [open, setOpen] = useState(false);
  const expandable = part.records.length > 0;
  const size = Math.abs(part.points);
  const line = (
    <>
      <span className="sr-part-why">
        {f.local(part.reason)}
        {expandable && <IconChevronDown size={13} aria-hidden="true" />}
      </span>
      <strong className="sr-num">
        {part.points < 0 ? "−" : size > 0 && "+"}
        {f.number(size)}
      </strong>
      <svg viewBox={`0 0 ${MAX_SCORE} 8`} preserveAspectRatio="none" aria-hidden="true">
        <rect
          x={Math.min(offset, offset + part.points)}
          width={size}
          height="8"
          className={part.points < 0 ? "sr-part-less" : "sr-part-more"}
        />
      </svg>
    </>
  );
  return (
    <li className="sr-part">
      {expandable ? (
        <button type="button" aria-expanded={open} onClick={() => setOpen(!open)}>
          {line}
        </button>
      ) : (
        <div>{line}</div>
      )}
      {open && <FactorRecords ids={part.records} own={own} />}
    </li>
  );
}

function CreditStatistics(props: { facts: CreditFacts }) {
  const { t, f } = useLocale();
  const { in_time, ...counts } = props.facts;
  const names = ["orders", "open", "settled", "partners", "late", "made_good", "held", "disputed"] as const;
  const shownNames = names.filter((name) => name === "orders" || counts[name] > 0);
  const facts = shownNames.map((name): [string, string] => [t(`report.facts.${name}`), f.number(counts[name])]);
  return <Facts items={[...facts, [t("report.facts.in_time"), in_time === null ? null : f.share(in_time)]]} />;
}

function RoleScore({ role, own, name }: { name: "merchant" | "buyer"; role: CreditRole; own: boolean }) {
  const { t, f } = useLocale();
  const { score, facts } = role;
  const counted = countedFacts(role);
  let offset = 0;
  const parts = score.parts.map((part, n) => {
    const row = <ScoreFactor key={n} part={part} offset={offset} own={own} />;
    offset += part.points;
    return row;
  });
  return (
    <section className="sr-score" aria-label={t(`report.${name}`)} data-testid={`score-${name}`}>
      <Paragraph>{t(`report.${name}`)}</Paragraph>
      <p className="sr-score-points">
        <ScorePoints score={score} />
      </p>
      <UnpaidDebts score={score} />
      <ScoreBacking score={score} />
      <ol className="sr-plain">{parts}</ol>
      {counted && (
        <>
          <SoftParagraph>{t("report.facts.of-counted")}</SoftParagraph>
          <CreditStatistics facts={counted} />
          <SoftParagraph>{t("report.facts.of-all")}</SoftParagraph>
        </>
      )}
      <CreditStatistics facts={facts} />
      {name === "merchant" && facts.in_time !== null && (
        <SoftParagraph>{t(followsBooks(score) ? "report.in-full-means" : "report.in-time-means")}</SoftParagraph>
      )}
      {score.faults > 0 && score.score === score.parts[0]?.points && (
        <SoftParagraph>{t("report.least", { least: f.number(score.score) })}</SoftParagraph>
      )}
    </section>
  );
}

/** With `own`, the report is ours and its records can be disputed. */
export function CreditReportView({ report: signed, own = false }: { report: CreditReport; own?: boolean }) {
  const { t, f } = useLocale();
  const report = useShownReport(signed);
  const worksAlone = useWorksAlone();
  if (!report) return null;
  const basis = t("report.basis", { height: f.number(report.height), model: report.merchant.score.model });
  return (
    <div className="sr-report" data-testid="credit-report">
      <div className="sr-scores">
        <RoleScore name="merchant" role={report.merchant} own={own} />
        <RoleScore name="buyer" role={report.buyer} own={own} />
      </div>
      <SoftParagraph data-testid="score-scale">{t("report.scale")}</SoftParagraph>
      <SoftParagraph title={worksAlone ? undefined : basis}>
        {f.text([t("report.as-of", { time: f.stamp(report.time) }), t("report.model")])}
      </SoftParagraph>
    </div>
  );
}

/** Whether a private field is a credit report. */
export const isCreditReport = (value: unknown): value is CreditReport =>
  typeof value === "object" && value !== null && "merchant" in value && "buyer" in value;
