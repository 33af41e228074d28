// Says that goods have left with their lot unknown, and leads to the two ways to deduct them.

import type { Review } from "../../../api/generated";
import { Banner, Link } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { unknownLotWarnings } from "../../../shared/signing/signing";

export function UnknownLotLinks({ product }: { product: string }) {
  const { t } = useLocale();
  return (
    <>
      <Link href={routeUrl(["parcels", "lots"], { product })}>{t("unknown-lots.open")}</Link>
      {" · "}
      <Link href={subjectUrl(product)}>{t("unknown-lots.count")}</Link>
    </>
  );
}

/** It has no links, since leaving the review would drop what was entered. */
export function UnknownLotWarnings({ review }: { review: Review }) {
  const { t } = useLocale();
  return unknownLotWarnings(review).map(({ values }, at) => (
    <Banner key={at} tone="late" title={t("consequences.stock-lot-unknown", { ...values })} id="review-lot-unknown" />
  ));
}
