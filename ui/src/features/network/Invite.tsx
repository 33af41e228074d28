// Dialog that creates an invitation for a new member, as a file and as a QR code.

import { Button, Modal } from "@mantine/core";
import { useEffect, useMemo, useState } from "react";
import { useTranslation } from "react-i18next";
import { useCallMutation } from "../../api/hooks";
import { DIALOG_HEADER_ATTRIBUTES } from "../../components/Blocks";
import { saveFile } from "../../components/FileDrop";
import { QrCode } from "../../components/QrCode";
import { ErrorBanner } from "../../shared/ErrorBanner";
import { useFormats } from "../../shared/format";

/** The QR code's content: the invitation minified and without its checkpoint, which would not fit. */
function toQrText(content: string): string {
  const bytes = Uint8Array.from(atob(content), (c) => c.charCodeAt(0));
  const text = new TextDecoder().decode(bytes);
  try {
    const { checkpoint: _, ...invitation } = JSON.parse(text) as Record<string, unknown>;
    return JSON.stringify(invitation);
  } catch {
    return text;
  }
}

export function InviteDialog(props: { open: boolean; onClose(): void }) {
  const { t } = useTranslation();
  const f = useFormats();
  const [saved, setSaved] = useState<string | null>(null);
  const { mutate, ...mutation } = useCallMutation<{ call: "invite" }>();
  const { open } = props;
  useEffect(() => {
    setSaved(null);
    if (open) mutate({ call: "invite" });
  }, [open, mutate]);
  const invited = mutation.data;
  const file = invited?.file;
  const text = useMemo(() => (file?.content ? toQrText(file.content) : ""), [file]);
  const save = () => {
    if (!file) return;
    saveFile(file.name, file.content);
    setSaved(file.name);
  };
  return (
    <Modal
      opened={open}
      onClose={props.onClose}
      title={t("network.invite")}
      size="lg"
      closeButtonProps={{ "aria-label": t("common.close") }}
      attributes={DIALOG_HEADER_ATTRIBUTES}
    >
      <div className="sr-stack sr-net-invite" data-testid="invite">
        <p className="sr-tight">{t("network.invite-why")}</p>
        {mutation.isError && <ErrorBanner error={mutation.error} />}
        {invited?.qr && (
          <>
            <QrCode text={text} label={t("network.qr")} fallback={t("network.qr-too-long")} />
            <p className="sr-soft sr-tight">{t("network.qr-until", { day: f.day(invited.qr_until) })}</p>
          </>
        )}
        {invited && !invited.qr && <p className="sr-soft sr-tight">{t("network.qr-too-long")}</p>}
        {file && (
          <div className="sr-actions">
            <Button onClick={save} data-testid="invite-save">
              {t("network.invite-save")}
            </Button>
            {saved && (
              <span className="sr-soft" role="status">
                {t("common.saved-as", { name: saved })}
              </span>
            )}
          </div>
        )}
        <p className="sr-soft">{t("network.invite-next")}</p>
      </div>
    </Modal>
  );
}
