// The page of a dispute: the whole case, and the answers that are ours to give.

import type { DisputeAnswer, DisputeView } from "../../../api/generated";
import { Action } from "../../../components/ActionBar";
import { DetailPage, DetailTop, Facts, PageHead, Paragraph, Soft } from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { openPrefilled } from "../../../shared/form/open";
import { nameOf, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { viewOf } from "../../../shared/records/payload";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { useShareFormatter } from "../sales/orderValue";
import { ClaimSection, EntryFacts, Statements, TradeSection } from "./DisputeCase";

const MAIN_ANSWERS: DisputeAnswer[] = ["propose", "award"];

/** A side accepts a proposal by offering it as a settlement, or by accepting the other side's offer of it. */
function acceptProposal({ offer, claim, share, about, subject }: DisputeView): void {
  const options = { about, back: subjectUrl(subject) };
  if (offer) openPrefilled("contracts.settlement-accepted", { offer }, options);
  else openPrefilled("contracts.settlement-offered", { claim, share }, options);
}

function AnswerButtons({ view, canAccept }: { view: DisputeView; canAccept: boolean }) {
  const { t } = useLocale();
  return (
    <WhenUnlocked>
      {canAccept && (
        <Action isMain onClick={() => acceptProposal(view)} data-testid="accept-proposal">
          {t("disputes.accept-proposal")}
        </Action>
      )}
      {view.answers.map((answer) => (
        <Action
          key={answer}
          isMain={MAIN_ANSWERS.includes(answer)}
          onClick={() => openPrefilled("contracts.dispute-answered", { answer }, { about: view.subject })}
          data-testid={`answer-${answer}`}
        >
          {t(`actions.contracts.dispute-answered.${answer}`)}
        </Action>
      ))}
    </WhenUnlocked>
  );
}

/** The proposal, the award, or what the sides can do after the deadline. */
function Outcome({ view, names }: { view: DisputeView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const amount = useShareFormatter(view.value);
  if (view.stage === "expired") return <Paragraph>{t("disputes.expired")}</Paragraph>;
  if (view.share === null || !["referred", "awarded"].includes(view.stage)) return null;
  const text = t(view.stage === "awarded" ? "disputes.awarded" : "disputes.proposal", { share: amount(view.share) });
  return (
    <Paragraph data-testid="outcome">
      <strong>{text}</strong>{" "}
      {view.accepted_by && t("disputes.proposal-accepted", { name: nameOf(view.accepted_by, names, f.language) })}
    </Paragraph>
  );
}

function DisputeFacts({ view, names }: { view: DisputeView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const { referral, contract, order, value } = view;
  const third = referral && (
    <>
      <SubjectLink id={referral.party} names={names} />
      {view.is_referred && <Soft> · {t("turn.until", { time: f.zoned(referral.until) })}</Soft>}
    </>
  );
  return (
    <Facts
      items={[
        [t(`disputes.role.${referral?.role ?? "arbitrator"}`), third],
        [t("types.contract"), contract && <SubjectLink key="c" id={contract} names={names} />],
        [t("types.order"), order && <SubjectLink key="o" id={order} names={names} />],
        [t("contracts.value"), value && f.money(value)],
      ]}
    />
  );
}

export function DisputeDetail({ detail }: DetailProps) {
  const { t, f } = useLocale();
  const me = useSession().party ?? "";
  const view = viewOf(detail, "dispute");
  if (!view) return null;
  const { names, timeline } = detail;
  const sides = [view.by, view.against];
  const canAccept = view.stage === "referred" && view.share !== null && sides.includes(me) && view.accepted_by !== me;
  const hasMain = canAccept || view.answers.some((answer) => MAIN_ANSWERS.includes(answer));
  return (
    <DetailPage subject={view.subject}>
      <PageHead
        title={`${t("types.dispute")} ${view.number}`}
        subtitle={sides.map((id) => nameOf(id, names, f.language)).join(" → ")}
        status={<StateChip state={view.stage} subjectType="dispute" />}
      />
      <Outcome view={view} names={names} />
      <Actions
        detail={detail}
        next={me === view.against && !view.replied ? "contracts.statement" : null}
        hasMain={hasMain}
        before={<AnswerButtons view={view} canAccept={canAccept} />}
      />
      <DetailTop>
        <DisputeFacts view={view} names={names} />
        {view.fault && <EntryFacts fault={view.fault} records={view.records} />}
      </DetailTop>
      <ClaimSection view={view} />
      <Statements timeline={timeline} />
      <TradeSection view={view} opened={timeline[0]} />
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}
