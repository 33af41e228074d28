// Covers the window while the backup on closing is written, and says so if that has failed.

import { Button, FocusTrap, Progress } from "@mantine/core";
import { useEffect, useState } from "react";
import { createPortal } from "react-dom";
import { useTranslation } from "react-i18next";
import type { UserError } from "../api/generated";
import { closeWindow, listen } from "../api/host";
import { FormFoot, Lead, SecondaryButton } from "../components/Blocks";
import { ErrorBanner } from "../shared/errors/CallStatus";
import "./lock.css";

/** A backup folder that is not found usually lies on a drive that is unplugged. */
const withAdvice = (error: UserError): UserError =>
  error.code === "file-not-found"
    ? { ...error, code: "backup-drive-missing", values: { folder: error.values.path ?? "" } }
    : error;

export function ClosingScreen() {
  const { t } = useTranslation();
  const [closing, setClosing] = useState<{ failed: UserError | null } | null>(null);
  useEffect(() => listen((event) => event.event === "closing" && setClosing(event)), []);
  if (!closing) return null;
  const { failed } = closing;
  const title = t(failed ? "closing.failed" : "closing.backing-up");
  // With the lock screen's class it also shows in a locked window.
  return createPortal(
    <FocusTrap key={title}>
      <div className="sr-lock" role="dialog" aria-modal="true" aria-label={title} tabIndex={-1} data-testid="closing">
        <div className="sr-first-box">
          <h1>{title}</h1>
          <Lead>{t(failed ? "closing.failed-lead" : "closing.backing-up-lead")}</Lead>
          <ErrorBanner error={failed && withAdvice(failed)} />
          {failed ? (
            <FormFoot>
              <Button onClick={closeWindow}>{t("closing.close")}</Button>
              <SecondaryButton size="sm" onClick={() => setClosing(null)}>
                {t("closing.stay")}
              </SecondaryButton>
            </FormFoot>
          ) : (
            <Progress value={100} animated aria-hidden="true" />
          )}
        </div>
      </div>
    </FocusTrap>,
    document.body,
  );
}
