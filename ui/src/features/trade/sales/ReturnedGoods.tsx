// Books the lots that a customer without a key has sent back.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Detail, ReturnableLot } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { ButtonRow, Hint, PageFrame, PageHead, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { DateField } from "../../../shared/form/DateField";
import { dayOrText } from "../../../shared/form/dates";
import { ambiguousNumberError, parseAmount } from "../../../shared/form/numbers";
import { joinParts, nameOf, shortId, useLocale } from "../../../shared/format/format";
import { replaceRoute } from "../../../shared/navigation/route";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { SubjectLoader } from "../../../shared/subject/SubjectLoader";

const keyOf = ({ goods }: ReturnableLot) => `${goods.received_in} ${goods.subject}`;

function LotInput(props: { lot: ReturnableLot; detail: Detail; text: string; set(text: string): void }) {
  const { t, f } = useLocale();
  const { lot, text } = props;
  const { quantity, received_in } = lot.goods;
  const shipment = shortId(received_in ?? "");
  const amount = parseAmount(text, quantity.unit);
  const error =
    amount === "ambiguous"
      ? t("errors.ambiguous-number", ambiguousNumberError(text).values)
      : !!text.trim() && !amount && t("errors.not-a-number");
  return (
    <TextInput
      inputMode="decimal"
      label={joinParts(
        nameOf(lot.product, props.detail.names, f.language),
        `${t("types.lot")} ${lot.number}`,
        shipment,
      )}
      description={t("sales.return-held", { quantity: f.quantity(quantity) })}
      value={text}
      error={error}
      onChange={(event) => props.set(event.currentTarget.value)}
    />
  );
}

function ReturnForm({ detail }: { detail: Detail }) {
  const { t, f } = useLocale();
  const order = detail.row.subject;
  const lots = useCall({ call: "returnable-lots", order });
  const [typed, setTyped] = useState<Record<string, string>>({});
  const [typedDay, setTypedDay] = useState("");
  const day = dayOrText(typedDay) || undefined;
  const { mutate, reset, data: review, error, isPending } = useCallMutation<"return-review">();
  const after = ["subject", order];
  if (review)
    return <ReviewScreen {...{ review, after }} names={detail.names} kind="sales.return" draft={null} onBack={reset} />;
  if (!lots.isSuccess) return <QueryStatus query={lots} />;
  const textOf = (lot: ReturnableLot) => typed[keyOf(lot)] ?? "";
  const entered = lots.data.filter((lot) => textOf(lot).trim());
  const parsed = entered.flatMap((lot) => {
    const amount = parseAmount(textOf(lot), lot.goods.quantity.unit);
    return amount && amount !== "ambiguous" ? [{ ...lot.goods, quantity: { ...lot.goods.quantity, ...amount } }] : [];
  });
  const goods = parsed.filter(({ quantity }) => quantity.value !== 0);
  const isComplete = goods.length > 0 && parsed.length === entered.length;
  return (
    <div className="sr-form">
      <PageHead title={f.pair(t("sales.book-return"), detail.row.number)} />
      <Hint>{t(lots.data.length ? "sales.return-lots-why" : "sales.return-none")}</Hint>
      {lots.data.map((lot) => (
        <LotInput
          key={keyOf(lot)}
          {...{ lot, detail }}
          text={textOf(lot)}
          set={(text) => setTyped({ ...typed, [keyOf(lot)]: text })}
        />
      ))}
      <DateField label={t("stock.returned-on")} value={typedDay} onChange={setTypedDay} />
      <ErrorBanner error={error} />
      {error?.code === "sales.return-in-file" && (
        <ButtonRow>
          {[true, false].map((same_as_file) => (
            <SecondaryButton
              key={`${same_as_file}`}
              disabled={!isComplete}
              onClick={() => mutate({ call: "return-review", order, goods, day, same_as_file })}
            >
              {t(`sales.same-as-file.${same_as_file}`)}
            </SecondaryButton>
          ))}
        </ButtonRow>
      )}
      <ButtonRow>
        <Button
          disabled={!isComplete}
          loading={isPending}
          onClick={() => mutate({ call: "return-review", order, goods, day })}
          data-testid="review"
        >
          {t("forms.review")}
        </Button>
        <SecondaryButton onClick={() => replaceRoute(after)}>{t("common.back")}</SecondaryButton>
      </ButtonRow>
    </div>
  );
}

export function ReturnedGoodsPage({ order }: { order: string }) {
  return (
    <PageFrame layout="narrow">
      <SubjectLoader subject={order}>{(detail) => <ReturnForm detail={detail} />}</SubjectLoader>
    </PageFrame>
  );
}
