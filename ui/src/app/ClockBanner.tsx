// Asks whether this computer's date is right after its clock has jumped.

import { Checkbox } from "@mantine/core";
import { useState } from "react";
import { useRefreshingMutation } from "../api/hooks";
import { Banner, Paragraph, SecondaryButton } from "../components/Blocks";
import { ErrorBanner } from "../shared/errors/CallStatus";
import { useLocale } from "../shared/format/format";
import { useSession } from "../shared/session/session";

/** Asks for the date first, since a clock that is behind looks the same. */
function RecordAgain({ now, records }: { now: string; records: number }) {
  const { t, f } = useLocale();
  const [isConfirmed, setConfirmed] = useState(false);
  const record = useRefreshingMutation<"record-again-today">();
  return (
    <>
      <Paragraph>{t("clock-jump.record-again-why", { records })}</Paragraph>
      <Checkbox
        mb="xs"
        label={t("clock-jump.now-is", { now: f.stamp(now) })}
        checked={isConfirmed}
        onChange={(event) => setConfirmed(event.currentTarget.checked)}
      />
      <SecondaryButton
        size="xs"
        disabled={!isConfirmed}
        loading={record.isPending}
        onClick={() => record.mutate({ call: "record-again-today" })}
      >
        {t("clock-jump.record-again")}
      </SecondaryButton>
      <ErrorBanner error={record.error} />
    </>
  );
}

export function ClockBanner() {
  const { t, f } = useLocale();
  const { clock_jump: jump, shared } = useSession();
  const confirm = useRefreshingMutation<"confirm-clock">();
  if (!jump) return null;
  const title = t("clock-jump.title", { now: f.stamp(jump.now), last: f.stamp(jump.last) });
  if (shared && jump.now < jump.last) {
    return (
      <Banner tone="refused" title={title} id="clock-jump">
        {jump.future_records === undefined ? (
          t("clock-jump.ledger-ahead")
        ) : (
          <RecordAgain now={jump.now} records={jump.future_records} />
        )}
      </Banner>
    );
  }
  return (
    <Banner tone={jump.stops_signing ? "refused" : "late"} title={title} id="clock-jump">
      <Paragraph>{t(jump.stops_signing ? "clock-jump.stopped" : "clock-jump.warning")}</Paragraph>
      <SecondaryButton size="xs" loading={confirm.isPending} onClick={() => confirm.mutate({ call: "confirm-clock" })}>
        {t("clock-jump.confirm")}
      </SecondaryButton>
      <ErrorBanner error={confirm.error} />
    </Banner>
  );
}
