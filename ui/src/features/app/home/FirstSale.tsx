// A seller's first steps: order, invoice, lot and passport. Each starts from what the ones before it recorded.

import { Button } from "@mantine/core";
import { IconCircleCheck } from "@tabler/icons-react";
import type { OrderView } from "../../../api/generated";
import { useCall, useCallMutation, useSubject } from "../../../api/hooks";
import { Soft } from "../../../components/Blocks";
import { fromBase64 } from "../../../components/FileDrop";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { verificationUrl } from "../../../shared/files/heldFile";
import { openForm, openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";

const NEWEST_ROW = { text: "", chip: "all", sort: "at", descending: true, offset: 0, limit: 1 };

interface Step {
  name: string;
  label: string;
  isDone: boolean;
  /** Undefined until what the step needs is there. */
  start: (() => void) | undefined;
}

function useOwnSale(order: string | undefined): OrderView | undefined {
  const { party } = useSession();
  const view = useSubject(order).data?.view;
  return view?.type === "order" && "party" in view.seller && view.seller.party === party ? view : undefined;
}

/** A lot of the product that was sold, since the newest of all may be a material. Without a sale, any lot of ours. */
function useOwnLot(sale: OrderView | undefined): string | undefined {
  const { party } = useSession();
  const product = sale?.lines[0]?.product;
  const stock = useCall({ call: "stock-list", subject: product, with_spent: true }, { enabled: product !== undefined });
  const newest = useCall({ call: "list", table: "lots", ...NEWEST_ROW }, { enabled: product === undefined });
  const lots =
    product === undefined
      ? newest.data?.rows.map((row) => row.subject)
      : stock.data?.products[0]?.lots.map((one) => one.lot);
  return lots?.find((lot) => lot.startsWith(`lot:${party}:`));
}

function openLotForm(sale: OrderView | undefined): void {
  const line = sale?.lines[0];
  const body = line ? { product: line.product, quantity: line.ordered } : {};
  openPrefilled("supply-chain.lot-made", body, { back: routeUrl([]) });
}

/** `order` is the firm's only one, if it has any. */
export function FirstSale({ order, onFinished }: { order: string | undefined; onFinished(): void }) {
  const { t } = useLocale();
  const sale = useOwnSale(order);
  const lot = useOwnLot(sale);
  const isInvoiced = Boolean(sale?.invoices.length);
  const passport = useCallMutation<"passport-file">(({ name, content }) => {
    if (isInvoiced) onFinished();
    window.location.hash = verificationUrl(new File([fromBase64(content)], name));
  });
  const steps: Step[] = [
    {
      name: "order",
      label: t("home.new-order"),
      isDone: sale !== undefined,
      start: () => openForm("marketplace.order-entered"),
    },
    {
      name: "invoice",
      label: t("actions.marketplace.invoiced"),
      isDone: isInvoiced,
      start: sale && (() => openForm("marketplace.invoiced", sale.subject)),
    },
    {
      name: "lot",
      label: t("actions.supply-chain.lot-made"),
      isDone: lot !== undefined,
      start: () => openLotForm(sale),
    },
    {
      name: "passport",
      label: t("home.verify-passport"),
      isDone: false,
      start: lot ? () => passport.mutate({ call: "passport-file", subject: lot, serial: null }) : undefined,
    },
  ];
  const next = steps.find((step) => !step.isDone);
  return (
    <>
      <ol className="sr-first-sale">
        {steps.map((step, at) => (
          <li key={step.name}>
            {step.isDone ? (
              <strong>
                <IconCircleCheck size={18} role="img" aria-label={t("home.step-done")} />
                {step.label}
              </strong>
            ) : (
              <Button
                variant={step === next ? "filled" : "default"}
                disabled={!step.start || passport.isPending}
                onClick={step.start}
                data-testid={`begin-${step.name}`}
              >
                {at + 1}. {step.label}
              </Button>
            )}
            <Soft>{t(`home.begin-${step.name}`)}</Soft>
          </li>
        ))}
      </ol>
      <ErrorBanner error={passport.error} />
    </>
  );
}
