// The contract detail page: parties, facts, clauses with their claims, and history.

import { useTranslation } from "react-i18next";
import { PageHead, Section } from "../../components/Blocks";
import { Actions } from "../../shared/Actions";
import { AwaitingAction } from "../../shared/AwaitingAction";
import { nameOf, useFormats } from "../../shared/format";
import { useOrderValue } from "../../shared/orderValue";
import { StateChip } from "../../shared/State";
import type { DetailProps } from "../../shared/SubjectLoader";
import { useSession } from "../../shared/session";
import { Timeline } from "../../shared/Timeline";
import { availableActions } from "./actions";
import { ClauseItem } from "./Clause";
import { ContractFacts } from "./ContractTerms";

export function ContractsDetail(props: DetailProps) {
  const { t } = useTranslation();
  const f = useFormats();
  const me = useSession().party ?? "";
  const { detail } = props;
  const view = detail.view.type === "contract" ? detail.view : null;
  const value = useOrderValue(view?.order ?? "");
  if (!view) return null;
  const { names, row } = detail;
  const sides = [view.seller, view.buyer].map((id) => nameOf(id, names, f.language));
  const next = availableActions(view, me);
  const bound = view.stage === "binding" || view.stage === "cancelled";
  const owing = bound && view.clauses.some((clause) => clause.claim || clause.now.outcome.share > 0);
  return (
    <div className="sr-detail" data-testid={`detail-${row.subject}`}>
      <PageHead title={`${t("types.contract")} ${view.number}`} subtitle={sides.join(" → ")} />
      <div className="sr-line sr-detail-states">
        <StateChip state={row.status} />
        {row.status !== view.stage && <StateChip state={view.stage} />}
      </div>
      <AwaitingAction detail={detail} />
      <Actions detail={detail} next={next[0]?.kind} pdfs={owing ? ["contract", "penalties"] : ["contract"]} />
      <div className="sr-detail-top">
        <ContractFacts view={view} names={names} />
      </div>
      <Section title={t("contracts.clauses")} id="clauses">
        <ol className="sr-plain">
          {view.clauses.map((clause, place) => (
            <ClauseItem
              key={place}
              index={place}
              clause={clause}
              contract={view.subject}
              bound={bound}
              names={names}
              value={value}
              steps={next.filter((step) => step.clauseIndex === place)}
            />
          ))}
        </ol>
      </Section>
      <Section title={t("records.timeline")}>
        <Timeline entries={detail.timeline} names={names} />
      </Section>
    </div>
  );
}
