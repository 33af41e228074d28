// Says which goods of an order or invoice no shipment holds, and books their goods issue afterwards.

import { useState } from "react";
import type { GoodsIssue, Review } from "../../../api/generated";
import { useCall, useHasLoaded } from "../../../api/hooks";
import { call } from "../../../api/host";
import { ButtonRow, Hint, Link, PageFrame, PageHead, Section } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";
import { replaceRoute, routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { GoodsQuestion, goodsText } from "./GoodsQuestion";

/** `mayReturn` is for an invoice to a customer without a key, whose returns we book ourselves. */
export function GoodsIssueSection({ subject, mayReturn }: { subject: string; mayReturn?: boolean }) {
  const { t, f } = useLocale();
  const goods = useCall({ call: "unshipped-goods", subject }).data;
  if (!goods || (!goods.lines.length && !goods.shipments.length)) return null;
  const listed = f.list(goods.lines.map((line) => goodsText(f, line)));
  return (
    <Section title={t("kinds.sales.goods-issue")} id="goods-issue">
      {listed && <Hint>{t(goods.has_left ? "goods-issue.gone" : "goods-issue.in-stock", { goods: listed })}</Hint>}
      <ButtonRow>
        {goods.shipments.map((shipment) => (
          <Link key={shipment} href={subjectUrl(shipment)}>
            {`${t("types.shipment")} ${shortId(shipment)}`}
          </Link>
        ))}
        {listed && <Link href={routeUrl(["orders", "goods-issue"], { subject })}>{t("goods-issue.book")}</Link>}
        {mayReturn && goods.shipments.length > 0 && (
          <Link href={routeUrl(["orders", "return"], { order: subject })}>{t("sales.book-return")}</Link>
        )}
      </ButtonRow>
    </Section>
  );
}

export function GoodsIssuePage({ subject }: { subject: string }) {
  const { t } = useLocale();
  const query = useCall({ call: "unshipped-goods", subject }, { fresh: true });
  const hasLoaded = useHasLoaded(query);
  const [review, setReview] = useState<Review>();
  const after = ["subject", subject];
  const onAnswer = async (goods: GoodsIssue) => setReview(await call({ call: "goods-issue-review", subject, goods }));
  if (review) {
    return (
      <PageFrame layout="narrow">
        <ReviewScreen
          {...{ review, after }}
          names={{}}
          kind="sales.goods-issue"
          draft={null}
          onBack={() => setReview(undefined)}
        />
      </PageFrame>
    );
  }
  if (!hasLoaded || !query.data) return <QueryStatus query={query} />;
  return (
    <PageFrame layout="narrow">
      <PageHead title={joinParts(t("kinds.sales.goods-issue"), shortId(subject))} />
      {query.data.lines.length > 0 ? (
        <WhenUnlocked>
          <GoodsQuestion goods={query.data} onAnswer={onAnswer} onClose={() => replaceRoute(after)} />
        </WhenUnlocked>
      ) : (
        <Hint>
          {t("errors.goods-issue.nothing")} <Link href={subjectUrl(subject)}>{shortId(subject)}</Link>
        </Hint>
      )}
    </PageFrame>
  );
}
