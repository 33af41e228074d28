// The form for restoring a ledger from a backup folder on this computer.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import { useCallMutation } from "../../../api/hooks";
import { FormFoot, Lead, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/CallStatus";
import { useEnterLedger } from "./SetUp";

export function RestoreForm(props: { onBack(): void }) {
  const { t } = useTranslation();
  const enter = useEnterLedger();
  const [folder, setFolder] = useState("");
  const [submitted, setSubmitted] = useState(false);
  const mutation = useCallMutation<"restore">(enter);
  const submit = (onlyWhole: boolean) => {
    setSubmitted(true);
    if (folder.trim()) mutation.mutate({ call: "restore", folder: folder.trim(), only_whole: onlyWhole });
  };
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
