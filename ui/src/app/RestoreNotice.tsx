// Says what has come back from colleagues' computers since the main computer was restored from a backup.

import { useTranslation } from "react-i18next";
import { useRefreshingMutation } from "../api/hooks";
import { Banner, Paragraph, SecondaryButton } from "../components/Blocks";
import { ErrorBanner } from "../shared/CallStatus";
import { useSession } from "../shared/session";

export function RestoreNoticeBanner() {
  const { t } = useTranslation();
  const { restore_notice: notice, follows_main } = useSession();
  const close = useRefreshingMutation<"restore-notice-close">();
  if (!notice) return null;
  const lines = notice.returns.map((work) =>
    t(work.rejected ? "restored.returned-partly" : "restored.returned", {
      ...work,
      colleague: work.colleague || t("restored.unnamed"),
    }),
  );
  const isWhole = lines.length > 0 && notice.returns.every((work) => !work.rejected);
  return (
    <Banner tone={isWhole ? "signed" : "late"} title={t("restored.title")} id="restore-notice">
      {!lines.length && <Paragraph>{t(follows_main ? "restored.sending" : "restored.waiting")}</Paragraph>}
      {[...new Set(lines)].map((line) => (
        <Paragraph key={line}>{line}</Paragraph>
      ))}
      {lines.length > 0 && !follows_main && <Paragraph>{t("restored.check")}</Paragraph>}
      <SecondaryButton size="xs" onClick={() => close.mutate({ call: "restore-notice-close" })}>
        {t("common.close")}
      </SecondaryButton>
      <ErrorBanner error={close.error} />
    </Banner>
  );
}
