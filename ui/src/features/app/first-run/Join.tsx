// The flow for joining a network: read the invitation, review it, then set up the firm.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import {
  Banner,
  Facts,
  FormFoot,
  Lead,
  QuietButton,
  SubmitForm,
  UnfoldButton,
  Warning,
} from "../../../components/Blocks";
import { FileDrop } from "../../../components/FileDrop";
import { useStepFocus } from "../../../components/focus";
import { shortId, useLocale } from "../../../shared/format/format";
import { type Invitation, readInvitation } from "./invitation";
import { JoinExisting } from "./JoinExisting";
import { SetUpForm } from "./SetUp";

/** The statements on who sees what, under `joining.sees`. */
function visibilityTerms({ confidential }: Invitation): string[] {
  if (confidential) return ["confidential", "hidden", "members"];
  return [confidential === null ? "unknown" : "open", "hidden-open"];
}

function InvitationSummary({ invitation }: { invitation: Invitation }) {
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
        {visibilityTerms(invitation).map((term) => (
          <li key={term}>{t(`joining.sees.${term}`)}</li>
        ))}
        <li>{t(invitation.open ? "open.means" : "first.means.speak")}</li>
        <li>{t("first.means.leave")}</li>
      </ul>
      <Warning>{t("first.trust")}</Warning>
    </div>
  );
}

/** Accepts a pasted link. */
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

/** Accepts an invitation as a file. */
function InvitationDrop({ id, onRead }: { id: string; onRead(invitation: Invitation): void }) {
  const { t } = useLocale();
  const [wrong, setWrong] = useState<string | null>(null);
  const read = async (file: File) => {
    const found = await readInvitation(file);
    setWrong(found ? null : file.name);
    if (found) onRead(found);
  };
  return (
    <>
      {wrong && <Banner tone="refused" title={t("first.no-invitation", { name: wrong })} id="no-invitation" />}
      <FileDrop
        id={id}
        title={t("first.drop")}
        button={t("first.choose")}
        accept=".json,application/json"
        onFile={read}
      />
    </>
  );
}

/** Accepts an invitation as a file or as text. */
function InvitationInput({ onRead, onBack }: { onRead(invitation: Invitation): void; onBack(): void }) {
  const { t } = useLocale();
  return (
    <div data-testid="join">
      <h1>{t("first.join")}</h1>
      <Lead>{t("first.join-file")}</Lead>
      <InvitationDrop id="join-drop" onRead={onRead} />
      <InvitationTextForm onRead={onRead} onBack={onBack} />
    </div>
  );
}

export function JoinFlow(props: { invitation: Invitation | null; onBack(): void }) {
  const { t } = useLocale();
  const [invitation, setInvitation] = useState(props.invitation);
  const [known, setKnown] = useState(false);
  const box = useStepFocus(known ? "known" : invitation ? "read" : "given");
  const back = () => (known ? setKnown(false) : setInvitation(null));
  const asDevice = known || Boolean(invitation?.firm);
  return (
    <div ref={box}>
      {!invitation && <InvitationInput onRead={setInvitation} onBack={props.onBack} />}
      {invitation && asDevice && <JoinExisting invitation={invitation} onBack={back} />}
      {invitation && !asDevice && (
        <>
          <InvitationSummary invitation={invitation} />
          <SetUpForm mode={{ join: invitation }} onBack={back} />
          <p className="sr-first-more">
            <UnfoldButton onClick={() => setKnown(true)} data-testid="join-known">
              {t("first.join-known")}
            </UnfoldButton>
          </p>
        </>
      )}
    </div>
  );
}
