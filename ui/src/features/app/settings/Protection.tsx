// Turns the protection of the data folder on, and sets the idle time of its lock.

import { useTranslation } from "react-i18next";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, Hint, SecondaryButton, Section } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { EncryptionProgress } from "../../../shared/session/Encrypting";
import { useSession } from "../../../shared/session/session";
import { ChangePassphrase } from "./Passphrase";

const IDLE_MINUTES = [2, 5, 15, 30, 60, 0];

export function ProtectionSection() {
  const { t } = useTranslation();
  const { protection, key_store } = useSession();
  const mutation = useRefreshingMutation<"protect">();
  const path = useCall({ call: "daily-backup" }).data?.passphrase_file;
  const option = (minutes: number) => ({
    value: String(minutes),
    label: minutes ? t("protection.minutes", { minutes }) : t("protection.never"),
  });
  return (
    <Section title={t("protection.title")} id="protection">
      <Hint>{t(protection ? "protection.on" : "protection.off")}</Hint>
      {protection ? (
        <Select
          my={8}
          maw={260}
          label={t("protection.idle")}
          data={[...new Set([...IDLE_MINUTES, protection.idle_minutes])].map(option)}
          value={String(protection.idle_minutes)}
          allowDeselect={false}
          onChange={(value) => value && mutation.mutate({ call: "protect", idle_minutes: Number(value) })}
        />
      ) : key_store === "keychain" ? (
        <Hint>{t("errors.protection.keychain")}</Hint>
      ) : (
        <SecondaryButton
          my={8}
          size="sm"
          loading={mutation.isPending}
          onClick={() => mutation.mutate({ call: "protect" })}
          data-testid="protect"
        >
          {t("protection.turn-on")}
        </SecondaryButton>
      )}
      <EncryptionProgress pending={mutation.isPending} />
      <ChangePassphrase />
      <ErrorBanner error={mutation.error} />
      {mutation.isSuccess && mutation.variables.idle_minutes === undefined && (
        <Banner tone="late" title={t("protection.earlier-backups")} />
      )}
      {path && <Banner tone="late" title={t("protection.passphrase-file", { path })} />}
    </Section>
  );
}
