// Warning banners for a scanned code.

import { useTranslation } from "react-i18next";
import type { SearchResults, UnknownGoods } from "../api/generated";
import { Banner } from "../components/Blocks";
import { RecallBanners } from "./Recalls";

/** The message key for an unknown lot or serial number. */
const unknownGoodsKey = (goods: UnknownGoods) =>
  goods.type === "lot" ? "errors.unknown-lot" : "errors.unknown-serial";

/** The warnings shown first for a scanned code: its recalls, and an unknown lot or serial number. */
export function ScanWarnings(props: { found: Pick<SearchResults, "recalls" | "unknown"> | undefined }) {
  const { t } = useTranslation();
  const { recalls = [], unknown } = props.found ?? {};
  return (
    <>
      <RecallBanners own={recalls} inherited={[]} names={{}} />
      {unknown && (
        <Banner
          tone="refused"
          id="unknown-goods"
          title={t(unknownGoodsKey(unknown), { value: unknown.number, product: unknown.product })}
        />
      )}
    </>
  );
}
