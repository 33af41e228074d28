// Where a parcel is: its last status, and its way from the order to the consumer or back.

import type { ConsumerOrder, ParcelEventLine, ParcelStatus } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { KeyFigures } from "../../../components/Blocks";
import { RouteLine, type RouteStop } from "../../../components/RouteLine";
import { joinParts, useLocale } from "../../../shared/format/format";

type Step = "in-transit" | "in-customs" | "out-for-delivery" | "delivered" | "returning" | "returned";

/** The statuses that show that a parcel has reached each step. */
const STEPS: Record<Step, ParcelStatus[]> = {
  "in-transit": ["in-transit", "with-last-mile"],
  "in-customs": ["in-customs", "held-by-customs"],
  "out-for-delivery": ["out-for-delivery", "at-pickup-point", "attempt-failed"],
  delivered: ["delivered"],
  returning: ["returning"],
  returned: ["returned"],
};
const PROBLEMS: ParcelStatus[] = ["held-by-customs", "damaged", "attempt-failed", "returning", "lost"];

type StatusEvent = ParcelEventLine & { status: ParcelStatus };

/** The events that changed the parcel's status, oldest first. */
function useEvents(order: string): StatusEvent[] {
  const lines = useCall({ call: "parcel-events", order, with_earlier: true }).data ?? [];
  return lines.filter((line): line is StatusEvent => line.status !== null && line.status !== "notice");
}

export function ParcelFigures({ order }: { order: ConsumerOrder }) {
  const { t, f } = useLocale();
  const { sale, consumer } = order;
  const last = useEvents(order.order).at(-1);
  const country = f.country(sale.country);
  return (
    <KeyFigures
      figures={[
        last && {
          label: t("parcel-tracking.last"),
          value: t(`parcels.status.${last.status}`),
          note: joinParts(last.place, f.ago(last.at)),
          tone: PROBLEMS.includes(last.status) ? "late" : undefined,
          id: "parcel-location",
        },
        { label: t("parcel-tracking.destination"), value: consumer?.town || country, note: consumer?.town && country },
        { label: t("parcels.field.total"), value: f.money({ amount: sale.amounts.total, currency: sale.currency }) },
      ]}
    />
  );
}

export function ParcelRoute({ order }: { order: ConsumerOrder }) {
  const { t, f } = useLocale();
  const events = useEvents(order.order);
  const { shipped_at, stage } = order;
  const last = events.at(-1)?.status;
  if (!shipped_at && !last) return null;
  const eventAt = (step: Step) => events.find(({ status }) => STEPS[step].includes(status));
  const isComingBack = stage === "returned" || last === "returning" || last === "returned";
  const expected = isComingBack ? ["returned"] : ["in-transit", "out-for-delivery", "delivered"];
  const possible = (Object.keys(STEPS) as Step[]).filter((step) => isComingBack || !step.startsWith("return"));
  const steps = possible.filter((step) => eventAt(step) || expected.includes(step));
  const stops = steps.map((step): RouteStop => {
    const event = eventAt(step);
    const details = event && (
      <>
        <time>{f.eventDay({ time: event.at, zone: event.zone })}</time>
        <span className="sr-soft">{event.place}</span>
      </>
    );
    return { name: t(`parcels.status.${step}`), details };
  });
  const current = steps.findLastIndex((step) => eventAt(step) || step === stage);
  const reached = steps[current];
  return (
    <RouteLine
      label={t("shipments.route")}
      stops={[{ name: t("states.shipped"), details: <time>{f.day(shipped_at)}</time> }, ...stops]}
      current={current + 1}
      isUnderWay={reached === "in-customs" && last && STEPS["in-transit"].includes(last)}
      hasProblem={last && PROBLEMS.includes(last)}
    />
  );
}
