// Invites another computer of the company, and lists those that ask for signing authority.

import { useCallMutation } from "../../../../api/hooks";
import { Hint, SecondaryButton, Section } from "../../../../components/Blocks";
import { PendingDecisions, useApplications } from "../../../../shared/Applications";
import { ErrorBanner } from "../../../../shared/CallStatus";
import { useLocale } from "../../../../shared/format";
import { saveFile } from "../../../../shared/saving";

export function AddComputer() {
  const { t } = useLocale();
  const pending = useApplications()?.pending ?? [];
  const invite = useCallMutation<"invite">(({ file }) => saveFile(file.name, file.content));
  return (
    <>
      <PendingDecisions entries={pending.filter((entry) => entry.kind === "device")} />
      <Section title={t("joining.add-computer")}>
        <Hint>{t("joining.add-computer-why")}</Hint>
        <SecondaryButton onClick={() => invite.mutate({ call: "invite", device: true })} data-testid="invite-device">
          {t("network.invite-save")}
        </SecondaryButton>
        <ErrorBanner error={invite.error} />
      </Section>
    </>
  );
}
