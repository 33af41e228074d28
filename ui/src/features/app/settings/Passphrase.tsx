// Changes the passphrase of this computer's keys, or gives one to keys in the system keychain.

import { Button, PasswordInput, Stack } from "@mantine/core";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import { useRefreshingMutation } from "../../../api/hooks";
import { Banner, FormFoot, QuietButton, SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { KeyChangeNotice } from "../../../shared/backup/KeyChangeNotice";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { MIN_PASSPHRASE_LENGTH } from "../../../shared/inputs/controls";
import { EncryptionProgress } from "../../../shared/session/Encrypting";
import { useSession } from "../../../shared/session/session";

function PassphraseForm(props: { hasCurrent: boolean; onDone(): void; onCancel(): void }) {
  const { t } = useTranslation();
  const [typed, setTyped] = useState({ current: "", new: "", repeat: "" });
  const [submitted, setSubmitted] = useState(false);
  const mutation = useRefreshingMutation<"passphrase-change">(props.onDone);
  const errors = {
    current: mutation.error?.field === "current" && errorMessage(t, mutation.error),
    new:
      [...typed.new].length < MIN_PASSPHRASE_LENGTH && t("errors.passphrase-short", { least: MIN_PASSPHRASE_LENGTH }),
    repeat: typed.repeat !== typed.new && t("protection.passphrase.differs"),
  };
  const submit = () => {
    setSubmitted(true);
    if (errors.new || errors.repeat) return;
    mutation.mutate({ call: "passphrase-change", current: typed.current, passphrase: typed.new });
  };
  const input = (name: keyof typeof typed) => (
    <PasswordInput
      visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
      label={t(`protection.passphrase.${name}`)}
      value={typed[name]}
      error={submitted && errors[name]}
      onChange={(event) => setTyped({ ...typed, [name]: event.currentTarget.value })}
      autoFocus={name === (props.hasCurrent ? "current" : "new")}
      data-testid={`passphrase-${name}`}
    />
  );
  return (
    <SubmitForm onSubmit={submit}>
      <Stack gap={8} maw={360}>
        {props.hasCurrent && input("current")}
        {input("new")}
        {input("repeat")}
      </Stack>
      <EncryptionProgress pending={mutation.isPending} />
      {!errors.current && <ErrorBanner error={mutation.error} />}
      <FormFoot>
        <Button type="submit" size="sm" loading={mutation.isPending} data-testid="passphrase-save">
          {t("protection.passphrase.save")}
        </Button>
        <QuietButton onClick={props.onCancel}>{t("forms.leave")}</QuietButton>
      </FormFoot>
    </SubmitForm>
  );
}

export function ChangePassphrase() {
  const { t } = useTranslation();
  const hasCurrent = useSession().key_store !== "keychain";
  const [step, setStep] = useState<"closed" | "open" | "done">("closed");
  if (step === "open") {
    return <PassphraseForm hasCurrent={hasCurrent} onDone={() => setStep("done")} onCancel={() => setStep("closed")} />;
  }
  return (
    <div>
      <SecondaryButton my={8} size="sm" onClick={() => setStep("open")} data-testid="passphrase-change">
        {t(hasCurrent ? "protection.passphrase.change" : "protection.passphrase.set")}
      </SecondaryButton>
      {step === "done" && <Banner tone="signed" title={t("protection.passphrase.changed")} id="passphrase-changed" />}
      <KeyChangeNotice />
    </div>
  );
}
