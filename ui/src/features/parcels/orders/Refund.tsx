// Asks which pieces a shop's refund was for, with those that cost its amount filled in.

import { Button, NumberInput } from "@mantine/core";
import { useState } from "react";
import type { RefundQuestion } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Banner, ButtonRow, Hint, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { WhenUnlocked } from "../../../shared/session/Unlock";

export function Refund({ question, onDone }: { question: RefundQuestion; onDone(): void }) {
  const { t, f } = useLocale();
  const { order, number, version, currency } = question;
  const [typed, setTyped] = useState<Record<number, number>>({});
  const assign = useRefreshingMutation<"parcel-refund-assign">();
  const money = (amount: number) => f.money({ amount, currency });
  const chosen = question.lines.map(({ line, proposed }): [number, number] => [line, typed[line] ?? proposed]);
  const hasProposal = question.lines.some(({ proposed }) => proposed > 0);
  const submit = (lines: Array<[number, number]>) =>
    assign.mutate({ call: "parcel-refund-assign", order, version, lines }, { onSettled: onDone });
  return (
    <Banner tone="late" title={t("parcel-batch.refund-question", { number, amount: money(question.amount) })}>
      <Hint>{t(hasProposal ? "parcel-batch.refund-proposed" : "parcel-batch.refund-unmatched")}</Hint>
      {question.lines.map(({ line, sku, title, price, quantity, proposed }) => (
        <NumberInput
          key={line}
          mb="xs"
          label={t("parcel-batch.part-line", { name: joinParts(sku, title, money(price)), most: quantity })}
          value={(typed[line] ?? proposed) || ""}
          placeholder="0"
          onChange={(value) => setTyped({ ...typed, [line]: Number(value) || 0 })}
          allowDecimal={false}
          allowNegative={false}
          hideControls
        />
      ))}
      <ErrorBanner error={assign.error} />
      <WhenUnlocked>
        <ButtonRow>
          <Button
            onClick={() => submit(chosen)}
            disabled={chosen.every(([, pieces]) => pieces === 0)}
            loading={assign.isPending}
            data-testid="refund-assign"
          >
            {t("parcel-batch.refund-assign")}
          </Button>
          <SecondaryButton onClick={() => submit([])} disabled={assign.isPending} data-testid="refund-none">
            {t("parcel-batch.refund-none")}
          </SecondaryButton>
        </ButtonRow>
      </WhenUnlocked>
    </Banner>
  );
}
