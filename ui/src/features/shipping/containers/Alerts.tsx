// What a shipment's page says first of its containers: rolled, back in the terminal, or expected later than at first.

import type { EtaSlip, Row, ShipmentProgress } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, ButtonRow, SecondaryButton, Soft } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { useSlipText } from "../logistics/WorkingStatus";

function Rollovers({ shipment, progress }: { shipment: string; progress: ShipmentProgress }) {
  const { t } = useLocale();
  const settle = useRefreshingMutation<"rollovers-settle">();
  const open = progress.containers.filter((row) => row.rolled?.is_open);
  if (open.length === 0) return null;
  return (
    <Banner tone="late" id="rollover-banner" title={t("containers.status.rolled")}>
      {open.map(({ container, rolled }) => (
        <div key={container}>
          {joinParts(container, [rolled?.from, rolled?.to ?? t("containers.no-vessel")].filter(Boolean).join(" → "))}
        </div>
      ))}
      <ButtonRow>
        <SecondaryButton
          size="compact-xs"
          loading={settle.isPending}
          onClick={() => settle.mutate({ call: "rollovers-settle", shipment })}
          data-testid="rollover-settle"
        >
          {t("containers.settle")}
        </SecondaryButton>
      </ButtonRow>
      <ErrorBanner error={settle.error} />
    </Banner>
  );
}

/** A shorter slip never alerts. */
const ALERT_DAYS = 2;

/** Takes back that the ETA of a day was a mistake, or without a day, that a slip was dealt with. */
function ReopenButton({ shipment, day }: { shipment: string; day?: string }) {
  const { t } = useLocale();
  const reopen = useRefreshingMutation<"eta-slip-reopen">();
  return (
    <>
      <SecondaryButton
        size="compact-xs"
        loading={reopen.isPending}
        onClick={() => reopen.mutate({ call: "eta-slip-reopen", shipment, day })}
      >
        {t(day ? "eta-slip.count-again" : "eta-slip.alert-again")}
      </SecondaryButton>
      <ErrorBanner error={reopen.error} />
    </>
  );
}

function MistakenEtas({ shipment, progress }: { shipment: string; progress: ShipmentProgress }) {
  const { t, f } = useLocale();
  if (!progress.eta && !progress.final_eta) return null;
  return progress.mistaken_etas?.map((day) => (
    <div key={day} className="sr-line">
      <Soft>{t("eta-slip.mistaken", { day: f.date(day) })}</Soft>
      <WhenUnlocked>
        <ReopenButton shipment={shipment} day={day} />
      </WhenUnlocked>
    </div>
  ));
}

function SlippedEta({ shipment, slip }: { shipment: string; slip: EtaSlip }) {
  const { t } = useLocale();
  const slipText = useSlipText();
  const settle = useRefreshingMutation<"eta-slip-settle">();
  const button = (label: string, is_mistake: boolean) => (
    <SecondaryButton
      size="compact-xs"
      disabled={settle.isPending}
      onClick={() => settle.mutate({ call: "eta-slip-settle", shipment, is_mistake })}
    >
      {label}
    </SecondaryButton>
  );
  return (
    <Banner tone={slip.is_open ? "late" : "signed"} id="eta-slip-banner" title={slipText(slip)}>
      <WhenUnlocked>
        <ButtonRow>
          {slip.is_open && button(t("containers.settle"), false)}
          {!slip.is_open && slip.days >= ALERT_DAYS && <ReopenButton shipment={shipment} />}
          {button(t("eta-slip.mistake"), true)}
        </ButtonRow>
      </WhenUnlocked>
      <ErrorBanner error={settle.error} />
    </Banner>
  );
}

export function ContainerAlerts({ row }: { row: Row }) {
  const { t, f } = useLocale();
  const shipment = row.subject;
  const progress = useCall({ call: "shipment-progress", shipment }).data;
  const slip = row.transport?.working?.eta_slip;
  return (
    <>
      {progress?.containers.map(
        ({ container, back_in_terminal }) =>
          back_in_terminal && (
            <Banner
              key={container}
              tone="refused"
              title={t("home.entries.back-in-terminal", { container: container ?? row.number })}
            >
              {f.when(back_in_terminal)}
            </Banner>
          ),
      )}
      {progress && <Rollovers shipment={shipment} progress={progress} />}
      {slip && <SlippedEta shipment={shipment} slip={slip} />}
      {progress && <MistakenEtas shipment={shipment} progress={progress} />}
    </>
  );
}
