// The page of a loan: its terms, balance and schedule, our next steps, and for a lender the assessment of the borrower.

import type { LoanSheet, LoanView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Banner, DetailTop, Facts, Hint, PageHead, Section } from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../shared/form/open";
import { idOf, nameOf, useLocale } from "../../../shared/format/format";
import type { Body } from "../../../shared/records/payload";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { Assessment } from "./Assessment";
import { Export, ScheduleTable } from "./Figures";
import { LOAN_KIND, STEP_KIND } from "./forms";
import { type PageStep, pageSteps } from "./steps";
import { TermsText } from "./Terms";

/** Steps that are rarely the reason to open the page, and so are under More. */
const RARE_STEPS: PageStep[] = ["countered", "settled", "cancelled"];

function openStep(step: PageStep, view: LoanView, { schedule }: LoanSheet) {
  const { lender, borrower, grace_days, subject } = view;
  if (step !== "countered") return openPrefilled(STEP_KIND, { step }, { about: subject });
  const privateValues = { amount: schedule?.amount, loan_terms: schedule?.terms } as Body;
  openPrefilled(LOAN_KIND, { lender, borrower, grace_days, replaces: subject } as Body, { privateValues });
}

function StepButtons({ view, sheet }: { view: LoanView; sheet: LoanSheet }) {
  const { t } = useLocale();
  const steps = pageSteps(view, sheet);
  return (
    <WhenUnlocked>
      {steps.map((step) => (
        <Action
          key={step}
          isMain={!RARE_STEPS.includes(step)}
          place={RARE_STEPS.includes(step) ? "more" : undefined}
          onClick={() => openStep(step, view, sheet)}
          data-testid={`loan-${step}`}
        >
          {t(`lending.steps.${step}`)}
        </Action>
      ))}
    </WhenUnlocked>
  );
}

function Balance({ view, sheet }: { view: LoanView; sheet: LoanSheet }) {
  const { t, f } = useLocale();
  const { schedule } = sheet;
  if (!schedule) return <Banner tone="late" title={t("lending.terms-unread")} id="terms-unread" />;
  const money = (amount: number) => f.money({ ...schedule.amount, amount });
  const isOutstanding = view.stage === "running" || view.stage === "defaulted";
  return (
    <>
      {sheet.overdue > 0 && (
        <Banner tone="late" title={t("credit.arrears", { count: sheet.days_late })} id="arrears">
          {t("lending.overdue", { amount: money(sheet.overdue) })}
        </Banner>
      )}
      <Facts
        items={[
          [t("fields.amount"), f.money(schedule.amount)],
          [t("fields.loan_terms"), <TermsText key="t" value={schedule.terms} />],
          [t("columns.loans.balance"), isOutstanding && money(sheet.principal_open)],
          [t("lending.open"), isOutstanding && money(sheet.open)],
          [t("lending.reported"), sheet.reported > 0 && money(sheet.reported)],
          [t("fields.grace_days"), f.number(view.grace_days)],
          [t("fields.credit.loan-proposed.until"), view.stage === "proposed" && f.day(view.until)],
        ]}
      />
      {isOutstanding && !view.acknowledged && <Hint>{t("lending.unacknowledged")}</Hint>}
    </>
  );
}

export function LoanDetail({ detail, view }: DetailProps & { view: LoanView }) {
  const { t, f } = useLocale();
  const query = useCall({ call: "loan", subject: view.subject });
  const sheet = query.data;
  const blocked = sheet?.blocked?.map(({ step, refused }) => ({ label: t(`lending.steps.${step}`), refused }));
  const [lender, borrower] = [view.lender, view.borrower].map((side) => nameOf(idOf(side), detail.names, f.language));
  return (
    <>
      <PageHead
        title={`${t("types.loan")} ${view.number}`}
        subtitle={t("lending.lends-to", { lender, borrower })}
        status={<StateChip state={view.over ? "expired" : view.stage} subjectType="loan" />}
      />
      <Actions detail={detail} hasMain blocked={blocked} before={sheet && <StepButtons view={view} sheet={sheet} />} />
      <DetailTop>
        {view.contested && <Banner tone="refused" title={t("lending.contested")} id="contested" />}
        {sheet ? <Balance view={view} sheet={sheet} /> : <QueryStatus query={query} lines={3} />}
      </DetailTop>
      {view.stage === "proposed" && <Assessment subject={view.subject} />}
      {sheet?.schedule && (
        <Section title={t("lending.schedule")} actions={<Export loan={view.subject} />} id="schedule">
          <ScheduleTable schedule={sheet.schedule} paid={sheet.paid || undefined} />
        </Section>
      )}
    </>
  );
}
