// Asks whether a credit is final and a waiver was a cash discount, and offers to deduct earlier reductions from it.

import { Checkbox, Radio } from "@mantine/core";
import { useLocale } from "../../../shared/format/format";
import { deductedOf } from "./stated";
import { finalityOf, freesGoods, type PartProps } from "./values";

export function CreditChoices(part: PartProps) {
  const { t, f } = useLocale();
  const { replaces, draft, typed, problems, set } = part;
  const isFinal = finalityOf(part, typed, draft);
  const keepsDiscount = typed.keeps_discount ?? (replaces ? !!draft.billed.keeps_discount : undefined);
  const amount = f.money({ amount: draft.deductible ?? 0, currency: draft.billed.currency });
  return (
    <>
      {!!draft.deductible && (
        <Checkbox
          label={t("billing.deduct-reductions", { amount })}
          checked={typed.deduct_reductions ?? (!replaces || deductedOf(draft.billed) > 0)}
          onChange={(event) => set({ deduct_reductions: event.currentTarget.checked })}
          data-testid="field-deduct_reductions"
        />
      )}
      {!!draft.waived && (
        <Radio.Group
          label={t("billing.waiver.question", {
            amount: f.money({ amount: draft.waived, currency: draft.billed.currency }),
          })}
          value={keepsDiscount === undefined ? null : String(keepsDiscount)}
          onChange={(value) => set({ keeps_discount: value === "true" })}
          error={problems.some(({ field }) => field === "keeps_discount") && t("billing.final.choose")}
        >
          <Radio my="xs" value="true" label={t("billing.waiver.discount")} data-testid="waiver-discount" />
          <Radio my="xs" value="false" label={t("billing.waiver.replaced")} data-testid="waiver-replaced" />
        </Radio.Group>
      )}
      {freesGoods(draft) && (
        <Radio.Group
          label={t("billing.final.question")}
          value={isFinal === undefined ? null : String(isFinal)}
          onChange={(value) => set({ is_final: value === "true" })}
          error={problems.some(({ field }) => field === "is_final") && t("billing.final.choose")}
        >
          <Radio my="xs" value="true" label={t("billing.final.yes")} data-testid="credit-final" />
          <Radio my="xs" value="false" label={t("billing.final.no")} data-testid="credit-again" />
        </Radio.Group>
      )}
    </>
  );
}
