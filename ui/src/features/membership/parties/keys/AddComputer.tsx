// Offers to add a computer of the company, and lists the open invitations and those that ask for signing authority.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { KeysPage } from "../../../../api/generated";
import { useCallMutation, useRefreshingMutation } from "../../../../api/hooks";
import { Hint, Paragraph, SecondaryButton, Section, UnfoldButton } from "../../../../components/Blocks";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { saveFile } from "../../../../shared/files/saving";
import { openForm } from "../../../../shared/form/open";
import { joinParts, useLocale } from "../../../../shared/format/format";
import { navigate } from "../../../../shared/navigation/route";
import { useSession } from "../../../../shared/session/session";
import { PendingDecisions, useApplications } from "../../alliance/Applications";

export function Colleagues({ page }: { page: KeysPage }) {
  const { t, f } = useLocale();
  const { shared } = useSession();
  const withdraw = useRefreshingMutation<"colleague-withdraw">();
  const add = (
    <Button size="sm" onClick={() => navigate(["keys", "colleague"])} data-testid="add-colleague">
      {t("colleagues.add")}
    </Button>
  );
  return (
    <Section title={t("colleagues.title")} actions={add}>
      <Hint>{t("colleagues.lead")}</Hint>
      <ErrorBanner error={withdraw.error} />
      {page.invitations.map(({ label, name, role, until }) => (
        <Paragraph key={label}>
          {joinParts(name, label, t(`colleagues.roles.${role}`), t("colleagues.invited", { time: f.time(until) }))}{" "}
          <SecondaryButton onClick={() => withdraw.mutate({ call: "colleague-withdraw", label })}>
            {t("colleagues.withdraw")}
          </SecondaryButton>
        </Paragraph>
      ))}
      {shared && (
        <Paragraph>
          {t("colleagues.you", { name: page.root?.name ?? t("colleagues.main") })}{" "}
          <SecondaryButton onClick={() => navigate(["keys", "edit"], { key: page.root?.key })}>
            {t("colleagues.rename")}
          </SecondaryButton>
        </Paragraph>
      )}
    </Section>
  );
}

export function AddComputer() {
  const { t } = useLocale();
  const { shared } = useSession();
  const [isOpen, setOpen] = useState(false);
  const pending = useApplications()?.pending ?? [];
  const invite = useCallMutation<"invite">(({ file }) => saveFile(file.name, file.content));
  return (
    <>
      <PendingDecisions entries={pending.filter((entry) => entry.kind === "device")} />
      <UnfoldButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)} data-testid="keys-advanced">
        {t("colleagues.advanced")}
      </UnfoldButton>
      {isOpen && shared && (
        <Section title={t("joining.add-computer")}>
          <Hint>{t("joining.add-computer-why")}</Hint>
          <SecondaryButton onClick={() => invite.mutate({ call: "invite", device: true })} data-testid="invite-device">
            {t("network.invite-save")}
          </SecondaryButton>
          <ErrorBanner error={invite.error} />
        </Section>
      )}
      {isOpen && (
        <Paragraph>
          {t("colleagues.by-key")}{" "}
          <SecondaryButton onClick={() => openForm("parties.mandate-granted")} data-testid="grant">
            {t("actions.parties.mandate-granted")}
          </SecondaryButton>
        </Paragraph>
      )}
    </>
  );
}
