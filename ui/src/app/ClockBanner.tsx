// Asks whether this computer's date is right after its clock has jumped.

import { Checkbox } from "@mantine/core";
import { useRefreshingMutation } from "../api/hooks";
import { Banner, Paragraph, SecondaryButton } from "../components/Blocks";
import { ErrorBanner } from "../shared/CallStatus";
import { useLocale } from "../shared/format";
import { useSession } from "../shared/session";

export function ClockBanner() {
  const { t, f } = useLocale();
  const { clock_jump: jump, checks_clock: checksClock, shared } = useSession();
  const confirm = useRefreshingMutation<"confirm-clock">();
  const setCheck = useRefreshingMutation<"set-clock-check">();
  if (!jump) return null;
  const title = t("clock-jump.title", { now: f.stamp(jump.now), last: f.stamp(jump.last) });
  if (shared && jump.now < jump.last) {
    return (
      <Banner tone="refused" title={title} id="clock-jump">
        {t("clock-jump.ledger-ahead")}
      </Banner>
    );
  }
  return (
    <Banner tone={jump.stops_signing ? "refused" : "late"} title={title} id="clock-jump">
      <Paragraph>{t(jump.stops_signing ? "clock-jump.stopped" : "clock-jump.warning")}</Paragraph>
      <SecondaryButton size="xs" loading={confirm.isPending} onClick={() => confirm.mutate({ call: "confirm-clock" })}>
        {t("clock-jump.confirm")}
      </SecondaryButton>
      <Checkbox
        mt="xs"
        label={t("clock-jump.check")}
        checked={checksClock === true}
        onChange={(event) => setCheck.mutate({ call: "set-clock-check", enabled: event.currentTarget.checked })}
      />
      <ErrorBanner error={confirm.error ?? setCheck.error} />
    </Banner>
  );
}
