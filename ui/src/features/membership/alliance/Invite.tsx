// Dialog that creates an invitation for a new member, as a file and as a QR code.

import { Button } from "@mantine/core";
import { useEffect, useMemo } from "react";
import { useCallMutation } from "../../../api/hooks";
import { ButtonRow, Hint, Paragraph, SoftParagraph } from "../../../components/Blocks";
import { fromBase64 } from "../../../components/FileDrop";
import { QrCode } from "../../../components/QrCode";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";

/** The QR code's content: the invitation minified and without its checkpoint, which would not fit. */
function toQrText(content: string): string {
  const bytes = fromBase64(content);
  const text = new TextDecoder().decode(bytes);
  try {
    const { checkpoint: _, ...invitation } = JSON.parse(text) as Record<string, unknown>;
    return JSON.stringify(invitation);
  } catch {
    return text;
  }
}

/** `admits`: the network has admission, so the recipient must apply. */
export function InviteDialog({ open, admits, onClose }: { open: boolean; admits: boolean; onClose(): void }) {
  const { t, f } = useLocale();
  const { mutate, ...mutation } = useCallMutation<"invite">();
  useEffect(() => {
    if (open) mutate({ call: "invite" });
  }, [open, mutate]);
  const invited = mutation.data;
  const file = invited?.file;
  const text = useMemo(() => (file?.content ? toQrText(file.content) : ""), [file]);
  return (
    <Dialog opened={open} onClose={onClose} title={t("network.invite")} size="lg">
      <div className="sr-stack sr-net-invite" data-testid="invite">
        <Paragraph>{t("network.invite-why")}</Paragraph>
        <ErrorBanner error={mutation.error} />
        {invited?.qr && (
          <>
            <QrCode text={text} label={t("network.qr")} fallback={t("network.qr-too-long")} />
            <Hint>{t("network.qr-until", { day: f.day(invited.qr_until) })}</Hint>
          </>
        )}
        {invited && !invited.qr && <Hint>{t("network.qr-too-long")}</Hint>}
        {file && (
          <ButtonRow>
            <Button onClick={() => saveFile(file.name, file.content)} data-testid="invite-save">
              {t("network.invite-save")}
            </Button>
          </ButtonRow>
        )}
        <SoftParagraph>{t(admits ? "network.invite-next" : "open.invite-next")}</SoftParagraph>
      </div>
    </Dialog>
  );
}
