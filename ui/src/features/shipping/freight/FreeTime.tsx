// The free time of a shipment's containers, each with the step that ends it.

import { useState } from "react";
import type { FreePeriod, FreeTime as FreeTimeView, StatusKind } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Facts, Hint, SecondaryButton, Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { setQueryParameter, useRoute } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { BulkDialog } from "../bulk/BulkDialog";
import { StatusDialog } from "../containers/StatusDialog";
import { DaysOver } from "./FreightCells";

function Period({ label, period }: { label: string; period: FreePeriod | null }) {
  const { t, f } = useLocale();
  if (!period) return null;
  const source = (period.is_stated && t("freight.stated")) || (period.is_estimated && t("freight.estimated"));
  return (
    <div>
      {joinParts(f.pair(label, f.date(period.last_day)), source)} <DaysOver periods={[period]} />
    </div>
  );
}

export function FreeTime({ shipment, number }: { shipment: string; number: string }) {
  const { t } = useLocale();
  const { data: times = [], error } = useCall({ call: "free-time", shipment });
  const [isEditing, setEditing] = useState(false);
  // In the URL, so that Home can open the dialog.
  const asked = useRoute().query.get("settle");
  const nameOf = (time: FreeTimeView) => time.container ?? number;
  const settled = times.find((time) => nameOf(time) === asked);
  if (times.length === 0) return <ErrorBanner error={error} />;
  const describe = (time: FreeTimeView) => (
    <>
      <Period label={t("fields.last_free_day")} period={time.demurrage} />
      <Period label={t("columns.return_by")} period={time.detention} />
      {time.next && (
        <WhenUnlocked>
          <SecondaryButton
            onClick={() => setQueryParameter("settle", nameOf(time))}
            data-testid={`settle-${time.next}`}
          >
            {t(`freight.record.${time.next}`)}
          </SecondaryButton>
        </WhenUnlocked>
      )}
    </>
  );
  const edit = (
    <WhenUnlocked>
      <SecondaryButton onClick={() => setEditing(true)}>{t("freight.terms")}</SecondaryButton>
    </WhenUnlocked>
  );
  return (
    <Section title={t("freight.title")} id="free-time" actions={edit}>
      <Facts items={times.map((time) => [nameOf(time), describe(time)])} />
      <Hint>{t("freight.counting")}</Hint>
      {isEditing && <BulkDialog name="freight" target={{ shipments: [shipment] }} onClose={() => setEditing(false)} />}
      {settled?.next && (
        <StatusDialog
          shipment={shipment}
          container={settled.container}
          kind={settled.next as StatusKind}
          onClose={() => setQueryParameter("settle", "")}
        />
      )}
    </Section>
  );
}
