// The customs case page: status, risk findings, document comparison and origin of the goods. Declarant and officer see
// the same, apart from the officer's assessment.

import { useTranslation } from "react-i18next";
import type { CaseFile, CustomsCase, Detail, FilingView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { DetailPage, DetailTop, Hint, PageHead, Section } from "../../../components/Blocks";
import { NoticeArea } from "../../../components/NoticeArea";
import { Actions } from "../../../shared/actions/Actions";
import { AwaitingAction } from "../../../shared/actions/AwaitingAction";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { viewOf } from "../../../shared/records/payload";
import { SubjectLink } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { RowStates } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { ClearChecks, Concerns } from "../../goods/concerns/Concerns";
import { UnsentCertificateFiles } from "../../goods/conformity/CertificateFiles";
import { OutdatedFiling } from "../filings/OutdatedFiling";
import { FilingReceipts } from "../filings/Receipts";
import { RulesDate } from "../filings/Rules";
import { SanctionsHits } from "../sanctions/SanctionsHits";
import { FilingAssessment } from "../worklist/Assessment";
import { FilingNumbers } from "../worklist/Numbers";
import {
  AmendmentList,
  CaseSerialWarnings,
  CaseStatus,
  Certificates,
  DeclaredLines,
  declaredValues,
  OriginSteps,
} from "./Case";
import { Correspondence } from "./Correspondence";
import { CorrectSlip, DecisionButtons } from "./Decide";
import { DocumentComparison } from "./DocumentComparison";
import { CaseFigures } from "./Figures";
import { CustomsFileActions, CustomsFiles } from "./Files";
import { AgreedAspects, RiskFindings } from "./Findings";
import { LandedCostPanel } from "./Landed";
import { SettleConcerns } from "./SettleConcerns";
import { ValuationSteps } from "./Valuation";

/** Only China's e-commerce system answers with receipts. */
const hasReceipts = ({ declaration: { regime } }: FilingView) => regime.startsWith("cn") && regime !== "cn0110";

const isUndecided = ({ status }: FilingView) => !["declared", "released", "refused", "withdrawn"].includes(status);

/** The risk findings and the serials to look for. */
function RiskSections({ customsCase, isAuthority }: { customsCase: CustomsCase; isAuthority: boolean }) {
  const { t } = useTranslation();
  const { file } = customsCase;
  return (
    <>
      <Section title={t("customs.reasons")} id="customs-reasons">
        <RiskFindings customsCase={customsCase} isPart={isAuthority} />
        <AgreedAspects customsCase={customsCase} />
        {file?.badges?.some((badge) => ["valid", "passed", "unknown"].includes(badge.status) && !badge.trusted) && (
          <Hint data-testid="unvouched-certificates">{t("customs.unvouched")}</Hint>
        )}
        <RulesDate />
      </Section>
      {file && <CaseSerialWarnings file={file} />}
    </>
  );
}

function ComparedDocuments(props: { file: CaseFile; findings: CustomsCase["findings"] }) {
  const { t } = useTranslation();
  return (
    <Section title={t("customs.compared")} id="customs-papers">
      <DocumentComparison {...props} />
    </Section>
  );
}

function DeclaredGoods({ detail, view, file }: { detail: Detail; view: FilingView; file?: CaseFile | null }) {
  const { t } = useTranslation();
  return (
    <>
      <Section title={t("fields.lines")} id="customs-lines">
        <DeclaredLines view={view} values={declaredValues(detail, view.versions.at(-1))} names={detail.names} />
      </Section>
      {file?.valuation && (
        <Section title={t("fields.valuation")} id="customs-valuation">
          <ValuationSteps valuation={file.valuation} />
        </Section>
      )}
      <AmendmentList view={view} detail={detail} />
    </>
  );
}

/** The goods' certificates, origins and landed cost. */
function GoodsBackground({ file, filing }: { file: CaseFile; filing: string }) {
  return (
    <>
      <Certificates file={file} />
      <OriginSteps file={file} filing={filing} />
      {file.landed && <LandedCostPanel cost={file.landed} documents={file.papers} choices={{ rates: {} }} />}
    </>
  );
}

function CaseHead({ detail: { names, row }, view }: { detail: Detail; view: FilingView }) {
  const { t } = useTranslation();
  return (
    <PageHead
      title={`${t("types.filing")} ${view.number}`}
      subtitle={
        <>
          {t(`values.regime.${view.declaration.regime}`)} · <SubjectLink id={view.owner} names={names} /> ·{" "}
          <SubjectLink id={view.shipment} names={names} />
        </>
      }
      status={<RowStates row={row} />}
    />
  );
}

export function CustomsDetail({ detail }: DetailProps) {
  const { party, locked } = useSession();
  const view = viewOf(detail, "filing");
  const request = { call: "customs-check", typed: null, filing: view?.subject ?? "" } as const;
  const caseQuery = useCall(request, { enabled: view !== null });
  if (!view) return null;
  const { names, row, actions } = detail;
  const one = caseQuery.data?.[0];
  const may = (kind: string) => actions.some((action) => action.kind === kind && action.refused === null);
  const decides = may("customs.decided") && !locked;
  const isAuthority = view.declaration.authority === party;
  const hasOutcome = view.decisions.length > 0 || view.status === "withdrawn";
  const eori = view.declaration.regime.startsWith("eu-") ? one?.file?.papers.declaration?.consignee?.number : null;
  const hasOwnMain = decides || (Boolean(one?.outdated) && may("customs.amended"));
  // Unless customs await an answer or the declaration has failed, the declarant comes for its file.
  const isFileMain = !hasOwnMain && !may("customs.supplied") && !["refused", "withdrawn"].includes(view.status);
  // Decisions have their own buttons, with their legal bases.
  const others = { ...detail, actions: actions.filter((action) => !decides || action.kind !== "customs.decided") };
  return (
    <DetailPage subject={row.subject}>
      <CaseHead detail={detail} view={view} />
      <Actions
        before={decides && one && <DecisionButtons customsCase={one} filing={view.subject} />}
        detail={others}
        hasMain={hasOwnMain}
        pdfs={["customs-case"]}
        after={
          view.owner === party && (
            <CustomsFileActions view={view} isMain={isFileMain} amendable={may("customs.amended") && !locked} />
          )
        }
      />
      <CaseFigures view={view} values={declaredValues(detail, view.versions.at(-1))} customsCase={one} />
      <NoticeArea />
      <Concerns subject={view.subject} />
      {!locked && <SettleConcerns filing={view.subject} hasReleased={isAuthority && view.status === "released"} />}
      <AwaitingAction detail={detail} />
      {one?.outdated && (
        <OutdatedFiling detail={detail} view={view} differences={one.outdated} amendable={may("customs.amended")} />
      )}
      {hasOutcome && <CaseStatus view={view} />}
      {isAuthority && !locked && <CorrectSlip view={view} />}
      {isAuthority && <FilingAssessment filing={view.subject} />}
      <Correspondence view={view} names={names} />
      {!isAuthority && isUndecided(view) && (
        <UnsentCertificateFiles subject={view.owner === party ? view.subject : view.shipment} />
      )}
      {isAuthority && <ClearChecks subject={view.subject} />}
      <DetailTop>
        <FilingNumbers
          id={view.subject}
          eori={eori}
          isChinese={view.declaration.regime.startsWith("cn")}
          editable={!locked && (isAuthority || view.owner === party)}
        />
        {!hasOutcome && <CaseStatus view={view} />}
      </DetailTop>
      {view.owner === party && <CustomsFiles view={view} />}
      {!isAuthority && <SanctionsHits subject={view.subject} />}
      <QueryStatus query={caseQuery} />
      {one && <RiskSections customsCase={one} isAuthority={isAuthority} />}
      {view.owner === party && hasReceipts(view) && <FilingReceipts key={view.subject} filing={view.subject} />}
      {one?.file && <ComparedDocuments file={one.file} findings={one.findings} />}
      <DeclaredGoods detail={detail} view={view} file={one?.file} />
      {one?.file && <GoodsBackground file={one.file} filing={view.subject} />}
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}
