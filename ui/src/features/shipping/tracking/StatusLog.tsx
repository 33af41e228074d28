// Lists the statuses that carriers have reported besides departures and arrivals, newest first.

import { useState } from "react";
import { useCall } from "../../../api/hooks";
import { PlainList, Section, Soft, UnfoldButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format";
import { useStatusText } from "../../../shared/statusText";

const FOLDED_LINES = 5;

export function StatusLog({ shipment }: { shipment: string }) {
  const { t, f } = useLocale();
  const describe = useStatusText();
  const [unfolded, setUnfolded] = useState(false);
  const log = [...(useCall({ call: "status-log", shipment }).data ?? [])].reverse();
  if (log.length === 0) return null;
  const shown = unfolded ? log : log.slice(0, FOLDED_LINES);
  return (
    <Section title={t("tracking.log")} id="status-log">
      <PlainList>
        {shown.map((status, n) => (
          <li key={n} title={status.text ?? undefined}>
            {describe(status)} <Soft>{f.when(status.at)}</Soft>
          </li>
        ))}
      </PlainList>
      {shown.length < log.length && (
        <UnfoldButton onClick={() => setUnfolded(true)}>{t("tracking.show-all", { total: log.length })}</UnfoldButton>
      )}
    </Section>
  );
}
