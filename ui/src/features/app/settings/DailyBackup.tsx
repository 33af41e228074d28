// Chooses the folder of the daily backups, and shows when the last was written or why it failed.

import { TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { canPickFolder, pickFolder } from "../../../api/host";
import { Banner, ButtonRow, Hint, QuietButton, SecondaryButton, Section, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/CallStatus";
import { useLocale } from "../../../shared/format";

export function DailyBackupSection() {
  const { t, f } = useLocale();
  const { data } = useCall({ call: "daily-backup" });
  const mutation = useRefreshingMutation<"set-daily-backup">();
  const [typed, setTyped] = useState<string | null>(null);
  if (!data) return null;
  const choose = (folder: string | null) =>
    mutation.mutate({ call: "set-daily-backup", folder }, { onSuccess: () => setTyped(null) });
  const folder = typed ?? data.folder ?? "";
  return (
    <Section title={t("backups.title")} id="daily-backup">
      <Hint>{t("backups.why")}</Hint>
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
      <ErrorBanner error={mutation.error} />
      {data.failed && (
        <Banner tone="refused" title={t("backups.failed")}>
          {errorMessage(t, data.failed)}
        </Banner>
      )}
      {data.passphrase_file && (
        <Banner tone="late" title={t("backups.passphrase-file", { path: data.passphrase_file })} />
      )}
      {data.written && (
        <p role="status" data-testid="backup-written">
          {t("backups.written", { time: f.time(data.written) })}
        </p>
      )}
    </Section>
  );
}
