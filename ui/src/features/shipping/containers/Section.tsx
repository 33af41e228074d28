// The containers of a shipment, each with its status, vessel, ETA, legs and history.

import { useState } from "react";
import type {
  ContainerEvent,
  ContainerLeg,
  ContainerProgress,
  EventTime,
  ShipmentProgress,
  ShipmentView,
} from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import {
  Link,
  Paragraph,
  PlainList,
  QuietButton,
  SecondaryButton,
  Section,
  Soft,
  Subline,
  TableHead,
  UnfoldButton,
  Warning,
} from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { encodeNumber, subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { useEventZone, useEventZones } from "../../../shared/time/LocalTime";
import { useSlipText } from "../logistics/WorkingStatus";
import { ReviewDialog } from "./ReviewDialog";
import { SplitDialog } from "./SplitDialog";
import { StatusDialog } from "./StatusDialog";
import { useStatusText } from "./statusText";

type Edit = { container: string | null; wrong?: ContainerEvent };
const COLUMNS = ["container", "status", "conveyance", "eta"];

function LegLine({ leg }: { leg: ContainerLeg }) {
  const { t, f } = useLocale();
  const timeIn = (zone: string | undefined) => (kind: string, at: EventTime | null) =>
    at && `${t(`tracking.kinds.${kind}`)} ${f.when(at, zone)}`;
  const atStart = timeIn(useEventZone(leg.from ?? undefined));
  const atEnd = timeIn(useEventZone(leg.to ?? undefined));
  const start = atStart("departed", leg.departed) ?? atStart("loaded", leg.loaded) ?? atStart("etd", leg.etd);
  return (
    <li>
      <strong>{[leg.from, leg.to].map((place) => (place ? f.town(place) : "…")).join(" → ")}</strong>{" "}
      {joinParts(leg.conveyance, start, atEnd("arrived", leg.arrived) ?? atEnd("eta", leg.eta))}
    </li>
  );
}

function History({ row, onEdit }: { row: ContainerProgress; onEdit?(edit: Edit): void }) {
  const { t, f } = useLocale();
  const describe = useStatusText();
  const zoneOf = useEventZones(row.history.map(({ place }) => place ?? undefined));
  return (
    <td colSpan={COLUMNS.length + 1} data-testid="container-history">
      <PlainList>
        {row.legs.map((leg, n) => (
          <LegLine key={n} leg={leg} />
        ))}
        {[...row.history].reverse().map((event, n) => (
          <li key={n} title={event.text ?? undefined}>
            {describe(event)}{" "}
            <Soft>
              {joinParts(
                f.when(event.at, zoneOf(event.place ?? undefined)),
                event.conveyance,
                event.source && t("records.reported-by", { source: event.source }),
              )}
            </Soft>{" "}
            {event.id && onEdit && (
              <QuietButton
                size="compact-xs"
                onClick={() => onEdit({ container: event.container, wrong: event })}
                data-testid="status-correct"
              >
                {t("correct.action")}
              </QuietButton>
            )}
          </li>
        ))}
      </PlainList>
    </td>
  );
}

function ContainerRows({
  row,
  isOnly,
  hasOwnSlip,
  onEdit,
}: {
  row: ContainerProgress;
  isOnly: boolean;
  /** A slip that all containers share has its notice at the top of the page. */
  hasOwnSlip: boolean;
  onEdit?(edit: Edit): void;
}) {
  const { t, f } = useLocale();
  const describe = useStatusText();
  const [unfolded, setUnfolded] = useState(isOnly);
  const slipText = useSlipText();
  const last = row.history.at(-1);
  const status = row.cargo_status ?? row.status;
  const label = row.back_in_terminal ? "states.back-in-terminal" : `containers.status.${status}`;
  // The core calls all cargo booked that has not moved.
  const isUnreported =
    row.status === "booked" && !row.container && !row.conveyance && row.history.every(({ kind }) => kind === "packed");
  const zone = useEventZone(row.place ?? undefined);
  return (
    <>
      <tr
        className={row.status === "rolled" || row.back_in_terminal || row.holds.length > 0 ? "sr-warning" : undefined}
        data-testid="container-row"
      >
        <td className="sr-mono">{row.container ?? t("containers.cargo")}</td>
        <td>
          <strong>
            {joinParts(
              t(isUnreported ? "containers.not-moved" : label),
              row.empty_returned && t("containers.status.empty-returned"),
              ...new Set(row.holds.map((hold) => t(`tracking.kinds.${hold.kind}`))),
            )}
          </strong>
          <Subline>{joinParts(row.place && f.town(row.place), row.at && f.when(row.at, zone))}</Subline>
          {!unfolded && last?.kind === "other" && <Subline>{describe(last)}</Subline>}
        </td>
        <td>{row.conveyance ?? "—"}</td>
        <td>
          {row.eta ? f.when(row.eta) : !row.final_eta && "—"}
          {row.final_eta && <Subline>{t("containers.final-eta", { when: f.when(row.final_eta) })}</Subline>}
          {row.eta_slip && hasOwnSlip && <Subline>{slipText(row.eta_slip)}</Subline>}
        </td>
        <td>
          {onEdit && (
            <SecondaryButton
              size="compact-xs"
              onClick={() => onEdit({ container: row.container })}
              data-testid="status-enter"
            >
              {t("containers.enter")}
            </SecondaryButton>
          )}{" "}
          <UnfoldButton aria-expanded={unfolded} onClick={() => setUnfolded(!unfolded)}>
            {t("containers.history")}
          </UnfoldButton>
        </td>
      </tr>
      {unfolded && (
        <tr>
          <History row={row} onEdit={onEdit} />
        </tr>
      )}
    </>
  );
}

function Splits({ view, progress }: { view: ShipmentView; progress: ShipmentProgress }) {
  const { t } = useLocale();
  const undo = useCallMutation<"review-split-undo">();
  const subjectOf = (number: string) => `shipment:${view.owner}:${encodeNumber(number)}`;
  const whole = progress.split_from;
  return (
    <>
      {progress.split_into.map((number) => (
        <Paragraph key={number}>
          <Link href={subjectUrl(subjectOf(number))}>{t("containers.split.into", { number })}</Link>
        </Paragraph>
      ))}
      {whole && (
        <Paragraph>
          <Link href={subjectUrl(subjectOf(whole))}>{t("containers.split.from", { number: whole })}</Link>{" "}
          <QuietButton
            size="compact-xs"
            onClick={() => undo.mutate({ call: "review-split-undo", shipment: view.subject })}
            data-testid="split-undo"
          >
            {t("containers.split.undo")}
          </QuietButton>
        </Paragraph>
      )}
      <ErrorBanner error={undo.error} />
      {whole && undo.data && (
        <ReviewDialog
          title={t("containers.split.undo")}
          summary={t("containers.split.back", { number: whole })}
          review={undo.data}
          shipment={subjectOf(whole)}
          onBack={undo.reset}
          onClose={undo.reset}
        />
      )}
    </>
  );
}

/** For the action bar of the shipment's page. */
export function SplitAction({ view }: { view: ShipmentView }) {
  const { t } = useLocale();
  const { locked, party } = useSession();
  const progress = useCall({ call: "shipment-progress", shipment: view.subject }).data;
  const [isOpen, setOpen] = useState(false);
  const forwarder = view.plan?.forwarder;
  const isBooking = forwarder && "party" in forwarder && forwarder.party === party;
  if (!progress || locked || party !== view.owner || isBooking || view.stage === "delivered") return null;
  return (
    <>
      <Action place="more" onClick={() => setOpen(true)} data-testid="split">
        {t("containers.split.title")}
      </Action>
      {isOpen && <SplitDialog {...{ view, progress }} onClose={() => setOpen(false)} />}
    </>
  );
}

export function ContainersSection({ view, isWithheld }: { view: ShipmentView; isWithheld?: boolean }) {
  const { t } = useLocale();
  const session = useSession();
  const shipment = view.subject;
  const { data: progress, error } = useCall({ call: "shipment-progress", shipment });
  const [open, setOpen] = useState<Edit | null>(null);
  if (!progress) return <ErrorBanner error={error} />;
  const rows = progress.containers;
  const onClose = () => setOpen(null);
  return (
    <Section title={t(rows[0]?.container ? "containers.title" : "containers.head.status")} id="containers">
      {view.stage === "planned" && rows.some((row) => row.departed ?? row.arrived ?? row.delivered) && (
        <Warning>{t("errors.status.no-cargo")}</Warning>
      )}
      <table className="sr-grid sr-containers">
        <TableHead columns={[...COLUMNS.map((name) => t(`containers.head.${name}`)), null]} />
        <tbody>
          {rows.map((row) => (
            <ContainerRows
              key={`${row.container} ${rows.length}`}
              row={row}
              isOnly={rows.length === 1}
              hasOwnSlip={rows.some((other) => other.eta_slip?.days !== row.eta_slip?.days)}
              onEdit={session.locked || isWithheld ? undefined : setOpen}
            />
          ))}
        </tbody>
      </table>
      <Splits view={view} progress={progress} />
      {open && <StatusDialog {...{ shipment, onClose, ...open }} />}
    </Section>
  );
}
