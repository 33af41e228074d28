// Says what a scanned label is: genuine, copied, recalled, destroyed or unknown.

import { IconAlertTriangle, IconCircleCheck } from "@tabler/icons-react";
import type { LabelAnswer } from "../../../api/generated";
import { Paragraph } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

/** The key of the answer's word; with `-why` that of its explanation. */
export const labelKey = (label: LabelAnswer) =>
  `sightings.state.${label.needs_unlock ? "locked" : label.is_undecided ? "undecided" : label.state}`;

/** What the answer means, and what else is known of the unit. */
export function LabelDetails({ label }: { label: LabelAnswer }) {
  const { t, f } = useLocale();
  const isLot = label.state === "genuine" && label.serial === null;
  return (
    <>
      <Paragraph>{t(isLot ? "sightings.state.genuine-lot-why" : `${labelKey(label)}-why`)}</Paragraph>
      {label.also.map((state) => (
        <Paragraph key={state}>{t(`sightings.state.${state}-why`)}</Paragraph>
      ))}
      {label.state !== "unknown" && label.alarms.length > 0 && (
        <Paragraph data-testid="label-alarms">
          {f.text(label.alarms.map((alarm) => t(`sightings.alarm.${alarm}`)))}
        </Paragraph>
      )}
      {label.sold && <Paragraph>{t("sightings.sold-on", { day: f.day(label.sold) })}</Paragraph>}
    </>
  );
}

export function LabelBanner({ label }: { label: LabelAnswer }) {
  const { t, f } = useLocale();
  const isGenuine = label.state === "genuine";
  const isDoubtful = isGenuine ? label.alarms.length > 0 : label.is_undecided;
  const tone = isDoubtful ? "late" : isGenuine ? "confirmed" : "refused";
  const Icon = tone === "confirmed" ? IconCircleCheck : IconAlertTriangle;
  const word = t(labelKey(label));
  return (
    <div className={`sr-banner sr-tone-${tone}`} data-testid={`label-${label.state}`} role="status">
      <Icon size={18} aria-hidden="true" />
      <div>
        <strong>{label.serial ? f.pair(word, label.serial) : word}</strong>
        <div className="sr-banner-more">
          <LabelDetails label={label} />
        </div>
      </div>
    </div>
  );
}
