// Offers to delete settings of this computer that can no longer be read.

import type { LocalSettings, Table } from "../../api/generated";
import { useRefreshingMutation } from "../../api/hooks";
import { Hint, SecondaryButton } from "../../components/Blocks";
import { ErrorBanner } from "../errors/CallStatus";
import { useLocale } from "../format/format";

type Props = { settings: LocalSettings; table?: Table };

export function ResetDamaged({ error, ...props }: Props & { error: { code: string } | null }) {
  const { t } = useLocale();
  return error?.code === "node.damaged" ? <ResetButton {...props} label={t("common.reset-damaged")} /> : null;
}

export function ResetButton({ settings, table, label }: Props & { label: string }) {
  const { t } = useLocale();
  const reset = useRefreshingMutation<"reset-damaged">();
  return (
    <div>
      <SecondaryButton onClick={() => reset.mutate({ call: "reset-damaged", settings, table })}>
        {label}
      </SecondaryButton>
      {settings === "sscc" && <Hint>{t("common.reset-damaged-sscc")}</Hint>}
      <ErrorBanner error={reset.error} />
    </div>
  );
}
