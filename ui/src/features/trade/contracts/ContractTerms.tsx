// Shows a contract's key facts, and its full terms on the accept and decline forms.

import type { ContractView } from "../../../api/generated";
import { Facts, KeyFigures } from "../../../components/Blocks";
import type { FormLayoutProps } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { useOrderValue } from "../sales/orderValue";
import { ThirdPartyName } from "./Amendment";

export function ContractFigures({ view }: { view: ContractView }) {
  const { t, f } = useLocale();
  const value = useOrderValue(view.order);
  return (
    <KeyFigures
      figures={[
        value && { label: t("contracts.value"), value: f.money(value) },
        { label: t("contracts.delivery"), value: f.zoned(view.by), note: f.local(view.place) },
      ]}
    />
  );
}

export function ContractFacts({ view, names }: { view: ContractView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const third = view.third_party;
  return (
    <Facts
      items={[
        [t("types.order"), <SubjectLink key="o" id={view.order} names={names} />],
        [t("contracts.dispute"), t("orders.days", { count: view.dispute_days })],
        [t("fields.law"), f.country(view.law)],
        [t("fields.forum"), view.forum],
        [
          t(`disputes.role.${third?.role ?? "arbitrator"}`),
          third && <ThirdPartyName key="t" third={third} names={names} />,
        ],
      ]}
    />
  );
}

/** Wraps the accept and decline forms with the contract's full terms. */
export function ContractTerms({ from: { detail }, children }: FormLayoutProps) {
  const { f } = useLocale();
  if (detail?.view.type !== "contract") return children;
  return (
    <section className="sr-card" data-testid="concluding">
      <ContractFigures view={detail.view} />
      <ContractFacts view={detail.view} names={detail.names} />
      <ol className="sr-clause-list sr-above">
        {detail.view.clauses.map((clause, n) => (
          <li key={n}>
            <p className="sr-clause-text">{f.local(clause.text)}</p>
          </li>
        ))}
      </ol>
      {children}
    </section>
  );
}
