// A step indicator for an order: which stages are done, current and still to come.

import { VisuallyHidden } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import type { OrderView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { usePurchaseBook } from "../payables/Purchase";

type StepStatus = "done" | "now" | "ahead";

/** Each step with its status. The first unfinished step is the current one. */
function orderSteps(
  view: OrderView,
  isDelivered: boolean,
  isPaid: boolean,
  hasGoodsToShip: boolean,
): Array<[string, StepStatus]> {
  const { stage, shipments } = view;
  const isAgreed = stage === "agreed";
  const isQuotation = stage === "enquired" || stage === "quoted";
  const done: Array<[string, boolean]> = [
    ...(isQuotation ? [["quoted", stage === "quoted"] as [string, boolean]] : []),
    ["ordered", isAgreed || stage === "ordered"],
    ["agreed", isAgreed],
    ["sent", isAgreed && (view.complete || (!hasGoodsToShip && shipments.some((one) => one.arrived)))],
    // A customer without a key signs no receipt.
    ...(isDelivered ? [] : [["received", isAgreed && view.complete] as [string, boolean]]),
    ["paid", isAgreed && isPaid],
  ];
  const currentIndex = done.findIndex(([, isDone]) => !isDone);
  return done.map(([name, isDone], n) => [name, isDone ? "done" : n === currentIndex ? "now" : "ahead"]);
}

export function OrderStepper({ view, isDelivered }: { view: OrderView; isDelivered: boolean }) {
  const { t } = useTranslation();
  const { stage } = view;
  const { settlement } = usePurchaseBook(view);
  // A computer that reads no amounts goes by the ledger.
  const invoices = view.invoices.filter((invoice) => !invoice.void);
  const isPaid = settlement?.is_paid ?? (invoices.length > 0 && invoices.every((one) => one.standing === "settled"));
  const figures = useCall({ call: "list-figures", table: "orders", subjects: [view.subject] }).data?.[0];
  const hasGoodsToShip = !isDelivered && !figures?.is_purchase && Boolean(figures?.outstanding?.length);
  if (stage === "declined" || stage === "cancelled" || view.closed) return null;
  return (
    <ol className="sr-steps" aria-label={t("orders.steps")} data-testid="order-steps">
      {orderSteps(view, isDelivered, isPaid, hasGoodsToShip).map(([name, status]) => (
        <li key={name} className={`sr-step-${status}`} aria-current={status === "now" ? "step" : undefined}>
          <i aria-hidden="true">{status === "done" && <IconCheck size={12} stroke={3} />}</i>
          <span>{t(`orders.step.${name}`)}</span>
          <VisuallyHidden>{t(`orders.standing.${status}`)}</VisuallyHidden>
        </li>
      ))}
    </ol>
  );
}
