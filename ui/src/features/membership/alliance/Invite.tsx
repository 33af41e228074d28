// Dialog that creates an invitation for a new member, as a link and as a file.

import { useEffect, useState } from "react";
import { useTranslation } from "react-i18next";
import { useCallMutation } from "../../../api/hooks";
import { ButtonRow, Paragraph, SecondaryButton, SoftParagraph } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { CopyTextButton, Dialog } from "../../../shared/inputs/controls";
import { PartnerSelect } from "../parties/connections/SendToPartner";

interface InviteProps {
  open: boolean;
  /** The network has admission, so the recipient must apply. */
  admits: boolean;
  /** We decide on applicants, and so can recognise a partner's. */
  isOperator: boolean;
  onClose(): void;
}

export function InviteDialog({ open, admits, isOperator, onClose }: InviteProps) {
  const { t } = useTranslation();
  const [partner, setPartner] = useState<string | null>(null);
  const { mutate, data: invited, error } = useCallMutation<"invite">();
  useEffect(() => {
    if (open) mutate({ call: "invite", partner: partner ?? undefined });
    else setPartner(null);
  }, [open, partner, mutate]);
  return (
    <Dialog opened={open} onClose={onClose} title={t("network.invite")} size="lg">
      <div className="sr-stack" data-testid="invite">
        <Paragraph>{t("network.invite-why")}</Paragraph>
        {admits && isOperator && (
          <PartnerSelect label={t("network.invite-for")} value={partner} onChange={setPartner} />
        )}
        <ErrorBanner error={error} />
        {invited && (
          <ButtonRow>
            <CopyTextButton size="sm" text={invited.link} label={t("connections.copy-link")} />
            <SecondaryButton
              size="sm"
              onClick={() => saveFile(invited.file.name, invited.file.content)}
              data-testid="invite-save"
            >
              {t("network.invite-save")}
            </SecondaryButton>
          </ButtonRow>
        )}
        <SoftParagraph>{t(admits ? "network.invite-next" : "open.invite-next")}</SoftParagraph>
      </div>
    </Dialog>
  );
}
