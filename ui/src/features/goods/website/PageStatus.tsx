// Says whether the pages of goods or parcels are online and current.

import type { WebsitePage } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, Paragraph, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { CheckUpload } from "./CheckUpload";
import { UploadObstacles } from "./Uploads";
import { UPLOAD_POLL_MS, useWebsite } from "./useWebsite";

const isOnline = ({ state }: WebsitePage) => state === "online";
const isSettled = (page: WebsitePage) => isOnline(page) || page.state === "not-published";

export function usePages(subjects: string[]) {
  const { isConnected, printedUrl } = useWebsite();
  return useCall(
    { call: "website-pages", subjects },
    {
      enabled: isConnected || printedUrl !== null,
      fresh: true,
      pollMs: isConnected ? UPLOAD_POLL_MS : undefined,
      pollUntil: (pages) => pages.every(isSettled),
    },
  );
}

/** `subjects` are our products, lots, items or consumers' orders. An erased or cancelled order's page `mayBeAbsent`. */
export function PageStatus({ subjects, mayBeAbsent }: { subjects: string[]; mayBeAbsent?: boolean }) {
  const { t, f } = useLocale();
  const { website, isConnected, isServed } = useWebsite();
  const { data: pages, error } = usePages(subjects);
  if (isServed) return <Hint>{t("website.ui.served")}</Hint>;
  if (error || !website || !pages?.[0]) return <ErrorBanner error={error} />;
  if (mayBeAbsent && isConnected && pages[0].state === "not-published") return null;
  const missing = pages.filter((page) => !isOnline(page));
  const counts = { missing: f.number(missing.length), total: f.number(pages.length) };
  const summary = t(missing.length > 0 ? "website.ui.some-missing" : "website.ui.all-online", counts);
  const areParcels = pages[0].subject.startsWith("order:");
  const Sentence = missing.length > 0 ? Warning : Paragraph;
  return (
    <div className="sr-stack" data-testid="page-status">
      <Sentence role="status">{pages.length === 1 ? t(`website.ui.state.${pages[0].state}`) : summary}</Sentence>
      {isConnected && !pages.every(isSettled) && (
        <>
          <Hint>{t(areParcels ? "website.ui.automatic-parcels" : "website.ui.automatic")}</Hint>
          <UploadObstacles website={website} />
        </>
      )}
      {!isConnected && missing.length > 0 && <CheckUpload subjects={missing.map(({ subject }) => subject)} />}
    </div>
  );
}
