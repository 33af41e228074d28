// The firm's own credit file: its scores and their reasons, advice for raising them, and the inquiries received.

import type {
  CreditFileView,
  CreditPage,
  CreditReport,
  CreditRole,
  Detail,
  ScoreSummary,
} from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { Link, Section, SoftParagraph, Warning } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { viewOf } from "../../../shared/records/payload";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { InNetwork } from "../../../shared/session/alone";
import { useSession } from "../../../shared/session/session";
import { StateChip } from "../../../shared/subject/State";
import { PdfMenu } from "../../trade/papers/PdfMenu";
import { ProveButton } from "../credit-proof/Proof";
import { ConsentList } from "./Consent";
import { CreditReportView } from "./CreditReport";
import { Attestation, followsBooks, useShownReport } from "./CreditScore";
import { AdverseEntries } from "./Entries";

/** Each partner counts for at most four obligations, so fewer partners than this limit the score. */
const RECOMMENDED_PARTNERS = 5;

const countedPartners = ({ score, facts }: CreditRole) => (score.summary?.counted ?? facts).partners;

function hasUncountedPartners(role: CreditRole): boolean {
  const unrated = role.score.summary?.unrated;
  return (!!unrated && unrated !== "no-trade") || countedPartners(role) < role.facts.partners;
}

/** Advice for raising the score, most urgent first. */
function adviceOf({ merchant, buyer }: CreditReport): Array<[string, number]> {
  const { facts: sells } = merchant;
  const { facts: buys } = buyer;
  const summaries = [merchant, buyer].flatMap((role) => role.score.summary ?? []);
  const total = (count: (summary: ScoreSummary) => number) => summaries.reduce((sum, one) => sum + count(one), 0);
  const unvouched = [merchant, buyer].filter(hasUncountedPartners).length;
  // Overdue debts do not age.
  const overdue = total((one) => one.overdue_awards + one.overdue_invoices);
  const all: Array<[string, number]> = [
    ["awards", total((one) => one.open_awards + one.overdue_awards)],
    ["vouching", unvouched],
    ["settle", sells.disputed + buys.disputed],
    [followsBooks(merchant.score) ? "deliver-all" : "deliver", sells.open],
    [followsBooks(buyer.score) ? "accept-and-pay" : "pay", buys.open],
    ["wait", merchant.score.faults + buyer.score.faults - overdue],
  ];
  const partners = Math.max(sells.partners, buys.partners);
  return [
    ...all.filter(([, count]) => count > 0),
    ...(partners < RECOMMENDED_PARTNERS && !unvouched ? [["trade", partners] as [string, number]] : []),
  ];
}

function Advice(props: { report: CreditReport }) {
  const { t } = useLocale();
  const report = useShownReport(props.report);
  const advice = report ? adviceOf(report) : [];
  if (!advice.length) return null;
  return (
    <Section title={t("credit.raise")} id="advice">
      <ul className="sr-value-list">
        {advice.map(([name, count]) => (
          <li key={name}>{t(`credit.advice.${name}`, { count })}</li>
        ))}
      </ul>
    </Section>
  );
}

/** Lists the inquiries about a firm with requester, purpose, date and status, newest first. */
export function InquiryList(props: { file: CreditFileView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const inquiries = [...props.file.inquiries].reverse();
  if (!inquiries.length) return <SoftParagraph>{t("credit.nobody-asked")}</SoftParagraph>;
  return (
    <ul className="sr-plain sr-asked" data-testid="asked">
      {inquiries.map((one) => (
        <li key={one.subject}>
          <SubjectLink id={one.by} names={props.names} />
          <span>{t(`values.purpose.${one.purpose}`)}</span>
          <time dateTime={one.asked}>{f.day(one.asked)}</time>
          <Link href={subjectUrl(one.subject)}>
            <StateChip state={one.over ? "expired" : one.stage} subjectType="inquiry" />
          </Link>
        </li>
      ))}
    </ul>
  );
}

const creditViewOf = (detail: Detail | undefined) => viewOf(detail, "credit");

function OwnScore({ page, file }: { page: CreditPage; file: CreditFileView | null }) {
  const { t } = useLocale();
  return (
    <>
      {page.missing > 0 && (
        <Warning role="status" data-testid="missing">
          {t("credit.missing", { count: page.missing })}
        </Warning>
      )}
      <CreditReportView report={page.report} own />
      <Attestation page={page} />
      <div className="sr-actions sr-above">
        {file && <PdfMenu subject={file.subject} kinds={["credit-report"]} />}
        <ProveButton />
      </div>
      <Advice report={page.report} />
    </>
  );
}

export function OwnCreditFile() {
  const { t } = useLocale();
  const me = useSession().party ?? "";
  const credit = useCall({ call: "credit", about: me }, { keepPrevious: true });
  // The file does not exist before the first order or inquiry.
  const detail = useSubject(`credit:${me}:self`);
  const file = creditViewOf(detail.data);
  if (credit.isPending) return <QueryStatus query={credit} lines={8} />;
  return (
    <div data-testid="own-file">
      <InNetwork>
        <p className="sr-soft sr-lead">{t("credit.lead")}</p>
      </InNetwork>
      {credit.isSuccess ? <OwnScore page={credit.data} file={file} /> : <QueryStatus query={credit} />}
      <AdverseEntries />
      <InNetwork>
        <ConsentList file={`credit:${me}:self`} />
      </InNetwork>
      <Section title={t("credit.who-asked")} id="who-asked">
        {file ? (
          <InquiryList file={file} names={detail.data?.names ?? {}} />
        ) : (
          <SoftParagraph>{t("credit.nobody-asked")}</SoftParagraph>
        )}
      </Section>
    </div>
  );
}
