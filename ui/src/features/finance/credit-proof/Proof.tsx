// Credit proofs on the credit pages: entering a threshold, saving a proof as a file, and the proof that answers an
// inquiry.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { InquiryView, Purpose, UserError } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { ButtonRow, Hint, SecondaryButton, Section, SoftParagraph, SubmitForm } from "../../../components/Blocks";
import { Autocomplete, Select } from "../../../components/Select";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { saveFiles, useIsSaved } from "../../../shared/files/saving";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { useGrants } from "../credit/Consent";
import { useShownReport } from "../credit/CreditScore";
import { ProofOutcome } from "./CreditProof";
import { NO_THRESHOLD, pointsOf, type ThresholdInput } from "./proofTerms";

const ROLES = ["overall", "seller", "buyer"] as const;
const MAX_SUGGESTIONS = 50;
const PURPOSES: Purpose[] = ["trade", "finance", "guarantee"];

export function ThresholdFields(props: { value: ThresholdInput; set(value: ThresholdInput): void; error?: string }) {
  const { t, f } = useLocale();
  const { value, set } = props;
  const credit = useCall({ call: "credit", about: useSession().party ?? "" }, { keepPrevious: true });
  const report = useShownReport(credit.data?.report);
  const side = value.role === "overall" ? report?.overall : value.role;
  const score = (side === "buyer" ? report?.buyer : report?.merchant)?.score;
  const unrated = score?.summary?.unrated;
  const hint = unrated ? `report.unrated.${unrated}` : "credit-proof.at-least-why";
  return (
    <>
      <Select
        label={t("credit-proof.which")}
        description={value.role === "overall" && t("credit-proof.overall-why")}
        data={ROLES.map((role) => ({ value: role, label: t(`credit-proof.role.${role}`) }))}
        value={value.role}
        allowDeselect={false}
        onChange={(next) => set({ ...value, role: ROLES.find((role) => role === next) ?? "overall" })}
        data-testid="proof-role"
      />
      <TextInput
        label={t("credit-proof.at-least")}
        description={score && t(hint, { points: f.number(score.score) })}
        withAsterisk
        inputMode="numeric"
        value={value.points}
        onChange={(event) => set({ ...value, points: event.currentTarget.value })}
        error={props.error}
        data-testid="proof-at-least"
      />
    </>
  );
}

/** The verifier that a proof names for each listed firm: a member's key, else the name. Namesakes show their keys. */
function useVerifiers(text: string): Map<string, string> {
  const { f } = useLocale();
  const me = useSession().party;
  const firms = (useCall({ call: "parties", members: true }).data ?? []).filter((one) => one.party !== me);
  const named = firms.map(({ party, profile }) => ({ party, name: f.local(profile.name) }));
  const found = useCall({ call: "party-choices", text }, { keepPrevious: true }).data?.choices ?? [];
  for (const { name, number } of found) if (number !== null) named.push({ party: null, name: f.local(name) });
  const counts = new Map<string, number>();
  for (const { name } of named) counts.set(name, (counts.get(name) ?? 0) + 1);
  return new Map(
    named.map(({ party, name }) => {
      const isUnique = name !== "" && counts.get(name) === 1;
      return [party && !isUnique ? joinParts(name, shortId(party)) : name, party ?? name];
    }),
  );
}

function ProofForm() {
  const { t } = useLocale();
  const [threshold, setThreshold] = useState(NO_THRESHOLD);
  const [verifier, setVerifier] = useState("");
  const verifiers = useVerifiers(verifier);
  const [purpose, setPurpose] = useState<Purpose>("trade");
  const [challenge, setChallenge] = useState("");
  const prove = useCallMutation<"credit-prove">(({ file, check }) => check.holds && saveFiles([file]));
  const isSaved = useIsSaved(prove.data?.file);
  const failure: UserError | null = prove.error;
  const errorAt = (field: string) => (failure?.field === field ? errorMessage(t, failure) : undefined);
  const submit = () => {
    const terms = { at_least: pointsOf(threshold) ?? undefined, role: threshold.role, purpose, challenge };
    prove.mutate({ call: "credit-prove", terms: { ...terms, verifier: verifiers.get(verifier.trim()) ?? verifier } });
  };
  if (prove.data)
    return (
      <>
        <ProofOutcome check={prove.data.check} own />
        {isSaved && <p role="status">{t("credit-proof.send")}</p>}
      </>
    );
  return (
    <SubmitForm onSubmit={submit} className="sr-stack">
      <Hint>{t("credit-proof.ways")}</Hint>
      <ErrorBanner error={failure?.field ? null : failure} />
      <Autocomplete
        label={t("credit-proof.verifier")}
        description={t("credit-proof.verifier-why")}
        withAsterisk
        data={[...verifiers.keys()].filter(Boolean)}
        limit={MAX_SUGGESTIONS}
        value={verifier}
        onChange={setVerifier}
        error={errorAt("verifier")}
        data-testid="proof-verifier"
      />
      <ThresholdFields value={threshold} set={setThreshold} error={errorAt("at_least")} />
      <Select
        label={t("fields.purpose")}
        data={PURPOSES.map((value) => ({ value, label: t(`values.purpose.${value}`) }))}
        value={purpose}
        allowDeselect={false}
        onChange={(next) => setPurpose(PURPOSES.find((one) => one === next) ?? "trade")}
      />
      <TextInput
        label={t("credit-proof.challenge")}
        description={t("credit-proof.challenge-why")}
        value={challenge}
        onChange={(event) => setChallenge(event.currentTarget.value)}
        error={errorAt("challenge")}
      />
      <Hint>{t("credit-proof.shows")}</Hint>
      <ButtonRow>
        <Button type="submit" loading={prove.isPending} data-testid="proof-save">
          {t("credit-proof.save")}
        </Button>
      </ButtonRow>
    </SubmitForm>
  );
}

/** Offered where grants are: a proof too needs other operators' validators. */
export function ProveButton() {
  const { t } = useLocale();
  const [open, setOpen] = useState(false);
  if (!useGrants()) return null;
  return (
    <WhenUnlocked>
      <SecondaryButton size="sm" onClick={() => setOpen(true)} data-testid="prove-score">
        {t("credit-proof.answer")}
      </SecondaryButton>
      {open && (
        <Dialog opened size="lg" title={t("credit-proof.answer")} onClose={() => setOpen(false)}>
          <ProofForm />
          <HelpTopic page="reference/credit" />
        </Dialog>
      )}
    </WhenUnlocked>
  );
}

export function InquiryProof({ view }: { view: InquiryView }) {
  const { t } = useLocale();
  const me = useSession().party ?? "";
  const isShown = (view.stage === "proved" || view.stage === "proof-read") && [view.by, view.about].includes(me);
  const proof = useCall({ call: "credit-proof", inquiry: view.subject }, { enabled: isShown });
  if (!isShown) return null;
  return (
    <Section title={t("fields.credit.answered.proof")} id="proof">
      {!proof.isSuccess && <QueryStatus query={proof} />}
      {proof.data === null && <SoftParagraph>{t("credit-proof.on-its-way")}</SoftParagraph>}
      {proof.data && <ProofOutcome check={proof.data} inInquiry />}
    </Section>
  );
}
