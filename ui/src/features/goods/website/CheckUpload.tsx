// Reads pages that were uploaded by hand from their public address, and says how many are there.

import { useMutation, useQueryClient } from "@tanstack/react-query";
import type { WebsitePage } from "../../../api/generated";
import { call } from "../../../api/host";
import { ButtonRow, Link, Paragraph, SecondaryButton, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useRoute } from "../../../shared/navigation/route";
import { WEBSITE_URL } from "./useWebsite";

interface CheckedPages {
  subjects?: string[];
  /** Also all pages that were written here and not read back since. */
  withWritten?: boolean;
}

async function check({ subjects = [], withWritten }: CheckedPages): Promise<WebsitePage[]> {
  const written = withWritten ? await call({ call: "website-check" }) : [];
  const done = new Set(written.map(({ subject }) => subject));
  const others = await call({ call: "website-check", subjects: subjects.filter((one) => !done.has(one)) });
  return [...written, ...others];
}

export function CheckUpload(props: CheckedPages) {
  const client = useQueryClient();
  const { t, f } = useLocale();
  const isInSettings = ["website", "settings"].includes(useRoute().parts[0] ?? "");
  const {
    mutate,
    data: pages,
    error,
    isPending,
  } = useMutation({ mutationFn: check, onSettled: () => client.invalidateQueries() });
  const total = pages?.length ?? 0;
  const online = pages?.filter(({ state }) => state === "online").length ?? 0;
  const counts = { online: f.number(online), total: f.number(total) };
  return (
    <>
      <ButtonRow>
        <SecondaryButton loading={isPending} onClick={() => mutate(props)} data-testid="website-check">
          {t("website.ui.check")}
        </SecondaryButton>
        {!isInSettings && <Link href={WEBSITE_URL}>{t("website.ui.connect-offer")}</Link>}
      </ButtonRow>
      {pages && (
        <Paragraph role="status" data-testid="website-checked">
          {total > 0 ? t("website.ui.checked", counts) : t("website.ui.nothing-to-check")}
        </Paragraph>
      )}
      {online < total && <Warning>{t("website.ui.check-failed")}</Warning>}
      <ErrorBanner error={error} />
    </>
  );
}
