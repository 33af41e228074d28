// Gives a customer without Sealroad a page that follows a shipment.

import { Button, TextInput } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ButtonRow, Hint, QuietButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { CopyTextButton, Dialog } from "../../../shared/inputs/controls";
import { WhenUnlocked } from "../../../shared/session/Unlock";

const LANGUAGES = { en: "English", zh: "简体中文", de: "Deutsch" };

function LinkDialog({ shipment, onClose }: { shipment: string; onClose(): void }) {
  const { t } = useLocale();
  const link = useCall({ call: "tracking-link", shipment });
  const change = useRefreshingMutation<"tracking-link-set">();
  const set = (language?: string) => change.mutate({ call: "tracking-link-set", shipment, language });
  return (
    <Dialog opened onClose={onClose} title={t("tracking-link.title")}>
      <div className="sr-stack">
        <Hint>{t("tracking-link.lead")}</Hint>
        <ErrorBanner error={change.error ?? link.error} />
        {link.data && (
          <>
            <TextInput
              readOnly
              value={link.data.url}
              aria-label={t("tracking-link.title")}
              data-testid="tracking-url"
            />
            <Hint>{t(`website.ui.state.${link.data.state}`)}</Hint>
            <ButtonRow>
              <CopyTextButton text={link.data.url} label={t("tracking-link.copy")} />
              <QuietButton onClick={() => set()}>{t("tracking-link.end")}</QuietButton>
            </ButtonRow>
          </>
        )}
        {link.data === null && (
          <ButtonRow>
            {t("tracking-link.create")}
            {Object.entries(LANGUAGES).map(([language, name]) => (
              <Button key={language} disabled={change.isPending} onClick={() => set(language)}>
                {name}
              </Button>
            ))}
          </ButtonRow>
        )}
      </div>
    </Dialog>
  );
}

export function TrackingLinkAction({ shipment }: { shipment: string }) {
  const { t } = useLocale();
  const [opened, { open, close }] = useDisclosure();
  return (
    <WhenUnlocked>
      <Action place="more" onClick={open} data-testid="action-tracking-link">
        {t("tracking-link.title")}
      </Action>
      {opened && <LinkDialog shipment={shipment} onClose={close} />}
    </WhenUnlocked>
  );
}
