// How many passports and parcel pages show a recall, and how to update the others.

import { useState } from "react";
import { useCall } from "../../api/hooks";
import { Banner, Hint, SecondaryButton } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../shared/format/format";
import { Dialog } from "../../shared/inputs/controls";
import { routeUrl } from "../../shared/navigation/route";
import { WhenUnlocked } from "../../shared/session/Unlock";
import { CheckUpload } from "../goods/website/CheckUpload";
import { PublishPassport } from "../goods/website/PublishPassport";
import { UploadObstacles } from "../goods/website/Uploads";
import { UPLOAD_POLL_MS, useWebsite } from "../goods/website/useWebsite";

export function PagesWithRecall({ id }: { id: string }) {
  const { t, f } = useLocale();
  const { website, isConnected, isServed, printedUrl } = useWebsite();
  const { data: pages, error } = useCall(
    { call: "website-recall", id },
    { enabled: printedUrl !== null, fresh: true, pollMs: isConnected ? UPLOAD_POLL_MS : undefined },
  );
  if (isServed) return null;
  if (error || !website || !pages) return <ErrorBanner error={error} />;
  const total = pages.passports + pages.parcel_lots;
  if (total === 0) return null;
  const isComplete = pages.passports_online + pages.parcel_lots_online === total;
  const share = (key: string, online: number, all: number) =>
    all > 0 && t(key, { online: f.number(online), total: f.number(all) });
  const title = joinParts(
    share("website.ui.recall-passports", pages.passports_online, pages.passports),
    share("website.ui.recall-parcels", pages.parcel_lots_online, pages.parcel_lots),
  );
  return (
    <Banner tone={isComplete ? "agreed" : "late"} title={title} id="recall-pages">
      {!isComplete && (
        <div className="sr-stack">
          <Hint>{t(isConnected ? "website.ui.automatic" : "website.ui.recall-manual")}</Hint>
          {isConnected ? <UploadObstacles website={website} /> : <CheckUpload withWritten />}
        </div>
      )}
    </Banner>
  );
}

/** Pages that are uploaded by hand say "no recall" until they are replaced. */
export function OutdatedPassports() {
  const { t } = useLocale();
  const urgent = useCall({ call: "home", limit: 1 }).data?.now;
  const entry = urgent?.find((one) => one.code === "passport-recall");
  const [subject, setSubject] = useState<string | null>(null);
  const first = entry?.row?.subject;
  return (
    <>
      {first && (
        <Banner tone="late" title={t("passport.outdated.recall")}>
          <WhenUnlocked>
            <SecondaryButton onClick={() => setSubject(first)} data-testid="recall-update-site">
              {t("passport.update-open")}
            </SecondaryButton>
          </WhenUnlocked>
        </Banner>
      )}
      {urgent?.some((one) => one.code === "parcel-pages-recall") && (
        <Banner tone="late" title={t("home.entries.parcel-pages-recall")}>
          <a href={routeUrl(["parcels"], { pages: "1" })}>{t("parcel-page.site-open")}</a>
        </Banner>
      )}
      <Dialog opened={subject !== null} onClose={() => setSubject(null)} title={t("passport.publish-title")} size="lg">
        {subject && <PublishPassport subject={subject} />}
      </Dialog>
    </>
  );
}
