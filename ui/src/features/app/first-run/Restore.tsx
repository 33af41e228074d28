// The form for restoring a ledger from a backup folder on this computer.

import { Button, PasswordInput, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import type { BackupHoldings, FoundBackup, UserError } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { FormFoot, Hint, Lead, QuietButton, SubmitForm } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { NoBackupAdvice } from "../../../shared/backup/NoBackupAdvice";
import { RecoveryPhraseInput } from "../../../shared/backup/RecoveryPhraseInput";
import { beginTakeover, forgetKit, holdKit } from "../../../shared/backup/takeover";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { MIN_PASSPHRASE_LENGTH, NewPassphraseInput } from "../../../shared/inputs/controls";
import { navigate } from "../../../shared/navigation/route";
import { useEnterLedger } from "./SetUp";

const SEARCH_DELAY_MS = 400;

/** With the kit's words, the passphrase is that of the new keys. */
interface Secret {
  words: string;
  passphrase: string;
}

const usesKit = (secret: Secret) => secret.words.trim() !== "";
const lacksNewPassphrase = (secret: Secret) => usesKit(secret) && secret.passphrase.length < MIN_PASSPHRASE_LENGTH;

function SecretInput(props: {
  secret: Secret;
  isEncrypted: boolean;
  submitted: boolean;
  onChange(secret: Secret): void;
}) {
  const { t } = useTranslation();
  const { secret, onChange } = props;
  const isShort = props.submitted && lacksNewPassphrase(secret);
  return (
    <div className="sr-above">
      {props.isEncrypted && !usesKit(secret) && (
        <PasswordInput
          mb={12}
          visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
          label={t("first.passphrase")}
          description={t("protection.backup-encrypted")}
          value={secret.passphrase}
          onChange={(event) => onChange({ ...secret, passphrase: event.currentTarget.value })}
          data-testid="field-passphrase"
        />
      )}
      <Hint>{t("restored.kit-instead")}</Hint>
      <RecoveryPhraseInput
        value={secret.words}
        error={null}
        // A wrong guess at the old passphrase must not become the new one.
        onChange={(words) => onChange({ words, passphrase: usesKit(secret) ? secret.passphrase : "" })}
      />
      {usesKit(secret) && (
        <>
          <NewPassphraseInput
            my={12}
            label={t("keyring.new-passphrase")}
            value={secret.passphrase}
            error={isShort && t("errors.passphrase-short", { least: MIN_PASSPHRASE_LENGTH })}
            onChange={(event) => onChange({ ...secret, passphrase: event.currentTarget.value })}
          />
          <Hint>{t("restored.replaces")}</Hint>
        </>
      )}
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

function Holdings({ holds: { last_entry, ...counts } }: { holds: BackupHoldings }) {
  const { t, f } = useLocale();
  return <Hint>{t("restored.holds", { ...counts, time: last_entry ? f.time(last_entry) : "—" })}</Hint>;
}

/** The backups in a folder, and the chosen one: at first the newest of the present main computer. */
function useBackups(folder: string) {
  const [searched] = useDebouncedValue(folder, SEARCH_DELAY_MS);
  const search = useCall({ call: "backups-in", folder: searched }, { enabled: searched !== "" });
  const [path, choose] = useState<string | null>(null);
  const found = (searched === folder && search.data) || [];
  const ofMain = found.filter((one) => !one.of_colleague);
  const proposed = ofMain.find((one) => !one.superseded) ?? ofMain[0] ?? found[0];
  const chosen = found.find((one) => one.path === path) ?? proposed;
  return { found, chosen, choose, searchAgain: search.refetch };
}

function useRestore(secret: Secret) {
  const { t } = useTranslation();
  const client = useQueryClient();
  const enter = useEnterLedger();
  return useCallMutation<"restore">(async (restored) => {
    await enter(restored);
    if (!usesKit(secret) || !restored.locked) return forgetKit();
    navigate(await beginTakeover(secret.words, secret.passphrase, t("keyring.lost")));
    client.invalidateQueries();
  });
}

export function RestoreForm(props: { onBack(): void }) {
  const { t } = useTranslation();
  const [secret, setSecret] = useState<Secret>({ words: "", passphrase: "" });
  const [folder, setFolder] = useState("");
  const [submitted, setSubmitted] = useState(false);
  const [wasAsked, setWasAsked] = useState(false);
  const mutation = useRestore(secret);
  const { found, chosen, choose, searchAgain } = useBackups(folder.trim());
  const onError = (error: UserError) => {
    forgetKit();
    // The drive may have been connected after the search.
    if (error.code === "backup-choose") searchAgain().then(mutation.reset);
  };
  const submit = (onlyWhole: boolean) => {
    setSubmitted(true);
    if (!folder.trim() || lacksNewPassphrase(secret)) return;
    if (usesKit(secret)) holdKit(secret.words);
    const opener = usesKit(secret) ? { words: secret.words } : { passphrase: secret.passphrase || undefined };
    mutation.mutate(
      { call: "restore", folder: chosen?.path ?? folder.trim(), only_whole: onlyWhole, ...opener },
      { onError },
    );
  };
  if (mutation.error?.code === "backup-encrypted" && !wasAsked) setWasAsked(true);
  const isEncrypted = chosen?.encrypted ?? wasAsked;
  const refused = mutation.error?.field === "folder" ? errorMessage(t, mutation.error) : null;
  return (
    <SubmitForm onSubmit={() => submit(true)} className="sr-set-up" data-testid="form-restore">
      <h1>{t("first.restore")}</h1>
      <Lead>{t("first.restore-lead")}</Lead>
      {mutation.isError && !refused && <ErrorBanner error={mutation.error} />}
      <TextInput
        label={t("first.restore-folder")}
        description={t("first.restore-folder-why")}
        withAsterisk
        value={folder}
        error={refused ?? (submitted && !folder.trim() ? t("errors.required") : null)}
        onChange={(e) => {
          setFolder(e.currentTarget.value);
          mutation.reset();
        }}
        data-testid="field-folder"
      />
      {chosen && <BackupChoice found={found} value={chosen.path} onChange={choose} />}
      {chosen?.holds && <Holdings holds={chosen.holds} />}
      {chosen?.of_colleague && <Hint>{t("restored.of-colleague")}</Hint>}
      {chosen?.superseded && <Hint>{t("restored.superseded")}</Hint>}
      <SecretInput secret={secret} isEncrypted={isEncrypted} submitted={submitted} onChange={setSecret} />
      <FormFoot>
        <Button type="submit" loading={mutation.isPending} data-testid="restore-do">
          {t(usesKit(secret) ? "restored.replace" : "first.restore-do")}
        </Button>
        {mutation.error?.code === "backup-incomplete" && (
          <QuietButton onClick={() => submit(false)} data-testid="restore-anyway">
            {t("first.restore-anyway")}
          </QuietButton>
        )}
        <QuietButton onClick={props.onBack}>{t("common.back")}</QuietButton>
      </FormFoot>
      {found.every((one) => one.of_colleague) && <NoBackupAdvice />}
    </SubmitForm>
  );
}
