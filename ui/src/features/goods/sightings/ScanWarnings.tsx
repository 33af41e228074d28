// Warning banners for a scanned code.

import { useTranslation } from "react-i18next";
import type { SearchResults, UnknownGoods } from "../../../api/generated";
import { Banner } from "../../../components/Blocks";
import { RecallBanners, RecallUnknown } from "../concerns/Recalls";
import { LabelBanner } from "./LabelAnswer";

/** The message key for an unknown lot or serial number. */
const unknownGoodsKey = (goods: UnknownGoods) =>
  goods.type === "lot" ? "errors.unknown-lot" : "errors.unknown-serial";

/** The warnings shown first for a scanned code: what its label is, its recalls, and an unknown lot or serial number. */
export function ScanWarnings(props: {
  found: Pick<SearchResults, "recalls" | "unknown" | "exact" | "rows" | "label"> | undefined;
  /** Whether the page shows the answer to the label itself. */
  hasAnswer?: boolean;
}) {
  const { t } = useTranslation();
  const { recalls = [], unknown, exact, rows, label } = props.found ?? {};
  return (
    <>
      {label && !props.hasAnswer && <LabelBanner label={label} />}
      <RecallBanners own={recalls} inherited={[]} names={{}} />
      {rows?.some((row) => row.subject === exact && row.recall_unknown) && <RecallUnknown />}
      {unknown && !label && (
        <Banner
          tone="refused"
          id="unknown-goods"
          title={t(unknownGoodsKey(unknown), { value: unknown.number, product: unknown.product })}
        />
      )}
    </>
  );
}
