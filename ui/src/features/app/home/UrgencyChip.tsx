// Says in a word and a colour why a task has its place on Home.

import {
  type Icon,
  IconAlertOctagon,
  IconAlertTriangle,
  IconArrowRight,
  IconCash,
  IconClock,
  IconEye,
  IconHourglass,
} from "@tabler/icons-react";
import type { Urgency } from "../../../api/generated";
import { Chip, type Tone } from "../../../components/Chip";
import { useLocale } from "../../../shared/format/format";

const STYLES: Record<Urgency, [Tone, Icon]> = {
  critical: ["refused", IconAlertOctagon],
  costly: ["refused", IconCash],
  urgent: ["late", IconAlertTriangle],
  late: ["late", IconClock],
  due: ["agreed", IconArrowRight],
  watch: ["draft", IconEye],
  waiting: ["draft", IconHourglass],
};

export function UrgencyChip({ urgency }: { urgency: Urgency }) {
  const { t } = useLocale();
  const [tone, icon] = STYLES[urgency];
  return (
    <Chip tone={tone} icon={icon}>
      {t(`home.urgency.${urgency}`)}
    </Chip>
  );
}
