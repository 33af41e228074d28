// The warnings of all features about a review, the gravest first.

import type { Review } from "../../../api/generated";
import { Banner } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import type { ReviewWarningsProps } from "../../../shared/navigation/parts";
import { isAboutGoods, reviewConcerns } from "../../../shared/signing/concernWarnings";
import {
  awaitedShipments,
  containerWarnings,
  enclosureWarnings,
  isInvoiceDifference,
  lotWarnings,
  recallWarnings,
  saleWarnings,
  sanctionsWarnings,
} from "../../../shared/signing/signing";
import { SanctionsWarnings } from "../../customs/sanctions/SanctionsHits";
import { ConcernList } from "../../goods/concerns/Concerns";
import { UnknownLotWarnings } from "../../goods/supply-chain/UnknownLotWarnings";
import { InvoiceDifferences } from "../../trade/payables/InvoiceMatch";

function LotWarnings({ review }: { review: Review }) {
  const { t, f } = useLocale();
  return lotWarnings(review).map(({ code, values }, n) => {
    const title = t(code.replace("consequence.", "consequences."), {
      lot: values.lot,
      date: values.date && f.date(values.date),
    });
    return <Banner key={n} tone="late" title={title} id="review-expired" />;
  });
}

export function ReviewWarnings({ review, isInSummary }: ReviewWarningsProps) {
  const { t, f } = useLocale();
  return (
    <>
      <SanctionsWarnings effects={sanctionsWarnings(review)} />
      {isAboutGoods(review) && <ConcernList concerns={reviewConcerns(review)} except={isInSummary} />}
      {recallWarnings(review).map((effect, n) => (
        <Banner
          key={n}
          tone="refused"
          title={t(effect.code.replace("consequence.", "consequences."), f.values(effect))}
        />
      ))}
      {awaitedShipments(review).map((number) => (
        <Banner key={number} tone="late" title={t("consequences.stock-under-way", { number })} id="review-under-way">
          {t("stock.under-way-advice")}
        </Banner>
      ))}
      {[...containerWarnings(review), ...saleWarnings(review), ...enclosureWarnings(review)].map((effect, n) => (
        <Banner key={n} tone="late" title={t(effect.code.replace("consequence.", "consequences."), f.values(effect))} />
      ))}
      <InvoiceDifferences effects={review.records.flatMap((one) => one.consequences).filter(isInvoiceDifference)} />
      <LotWarnings review={review} />
      <UnknownLotWarnings review={review} />
    </>
  );
}
