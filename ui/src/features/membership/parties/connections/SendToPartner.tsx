// Sends a document to a partner on another ledger, by its connection or as a file, and says what we know of its copy.

import { Button, Checkbox, Stack } from "@mantine/core";
import { Fragment, useState } from "react";
import type { Detail, ShipmentView } from "../../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../../api/hooks";
import { Action } from "../../../../components/ActionBar";
import { Banner, ButtonRow, Hint, Paragraph, Warning } from "../../../../components/Blocks";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { saveFile } from "../../../../shared/files/saving";
import { usePartyChoice } from "../../../../shared/form/PartyField";
import { idOf, useLocale } from "../../../../shared/format/format";
import { Dialog } from "../../../../shared/inputs/controls";
import { revealUnpicked, SearchSelect } from "../../../../shared/inputs/SearchSelect";
import { HelpTopic } from "../../../../shared/navigation/help";
import { useSession } from "../../../../shared/session/session";
import { WhenUnlocked } from "../../../../shared/session/Unlock";
import { Deliveries } from "./Deliveries";
import { useIsConnected } from "./useConnections";

interface SendProps {
  kind: "order" | "invoice" | "shipment" | "recall" | "answer";
  about: string;
  partner: string | null;
  supplierNumbers?: string[];
}

export const isPartner = (id: string): boolean => id.startsWith("partner:");

interface PartnerSelectProps {
  label: string;
  placeholder?: string;
  disabled?: boolean;
  addsForwarder?: boolean;
  value: string | null;
  onChange(value: string | null): void;
}

export function PartnerSelect({ addsForwarder, ...props }: PartnerSelectProps) {
  const { select, dialog } = usePartyChoice(props.value, props.onChange, { roles: ["forwarder"] });
  const data = select.data.filter(({ value }) => isPartner(value));
  const add = addsForwarder ? select.add : undefined;
  return (
    <>
      <SearchSelect {...select} {...props} {...{ data, add }} data-testid="file-partner" />
      {dialog}
    </>
  );
}

function SendForm({ kind, about, onSaved, ...props }: SendProps & { onSaved(): void }) {
  const { t } = useLocale();
  const [partner, setPartner] = useState(props.partner);
  const [bare, setBare] = useState(false);
  const code = useCall({ call: "sender-code" }).data;
  const made = useCallMutation<"partner-file">((file) => {
    saveFile(file.name, file.content);
    if (!file.lots_without_serials) onSaved();
  });
  const sent = useRefreshingMutation<"partner-send">(onSaved);
  const isConnected = useIsConnected()(partner);
  // Recalls and their answers go by themselves.
  const canSend = isConnected && kind !== "recall" && kind !== "answer";
  const send = () => !revealUnpicked() && partner && sent.mutate({ call: "partner-send", about, partner });
  const save = () => !revealUnpicked() && partner && made.mutate({ call: "partner-file", about, partner, bare });
  return (
    <Stack gap="sm">
      <HelpTopic page={isConnected ? "partners" : "reference/company"} />
      <PartnerSelect
        label={t("partner-file.to")}
        value={partner}
        onChange={setPartner}
        disabled={kind !== "shipment"}
        addsForwarder
      />
      <Paragraph>{t(isConnected ? `connections.holds.${kind}` : `partner-file.holds.${kind}`)}</Paragraph>
      {props.supplierNumbers && (
        <Warning>{t("partner-file.supplier-numbers", { value: props.supplierNumbers.join(", ") })}</Warning>
      )}
      {kind !== "answer" && <Checkbox label={t("partner-file.bare")} checked={bare} onChange={() => setBare(!bare)} />}
      {code && !isConnected && <Hint>{t("partner-file.our-code", { code })}</Hint>}
      {made.data?.lots_without_serials && (
        <Warning role="alert">
          {t("partner-file.serials-not-sent", { lots: made.data.lots_without_serials.join(", ") })}
        </Warning>
      )}
      <ErrorBanner error={sent.error ?? made.error} />
      <ButtonRow>
        {canSend && (
          <Button onClick={send} loading={sent.isPending} data-testid="partner-send">
            {t("connections.send")}
          </Button>
        )}
        <Button
          variant={canSend ? "default" : "filled"}
          onClick={save}
          disabled={!partner}
          loading={made.isPending}
          data-testid="partner-file-save"
        >
          {t("partner-file.save")}
        </Button>
      </ButtonRow>
    </Stack>
  );
}

export function SendToPartner(props: SendProps) {
  const { t } = useLocale();
  const [opened, setOpened] = useState(false);
  const title = t(props.kind === "answer" ? "partner-file.answer" : "partner-file.send");
  const size = props.kind === "recall" ? "compact-sm" : "sm";
  return (
    <WhenUnlocked>
      <Action
        place={props.kind === "answer" ? undefined : "files"}
        size={size}
        onClick={() => setOpened(true)}
        data-testid="send-to-partner"
      >
        {title}
      </Action>
      {opened && (
        <Dialog opened onClose={() => setOpened(false)} title={title}>
          <SendForm {...props} onSaved={() => setOpened(false)} />
        </Dialog>
      )}
    </WhenUnlocked>
  );
}

function SendShipmentDialog(props: { detail: Detail; view: ShipmentView; onClose(): void }) {
  const { t } = useLocale();
  const { view, onClose } = props;
  const { copies = [], supplier_numbers } = props.detail;
  const partners = [view.consignee, view.consignor].map(idOf).filter(isPartner);
  // A forwarder answers the firm that gave it the job.
  const partner = partners.find((id) => copies.some((copy) => copy.partner === id)) ?? partners[0] ?? null;
  return (
    <Dialog opened onClose={onClose} title={t("partner-file.send")}>
      <SendForm
        supplierNumbers={supplier_numbers}
        kind="shipment"
        about={view.subject}
        partner={partner}
        onSaved={onClose}
      />
    </Dialog>
  );
}

/** The button of a binding order with a partner, or of its invoice. */
export function SendSubject({ detail }: { detail: Detail }) {
  const { view, row } = detail;
  const me = useSession().party;
  if (view.type === "shipment") return <SendShipment detail={detail} view={view} />;
  if (view.type === "invoice" && view.order && idOf(view.buyer).startsWith(`partner:${me}:`))
    return <SendToPartner kind="invoice" about={row.subject} partner={idOf(view.buyer)} />;
  if (view.type !== "order" || (view.stage !== "agreed" && view.stage !== "cancelled")) return null;
  const partner = [view.buyer, view.seller].map(idOf).find(isPartner);
  return partner ? <SendToPartner kind="order" about={row.subject} partner={partner} /> : null;
}

export function PartnerCopies({ detail: { copies, view, row } }: { detail: Detail }) {
  const { t, f } = useLocale();
  const isConnected = useIsConnected();
  const carriesRecalled = (partner: string) =>
    view.type === "shipment" &&
    row.recalled &&
    view.stage !== "delivered" &&
    ![view.consignor, view.consignee].map(idOf).includes(partner);
  const lines = copies?.map(({ partner, name, number, as_of, is_member, recalled }) => (
    <Fragment key={partner}>
      {recalled && (
        <Banner tone="refused" id="cargo-recalled" title={t(`values.hazard.${recalled}`)}>
          {t("partner-file.recalled", { name: f.local(name) })}
        </Banner>
      )}
      {!isConnected(partner) && (
        <Hint data-testid="partner-copy">
          {t(as_of ? (is_member ? "partner-mail.copy" : "partner-file.copy") : "partner-file.copy-awaited", {
            name: f.local(name),
            number,
            time: f.time(as_of),
          })}
          {!is_member && carriesRecalled(partner) && ` ${t("partner-file.recalled-send")}`}
        </Hint>
      )}
    </Fragment>
  ));
  return (
    <>
      {lines}
      {["order", "invoice", "shipment"].includes(view.type) && (
        <Deliveries about={row.subject} copies={copies?.filter(({ partner }) => isConnected(partner))} />
      )}
    </>
  );
}

function SendShipment(props: { detail: Detail; view: ShipmentView }) {
  const { t } = useLocale();
  const [opened, setOpened] = useState(false);
  return (
    <WhenUnlocked>
      <Action place="files" onClick={() => setOpened(true)} data-testid="send-to-partner">
        {t("partner-file.send")}
      </Action>
      {opened && <SendShipmentDialog {...props} onClose={() => setOpened(false)} />}
    </WhenUnlocked>
  );
}
