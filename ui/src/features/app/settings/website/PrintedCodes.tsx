// The labels and slips that were printed while their pages were not online, and how to upload these by hand.

import { useCall, useCallMutation, useRefreshingMutation } from "../../../../api/hooks";
import { Banner, ButtonRow, Hint, Link, PlainList, SecondaryButton, Warning } from "../../../../components/Blocks";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../../shared/format/format";
import { routeUrl, subjectUrl } from "../../../../shared/navigation/route";
import { CheckUpload } from "../../../goods/website/CheckUpload";

const MAX_LISTED = 10;

export function PrintedCodes({ printedUrl }: { printedUrl: string }) {
  const { t, f } = useLocale();
  const { data: printed, error } = useCall({ call: "printed-codes" }, { fresh: true });
  const dismiss = useRefreshingMutation<"printed-codes-dismiss">();
  const serve = useRefreshingMutation<"parcels-site-save">();
  const probe = useCallMutation<"website-check">(([page]) => {
    if (page?.state === "online") serve.mutate({ call: "parcels-site-save", base_url: printedUrl, is_served: true });
  });
  if (!printed) return <ErrorBanner error={error} />;
  const { labels, slips } = printed;
  const subjects = [...labels.map(({ subject }) => subject), ...slips];
  return (
    <>
      {subjects.length > 0 && (
        <Banner tone="late" title={t("website.ui.printed", { url: printedUrl })} id="printed-codes">
          <div className="sr-stack">
            <PlainList>
              {slips.length > 0 && (
                <li>
                  <Link href={routeUrl(["parcels"], { pages: "1" })}>
                    {f.pair(t("parcel-papers.slips"), f.number(slips.length))}
                  </Link>
                </li>
              )}
              {labels.slice(0, MAX_LISTED).map(({ subject, number, name }) => (
                <li key={subject}>
                  <Link href={subjectUrl(subject)}>{f.pair(t("labels.title"), joinParts(number, f.local(name)))}</Link>
                </li>
              ))}
              {labels.length > MAX_LISTED && <li>… ({f.number(labels.length)})</li>}
            </PlainList>
            <Hint>{t("website.ui.printed-why")}</Hint>
            <ButtonRow>
              <SecondaryButton
                loading={probe.isPending}
                onClick={() => probe.mutate({ call: "website-check", subjects: subjects.slice(0, 1) })}
              >
                {t("website.ui.we-serve")}
              </SecondaryButton>
              <SecondaryButton onClick={() => dismiss.mutate({ call: "printed-codes-dismiss" })}>
                {t("website.ui.dismiss")}
              </SecondaryButton>
            </ButtonRow>
            {probe.data?.some(({ state }) => state !== "online") && (
              <Warning>{t("website.ui.no-server", { url: printedUrl })}</Warning>
            )}
            <ErrorBanner error={probe.error ?? serve.error ?? dismiss.error} />
          </div>
        </Banner>
      )}
      <CheckUpload subjects={subjects} withWritten />
    </>
  );
}
