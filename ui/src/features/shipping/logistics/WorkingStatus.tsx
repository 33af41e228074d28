// A shipment's working status and the slip of its ETA, as the core has derived them.

import {
  type Icon,
  IconAlertTriangle,
  IconArrowNarrowRight,
  IconCircleCheck,
  IconCircleX,
  IconClock,
  IconContainer,
  IconFlag,
  IconMapPin,
  IconPackage,
} from "@tabler/icons-react";
import type { EtaSlip, WorkingStatus } from "../../../api/generated";
import { Chip, type Tone } from "../../../components/Chip";
import { useLocale } from "../../../shared/format/format";

const STYLES: Record<string, [Tone, Icon]> = {
  planned: ["draft", IconFlag],
  packed: ["signed", IconPackage],
  rolled: ["late", IconAlertTriangle],
  shipped: ["agreed", IconArrowNarrowRight],
  "in-transit": ["agreed", IconArrowNarrowRight],
  "at-place": ["agreed", IconMapPin],
  "back-in-terminal": ["refused", IconAlertTriangle],
  delivered: ["confirmed", IconCircleCheck],
  lost: ["refused", IconAlertTriangle],
  returned: ["draft", IconPackage],
  cancelled: ["draft", IconCircleX],
};

/** The status of the containers that are furthest behind, with their share if others differ. */
export function WorkingStatusChip(props: { status: WorkingStatus; place: string; hasProblem: boolean }) {
  const { t } = useLocale();
  const { code, label, count, total } = props.status;
  const [tone, icon] = STYLES[code] ?? ["agreed", IconContainer];
  const name = code === "at-place" && props.place ? t("states-at.at-place", { place: props.place }) : t(label);
  const share = count < total ? t("containers.share", { behind: count, total }) : undefined;
  return (
    <Chip
      tone={props.hasProblem && tone === "confirmed" ? "late" : tone}
      icon={icon}
      title={share}
      id={`state-${code}`}
    >
      {count < total ? `${name} ${count}/${total}` : name}
    </Chip>
  );
}

export function useSlipText(): (slip: EtaSlip) => string {
  const { t, f } = useLocale();
  return ({ days, first }) => t("eta-slip.text", { count: days, first: f.date(first) });
}

export function EtaSlipChip({ slip }: { slip: EtaSlip }) {
  const { t } = useLocale();
  const slipText = useSlipText();
  return (
    <Chip tone={slip.is_open ? "late" : "draft"} icon={IconClock} title={slipText(slip)} id="state-eta-slipped">
      {t("eta-slip.short", { days: slip.days })}
    </Chip>
  );
}
