// Shows a shipment's chain of custody: each handover with both parties' seals. A missing seal names the party that has
// yet to sign.

import { IconChevronRight } from "@tabler/icons-react";
import type { PartyRef, ShipmentView } from "../../../api/generated";
import { SignatureSeal } from "../../../components/Chip";
import { idOf, nameOf, useLocale } from "../../../shared/format/format";
import { ProofLink } from "../../../shared/inputs/controls";
import type { SubjectNames } from "../../../shared/records/RecordBody";
import { useWorksAlone } from "../../../shared/session/session";
import { SourceCount } from "../../../shared/subject/State";

export function CustodyChain(props: { view: ShipmentView; names: SubjectNames; isCargoUnknown?: boolean }) {
  const { view, names, isCargoUnknown } = props;
  const { t, f } = useLocale();
  const name = (who: PartyRef) => nameOf(idOf(who), names, f.language);
  const worksAlone = useWorksAlone();
  return (
    <ol className="sr-custody" data-testid="custody-chain">
      {view.custody.map((link) => (
        <li key={link.record} className={link.single_sourced && !worksAlone ? "sr-unsure" : undefined}>
          {worksAlone ? (
            <span className="sr-custody-seals">
              {link.from && `${name(link.from)} → `}
              {name(link.to)}
            </span>
          ) : link.from ? (
            <span className="sr-custody-seals">
              <SignatureSeal name={name(link.from)} set title={t("shipments.gave", { name: name(link.from) })} />
              <IconChevronRight size={14} aria-hidden="true" />
              <SignatureSeal
                name={name(link.to)}
                set={!link.single_sourced}
                title={t(link.single_sourced ? "shipments.awaited" : "shipments.took", { name: name(link.to) })}
              />
            </span>
          ) : (
            <SignatureSeal name={name(link.to)} set title={t("shipments.began", { name: name(link.to) })} />
          )}
          <span className="sr-soft sr-custody-under">
            <span>
              {/* The first link is the plan, which may have been entered long after the departure. */}
              {link.from ? f.when(link.at) : t("shipments.entered", { time: f.zoned(link.at.time) })}
              {link.packages > 0 && !isCargoUnknown && ` · ${t("shipments.count", { count: link.packages })}`}
              {link.remark && ` · ${link.remark}`}
            </span>
            {link.from && !worksAlone && <SourceCount count={link.single_sourced ? 1 : 2} />}
            <ProofLink record={link.record} />
          </span>
        </li>
      ))}
      {view.offer && (
        <li className="sr-unsure" data-testid="offer-open">
          <span className="sr-custody-seals">
            <SignatureSeal
              name={name(view.offer.from)}
              set
              title={t("shipments.gave", { name: name(view.offer.from) })}
            />
            <IconChevronRight size={14} aria-hidden="true" />
            <SignatureSeal
              name={t("shipments.awaits", { name: name(view.offer.to) })}
              set={false}
              title={t("shipments.awaited", { name: name(view.offer.to) })}
            />
          </span>
          <span className="sr-soft sr-custody-under">
            {f.when(view.offer.at)} · {t("shipments.count", { count: view.offer.packages })}
          </span>
        </li>
      )}
    </ol>
  );
}
