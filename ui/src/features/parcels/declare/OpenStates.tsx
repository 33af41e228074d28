// What is open of a parcel's declaration at one border.

import { IconAlertTriangle } from "@tabler/icons-react";
import type { ParcelBorder } from "../../../api/generated";
import { Chip } from "../../../components/Chip";
import { useLocale } from "../../../shared/format/format";

/** Values of the filter `undeclared`, the most telling first. Only China's receipts are read. */
const OPEN_STATES: Record<ParcelBorder, string[]> = {
  export: ["rejected", "held", "9610", "changed"],
  import: ["h7", "changed"],
};

export const openStateAt = (border: ParcelBorder, open: string[]) =>
  OPEN_STATES[border].find((state) => open.includes(state));

export function OpenStateChip({ state }: { state: string }) {
  const { t } = useLocale();
  return (
    <Chip tone="late" icon={IconAlertTriangle} id={`customs-open-${state}`}>
      {t([`parcel-customs.chips.${state}`, "parcels.list.undeclared"], { name: state.toUpperCase() })}
    </Chip>
  );
}
