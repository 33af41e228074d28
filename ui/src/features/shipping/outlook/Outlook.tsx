// Shows what lies ahead of a shipment: a long stay at a border, the deadlines at risk and where risk passes.

import type { ComponentProps } from "react";
import type { ContractAtRisk, DwellAlert, Incoterm, Place, RiskTransfer, ShipmentView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Banner, Link } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { useTimeZone } from "../../../shared/time/LocalTime";
import { asDateOnly, utcOffset } from "../../../shared/time/zones";

/** The event with which risk passes under each rule. */
const RISK_EVENTS: Record<Incoterm, string> = {
  EXW: "collected",
  FCA: "carrier",
  CPT: "carrier",
  CIP: "carrier",
  FAS: "alongside",
  FOB: "on-board",
  CFR: "on-board",
  CIF: "on-board",
  DAP: "arrived",
  DDP: "arrived",
  DPU: "unloaded",
};

const Remark = (props: ComponentProps<"p">) => <p className="sr-soft sr-tight" {...props} />;

/** Formats a time as its day at a place. */
function useDayAt(place: Place | undefined): (iso: string) => string {
  const { f } = useLocale();
  const zone = useTimeZone(place);
  return (iso) => {
    const localEpoch = Date.parse(`1970-01-01T00:00:00${utcOffset(new Date(iso), zone)}`);
    return asDateOnly(iso) ? f.day(iso) : f.date(new Date(Date.parse(iso) - localEpoch).toISOString());
  };
}

function DwellBanner({ dwell }: { dwell: DwellAlert }) {
  const { t, f } = useLocale();
  const title = t(dwell.gauge_break ? "outlook.dwell.gauge-break" : "outlook.dwell.border", {
    place: f.town(dwell.place),
    hours: f.number(dwell.hours),
  });
  return (
    <Banner tone="late" id="dwell-banner" title={title}>
      {t("outlook.dwell.limit", { hours: f.number(dwell.limit_hours) })}
    </Banner>
  );
}

/** The deadlines that an arrival misses, with their penalties; nothing if there are none. */
export function ContractsAtRisk({ contracts }: { contracts: ContractAtRisk[] }) {
  const { t, f } = useLocale();
  if (contracts.length === 0) return null;
  return (
    <Banner tone="late" id="contracts-at-risk" title={t("outlook.at-risk")}>
      {contracts.map((one) => (
        <div key={one.subject}>
          <Link href={subjectUrl(one.subject)}>{one.number}</Link>
          {" · "}
          {joinParts(
            f.local(one.party),
            one.lacks_eta_at
              ? t("outlook.stop-unknown", { day: f.day(one.by), place: f.town(one.lacks_eta_at) })
              : t("outlook.deadline", { day: f.day(one.by), count: one.days_late }),
            one.share > 0 && t("outlook.penalty", { amount: one.penalty ? f.money(one.penalty) : f.share(one.share) }),
            one.accrued > 0 && t("outlook.accrued", { share: f.share(one.accrued) }),
          )}
        </div>
      ))}
    </Banner>
  );
}

function RiskLine({ risk: { incoterm, place, passed } }: { risk: RiskTransfer }) {
  const { t, f } = useLocale();
  const day = useDayAt(place ?? undefined);
  const sentences = place
    ? [
        t(`outlook.risk.${RISK_EVENTS[incoterm]}`, { incoterm, place: f.town(place) }),
        passed !== null && t("outlook.risk.passed", { day: day(passed) }),
      ]
    : [t("outlook.risk.no-port", { incoterm })];
  return <Remark data-testid="risk-transfer">{f.text(sentences)}</Remark>;
}

export function ShipmentOutlookLines({ view }: { view: ShipmentView }) {
  const { data } = useCall({ call: "shipment-outlook", shipment: view.subject });
  if (!data) return null;
  return (
    <>
      {data.dwell && <DwellBanner dwell={data.dwell} />}
      <ContractsAtRisk contracts={data.contracts} />
      {data.risk.map((risk, n) => (
        <RiskLine key={n} risk={risk} />
      ))}
    </>
  );
}
