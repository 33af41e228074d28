// The detail page for credit subjects: a credit file, an inquiry, a guarantee, invoice financing or a loan.

import type { CreditFileView } from "../../../api/generated";
import { DetailPage, DetailTop, Facts, PageHead, Section } from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { useLocale } from "../../../shared/format/format";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { LoanDetail } from "../lending/Loan";
import { FinanceDetail } from "./Finance";
import { GuaranteeDetail } from "./Guarantee";
import { InquiryDetail } from "./Inquiry";
import { InquiryList } from "./OwnFile";

/** The summary of a credit file that this node holds. */
function CreditFile({ detail, view }: DetailProps & { view: CreditFileView }) {
  const { t, f } = useLocale();
  return (
    <>
      <PageHead title={f.local(detail.row.name)} subtitle={t("types.credit")} />
      <Actions detail={detail} />
      <DetailTop>
        <Facts
          items={[
            [t("credit.since"), f.day(view.since)],
            [t("credit.settled"), f.number(view.settled)],
          ]}
        />
      </DetailTop>
      <Section title={t("credit.asked-after")}>
        <InquiryList file={view} names={detail.names} />
      </Section>
    </>
  );
}

function DetailByType(props: DetailProps) {
  const { view } = props.detail;
  switch (view.type) {
    case "credit":
      return <CreditFile {...props} view={view} />;
    case "inquiry":
      return <InquiryDetail {...props} view={view} />;
    case "guarantee":
      return <GuaranteeDetail {...props} view={view} />;
    case "finance":
      return <FinanceDetail {...props} view={view} />;
    case "loan":
      return <LoanDetail {...props} view={view} />;
    default:
      return null;
  }
}

export function CreditDetail(props: DetailProps) {
  const { detail } = props;
  return (
    <DetailPage subject={detail.row.subject}>
      <DetailByType {...props} />
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}
