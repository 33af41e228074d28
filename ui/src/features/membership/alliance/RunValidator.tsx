// Sections for sharing a ledger: open a solo ledger to other companies, or run a validator in an alliance.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { NetworkPage, OwnApplication, UserError } from "../../../api/generated";
import { useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { Banner, ButtonRow, Note, Paragraph, SecondaryButton, Section, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { AddressReach } from "./AddressReach";
import { ApplicationStatus } from "./Applications";

/** Message keys for the consequences of opening a ledger. */
const OPENING_CONSEQUENCES = ["listens", "validators", "kit", "stays"];

/** Input for the address at which peers reach this computer, with its error. */
function AddressInput({
  error,
  address,
  set,
}: {
  address: string;
  error: UserError | null;
  set(address: string): void;
}) {
  const { t } = useLocale();
  const isAddressError = error?.field === "address";
  return (
    <>
      <TextInput
        label={t("network.reached-at")}
        description={t("network.reached-at-why")}
        autoComplete="off"
        spellCheck={false}
        value={address}
        error={isAddressError ? errorMessage(t, error) : undefined}
        onChange={(event) => set(event.currentTarget.value)}
        data-testid="field-address"
      />
      <AddressReach address={address} />
      {error && !isAddressError && <ErrorBanner error={error} />}
    </>
  );
}

function OpenLedgerForm() {
  const { t } = useLocale();
  const [address, setAddress] = useState("");
  const mutation = useRefreshingMutation<"open-to-others">();
  const submit = () => {
    if (address.trim()) mutation.mutate({ call: "open-to-others", address: address.trim() });
  };
  return (
    <SubmitForm className="sr-stack sr-above" onSubmit={submit} noValidate data-testid="open-form">
      <Paragraph>{t("network.open-lead")}</Paragraph>
      <ul className="sr-means">
        {OPENING_CONSEQUENCES.map((what) => (
          <li key={what}>{t(`network.open-means.${what}`)}</li>
        ))}
      </ul>
      <AddressInput address={address} error={mutation.error} set={setAddress} />
      <ButtonRow>
        <Button type="submit" size="sm" disabled={!address.trim()} loading={mutation.isPending} data-testid="open-do">
          {t("network.open-do")}
        </Button>
      </ButtonRow>
    </SubmitForm>
  );
}

/** Explains what a solo ledger is and what an alliance would change, and offers to open the ledger. */
export function SoloLedgerSection() {
  const { t } = useLocale();
  const { locked, sample } = useSession();
  const [shown, setShown] = useState(false);
  return (
    <Section title={t(sample ? "network.sample" : "network.alone")} id="alone">
      <div className="sr-card">
        <Paragraph>{t(sample ? "network.sample-why" : "network.alone-why")}</Paragraph>
        <Paragraph>{t("network.alliance-why")}</Paragraph>
        {!locked && !sample && (
          <SecondaryButton
            size="sm"
            mt={8}
            aria-expanded={shown}
            onClick={() => setShown(!shown)}
            data-testid="open-ledger"
          >
            {t("network.make")}
          </SecondaryButton>
        )}
        {shown && <OpenLedgerForm />}
      </div>
    </Section>
  );
}

/** Creates a validator file, either for a new validator (`keep`) or for one whose address changed (`moved`). */
function ValidatorFileForm(props: { purpose: "keep" | "moved" }) {
  const { t, f } = useLocale();
  const { party_view } = useSession();
  const [name, setName] = useState(f.local(party_view?.profile.name));
  const [address, setAddress] = useState("");
  const mutation = useCallMutation<"seat-make">();
  const submit = () => {
    mutation.mutate({ call: "seat-make", name: name.trim(), address: address.trim() });
  };
  const file = mutation.data;
  return (
    <SubmitForm className="sr-stack sr-above" onSubmit={submit} noValidate data-testid="keep-form">
      <TextInput
        label={t("network.keep-name")}
        maxLength={100}
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
        data-testid="field-name"
      />
      <AddressInput address={address} error={mutation.error} set={setAddress} />
      {file && <p role="status">{t(`network.${props.purpose}-next`)}</p>}
      <ButtonRow>
        <Button
          type="submit"
          size="sm"
          variant={file ? "default" : "filled"}
          disabled={!name.trim() || !address.trim()}
          loading={mutation.isPending}
          data-testid="keep-make"
        >
          {t("network.keep-make")}
        </Button>
        {file && (
          <Button size="sm" onClick={() => saveFile(file.name, file.content)} data-testid="keep-save">
            {t("network.keep-save")}
          </Button>
        )}
      </ButtonRow>
    </SubmitForm>
  );
}

/** Sends the offer to run a validator to the operators. */
function OfferForm(props: { onByFile(): void }) {
  const { t } = useLocale();
  const [address, setAddress] = useState("");
  const mutation = useRefreshingMutation<"apply">();
  const submit = () => {
    if (address.trim()) mutation.mutate({ call: "apply", contact: null, validator: address.trim() });
  };
  return (
    <SubmitForm className="sr-stack sr-above" onSubmit={submit} noValidate data-testid="offer-form">
      <AddressInput address={address} error={mutation.error} set={setAddress} />
      <Note>{t("joining.offer-why")}</Note>
      <ButtonRow>
        <Button type="submit" size="sm" disabled={!address.trim()} loading={mutation.isPending} data-testid="offer-do">
          {t("joining.offer-do")}
        </Button>
        <SecondaryButton size="sm" onClick={props.onByFile} data-testid="keep-by-file">
          {t("joining.offer-by-file")}
        </SecondaryButton>
      </ButtonRow>
    </SubmitForm>
  );
}

/**
 * Lets a member offer to run a validator. An active validator must be reachable, so it can
 * announce a new address here.
 */
export function RunValidatorSection(props: { page: NetworkPage; own: OwnApplication | null }) {
  const { t } = useLocale();
  const { locked } = useSession();
  const [shown, setShown] = useState(false);
  const [byFile, setByFile] = useState(false);
  const { halted, listen, operator, seated } = props.page;
  // A halt must be resolved first, and a company that validates elsewhere needs no second validator.
  if (locked || halted !== null || (operator && !seated)) return null;
  const purpose = seated ? "moved" : "keep";
  return (
    <>
      {seated && listen === null && (
        <Banner tone="late" title={t("network.unreached")} id="unreached">
          {t("network.unreached-why")}
        </Banner>
      )}
      <Section title={t(`network.${purpose}`)} id={purpose}>
        <div className="sr-card">
          <Paragraph>{t(`network.${purpose}-why`)}</Paragraph>
          {props.own?.kind === "validator" && (
            <div className="sr-stack" role="status" data-testid="offer-status">
              <ApplicationStatus own={props.own} />
            </div>
          )}
          <SecondaryButton size="sm" aria-expanded={shown} onClick={() => setShown(!shown)} data-testid="keep-open">
            {t(`network.${purpose}`)}
          </SecondaryButton>
          {shown && (seated || byFile) && <ValidatorFileForm purpose={purpose} />}
          {shown && !seated && !byFile && <OfferForm onByFile={() => setByFile(true)} />}
        </div>
      </Section>
    </>
  );
}
