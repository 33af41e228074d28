// Warning banners for a scanned code.

import { useTranslation } from "react-i18next";
import type { SearchResults, UnknownGoods } from "../api/generated";
import { Banner } from "../components/Blocks";
import { RecallBanners, RecallUnknown } from "./Recalls";

/** The message key for an unknown lot or serial number. */
const unknownGoodsKey = (goods: UnknownGoods) =>
  goods.type === "lot" ? "errors.unknown-lot" : "errors.unknown-serial";

/** The warnings shown first for a scanned code: its recalls, and an unknown lot or serial number. */
export function ScanWarnings(props: {
  found: Pick<SearchResults, "recalls" | "unknown" | "exact" | "rows"> | undefined;
}) {
  const { t } = useTranslation();
  const { recalls = [], unknown, exact, rows } = props.found ?? {};
  return (
    <>
      <RecallBanners own={recalls} inherited={[]} names={{}} />
      {rows?.some((row) => row.subject === exact && row.recall_unknown) && <RecallUnknown />}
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
