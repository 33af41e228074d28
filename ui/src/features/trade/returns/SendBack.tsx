// The form that sends purchased goods back to their supplier, or scraps the rejected ones.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Detail, PurchasedStock, Quantity } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { ButtonRow, Hint, PageFrame, PageHead, SecondaryButton, Warning } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { DateField } from "../../../shared/form/DateField";
import { dayOrText } from "../../../shared/form/dates";
import { ambiguousNumberError, decimalToInput, parseAmount } from "../../../shared/form/numbers";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";
import { replaceRoute } from "../../../shared/navigation/route";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { SubjectLoader } from "../../../shared/subject/SubjectLoader";

type Part = "rejected" | "accepted";
/** What the user has typed, by `keyOf`. */
type Typed = Record<string, string>;

/** The supplier's delivery, or a customer's return. */
const shipmentOf = (stock: PurchasedStock) => stock.received_in ?? stock.delivery;
const keyOf = (stock: PurchasedStock, part: Part) => `${shipmentOf(stock)} ${stock.lot} ${part}`;

function textOf(typed: Typed, stock: PurchasedStock, part: Part): string {
  const isProposed = part === "rejected" && !stock.awaits_delivery;
  return typed[keyOf(stock, part)] ?? (isProposed ? decimalToInput(stock.rejected.value, stock.rejected.scale) : "");
}

/** Null if the text is no number. */
function quantityOf(typed: Typed, stock: PurchasedStock, part: Part): Quantity | null {
  const amount = parseAmount(textOf(typed, stock, part).trim() || "0", stock[part].unit);
  return amount && amount !== "ambiguous" ? { ...stock[part], ...amount } : null;
}

function PartInput(props: { stock: PurchasedStock; part: Part; typed: Typed; set(typed: Typed): void }) {
  const { t, f } = useLocale();
  const { stock, part, typed } = props;
  if (stock[part].value === 0 && !(part === "accepted" && stock.counted_short)) return null;
  const text = textOf(typed, stock, part);
  const error =
    parseAmount(text, stock[part].unit) === "ambiguous"
      ? t("errors.ambiguous-number", ambiguousNumberError(text).values)
      : !quantityOf(typed, stock, part) && t("errors.not-a-number");
  const name = shipmentOf(stock) === stock.delivery ? part : "returned";
  const held = t(`send-back.${name}`, { quantity: f.quantity(stock[part]) });
  return (
    <TextInput
      inputMode="decimal"
      label={joinParts(stock.article, `${t("types.lot")} ${stock.number}`, shortId(shipmentOf(stock)), held)}
      disabled={stock.awaits_delivery}
      value={text}
      error={error}
      onChange={(event) => props.set({ ...typed, [keyOf(stock, part)]: event.currentTarget.value })}
      data-testid={`send-back-${name}-${stock.number}`}
    />
  );
}

function SendBackForm({ detail, isScrap }: { detail: Detail; isScrap: boolean }) {
  const { t, f } = useLocale();
  const order = detail.row.subject;
  const asked = useCall({ call: "supplier-returnable", order });
  const [typed, setTyped] = useState<Typed>({});
  const [day, setDay] = useState("");
  const call = isScrap ? "review-rejected-scrap" : "review-supplier-return";
  const { mutate, reset, data: review, error, isPending } = useCallMutation<typeof call>();
  const after = ["subject", order];
  const kind = isScrap ? "supply-chain.adjusted" : "sales.return";
  if (review) return <ReviewScreen {...{ review, after, kind }} names={detail.names} draft={null} onBack={reset} />;
  if (!asked.isSuccess) return <QueryStatus query={asked} />;
  const stocks = asked.data.goods;
  const parsed = stocks.flatMap((stock) => {
    const rejected = quantityOf(typed, stock, "rejected");
    const accepted = quantityOf(typed, stock, "accepted");
    return rejected && accepted ? [{ lot: stock.lot, received_in: stock.received_in, rejected, accepted }] : [];
  });
  const goods = parsed.filter(({ rejected, accepted }) => rejected.value !== 0 || accepted.value !== 0);
  const awaited = new Set(stocks.filter((stock) => stock.awaits_delivery).map((stock) => shortId(stock.delivery)));
  const parts: Part[] = isScrap ? ["rejected"] : ["rejected", "accepted"];
  return (
    <div className="sr-form" data-testid="form-send-back">
      <PageHead title={f.pair(t(isScrap ? "send-back.scrap" : "send-back.title"), detail.row.number)} />
      <Hint>{t(isScrap ? "stock.scrap-why" : "send-back.why")}</Hint>
      {!isScrap && <Hint>{t("send-back.recovered")}</Hint>}
      {[...awaited].map((value) => (
        <Warning key={value}>{t("errors.stock.return-awaiting", { value })}</Warning>
      ))}
      <div className="sr-stack">
        {parts.flatMap((part) =>
          stocks.map((stock) => <PartInput key={keyOf(stock, part)} {...{ stock, part, typed }} set={setTyped} />),
        )}
        <DateField label={t("send-back.day")} value={day} onChange={setDay} />
        <ErrorBanner error={error} />
        <ButtonRow>
          <Button
            disabled={goods.length === 0 || parsed.length < stocks.length}
            loading={isPending}
            onClick={() => mutate({ call, order, goods, day: dayOrText(day) || undefined })}
            data-testid="review"
          >
            {t("forms.review")}
          </Button>
          <SecondaryButton onClick={() => replaceRoute(after)}>{t("common.back")}</SecondaryButton>
        </ButtonRow>
      </div>
    </div>
  );
}

export function SendBackPage({ order, isScrap }: { order: string; isScrap: boolean }) {
  return (
    <PageFrame layout="narrow">
      <SubjectLoader subject={order}>
        {(detail) => <SendBackForm key={`${order} ${isScrap}`} detail={detail} isScrap={isScrap} />}
      </SubjectLoader>
    </PageFrame>
  );
}
