// The form for joining as a firm that is already on the network, with a new key for this device: a clerk's key, or the
// next root key via the recovery kit.

import { Button, TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import { useCallMutation } from "../../../api/hooks";
import { FormFoot, Lead, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { MIN_PASSPHRASE_LENGTH, NewPassphraseInput } from "../../../shared/inputs/controls";
import type { Invitation } from "./invitation";
import { useEnterLedger } from "./SetUp";

/**
 * Extracts the party from the text of a recovery kit's QR code, so that it can be pasted whole. The recovery words are
 * discarded.
 */
function partyFromKitCode(text: string): string {
  const [form, , party] = text.trim().split(/\s+/);
  return form === "sealroad-kit.1" && party ? party : text;
}

function PartyInput(props: { party: string; error: string | null; set(party: string): void }) {
  const { t } = useTranslation();
  return (
    <TextInput
      label={t("first.known-party")}
      description={t("first.known-party-why")}
      withAsterisk
      placeholder="did:key:z6Mk…"
      value={props.party}
      error={props.error}
      onChange={(event) => props.set(partyFromKitCode(event.currentTarget.value))}
      data-testid="field-party"
    />
  );
}

export function JoinExisting({ invitation, onBack }: { invitation: Invitation; onBack(): void }) {
  const { t } = useTranslation();
  const enter = useEnterLedger(() => (invitation.computer ? "#/" : "#/keys"));
  const [party, setParty] = useState(invitation.firm?.party ?? "");
  const [label, setLabel] = useInputState(invitation.computer ?? "");
  const [secret, setSecret] = useInputState("");
  const [submitted, setSubmitted] = useState(false);
  const mutation = useCallMutation<"join-firm">(enter);
  const submit = () => {
    setSubmitted(true);
    if (!party.trim() || secret.length < MIN_PASSPHRASE_LENGTH) return;
    const request = { invitation: invitation.content, party: party.trim(), passphrase: secret, label };
    mutation.mutate({ call: "join-firm", ...request });
  };
  const refused = (field: string) => (mutation.error?.field === field ? errorMessage(t, mutation.error) : null);
  const partyError = refused("party") ?? (submitted && !party.trim() ? t("errors.required") : null);
  const changeParty = (next: string) => {
    setParty(next);
    mutation.reset();
  };
  return (
    <SubmitForm onSubmit={submit} className="sr-set-up" data-testid="form-known">
      <h1>{t("first.join-as", { name: invitation.firm?.name ?? invitation.name })}</h1>
      <Lead>{t(invitation.computer ? "colleagues.join" : "first.known-lead")}</Lead>
      {mutation.isError && !["party", "label", "passphrase"].includes(mutation.error.field ?? "") && (
        <ErrorBanner error={mutation.error} />
      )}
      {!invitation.firm && <PartyInput party={party} error={partyError} set={changeParty} />}
      {!invitation.computer && (
        <TextInput
          mt={16}
          label={t("joining.input.label")}
          description={t("joining.input.label-why")}
          maxLength={60}
          value={label}
          error={refused("label")}
          onChange={setLabel}
          data-testid="field-label"
        />
      )}
      <NewPassphraseInput
        mt={16}
        label={t("first.passphrase")}
        value={secret}
        error={
          refused("passphrase") ??
          (submitted && secret.length < MIN_PASSPHRASE_LENGTH
            ? t("errors.passphrase-short", { least: MIN_PASSPHRASE_LENGTH })
            : null)
        }
        onChange={setSecret}
      />
      <FormFoot>
        <Button type="submit" loading={mutation.isPending} data-testid="known-do">
          {t(invitation.computer ? "colleagues.join-do" : "first.join-do")}
        </Button>
        <QuietButton onClick={onBack}>{t("common.back")}</QuietButton>
      </FormFoot>
    </SubmitForm>
  );
}
