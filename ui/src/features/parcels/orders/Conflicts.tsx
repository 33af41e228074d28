// Shows what a colleague has changed in an order at the same time.

import { useState } from "react";
import type { ConsumerOrder } from "../../../api/generated";
import { Banner } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

export function Conflicts({ order: { conflicts } }: { order: ConsumerOrder }) {
  const { t } = useLocale();
  if (conflicts.length === 0) return null;
  return (
    <Banner tone="late" title={t("parcels.order.conflict")}>
      {conflicts.map(({ part, dropped }, at) => (
        <div key={at}>
          {t("parcels.order.dropped", { part: t([`parcels.field.${part}`, `fields.${part}`]), dropped })}
        </div>
      ))}
    </Banner>
  );
}

const textsOf = ({ consumer, sale }: ConsumerOrder) => [
  sale.lines.map((line) => `${line.product ? line.quantity : 0} × ${line.sku || line.title}`).join(", "),
  sale.country,
  ...Object.values({ ...consumer, new_address: "" }).map(String),
];

/** A field that the user has typed in hides the colleague's value. */
export function ChangedMeanwhile({ order }: { order: ConsumerOrder }) {
  const { t } = useLocale();
  const [opened] = useState(textsOf(order));
  const now = textsOf(order)
    .flatMap((text, at) => (text === opened[at] ? [] : [text || "–"]))
    .join("; ");
  return now && <Banner tone="late" id="parcel-changed" title={t("parcels.order.changed-meanwhile", { now })} />;
}
