// Asks whether a credit is final, and offers to deduct earlier reductions from it.

import { Checkbox, Radio } from "@mantine/core";
import { deductedOf } from "../../../shared/billing/stated";
import { useLocale } from "../../../shared/format";
import { finalityOf, freesGoods, type PartProps } from "./values";

export function CreditChoices(part: PartProps) {
  const { t, f } = useLocale();
  const { replaces, draft, typed, problems, set } = part;
  const isFinal = finalityOf(part, typed, draft);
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
