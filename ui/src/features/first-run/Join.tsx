// The flow for joining a network: read the invitation, review it, then set up the firm.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { Banner, Facts, FormFoot, Lead, QuietButton, SubmitForm, Warning } from "../../components/Blocks";
import { FileDrop } from "../../components/FileDrop";
import { useStepFocus } from "../../components/focus";
import { shortId, useLocale } from "../../shared/format";
import { type Invitation, readInvitation } from "./invitation";
import { JoinExisting } from "./JoinExisting";
import { SetUpForm } from "./SetUp";

function InvitationSummary({
  invitation,
  onJoinAsNew,
  onJoinAsExisting,
  onBack,
}: {
  invitation: Invitation;
  onJoinAsNew(): void;
  onJoinAsExisting(): void;
  onBack(): void;
}) {
  const { t, f } = useLocale();
  return (
    <div data-testid="invitation">
      <h1 tabIndex={-1}>{invitation.name}</h1>
      <Lead>{t("first.invited")}</Lead>
      <Facts
        items={[
          [t("first.founded-on"), f.day(invitation.created)],
          [t("first.validators"), f.number(invitation.validators.length)],
        ]}
      />
      <ul className="sr-plain sr-seats">
        {invitation.validators.map((validator) => (
          <li key={validator.key} title={validator.key}>
            <strong>{validator.name || shortId(validator.key)}</strong>{" "}
            <span className="sr-mono sr-soft">{validator.addresses.join(", ")}</span>
          </li>
        ))}
      </ul>
      <ul className="sr-means">
        {["read", "speak", "see", "leave"].map((what) => (
          <li key={what}>{t(`first.means.${what}`)}</li>
        ))}
      </ul>
      <Warning>{t("first.trust")}</Warning>
      <FormFoot>
        <Button onClick={onJoinAsNew} data-testid="join-go">
          {t("first.join-go")}
        </Button>
        <Button variant="default" onClick={onJoinAsExisting} data-testid="join-known">
          {t("first.join-known")}
        </Button>
        <QuietButton onClick={onBack} data-testid="join-other">
          {t("common.back")}
        </QuietButton>
      </FormFoot>
    </div>
  );
}

/** Accepts the text of an invitation's QR code, pasted or typed by a scanner that ends with Enter. */
function InvitationTextForm(props: { onRead(invitation: Invitation): void; onBack(): void }) {
  const { t } = useLocale();
  const [text, setText] = useState("");
  const [wrong, setWrong] = useState(false);
  const submit = async () => {
    const found = await readInvitation(new Blob([text]));
    setWrong(!found);
    if (found) props.onRead(found);
  };
  return (
    <SubmitForm onSubmit={submit} noValidate>
      <TextInput
        mt={16}
        label={t("first.join-text")}
        description={t("first.join-text-why")}
        autoComplete="off"
        spellCheck={false}
        value={text}
        error={wrong && t("first.no-invitation-text")}
        onChange={(event) => {
          setText(event.currentTarget.value);
          setWrong(false);
        }}
        data-testid="join-text"
      />
      <FormFoot>
        <Button type="submit" disabled={!text.trim()} data-testid="join-read">
          {t("first.join-read")}
        </Button>
        <QuietButton onClick={props.onBack} data-testid="join-back">
          {t("common.back")}
        </QuietButton>
      </FormFoot>
    </SubmitForm>
  );
}

/** Accepts an invitation as a file or as text. */
function InvitationInput({ onRead, onBack }: { onRead(invitation: Invitation): void; onBack(): void }) {
  const { t } = useLocale();
  const [wrong, setWrong] = useState<string | null>(null);
  const read = async (file: File) => {
    const found = await readInvitation(file);
    setWrong(found ? null : file.name);
    if (found) onRead(found);
  };
  return (
    <div data-testid="join">
      <h1>{t("first.join")}</h1>
      <Lead>{t("first.join-file")}</Lead>
      {wrong && <Banner tone="refused" title={t("first.no-invitation", { name: wrong })} id="no-invitation" />}
      <FileDrop
        id="join-drop"
        title={t("first.drop")}
        button={t("first.choose")}
        accept=".json,application/json"
        onFile={read}
      />
      <InvitationTextForm onRead={onRead} onBack={onBack} />
    </div>
  );
}

export function JoinFlow(props: { onBack(): void }) {
  const [invitation, setInvitation] = useState<Invitation | null>(null);
  const [joinAs, setJoinAs] = useState<"new" | "known" | null>(null);
  const box = useStepFocus(joinAs ?? (invitation ? "read" : "given"));
  const back = () => setJoinAs(null);
  return (
    <div ref={box}>
      {!invitation && <InvitationInput onRead={setInvitation} onBack={props.onBack} />}
      {invitation && joinAs === null && (
        <InvitationSummary
          invitation={invitation}
          onJoinAsNew={() => setJoinAs("new")}
          onJoinAsExisting={() => setJoinAs("known")}
          onBack={() => setInvitation(null)}
        />
      )}
      {invitation && joinAs === "new" && <SetUpForm invitation={invitation} onBack={back} />}
      {invitation && joinAs === "known" && <JoinExisting invitation={invitation} onBack={back} />}
    </div>
  );
}
