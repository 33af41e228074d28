// Says which backups a replaced passphrase or recovery kit still opens, and what to do about them.

import { List } from "@mantine/core";
import { useCall, useRefreshingMutation } from "../../api/hooks";
import { Banner, Mono, Paragraph, SecondaryButton } from "../../components/Blocks";
import { ErrorBanner } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { useSession } from "../session/session";

export function KeyChangeNotice() {
  const { t, f } = useLocale();
  const { sample } = useSession();
  const { data } = useCall({ call: "daily-backup" }, { enabled: !sample });
  const close = useRefreshingMutation<"key-change-close">();
  if (!data?.key_change) return null;
  const { time, earlier, earlier_count } = data.key_change;
  return (
    <Banner tone="late" title={t("key-change.title")} id="key-change">
      <Paragraph>{t("key-change.earlier", { time: f.time(time) })}</Paragraph>
      {earlier_count > 0 && <Paragraph>{t("key-change.found", { total: f.number(earlier_count) })}</Paragraph>}
      <List size="sm">
        {earlier.map((path) => (
          <List.Item key={path}>
            <Mono>{path}</Mono>
          </List.Item>
        ))}
      </List>
      <Paragraph>{t("key-change.what-to-do")}</Paragraph>
      <Paragraph>{t(data.is_due ? "key-change.not-backed-up" : "key-change.backed-up")}</Paragraph>
      <SecondaryButton
        size="xs"
        loading={close.isPending}
        onClick={() => close.mutate({ call: "key-change-close" })}
        data-testid="key-change-close"
      >
        {t("key-change.close")}
      </SecondaryButton>
      <ErrorBanner error={close.error} />
    </Banner>
  );
}
