// Sets the idle time of the lock, and changes the passphrase.

import { useTranslation } from "react-i18next";
import { useRefreshingMutation } from "../../../api/hooks";
import { Hint, Section } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useSession } from "../../../shared/session/session";
import { ChangePassphrase } from "./Passphrase";

const IDLE_MINUTES = [2, 5, 15, 30, 60, 0];

export function ProtectionSection() {
  const { t } = useTranslation();
  const { protection, key_store, unencrypted } = useSession();
  const mutation = useRefreshingMutation<"set-idle-time">();
  const option = (minutes: number) => ({
    value: String(minutes),
    label: minutes ? t("protection.minutes", { minutes }) : t("protection.never"),
  });
  const withoutLock = key_store === "keychain" ? "errors.protection.keychain" : "errors.protection.off";
  const withLock = unencrypted ? "protection.unencrypted" : "protection.on";
  return (
    <Section title={t("protection.title")} id="protection">
      <Hint>{t(protection ? withLock : withoutLock)}</Hint>
      {protection && (
        <Select
          my={8}
          maw={260}
          label={t("protection.idle")}
          data={[...new Set([...IDLE_MINUTES, protection.idle_minutes])].map(option)}
          value={String(protection.idle_minutes)}
          allowDeselect={false}
          onChange={(value) => value && mutation.mutate({ call: "set-idle-time", minutes: Number(value) })}
        />
      )}
      <ChangePassphrase />
      <ErrorBanner error={mutation.error} />
    </Section>
  );
}
