// Sums up the records of a packing for their review: the transport, the cartons, the lots and who reads what.

import type { ConformityQuery, PackingDraft, PackingInput, PackingReview, PartyRef } from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import { Banner, Facts, Hint, Warning } from "../../../components/Blocks";
import { shortId, useLocale } from "../../../shared/format/format";
import { currentTime } from "../../../shared/time/clock";
import { ConformityWarning } from "../../goods/conformity/Conformity";
import { OrderBalance } from "./CartonGrid";
import { PackingListView } from "./PackingTable";

interface SummaryProps {
  draft: PackingDraft;
  input: PackingInput;
  reviewed: PackingReview;
}

function Lots({ reviewed }: Pick<SummaryProps, "reviewed">) {
  const { t, f } = useLocale();
  const { made, list, review } = reviewed;
  const contents = list.ranges.flatMap((range) => range.contents);
  const numbers = new Map(contents.flatMap((one) => one.lot_numbers ?? []));
  const used = new Set(contents.flatMap((one) => one.goods.map((goods) => numbers.get(goods) ?? shortId(goods))));
  for (const lot of made) used.delete(lot.number);
  const packs = review.records.some((record) => record.payload.kind === "logistics.packed.1");
  return (
    <>
      {made[0] && (
        <Banner tone="late" id="lots-made" title={t("packing.lots-made", { value: made.length })}>
          {made
            .map((lot) =>
              f.pair(lot.number, `${shortId(lot.product)} ${f.quantity(lot.quantity)}, ${f.country(lot.origin)}`),
            )
            .join(" · ")}
        </Banner>
      )}
      {packs && used.size > 0 && (
        <Hint data-testid="lots-used">{t("packing.lots-used", { lots: [...used].join(", ") })}</Hint>
      )}
    </>
  );
}

/** The packed products at their destination, on the day of arrival if that is ahead. */
function conformityQuery({ rows, legs, eta }: PackingInput): ConformityQuery {
  const to = legs.at(-1)?.to;
  return {
    subjects: [...new Set(rows.map((row) => row.product))],
    market: to?.country ?? to?.locode?.slice(0, 2),
    day: eta && new Date(eta) > currentTime() ? eta.slice(0, 10) : undefined,
  };
}

function useFirmName(firm: PartyRef | undefined) {
  const subject = firm && ("party" in firm ? `party:${firm.party}:self` : firm.partner);
  return useSubject(subject).data?.row.name;
}

/** A correction may plan a shipment to another customer than that of the draft. */
function useConsignee(draft: PackingDraft, { review }: PackingReview) {
  const [planned] = review.records.flatMap(({ payload }) =>
    review.correction && payload.kind === "logistics.shipment-planned.1" ? [payload.body.consignee] : [],
  );
  const partner = planned && "partner" in planned ? planned.partner : undefined;
  const name = useSubject(partner).data?.row.name;
  return partner ? name : draft.consignee;
}

export function PackingSummary({ draft, input, reviewed }: SummaryProps) {
  const { t, f } = useLocale();
  const { list, review } = reviewed;
  const sealed = review.records.find((record) => record.private?.fields.packing)?.private;
  const remembered = review.records.filter((record) => record.private?.fields.usual_packing).length;
  const stops = [...input.legs.slice(0, 1).map((leg) => leg.from), ...input.legs.map((leg) => leg.to)];
  const consignee = useConsignee(draft, reviewed);
  const forwarder = useFirmName(input.forwarder);
  // The forwarder gets them with its booking, and a connected consignee with its letter.
  const others = [...(sealed?.readers ?? []), consignee, forwarder].flatMap((name) => (name ? [f.local(name)] : []));
  const readers = sealed && f.list([...new Set(others), t("forms.we")]);
  return (
    <article className="sr-card sr-packing-summary" data-testid="packing-summary">
      <h2>{`${t("types.shipment")} ${shortId(reviewed.shipment)}`}</h2>
      <Facts
        items={[
          [t("types.order"), draft.orders.join(", ")],
          [t("fields.consignee"), f.local(consignee)],
          [t("fields.forwarder"), forwarder && f.local(forwarder)],
          [t("shipments.route"), stops.map(f.town).join(" → ")],
          [t("fields.conveyance"), input.conveyance],
          [t("fields.bill_of_lading"), input.bill_of_lading],
          [t("fields.eta"), f.zoned(input.eta)],
        ]}
      />
      <ConformityWarning query={conformityQuery(input)} />
      <Lots reviewed={reviewed} />
      <OrderBalance goods={draft.goods} list={list} />
      <PackingListView list={list} />
      {list.pallets.some((pallet) => !pallet.size || pallet.tare_grams === null) && (
        <Warning>{t("packing.pallets-unmeasured")}</Warning>
      )}
      {readers && <Hint>{t("packing.sealed", { names: readers })}</Hint>}
      {sealed && sealed.unknown.length > 0 && (
        <Warning>{t("review.private-unknown", { names: f.list(sealed.unknown.map(f.local)) })}</Warning>
      )}
      {remembered > 0 && <Hint>{t("packing.remembered", { value: remembered })}</Hint>}
    </article>
  );
}
