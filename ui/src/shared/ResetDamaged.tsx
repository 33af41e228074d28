// Offers to delete settings of this computer that can no longer be read.

import type { LocalSettings, Table } from "../api/generated";
import { useRefreshingMutation } from "../api/hooks";
import { Hint, SecondaryButton } from "../components/Blocks";
import { ErrorBanner } from "./CallStatus";
import { useLocale } from "./format";

type Props = { error: { code: string } | null; settings: LocalSettings; table?: Table };

export function ResetDamaged({ error, settings, table }: Props) {
  const { t } = useLocale();
  const reset = useRefreshingMutation<"reset-damaged">();
  if (error?.code !== "node.damaged") return null;
  return (
    <div>
      <SecondaryButton onClick={() => reset.mutate({ call: "reset-damaged", settings, table })}>
        {t("common.reset-damaged")}
      </SecondaryButton>
      {settings === "sscc" && <Hint>{t("common.reset-damaged-sscc")}</Hint>}
      <ErrorBanner error={reset.error} />
    </div>
  );
}
