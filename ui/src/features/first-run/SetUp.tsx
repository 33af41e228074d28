// The form for setting up a firm, on a solo ledger or in an alliance.

import { Button } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../api/errors";
import type { Profile, Session, UserError } from "../../api/generated";
import { useCallMutation } from "../../api/hooks";
import { FormFoot, Lead, QuietButton, SubmitForm } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/CallStatus";
import { MIN_PASSPHRASE_LENGTH, NewPassphraseInput } from "../../shared/controls";
import { assembleBody } from "../../shared/form/assemble";
import { Fields } from "../../shared/form/Fields";
import type { Field, FormValues } from "../../shared/form/spec";
import type { Invitation } from "./invitation";

const FIELDS: Field[] = [
  { path: "name", type: "local", abroad: true },
  { path: "country", type: "country" },
  { path: "address", type: "text", optional: true, wide: true },
  {
    path: "roles",
    type: "many",
    options: ["manufacturer", "exporter", "buyer", "carrier", "forwarder", "warehouse", "inspector"],
  },
];

/** Returns a callback that switches to a newly opened ledger and navigates to `page`. */
export function useEnterLedger(page = "#/") {
  const client = useQueryClient();
  return (session: Session) => {
    client.setQueryData(["session", { call: "session" }], session);
    client.invalidateQueries();
    window.location.hash = page;
  };
}

/**
 * Collects the firm's profile and passphrase. With an invitation it joins that network; otherwise it creates a solo
 * ledger.
 */
export function SetUpForm({ invitation, onBack }: { invitation: Invitation | null; onBack(): void }) {
  const { t } = useTranslation();
  const enter = useEnterLedger();
  const [values, setValues] = useState<FormValues>({ roles: ["exporter"] });
  const [secret, setSecret] = useInputState("");
  const [submitted, setSubmitted] = useState(false);
  const mutation = useCallMutation<"set-up">(enter);
  const assembled = assembleBody(FIELDS, values);
  const short = secret.length < MIN_PASSPHRASE_LENGTH;
  const refused: UserError[] = mutation.error?.field
    ? [{ ...mutation.error, field: mutation.error.field.replace(/^profile\./, "") }]
    : [];
  const submit = () => {
    setSubmitted(true);
    if (assembled.problems.length || short) return;
    const profile = { ...assembled.body, identifiers: [] } as unknown as Profile;
    mutation.mutate({
      call: "set-up",
      profile,
      passphrase: secret,
      ...(invitation && { invitation: invitation.content }),
    });
  };
  const problem =
    submitted && short
      ? t("errors.passphrase-short", { least: MIN_PASSPHRASE_LENGTH })
      : mutation.error?.field === "passphrase"
        ? errorMessage(t, mutation.error)
        : null;
  return (
    <SubmitForm onSubmit={submit} className="sr-set-up" data-testid="form-set-up">
      <h1>{invitation ? t("first.join-as", { name: invitation.name }) : t("first.set-up")}</h1>
      <Lead>{t(invitation ? "first.join-lead" : "first.set-up-lead")}</Lead>
      {mutation.isError && !mutation.error.field && <ErrorBanner error={mutation.error} />}
      <Fields
        kind="set-up"
        fields={FIELDS}
        values={values}
        problems={submitted ? [...assembled.problems, ...refused] : refused}
        detail={null}
        me=""
        set={setValues}
      />
      <NewPassphraseInput mt={16} label={t("first.passphrase")} value={secret} error={problem} onChange={setSecret} />
      <FormFoot>
        <Button type="submit" loading={mutation.isPending} data-testid="set-up">
          {t(invitation ? "first.join-do" : "first.found")}
        </Button>
        <QuietButton onClick={onBack} data-testid="set-up-back">
          {t("common.back")}
        </QuietButton>
      </FormFoot>
    </SubmitForm>
  );
}
