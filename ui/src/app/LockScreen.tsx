// The screen of a locked window: asks for the passphrase, or for the recovery kit.

import { Button } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { useCallMutation } from "../api/hooks";
import { FormFoot, Lead, QuietButton, SubmitForm } from "../components/Blocks";
import { RecoveryPhraseInput } from "../shared/backup/RecoveryPhraseInput";
import { LanguageChoice } from "../shared/inputs/LanguageChoice";
import { navigate } from "../shared/navigation/route";
import { UnlockForm } from "../shared/session/Unlock";

function KitForm() {
  const { t } = useTranslation();
  const client = useQueryClient();
  const [words, setWords] = useState("");
  const mutation = useCallMutation<"unlock-with-kit">(() => {
    navigate(["keys", "recover"]);
    client.invalidateQueries();
  });
  return (
    <SubmitForm onSubmit={() => mutation.mutate({ call: "unlock-with-kit", words })}>
      <RecoveryPhraseInput value={words} error={mutation.error} onChange={setWords} />
      <Button type="submit" mt={16} loading={mutation.isPending} data-testid="unlock-with-kit">
        {t("locked.unlock")}
      </Button>
    </SubmitForm>
  );
}

export function LockScreen({ onLanguage }: { onLanguage(language: string): void }) {
  const { t } = useTranslation();
  const [byKit, setByKit] = useState(false);
  return (
    <main className="sr-lock" data-testid="lock-screen">
      <div className="sr-first-box">
        <h1>{t("protection.locked")}</h1>
        <Lead>{t("protection.locked-lead")}</Lead>
        {byKit ? <KitForm /> : <UnlockForm takesFocus />}
        <FormFoot>
          <QuietButton onClick={() => setByKit(!byKit)}>
            {t(byKit ? "protection.use-passphrase" : "protection.use-kit")}
          </QuietButton>
        </FormFoot>
      </div>
      <LanguageChoice onChange={onLanguage} />
    </main>
  );
}
