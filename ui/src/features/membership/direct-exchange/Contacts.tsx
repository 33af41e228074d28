// Manages contacts for direct exchange: lists known peers, adds and removes them, and shows our own contact card.

import { Button, TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { IconQrcode } from "@tabler/icons-react";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { ContactLine, DirectExchangeOverview } from "../../../api/generated";
import {
  ButtonRow,
  Hint,
  Paragraph,
  SecondaryButton,
  Section,
  Soft,
  SoftParagraph,
  Subline,
  SubmitForm,
  TableHead,
} from "../../../components/Blocks";
import { QrCode } from "../../../components/QrCode";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { shortId, useLocale } from "../../../shared/format/format";
import { CopyTextButton } from "../../../shared/inputs/controls";
import { FIRST_PAGES } from "../../../shared/signing/exchangePages";
import { StateChip } from "../../../shared/subject/State";
import { useDurationFormat } from "../../../shared/time/duration";
import { NetworkTable } from "../alliance/NetworkTable";
import { useExchangeMutation } from "./exchangeHelpers";

/** Our contact card, as text to copy and as a QR code. */
function OwnContactCard({ page, card }: { page: DirectExchangeOverview; card: string }) {
  const { t } = useLocale();
  const [shown, setShown] = useState(false);
  return (
    <section className="sr-card sr-exchange-card" aria-label={t("desks.own")}>
      <strong>{t("desks.own")}</strong>
      <Hint>{t("desks.own-why")}</Hint>
      <p className="sr-mono sr-exchange-code" data-testid="own-card">
        {card}
      </p>
      <Hint>{page.listening ? t("desks.own-address", { address: page.listening }) : t("desks.own-no-address")}</Hint>
      <ButtonRow>
        <CopyTextButton text={card} label={t("desks.copy")} size="sm" data-testid="own-card-copy" />
        <SecondaryButton
          size="sm"
          aria-expanded={shown}
          onClick={() => setShown(!shown)}
          leftSection={<IconQrcode size={14} />}
          data-testid="own-card-qr"
        >
          {t(shown ? "desks.qr-hide" : "desks.qr-show")}
        </SecondaryButton>
      </ButtonRow>
      {shown && <QrCode text={card} label={t("desks.qr")} fallback={t("desks.qr-too-long")} />}
    </section>
  );
}

/** Shows and changes whether this installation accepts connections, and on which port. */
function ListenerSettings(props: { page: DirectExchangeOverview }) {
  const { t } = useLocale();
  const [port, setPort] = useInputState("");
  const [address, setAddress] = useInputState("");
  const [invalid, setInvalid] = useState(false);
  const mutation = useExchangeMutation<"desk-listen">();
  const { listening } = props.page;
  const start = () => {
    const text = port.trim();
    const portNumber = Number(text || "0");
    const isValid = /^\d{0,5}$/.test(text) && portNumber <= 65_535;
    setInvalid(!isValid);
    if (isValid)
      mutation.mutate({
        call: "desk-listen",
        pages: FIRST_PAGES,
        port: portNumber,
        ...(address.trim() && { address }),
      });
  };
  const errorText = mutation.isError ? errorMessage(t, mutation.error) : undefined;
  const [portError, addressError] = mutation.error?.field === "address" ? [undefined, errorText] : [errorText];
  return (
    <section className="sr-card sr-exchange-card" aria-label={t("desks.listen")}>
      <strong>{t("desks.listen")}</strong>
      <Hint data-testid="listening">
        {listening ? t("desks.listen-on", { address: listening }) : t("desks.listen-off")}
      </Hint>
      {listening ? (
        <>
          {errorText && <ErrorBanner error={mutation.error} />}
          <ButtonRow>
            <SecondaryButton
              size="sm"
              loading={mutation.isPending}
              onClick={() => mutation.mutate({ call: "desk-listen", pages: FIRST_PAGES, port: null })}
              data-testid="listen-stop"
            >
              {t("desks.listen-stop")}
            </SecondaryButton>
          </ButtonRow>
        </>
      ) : (
        <SubmitForm className="sr-exchange-form" onSubmit={start} noValidate>
          <TextInput
            label={t("desks.port")}
            description={t("desks.port-hint")}
            inputMode="numeric"
            value={port}
            error={invalid ? errorMessage(t, { code: "not-a-port" }) : portError}
            onChange={setPort}
            data-testid="listen-port"
          />
          <TextInput
            label={t("desks.address")}
            description={t("desks.address-hint")}
            value={address}
            error={addressError}
            onChange={setAddress}
            data-testid="listen-address"
          />
          <Button type="submit" size="sm" variant="default" loading={mutation.isPending} data-testid="listen-start">
            {t("desks.listen-start")}
          </Button>
        </SubmitForm>
      )}
    </section>
  );
}

/** Adds a peer from its contact card, pasted or entered by a scanner that ends with Enter. */
function AddContactForm(props: { page: DirectExchangeOverview }) {
  const { t, f } = useLocale();
  const [card, setCard] = useState("");
  const [addedName, setAddedName] = useState<string | null>(null);
  const knownNodes = props.page.desks.map((contact) => contact.node);
  const mutation = useExchangeMutation<"desk-meet">((page) => {
    const found = page.desks.find((contact) => !knownNodes.includes(contact.node));
    setAddedName(found ? f.local(found.name) : "");
    setCard("");
  });
  const send = () => {
    if (card.trim()) mutation.mutate({ call: "desk-meet", pages: FIRST_PAGES, card: card.trim() });
  };
  return (
    <section className="sr-card sr-exchange-card" aria-label={t("desks.meet")}>
      <strong>{t("desks.meet")}</strong>
      <Hint>{t("desks.meet-why")}</Hint>
      <SubmitForm className="sr-exchange-form" onSubmit={send} noValidate>
        <TextInput
          label={t("desks.meet-card")}
          placeholder="sealroad-desk:…"
          autoComplete="off"
          spellCheck={false}
          className="sr-exchange-wide"
          value={card}
          error={mutation.isError ? errorMessage(t, mutation.error) : undefined}
          onChange={(event) => {
            setCard(event.currentTarget.value);
            setAddedName(null);
            mutation.reset();
          }}
          data-testid="meet-card"
        />
        <Button type="submit" size="sm" disabled={!card.trim()} loading={mutation.isPending} data-testid="meet">
          {t("desks.meet-do")}
        </Button>
      </SubmitForm>
      {addedName !== null && (
        <p className="sr-net-well" role="status" data-testid="met">
          {addedName ? t("desks.met", { name: addedName }) : t("desks.met-again")}
        </p>
      )}
    </section>
  );
}

function RemoveContactButton({ contact, name }: { contact: ContactLine; name: string }) {
  const { t } = useLocale();
  const [confirming, setConfirming] = useState(false);
  const mutation = useExchangeMutation<"desk-forget">();
  if (!confirming) {
    return (
      <SecondaryButton
        onClick={() => setConfirming(true)}
        aria-label={t("desks.forget-name", { name })}
        data-testid={`forget-${contact.node}`}
      >
        {t("desks.forget")}
      </SecondaryButton>
    );
  }
  return (
    <div className="sr-exchange-confirm">
      <Paragraph>{t("desks.forget-why")}</Paragraph>
      <ErrorBanner error={mutation.error} />
      <ButtonRow>
        <Button
          size="compact-sm"
          variant="light"
          color="red"
          autoFocus
          loading={mutation.isPending}
          onClick={() => mutation.mutate({ call: "desk-forget", pages: FIRST_PAGES, node: contact.node })}
          data-testid={`forget-sure-${contact.node}`}
        >
          {t("desks.forget-sure", { name })}
        </Button>
        <Button size="compact-sm" variant="subtle" color="gray" onClick={() => setConfirming(false)}>
          {t("desks.forget-not")}
        </Button>
      </ButtonRow>
    </div>
  );
}

function ContactRow({ contact }: { contact: ContactLine }) {
  const { t, f } = useLocale();
  const duration = useDurationFormat();
  const name = f.local(contact.name) || shortId(contact.party);
  const state = contact.failed !== null ? "unreached" : contact.heard === null ? "not-heard" : "heard";
  return (
    <tr data-testid={`desk-${contact.node}`}>
      <th scope="row">
        {name}
        <small className={`sr-soft sr-block${contact.addresses.length ? " sr-mono" : ""}`} title={contact.node}>
          {contact.addresses.join(", ") || t("desks.no-address")}
        </small>
      </th>
      <td>{contact.heard === null ? <Soft>{t("network.never")}</Soft> : duration.ago(contact.heard)}</td>
      <td>
        <StateChip state={state} />
        {!contact.reads && <Subline>{t("documents.reads-not")}</Subline>}
        {contact.failed !== null && (
          <Subline>
            {t("desks.failed", { why: t([`refusals.${contact.failed}`, `errors.${contact.failed}`], contact.failed) })}
          </Subline>
        )}
      </td>
      <td className="sr-right">
        <RemoveContactButton contact={contact} name={name} />
      </td>
    </tr>
  );
}

function ContactTable({ contacts }: { contacts: ContactLine[] }) {
  const { t } = useLocale();
  if (!contacts.length) return <SoftParagraph>{t("desks.none")}</SoftParagraph>;
  return (
    <NetworkTable>
      <TableHead columns={[t("network.member"), t("network.last-contact"), t("network.stands"), null]} />
      <tbody>
        {contacts.map((contact) => (
          <ContactRow key={contact.node} contact={contact} />
        ))}
      </tbody>
    </NetworkTable>
  );
}

export function ContactsSection({ page }: { page: DirectExchangeOverview }) {
  const { t } = useLocale();
  return (
    <div data-part="desktops" tabIndex={-1}>
      <Section title={t("desks.desktops")} id="desktops">
        <ContactTable contacts={page.desks} />
      </Section>
      <div className="sr-exchange-own">
        <div className="sr-stack">
          <AddContactForm page={page} />
          <ListenerSettings page={page} />
        </div>
        {page.card !== null && <OwnContactCard page={page} card={page.card} />}
      </div>
    </div>
  );
}
