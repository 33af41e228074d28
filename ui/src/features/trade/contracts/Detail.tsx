// The contract detail page: parties, facts, clauses with their claims, and history.

import { DetailPage, DetailTop, PageHead, Section } from "../../../components/Blocks";
import { NoticeArea } from "../../../components/NoticeArea";
import { Actions } from "../../../shared/actions/Actions";
import { AwaitingAction } from "../../../shared/actions/AwaitingAction";
import { nameOf, useLocale } from "../../../shared/format/format";
import { viewOf } from "../../../shared/records/payload";
import { useSession } from "../../../shared/session/session";
import { StateChip } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { mayShareWith } from "../../membership/grants/Grants";
import { SetOffs } from "../billing/SetOffs";
import { useOrderValue } from "../sales/orderValue";
import { AmendmentList, OfferedAmendment } from "./Amendment";
import { availableActions } from "./actions";
import { ClauseItem } from "./Clause";
import { ContractFacts, ContractFigures } from "./ContractTerms";

export function ContractsDetail({ detail }: DetailProps) {
  const { t, f } = useLocale();
  const me = useSession().party ?? "";
  const view = viewOf(detail, "contract");
  const value = useOrderValue(view?.order ?? "");
  if (!view) return null;
  const { names, row } = detail;
  const sides = [view.seller, view.buyer].map((id) => nameOf(id, names, f.language));
  const steps = availableActions(view, me);
  const mustAnswer = view.amendment && view.amendment.by !== me;
  const next = mustAnswer ? "contracts.amendment-answered" : steps[0]?.kind;
  const bound = view.stage === "binding" || view.stage === "cancelled";
  const owing = bound && view.clauses.some((clause) => clause.claim || clause.now.outcome.share > 0);
  return (
    <DetailPage subject={row.subject}>
      <PageHead
        title={`${t("types.contract")} ${view.number}`}
        subtitle={sides.join(" → ")}
        status={
          <>
            <StateChip state={row.status} />
            {row.status !== view.stage && <StateChip state={view.stage} />}
          </>
        }
      />
      <Actions
        detail={detail}
        next={next}
        later={["contracts.amendment-offered"]}
        pdfs={owing ? ["contract", "penalties"] : ["contract"]}
      />
      <ContractFigures view={view} />
      <NoticeArea />
      <AwaitingAction detail={detail} />
      <DetailTop>
        <ContractFacts view={view} names={names} />
      </DetailTop>
      {owing && <SetOffs subject={view.subject} />}
      <OfferedAmendment view={view} names={names} />
      <Section title={t("contracts.clauses")} id="clauses">
        <ol className="sr-plain">
          {view.clauses.map((clause, place) => (
            <ClauseItem
              key={place}
              index={place}
              clause={clause}
              contract={view.subject}
              bound={bound}
              mayShareWith={(party) => mayShareWith(detail, party) && party !== view.seller && party !== view.buyer}
              names={names}
              value={value}
              steps={steps.filter((step) => step.clauseIndex === place)}
            />
          ))}
        </ol>
      </Section>
      <AmendmentList view={view} />
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}
