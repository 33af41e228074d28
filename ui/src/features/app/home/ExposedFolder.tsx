// Offers to restrict a data folder that all accounts of the computer can open.

import { useRefreshingMutation } from "../../../api/hooks";
import { Banner, ButtonRow, Paragraph, QuietButton, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

export function ExposedFolderNotice() {
  const { t } = useLocale();
  const { exposed_folder: path, sample } = useSession();
  const access = useRefreshingMutation<"set-folder-access">();
  if (!path || sample) return null;
  const choose = (ownerOnly: boolean) => access.mutate({ call: "set-folder-access", owner_only: ownerOnly });
  return (
    <Banner tone="late" title={t("exposed-folder.title")} id="exposed-folder">
      <Paragraph>{t("exposed-folder.why", { path })}</Paragraph>
      <ButtonRow>
        <SecondaryButton size="xs" loading={access.isPending} onClick={() => choose(true)}>
          {t("exposed-folder.restrict")}
        </SecondaryButton>
        <QuietButton onClick={() => choose(false)}>{t("exposed-folder.keep")}</QuietButton>
      </ButtonRow>
      <ErrorBanner error={access.error} />
    </Banner>
  );
}
