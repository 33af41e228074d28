// Allows commands and scripts to work beside the open window.

import { Switch } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Hint, Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";

export function ScriptsSection() {
  const { t } = useTranslation();
  const access = useCall({ call: "script-access" }).data;
  const mutation = useRefreshingMutation<"set-script-access">();
  // In a browser, `sealroad serve` answers scripts anyway.
  if (!access) return null;
  return (
    <Section title={t("scripts.title")} id="scripts">
      <Hint>{t("scripts.why")}</Hint>
      <Switch
        my={12}
        label={t("scripts.allow")}
        checked={access.allowed}
        disabled={mutation.isPending}
        onChange={(event) => mutation.mutate({ call: "set-script-access", allowed: event.currentTarget.checked })}
        data-testid="scripts-allowed"
      />
      {access.url && (
        <p role="status" data-testid="scripts-address">
          {t("scripts.running", { url: access.url })}
        </p>
      )}
      <ErrorBanner error={mutation.error ?? access.failed} />
    </Section>
  );
}
