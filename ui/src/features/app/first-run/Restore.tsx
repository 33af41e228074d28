// The form for restoring a ledger from a backup folder on this computer.

import { Button, PasswordInput, TextInput } from "@mantine/core";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import type { FoundBackup } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { FormFoot, Lead, QuietButton, SubmitForm } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/CallStatus";
import { useLocale } from "../../../shared/format";
import { RecoveryPhraseInput } from "../../../shared/RecoveryPhraseInput";
import { useEnterLedger } from "./SetUp";

type Secret = { passphrase: string } | { words: string };

/** Asks for what opens an encrypted backup. */
function SecretInput({ secret, onChange }: { secret: Secret; onChange(secret: Secret): void }) {
  const { t } = useTranslation();
  return (
    <div className="sr-above">
      {"words" in secret ? (
        <RecoveryPhraseInput value={secret.words} error={null} onChange={(words) => onChange({ words })} />
      ) : (
        <PasswordInput
          visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
          label={t("first.passphrase")}
          description={t("protection.backup-encrypted")}
          value={secret.passphrase}
          onChange={(event) => onChange({ passphrase: event.currentTarget.value })}
          autoFocus
          data-testid="field-passphrase"
        />
      )}
      <QuietButton onClick={() => onChange("words" in secret ? { passphrase: "" } : { words: "" })}>
        {t("words" in secret ? "protection.use-passphrase" : "protection.use-kit")}
      </QuietButton>
    </div>
  );
}

function BackupChoice(props: { found: FoundBackup[]; value: string; onChange(path: string | null): void }) {
  const { t, f } = useLocale();
  const data = props.found.map(({ path, written }) => ({
    value: path,
    label: [written && f.time(written), path.split(/[\\/]/).pop()].filter(Boolean).join(" · "),
  }));
  return (
    <Select
      mt={12}
      label={t("restored.choose")}
      data={data}
      value={props.value}
      allowDeselect={false}
      onChange={props.onChange}
      data-testid="field-backup"
    />
  );
}

export function RestoreForm(props: { onBack(): void }) {
  const { t } = useTranslation();
  const [secret, setSecret] = useState<Secret | null>(null);
  const enter = useEnterLedger(secret && "words" in secret ? "#/keys/recover" : "#/");
  const [folder, setFolder] = useState("");
  const [submitted, setSubmitted] = useState(false);
  const mutation = useCallMutation<"restore">(enter);
  const [chosen, setChosen] = useState<string | null>(null);
  const search = useCallMutation<"backups-in">(([newest]) => {
    setChosen(newest?.path ?? null);
    setSecret(newest?.encrypted ? { passphrase: "" } : null);
    mutation.reset();
  });
  const submit = (onlyWhole: boolean) => {
    setSubmitted(true);
    if (!folder.trim()) return;
    mutation.mutate(
      { call: "restore", folder: chosen ?? folder.trim(), only_whole: onlyWhole, ...secret },
      { onError: (error) => error.code === "backup-choose" && search.mutate({ call: "backups-in", folder }) },
    );
  };
  const needsSecret = mutation.error?.code === "backup-encrypted";
  if (needsSecret && !secret) setSecret({ passphrase: "" });
  const refused = mutation.error?.field === "folder" ? errorMessage(t, mutation.error) : null;
  return (
    <SubmitForm onSubmit={() => submit(true)} className="sr-set-up" data-testid="form-restore">
      <h1>{t("first.restore")}</h1>
      <Lead>{t("first.restore-lead")}</Lead>
      {mutation.isError && !refused && !needsSecret && <ErrorBanner error={mutation.error} />}
      <TextInput
        label={t("first.restore-folder")}
        description={t("first.restore-folder-why")}
        withAsterisk
        value={folder}
        error={refused ?? (submitted && !folder.trim() ? t("errors.required") : null)}
        onChange={(e) => {
          setFolder(e.currentTarget.value);
          setChosen(null);
          mutation.reset();
        }}
        data-testid="field-folder"
      />
      {chosen && <BackupChoice found={search.data ?? []} value={chosen} onChange={setChosen} />}
      {secret && <SecretInput secret={secret} onChange={setSecret} />}
      <FormFoot>
        <Button type="submit" loading={mutation.isPending} data-testid="restore-do">
          {t("first.restore-do")}
        </Button>
        {mutation.error?.code === "backup-incomplete" && (
          <QuietButton onClick={() => submit(false)} data-testid="restore-anyway">
            {t("first.restore-anyway")}
          </QuietButton>
        )}
        <QuietButton onClick={props.onBack}>{t("common.back")}</QuietButton>
      </FormFoot>
    </SubmitForm>
  );
}
