// Says that the company has gone on with a restored copy of this computer's data.

import { useRefreshingMutation } from "../../../api/hooks";
import { Banner, Paragraph, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";

export function ReplacedComputerNotice() {
  const { t } = useLocale();
  const keep = useRefreshingMutation<"keep-main-computer">();
  return (
    <Banner tone="refused" title={t("restored.replaced")} id="home-replaced">
      <Paragraph>{t("restored.replaced-why")}</Paragraph>
      <SecondaryButton size="xs" loading={keep.isPending} onClick={() => keep.mutate({ call: "keep-main-computer" })}>
        {t("restored.only-trial")}
      </SecondaryButton>
      <ErrorBanner error={keep.error} />
    </Banner>
  );
}
