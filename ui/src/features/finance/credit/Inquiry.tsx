// The credit inquiry detail: the requester, the purpose, and the report once it is sent.

import type { InquiryView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Banner, DetailTop, Facts, PageHead, Section, SoftParagraph } from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { useLocale } from "../../../shared/format/format";
import { SubjectLink } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { StateChip } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { InquiryProof } from "../credit-proof/Proof";
import { CreditReportView, isCreditReport } from "./CreditReport";

/** Compares a received report with one computed from our own records, or by the validators. */
function ReportCheck(props: { inquiry: string }) {
  const { t } = useLocale();
  const credit = useCall({ call: "credit", about: props.inquiry });
  const { answer, report, attested } = credit.data ?? {};
  if (credit.isError) return <Banner tone="late" title={t("credit.check.unavailable")} id="report-unchecked" />;
  if (!answer || !report) return null;
  const label = (name: string) => t([`credit.check${attested ? "-attested" : ""}.${name}`, `credit.check.${name}`]);
  if (answer === "same")
    return (
      <p className="sr-line" data-testid="report-same">
        <StateChip state="confirmed" subjectType="report" /> {label("same")}
      </p>
    );
  return (
    <Banner tone={answer === "unsure" ? "late" : "refused"} title={label(answer)} id={`report-${answer}`}>
      {answer === "differs" && (
        <details>
          <summary>{label("ours")}</summary>
          <CreditReportView report={report} />
        </details>
      )}
    </Banner>
  );
}

type Props = DetailProps & { view: InquiryView };

/** The report, if it was disclosed to us. */
const reportOf = ({ detail, view }: Props): unknown =>
  detail.timeline.find((entry) => entry.id === view.report)?.private?.report;

function InquiryReport(props: Props) {
  const { t } = useLocale();
  const me = useSession().party ?? "";
  const { view } = props;
  const report = reportOf(props);
  if (view.report === null || ![view.by, view.about].includes(me)) return null;
  return (
    <Section title={t("fields.report")} id="report">
      {isCreditReport(report) ? (
        <>
          {view.by === me && <ReportCheck inquiry={view.subject} />}
          <CreditReportView report={report} />
        </>
      ) : (
        <SoftParagraph>{t("credit.on-its-way")}</SoftParagraph>
      )}
    </Section>
  );
}

export function InquiryDetail(props: Props) {
  const { t, f } = useLocale();
  const { detail, view } = props;
  const { names } = detail;
  const me = useSession().party;
  const name = (party: string) => f.local(names[party]?.name);
  const subtitleKey = view.by === me ? "credit.we-ask" : "credit.they-ask";
  return (
    <>
      <PageHead
        title={`${t("types.inquiry")} ${view.number}`}
        subtitle={
          [view.by, view.about].includes(me ?? "") && t(subtitleKey, { by: name(view.by), about: name(view.about) })
        }
        status={<StateChip state={view.over ? "expired" : view.stage} subjectType="inquiry" />}
      />
      <Actions
        detail={detail}
        next={view.stage === "consented" || view.stage === "proved" ? "credit.read" : null}
        pdfs={isCreditReport(reportOf(props)) ? ["credit-report"] : []}
      />
      <DetailTop>
        <Facts
          items={[
            [t("credit.asked-by"), <SubjectLink key="by" id={view.by} names={names} />],
            [t("fields.credit.inquired.about"), <SubjectLink key="about" id={view.about} names={names} />],
            [t("fields.purpose"), t(`values.purpose.${view.purpose}`)],
            [t("credit.asked"), f.day(view.asked)],
            [t("fields.credit.inquired.until"), view.answered === null && f.zoned(view.until)],
            [t("credit.answered"), f.day(view.answered)],
          ]}
        />
      </DetailTop>
      <InquiryReport {...props} />
      <InquiryProof view={view} />
    </>
  );
}
