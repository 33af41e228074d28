// Makes the link for a partner, after connecting storage if there is none.

import { useState } from "react";
import { useTranslation } from "react-i18next";
import { useRefreshingMutation } from "../../../../api/hooks";
import { Action } from "../../../../components/ActionBar";
import { Link, Paragraph } from "../../../../components/Blocks";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { Dialog } from "../../../../shared/inputs/controls";
import { routeUrl } from "../../../../shared/navigation/route";
import { StorageDialog } from "./StorageDialog";
import { useConnections } from "./useConnections";

/** Offered for a partner without a connection, or whose connection has lapsed. */
export function InviteAction({ partner }: { partner: string }) {
  const { t } = useTranslation();
  const all = useConnections().data;
  const [opened, setOpened] = useState(false);
  const invitation = useRefreshingMutation<"partner-invite">();
  const stage = all?.connections.find((one) => one.partner === partner)?.stage;
  if (!all || (stage && stage !== "expired" && stage !== "ended")) return null;
  const label = t(stage ? "connections.invite-again" : "connections.invite");
  const close = () => setOpened(false);
  const invite = () => {
    close();
    invitation.mutate({ call: "partner-invite", partner });
  };
  return (
    <>
      <Action
        isPinned
        loading={invitation.isPending}
        onClick={all.is_main && all.has_storage ? invite : () => setOpened(true)}
        data-testid="partner-invite"
      >
        {label}
      </Action>
      {opened && all.is_main && <StorageDialog saved={all.storage} onConnected={invite} onClose={close} />}
      <Dialog opened={opened && !all.is_main} onClose={close} title={label}>
        <Paragraph>{t("connections.main-only")}</Paragraph>
      </Dialog>
      <Dialog opened={invitation.isError} onClose={invitation.reset} title={label}>
        <div className="sr-stack">
          <ErrorBanner error={invitation.error} onRetry={invite} />
          <Link href={routeUrl(["settings", "connections"])}>{t("connections.storage")}</Link>
        </div>
      </Dialog>
    </>
  );
}
