// Repeats, cancels, closes and reopens orders: the buttons, and the review to which they lead.

import { useMutation } from "@tanstack/react-query";
import { useEffect } from "react";
import { useTranslation } from "react-i18next";
import type { OrderStep, OrderView, UserError } from "../../../api/generated";
import { call } from "../../../api/host";
import { Action } from "../../../components/ActionBar";
import { Hint, PageFrame, PageHead, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../shared/form/open";
import { idOf, joinParts } from "../../../shared/format/format";
import { navigate, replaceRoute } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { useReviewWithGoods } from "./GoodsQuestion";
import { lacksRejectedGoods } from "./Lines";
import { hasKeylessSide } from "./OrderChange";

/** The prefill with which the order form repeats the order that it is opened about. */
export const REPEAT = { repeat: true };

export const openStep = (step: OrderStep, orders: string[]): void =>
  navigate(["orders", "step"], { step, orders: orders.join(" ") });

function stepOf(view: OrderView): OrderStep | false {
  const isKeyless = hasKeylessSide(view);
  if (view.stage === "cancelled") return !view.void && !view.contract && "reopen";
  if (view.stage === "declined") return isKeyless && "reopen";
  if (view.closed) return "reopen";
  const mayClose = isKeyless || view.lines.some((line) => line.received.value > 0);
  return view.stage === "agreed" && (!view.complete || lacksRejectedGoods(view)) && mayClose && "close";
}

export function OrderSteps({ view, isDelivered }: { view: OrderView; isDelivered?: boolean }) {
  const { t } = useTranslation();
  const { party, locked } = useSession();
  if (locked || ![view.buyer, view.seller].some((side) => idOf(side) === party)) return null;
  const sale = ["quoted", "declined"].includes(view.stage)
    ? "marketplace.quotation-issued"
    : "marketplace.order-entered";
  const kind = idOf(view.seller) === party ? sale : "marketplace.ordered";
  const step = !isDelivered && stepOf(view);
  return (
    <>
      {view.stage !== "enquired" && (
        <Action
          onClick={() => openPrefilled(kind, REPEAT, { about: view.subject })}
          isPinned={isDelivered}
          data-testid="order-repeat"
        >
          {t("sales.repeat")}
        </Action>
      )}
      {step && (
        <Action onClick={() => openStep(step, [view.subject])} data-testid={`order-${step}`}>
          {t(`sales.step.${step}`)}
        </Action>
      )}
    </>
  );
}

export function OrderStepPage({ step, orders }: { step: OrderStep; orders: string }) {
  const { t } = useTranslation();
  const after = orders.includes(" ") ? ["orders"] : ["subject", orders];
  const onBack = () => replaceRoute(after);
  const { review, ask, dialog } = useReviewWithGoods(onBack);
  const { mutate, error } = useMutation<void, UserError, { step: OrderStep; orders: string[] }>({
    mutationFn: (request) => ask((goods) => call({ call: "order-step-review", ...request, goods })),
  });
  useEffect(() => mutate({ step, orders: orders.split(" ") }), [mutate, step, orders]);
  const summary = <Hint>{t(step === "close" ? "sales.reopenable" : "sales.step-recorded")}</Hint>;
  return (
    <PageFrame layout="narrow">
      {review && (
        <ReviewScreen {...{ review, after, onBack, summary }} names={{}} kind={`sales.${step}`} draft={null} />
      )}
      {dialog}
      {!review && !error && <LoadingSkeleton />}
      {error && (
        <>
          <PageHead title={joinParts(t(`kinds.sales.${step}`), error.values.order)} />
          <ErrorBanner error={error} />
          <SecondaryButton onClick={onBack}>{t("correct.back")}</SecondaryButton>
        </>
      )}
    </PageFrame>
  );
}
