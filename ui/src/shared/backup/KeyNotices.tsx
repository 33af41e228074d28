// Says what the recovery kit does not open, and offers what would open it.

import { Button, PasswordInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { UserError } from "../../api/generated";
import { useCall, useRefreshingMutation } from "../../api/hooks";
import { Banner, Paragraph, SecondaryButton, SubmitForm, Warning } from "../../components/Blocks";
import { ErrorBanner } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { useSession } from "../session/session";
import { WhenUnlocked } from "../session/Unlock";
import { KeyChangeNotice } from "./KeyChangeNotice";

/** The warnings of a backup or a check. */
export function KeyWarnings({ warnings = [] }: { warnings?: UserError[] }) {
  const { t } = useLocale();
  return warnings.map((warning) => <Warning key={warning.code}>{errorMessage(t, warning)}</Warning>);
}

function ClosedFiles({ total }: { total: number }) {
  const { t, f } = useLocale();
  const [passphrase, setPassphrase] = useState("");
  const open = useRefreshingMutation<"former-keys-open">(() => setPassphrase(""));
  return (
    <Banner tone="refused" title={t("backups.closed-files", { total: f.number(total) })} id="closed-files">
      <Paragraph>{t("backups.closed-files-why")}</Paragraph>
      <WhenUnlocked>
        <SubmitForm onSubmit={() => open.mutate({ call: "former-keys-open", passphrase })}>
          <PasswordInput
            maw={420}
            label={t("backups.former-passphrase")}
            visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
            value={passphrase}
            error={open.error && errorMessage(t, open.error)}
            onChange={(event) => setPassphrase(event.currentTarget.value)}
            data-testid="former-passphrase"
          />
          <Button size="xs" mt={8} type="submit" loading={open.isPending} data-testid="open-closed-files">
            {t("backups.open-files")}
          </Button>
        </SubmitForm>
      </WhenUnlocked>
    </Banner>
  );
}

/** It stays after the backup, to say where that is. */
function DueBackup({ isDue }: { isDue: boolean }) {
  const { t, f } = useLocale();
  const backup = useRefreshingMutation<"backup">();
  if (backup.data) {
    const { path, name, size, losses } = backup.data;
    const key = losses.count > 0 ? "backups.incomplete" : "settings.backed-up";
    return <Paragraph role="status">{t(key, { name: path ?? name, size: f.bytes(size) })}</Paragraph>;
  }
  if (!isDue) return null;
  return (
    <Banner tone="late" title={t("backups.due")} id="backup-due">
      <Paragraph>{t("backups.due-why")}</Paragraph>
      <SecondaryButton
        size="xs"
        loading={backup.isPending}
        onClick={() => backup.mutate({ call: "backup", to_daily_folder: true })}
        data-testid="backup-now"
      >
        {t("settings.backup")}
      </SecondaryButton>
      <ErrorBanner error={backup.error} />
    </Banner>
  );
}

/** For Home. */
export function KeyNotices() {
  const { t } = useLocale();
  const { sample, locked, unencrypted, key_store } = useSession();
  const { data } = useCall({ call: "daily-backup" }, { enabled: !sample });
  if (sample || !data) return null;
  return (
    <>
      {unencrypted && !locked && (
        <Banner tone="refused" title={t("protection.unencrypted")} id="unencrypted">
          {t("protection.unencrypted-why")}
        </Banner>
      )}
      {key_store === "keychain" && <Banner tone="late" title={t("errors.protection.keychain")} id="keychain" />}
      {data.closed_files !== undefined && <ClosedFiles total={data.closed_files} />}
      <KeyChangeNotice />
      <DueBackup isDue={data.is_due === true} />
    </>
  );
}
