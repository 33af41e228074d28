// Says, before packing slips are printed, whether their QR codes will open a page.

import { ButtonRow, Hint, Link } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { PageStatus, usePages } from "../../goods/website/PageStatus";
import { useWebsite, WEBSITE_URL } from "../../goods/website/useWebsite";
import { SiteButton } from "../page/Site";

export function SlipPages({ orders }: { orders: string[] }) {
  const { t } = useLocale();
  const { isConnected, isServed, printedUrl } = useWebsite();
  const isAllOnline = usePages(orders).data?.every(({ state }) => state === "online");
  return (
    <>
      <PageStatus subjects={orders} />
      {!isConnected && !isServed && !isAllOnline && (
        <>
          <Hint>{t("website.ui.slips-why")}</Hint>
          <ButtonRow>
            <SiteButton isLinked={false} />
            {!printedUrl && <Link href={WEBSITE_URL}>{t("website.ui.connect-offer")}</Link>}
          </ButtonRow>
        </>
      )}
    </>
  );
}
