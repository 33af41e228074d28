// Asks for the passphrase when the core does not take a browser's token alone.

import { Button, PasswordInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { useEffect, useState } from "react";
import { useTranslation } from "react-i18next";
import { setPassphraseAsker } from "../api/host";
import { SubmitForm } from "../components/Blocks";
import { Dialog } from "../shared/inputs/controls";

/** Above a form that is itself a dialog. */
const LAYER = 250;

interface Question {
  wasWrong: boolean;
  resolve(passphrase: string | null): void;
}

export function PassphraseDialog() {
  const { t } = useTranslation();
  const [question, setQuestion] = useState<Question | null>(null);
  const [typed, setTyped] = useInputState("");
  useEffect(() => {
    setPassphraseAsker((wasWrong) => new Promise((resolve) => setQuestion({ wasWrong, resolve })));
    return () => setPassphraseAsker(null);
  }, []);
  if (!question) return null;
  const answer = (passphrase: string | null) => {
    setQuestion(null);
    setTyped("");
    question.resolve(passphrase);
  };
  return (
    <Dialog opened zIndex={LAYER} title={t("protection.confirm")} onClose={() => answer(null)}>
      <SubmitForm onSubmit={() => answer(typed)}>
        <PasswordInput
          visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
          label={t("first.passphrase")}
          description={t("protection.confirm-why")}
          error={question.wasWrong && !typed && t("errors.node.wrong-passphrase")}
          value={typed}
          onChange={setTyped}
          autoComplete="current-password"
          data-autofocus
          data-testid="confirm-passphrase"
        />
        <Button type="submit" mt={16} disabled={!typed} data-testid="confirm-passphrase-send">
          {t("protection.confirm-do")}
        </Button>
      </SubmitForm>
    </Dialog>
  );
}
