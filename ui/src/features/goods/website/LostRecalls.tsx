// Names the recalls that the website shows and the ledger lacks, and offers each for entering again.

import { Button } from "@mantine/core";
import type { LostRecall, PassportSite } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, Paragraph, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { WhenUnlocked } from "../../../shared/session/Unlock";

function LostRecallBanner({ recall }: { recall: LostRecall }) {
  const { t, f } = useLocale();
  const { about, numbers, since, terms } = recall;
  return (
    <Banner tone="refused" title={t("website.ui.lost-recall", { numbers: f.list(numbers) })} id="lost-recall">
      <Paragraph>{terms ? f.local(terms.reason) : t("website.ui.lost-recall-input")}</Paragraph>
      <Paragraph>{t("website.ui.lost-recall-why", { since: f.time(since) })}</Paragraph>
      <WhenUnlocked>
        <Button
          size="xs"
          onClick={() => openPrefilled("supply-chain.recalled", { about, ...terms })}
          data-testid="lost-recall-enter"
        >
          {t("website.ui.lost-recall-enter")}
        </Button>
      </WhenUnlocked>
    </Banner>
  );
}

export function LostRecalls() {
  const { data = [], error } = useCall({ call: "website-lost-recalls" }, { fresh: true });
  return (
    <>
      <ErrorBanner error={error} />
      {data.map((recall) => (
        <LostRecallBanner key={recall.record ?? `${recall.about} ${recall.since}`} recall={recall} />
      ))}
    </>
  );
}

/** Asks the website, since no folder on this computer shows its pages. */
export function ReadWebsite() {
  const { t } = useLocale();
  const read = useRefreshingMutation<"website-read-recalls">();
  return (
    <div>
      <Button
        size="compact-sm"
        variant="default"
        loading={read.isPending}
        onClick={() => read.mutate({ call: "website-read-recalls" })}
        data-testid="website-read-recalls"
      >
        {t("website.ui.read-recalls")}
      </Button>
      <ErrorBanner error={read.error} />
    </div>
  );
}

/** What was left out of files for a manual upload, or could not be checked. */
export function KeptPages({ site }: { site: Pick<PassportSite, "kept" | "is_unchecked"> }) {
  const { t, f } = useLocale();
  return (
    <>
      {site.kept && <Warning>{t("website.ui.kept", { numbers: f.list(site.kept) })}</Warning>}
      {site.is_unchecked && <Warning>{t("website.ui.unchecked")}</Warning>}
    </>
  );
}
