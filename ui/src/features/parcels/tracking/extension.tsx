// A parcel's events, and the dialogs that enter or remove one.

import { Button, NativeSelect } from "@mantine/core";
import { useState } from "react";
import type { ParcelEventLine, ParcelStatus } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ButtonRow, SecondaryButton, Section, Subline, TableHead } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { ImportButton } from "../../../shared/files/ImportButton";
import { DateField } from "../../../shared/form/DateField";
import { dayOrText } from "../../../shared/form/dates";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { Problems } from "../batch/Problems";
import { type ParcelExtension, SENT, type SelectionProps } from "../extensions";

const STATUSES: ParcelStatus[] = [
  "announced",
  "in-transit",
  "in-customs",
  "held-by-customs",
  "with-last-mile",
  "out-for-delivery",
  "at-pickup-point",
  "attempt-failed",
  "delivered",
  "returning",
  "returned",
  "damaged",
  "lost",
];

/** A dialog stays open to show what was passed over. */
const closing = (onClose: () => void) => ({ onSuccess: (problems: unknown[]) => problems.length === 0 && onClose() });

function SetStatus({ orders, onClose }: { orders: string[]; onClose(): void }) {
  const { t } = useLocale();
  const [status, setStatus] = useState<ParcelStatus>();
  const [day, setDay] = useState("");
  const set = useRefreshingMutation<"parcels-set-status">();
  const sign = () =>
    status &&
    set.mutate({ call: "parcels-set-status", orders, status, day: dayOrText(day) || undefined }, closing(onClose));
  return (
    <Dialog opened onClose={onClose} title={t("parcel-tracking.set")}>
      <HelpTopic page="reference/parcels" />
      <div className="sr-stack">
        <NativeSelect
          label={t("columns.status")}
          value={status ?? ""}
          onChange={(event) => setStatus(STATUSES.find((one) => one === event.currentTarget.value))}
          data={["", ...STATUSES.map((value) => ({ value, label: t(`parcels.status.${value}`) }))]}
          data-autofocus
          data-testid="parcel-status"
        />
        <DateField label={t("parcel-tracking.day")} value={day} onChange={setDay} />
        <ErrorBanner error={set.error} />
        <Problems problems={set.data} />
        <ButtonRow>
          <Button disabled={!status} loading={set.isPending} onClick={sign} data-testid="parcel-status-sign">
            {t("parcel-tracking.sign", { count: orders.length })}
          </Button>
        </ButtonRow>
      </div>
    </Dialog>
  );
}

function SelectionActions(props: SelectionProps) {
  const { t } = useLocale();
  const [orders, setOrders] = useState<string[]>();
  return (
    <WhenUnlocked>
      {props.mayBe(...SENT, "shipped-elsewhere") && (
        <Action onClick={() => setOrders(props.orders)} data-testid="parcel-set-status">
          {t("parcel-tracking.set")}
        </Action>
      )}
      {orders && <SetStatus orders={orders} onClose={() => setOrders(undefined)} />}
    </WhenUnlocked>
  );
}

function eventLabel({ status, needs_attention, is_earlier }: ParcelEventLine): string {
  if (is_earlier) return "parcel-tracking.earlier";
  if (needs_attention) return "parcels.status.needs-attention";
  return status ? `parcels.status.${status}` : "parcel-tracking.late";
}

function RemoveEvent({ order, line, onClose }: { order: string; line: ParcelEventLine; onClose(): void }) {
  const { t } = useLocale();
  const remove = useRefreshingMutation<"parcel-remove-event">();
  const { at, reported } = line;
  return (
    <Dialog opened onClose={onClose} title={t("parcel-tracking.remove")}>
      <div className="sr-stack">
        <p>{t("parcel-tracking.remove-lead", { status: line.text || t(`parcels.status.${reported}`) })}</p>
        <ErrorBanner error={remove.error} />
        <Problems problems={remove.data} />
        <ButtonRow>
          <Button
            loading={remove.isPending}
            onClick={() => remove.mutate({ call: "parcel-remove-event", order, at, reported }, closing(onClose))}
          >
            {t("parcel-tracking.remove-sign")}
          </Button>
        </ButtonRow>
      </div>
    </Dialog>
  );
}

const COLUMNS = [
  "parcel-tracking.head.time",
  "columns.status",
  "parcel-tracking.head.report",
  "parcel-tracking.head.correct",
];

function OrderSection({ order }: { order: string }) {
  const { t, f } = useLocale();
  const query = useCall({ call: "parcel-events", order, with_earlier: true });
  const [wrong, setWrong] = useState<ParcelEventLine>();
  const lines = [...(query.data ?? [])].reverse();
  if (query.data?.length === 0 && !wrong) return null;
  return (
    <Section title={t("parcel-tracking.title")} id="parcel-tracking">
      {!query.data && <QueryStatus query={query} />}
      {lines.length > 0 && (
        <table className="sr-grid">
          <TableHead columns={COLUMNS.map((key) => t(key))} />
          <tbody>
            {lines.map((line, n) => (
              <tr key={n}>
                <td>{f.when({ time: line.at, zone: line.zone })}</td>
                <td>{t(eventLabel(line))}</td>
                <td>
                  {line.by_hand ? t("parcel-tracking.by-hand") : line.text}
                  <Subline>
                    {joinParts(line.place, line.source && t("records.reported-by", { source: line.source }))}
                  </Subline>
                </td>
                <td>
                  <WhenUnlocked>
                    {!line.is_earlier && (
                      <SecondaryButton onClick={() => setWrong(line)}>{t("parcel-tracking.remove")}</SecondaryButton>
                    )}
                  </WhenUnlocked>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {wrong && <RemoveEvent order={order} line={wrong} onClose={() => setWrong(undefined)} />}
    </Section>
  );
}

function ListActions() {
  const { t } = useLocale();
  return (
    <WhenUnlocked>
      <ImportButton label={t("parcel-tracking.import")} as="events" isPinned />
    </WhenUnlocked>
  );
}

export const extension: ParcelExtension = { rank: 40, SelectionActions, ListActions, OrderSection };
