// The goods receipts on a purchase's page, and the page that voids one which the order has not counted.

import { useEffect } from "react";
import type { Detail, GoodsReceiptDraft } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, PageFrame, SecondaryButton, Section, Warning } from "../../../components/Blocks";
import { ErrorBanner, QueryError } from "../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../shared/form/open";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";
import { navigate, replaceRoute } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { ReceivedLots } from "./ReceivedLots";
import { RECEIPT_KIND } from "./values";

export function Differences({ receipt }: { receipt: GoodsReceiptDraft }) {
  const { t, f } = useLocale();
  return receipt.differences.map(({ article, accepted, booked }) => (
    <Warning key={article}>
      {t("goods-receipt.differs", { article, accepted: f.quantity(accepted), booked: f.quantity(booked) })}
    </Warning>
  ));
}

function editLabel({ differences, status }: GoodsReceiptDraft): string {
  if (differences.length > 0) return "goods-receipt.settle";
  return status === "to-complete" ? "goods-receipt.complete" : "correct.action";
}

function Receipt({ detail, receipt }: { detail: Detail; receipt: GoodsReceiptDraft }) {
  const { t, f } = useLocale();
  const order = detail.row.subject;
  const shipment = receipt.shipment ?? "";
  const keep = useRefreshingMutation<"goods-receipt-keep-stock">();
  const takeBack = () => {
    if (receipt.record) navigate(["correct", receipt.record], { void: "1", back: window.location.hash });
    else navigate(["orders", "void-receipt"], { order, shipment });
  };
  const title = joinParts(t(`kinds.${RECEIPT_KIND}`), f.date(receipt.day), shortId(shipment));
  return (
    <Section title={title} id={`goods-receipt-${shortId(shipment)}`}>
      {receipt.status !== "booked" && <Warning>{t(`goods-receipt.status.${receipt.status}`)}</Warning>}
      <Differences receipt={receipt} />
      <ReceivedLots detail={detail} rows={receipt.lines} />
      {receipt.note && <Hint>{receipt.note}</Hint>}
      <ErrorBanner error={keep.error} />
      <WhenUnlocked>
        <ButtonRow>
          <SecondaryButton
            onClick={() => openPrefilled(RECEIPT_KIND, { shipment }, { about: order })}
            data-testid="correct-receipt"
          >
            {t(editLabel(receipt))}
          </SecondaryButton>
          {receipt.differences.length > 0 && (
            <SecondaryButton
              loading={keep.isPending}
              onClick={() => keep.mutate({ call: "goods-receipt-keep-stock", order, shipment })}
            >
              {t("goods-receipt.keep-stock")}
            </SecondaryButton>
          )}
          <SecondaryButton onClick={takeBack} data-testid="void-receipt">
            {t("goods-receipt.void")}
          </SecondaryButton>
        </ButtonRow>
      </WhenUnlocked>
    </Section>
  );
}

export function PurchaseReceipts({ detail }: { detail: Detail }) {
  const asked = useCall({ call: "goods-receipts", order: detail.row.subject });
  if (!asked.data) return <QueryError query={asked} />;
  return asked.data.map((receipt) => <Receipt key={receipt.shipment} detail={detail} receipt={receipt} />);
}

export function VoidReceiptPage({ order, shipment }: { order: string; shipment: string }) {
  const { t } = useLocale();
  const { mutate, data: review, error } = useCallMutation<"review-goods-receipt-void">();
  useEffect(() => mutate({ call: "review-goods-receipt-void", order, shipment }), [mutate, order, shipment]);
  const after = ["subject", order];
  const onBack = () => replaceRoute(after);
  const summary = <Hint>{joinParts(t("goods-receipt.void"), shortId(shipment))}</Hint>;
  return (
    <PageFrame layout="narrow">
      {review && (
        <ReviewScreen {...{ review, after, onBack, summary }} names={{}} kind="marketplace.voided" draft={null} />
      )}
      <ErrorBanner error={error} />
      {error && <SecondaryButton onClick={onBack}>{t("common.back")}</SecondaryButton>}
    </PageFrame>
  );
}
