// Chooses the folder of the daily backups, and shows when the last was written or why it failed.

import { Space, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { DailyBackup } from "../../api/generated";
import { useCall, useRefreshingMutation } from "../../api/hooks";
import { canPickFolder, pickFolder } from "../../api/host";
import {
  Banner,
  ButtonRow,
  Hint,
  Paragraph,
  QuietButton,
  SecondaryButton,
  Section,
  SubmitForm,
} from "../../components/Blocks";
import { ErrorBanner } from "../errors/CallStatus";
import { useLocale } from "../format/format";

/** Whether the backups would be lost together with this computer. */
const staysOnComputer = (backup: DailyBackup) => backup.on_same_drive === true && !backup.synchronised;

export const hasSecondPlace = (backup: DailyBackup) => backup.folder !== null && !staysOnComputer(backup);

function SameDriveWarning({ folder }: { folder: string | null }) {
  const { t } = useLocale();
  const mutation = useRefreshingMutation<"set-daily-backup">();
  return (
    <Banner tone="late" title={t("backups.same-drive")} id="backup-same-drive">
      <Paragraph>{t("backups.same-drive-why")}</Paragraph>
      <SecondaryButton
        size="xs"
        loading={mutation.isPending}
        onClick={() => mutation.mutate({ call: "set-daily-backup", folder, synchronised: true })}
        data-testid="backup-synchronised"
      >
        {t("backups.synchronised")}
      </SecondaryButton>
      <ErrorBanner error={mutation.error} />
    </Banner>
  );
}

/** Asks for a place off this computer, unless one works already. It stays to show the outcome. */
export function BackupPlaceRequest() {
  const { t } = useLocale();
  const { data } = useCall({ call: "daily-backup" });
  const [wasNeeded, setWasNeeded] = useState(false);
  if (!wasNeeded && data && (data.failed || !hasSecondPlace(data))) setWasNeeded(true);
  return wasNeeded ? <DailyBackupSection title={t("backups.ask")} hint={t("backups.ask-why")} /> : null;
}

export function DailyBackupSection({ title, hint }: { title?: string; hint?: string }) {
  const { t, f } = useLocale();
  const { data } = useCall({ call: "daily-backup" });
  const mutation = useRefreshingMutation<"set-daily-backup">();
  const [typed, setTyped] = useState<string | null>(null);
  if (!data) return null;
  const choose = (folder: string | null) =>
    mutation.mutate({ call: "set-daily-backup", folder }, { onSuccess: () => setTyped(null) });
  const folder = typed ?? data.folder ?? "";
  return (
    <Section title={title ?? t("backups.title")} id="daily-backup">
      <Hint>{hint ?? t("backups.why")}</Hint>
      <SubmitForm onSubmit={() => choose(folder)}>
        <TextInput
          my={8}
          label={t("backups.folder")}
          value={folder}
          onChange={(event) => setTyped(event.currentTarget.value)}
          data-testid="backup-folder"
        />
        <ButtonRow>
          {canPickFolder() && (
            <SecondaryButton size="sm" onClick={() => pickFolder().then((picked) => picked && choose(picked))}>
              {t("backups.choose")}
            </SecondaryButton>
          )}
          <SecondaryButton size="sm" type="submit" loading={mutation.isPending} data-testid="backup-daily">
            {t("backups.start")}
          </SecondaryButton>
          {data.folder && <QuietButton onClick={() => choose(null)}>{t("backups.stop")}</QuietButton>}
        </ButtonRow>
      </SubmitForm>
      <Space h="sm" />
      <ErrorBanner error={mutation.error} />
      {data.folder && staysOnComputer(data) && <SameDriveWarning folder={data.folder} />}
      {data.folder && !data.on_same_drive && <Hint>{t("backups.built-in")}</Hint>}
      {data.failed && (
        <Banner tone="refused" title={t("backups.failed")}>
          {errorMessage(t, data.failed)}
        </Banner>
      )}
      {data.written && (
        <p role="status" data-testid="backup-written">
          {t("backups.written", { time: f.time(data.written) })}
        </p>
      )}
    </Section>
  );
}
