// Recovers the company's identity with the recovery kit: takes the phrase and a reason, then opens the usual review and
// signing screen.

import { Button, TextInput } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../../api/errors";
import type { UserError } from "../../../../api/generated";
import { useCallMutation } from "../../../../api/hooks";
import { Banner, FormFoot, PageFrame, PageHead, QuietButton, SubmitForm } from "../../../../components/Blocks";
import { NoBackupAdvice } from "../../../../shared/backup/NoBackupAdvice";
import { RecoveryPhraseInput } from "../../../../shared/backup/RecoveryPhraseInput";
import { forgetKit, heldKit, isMainComputer } from "../../../../shared/backup/takeover";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { assembleBody } from "../../../../shared/form/assemble";
import { Fields } from "../../../../shared/form/Fields";
import type { Field, FormValues } from "../../../../shared/form/spec";
import { MIN_PASSPHRASE_LENGTH, NewPassphraseInput } from "../../../../shared/inputs/controls";
import { navigate } from "../../../../shared/navigation/route";
import { useSession } from "../../../../shared/session/session";
import { ReviewScreen } from "../../../../shared/signing/ReviewScreen";

const SUSPECTED_SINCE_FIELDS: Field[] = [{ path: "suspected_since", type: "time", optional: true }];

interface RecoveryInput {
  phrase: string;
  reason: string;
  passphrase: string;
  since: FormValues;
}

/** Whether an error belongs to none of this form's fields. */
const isFormLevelError = (error: UserError) => !["words", "reason", "passphrase"].includes(error.field ?? "");

/** Holds the form's input, its validation errors and the resulting review. */
function useRecovery() {
  const { t } = useTranslation();
  const client = useQueryClient();
  const { locked } = useSession();
  const [kit] = useState(heldKit);
  useEffect(forgetKit, []);
  const [formInput, setFormInput] = useState<RecoveryInput>({
    phrase: kit?.words ?? "",
    reason: t("keyring.lost"),
    passphrase: "",
    since: {},
  });
  const [submitted, setSubmitted] = useState(false);
  const mutation = useCallMutation<"recover">(() => client.invalidateQueries({ queryKey: ["session"] }));
  const assembled = assembleBody(SUSPECTED_SINCE_FIELDS, formInput.since);
  const change = (next: Partial<RecoveryInput>) => {
    setFormInput({ ...formInput, ...next });
    mutation.reset();
  };
  const submit = () => {
    setSubmitted(true);
    if (assembled.problems.length || !formInput.phrase.trim() || !formInput.reason.trim()) return;
    if (locked && formInput.passphrase.length < MIN_PASSPHRASE_LENGTH) return;
    const since = (assembled.body.suspected_since as string | undefined) ?? null;
    const passphrase = locked ? formInput.passphrase : null;
    mutation.mutate({
      call: "recover",
      words: formInput.phrase,
      reason: formInput.reason.trim(),
      suspected_since: since,
      passphrase,
    });
  };
  return {
    formInput,
    submitted,
    mutation,
    takeoverError: submitted ? null : (kit?.error ?? null),
    problems: submitted ? assembled.problems : [],
    change,
    submit,
  };
}

type RecoveryState = ReturnType<typeof useRecovery>;

/** Input for the passphrase of the new key file, shown when one will be created. */
function NewPassphrase(props: { recovery: RecoveryState }) {
  const { t } = useTranslation();
  const { formInput, submitted, mutation, change } = props.recovery;
  const tooShort = submitted && formInput.passphrase.length < MIN_PASSPHRASE_LENGTH;
  return (
    <NewPassphraseInput
      label={t("keyring.new-passphrase")}
      value={formInput.passphrase}
      error={
        mutation.error?.field === "passphrase"
          ? errorMessage(t, mutation.error)
          : tooShort && t("errors.passphrase-short", { least: MIN_PASSPHRASE_LENGTH })
      }
      onChange={(e) => change({ passphrase: e.currentTarget.value })}
    />
  );
}

function RecoverForm({ recovery }: { recovery: RecoveryState }) {
  const { t } = useTranslation();
  const { locked } = useSession();
  const { formInput, submitted, mutation, problems, change, submit } = recovery;
  const noReason = submitted && !formInput.reason.trim() && t("errors.required");
  return (
    <SubmitForm onSubmit={submit} className="sr-recover">
      <RecoveryPhraseInput
        value={formInput.phrase}
        error={mutation.error?.field === "words" ? mutation.error : null}
        onChange={(phrase) => change({ phrase })}
      />
      <TextInput
        label={t("fields.reason")}
        withAsterisk
        value={formInput.reason}
        error={mutation.error?.field === "reason" ? errorMessage(t, mutation.error) : noReason}
        onChange={(e) => change({ reason: e.currentTarget.value })}
        data-testid="field-reason"
      />
      <Fields
        kind="recover"
        fields={SUSPECTED_SINCE_FIELDS}
        values={formInput.since}
        problems={problems}
        detail={null}
        me=""
        set={(since) => change({ since })}
      />
      {locked && <NewPassphrase recovery={recovery} />}
      <FormFoot>
        <Button type="submit" loading={mutation.isPending} data-testid="recover-review">
          {t("forms.review")}
        </Button>
        <QuietButton onClick={() => navigate(["keys"])}>{t("common.back")}</QuietButton>
      </FormFoot>
    </SubmitForm>
  );
}

export function RecoverPage() {
  const { t } = useTranslation();
  const session = useSession();
  const recovery = useRecovery();
  const { mutation } = recovery;
  if (mutation.data) {
    const isRestored = session.halted === "halt.votes-missing" || Boolean(session.restore_notice);
    return (
      <PageFrame layout="narrow">
        {isRestored && isMainComputer(session) && <Banner tone="late" title={t("restored.colleagues-first")} />}
        <ReviewScreen
          review={mutation.data}
          names={{}}
          kind="parties.root-replaced"
          draft={null}
          after={["keys"]}
          onBack={() => mutation.reset()}
        />
      </PageFrame>
    );
  }
  // Only the main computer can confirm the record.
  const lacksMainComputer = session.follows_main && !session.locked && session.validators[0] === 0;
  return (
    <PageFrame layout="narrow" data-testid="recover">
      <PageHead title={t("keyring.recover")} subtitle={t("keyring.recover-lead")} />
      {session.follows_main && <Banner tone="late" title={t("restored.main-lost")} id="main-lost" />}
      {lacksMainComputer && <NoBackupAdvice />}
      <ErrorBanner error={recovery.takeoverError} />
      {mutation.isError && isFormLevelError(mutation.error) && <ErrorBanner error={mutation.error} />}
      {!lacksMainComputer && (
        <>
          <Banner tone="signed" title={t("keyring.recover-first")} id="recover-says">
            {t(session.locked ? "keyring.recover-locked" : "keyring.recover-open")}
          </Banner>
          <RecoverForm recovery={recovery} />
        </>
      )}
    </PageFrame>
  );
}
