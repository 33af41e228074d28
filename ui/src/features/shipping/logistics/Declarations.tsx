// Lists a shipment's customs declarations, with a button to file one.

import type { ShipmentView } from "../../../api/generated";
import { PlainList, SecondaryButton, Section, Soft } from "../../../components/Blocks";
import { idOf, useLocale } from "../../../shared/format/format";
import { navigate } from "../../../shared/navigation/route";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { RowStates } from "../../../shared/subject/State";

export function ShipmentDeclarations({ view, names }: { view: ShipmentView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const { party, locked } = useSession();
  // The planner, shipper, consignee and current holder may declare the goods.
  const canDeclare = [view.owner, ...[view.consignor, view.consignee, view.holder].map(idOf)].includes(party ?? "");
  if (!view.filings.length && (!canDeclare || locked)) return null;
  const declare = canDeclare && !locked && (
    <SecondaryButton
      onClick={() => navigate(["customs", "declare"], { shipment: view.subject })}
      data-testid="declare-shipment"
    >
      {t("actions.customs.filed")}
    </SecondaryButton>
  );
  return (
    <Section title={t("nav.customs")} id="declared" actions={declare}>
      <PlainList>
        {view.filings.map(({ filing }) => {
          const row = names[filing];
          return (
            <li key={filing} className="sr-line">
              <SubjectLink id={filing} names={names} />
              {row && <RowStates row={row} brief />}
              {row && <Soft>{f.local(row.owner)}</Soft>}
            </li>
          );
        })}
      </PlainList>
    </Section>
  );
}
