// What a contract says beside its clauses, and all of it for who is about to conclude it.

import { useTranslation } from "react-i18next";
import type { ContractView } from "../../api/generated";
import { Facts } from "../../components/Blocks";
import type { AroundProps } from "../../shared/form/spec";
import { useFormats } from "../../shared/format";
import { type Names, SubjectLink } from "../../shared/Said";
import { useValue } from "../../shared/value";

export function ContractFacts({ view, names }: { view: ContractView; names: Names }) {
  const { t } = useTranslation();
  const f = useFormats();
  const value = useValue(view.order);
  return (
    <Facts
      of={[
        [t("types.order"), <SubjectLink key="o" id={view.order} names={names} />],
        [t("contracts.value"), value && f.money(value)],
        [t("contracts.delivery"), `${f.local(view.place)}, ${f.zoned(view.by)}`],
        [t("contracts.dispute"), t("orders.days", { count: view.dispute_days })],
        [t("fields.law"), f.country(view.law)],
        [t("fields.forum"), view.forum],
      ]}
    />
  );
}

/** All that a contract says, where it is concluded or declined as it stands. */
export function Concluding({ from: { detail }, children }: AroundProps) {
  const f = useFormats();
  if (detail?.view.type !== "contract") return children;
  return (
    <section className="sr-card" data-testid="concluding">
      <ContractFacts view={detail.view} names={detail.names} />
      <ol className="sr-clause-list sr-above">
        {detail.view.clauses.map((clause, n) => (
          <li key={n}>
            <p className="sr-clause-words">{f.local(clause.text)}</p>
          </li>
        ))}
      </ol>
      {children}
    </section>
  );
}
