// Takes a settlement or an award as money, since people negotiate amounts. The ledger holds only its share.

import { TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { Money } from "../../../api/generated";
import { Warning } from "../../../components/Blocks";
import { assembleBody } from "../../../shared/form/assemble";
import { decimalToTrimmedInput } from "../../../shared/form/numbers";
import type { Field, FormExtraProps } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { applyBasisPoints, parseMinorUnits } from "../../../shared/format/money";
import { useOrderValue } from "../sales/orderValue";
import { contractViewOf } from "./Choice";

const SHARE_FIELD: Field = { path: "share", type: "share" };

export function ShareAmount(props: FormExtraProps) {
  return <ShareOfValue {...props} value={useOrderValue(contractViewOf(props.from)?.order ?? "")} />;
}

/** The input of the share that comes nearest to a typed amount. */
function shareInput(text: string, value: Money): string {
  const amount = parseMinorUnits(text, value.currency);
  return typeof amount === "number" ? decimalToTrimmedInput(Math.round((amount / value.amount) * 10_000), 2) : "";
}

export function ShareOfValue({ values, set, value }: FormExtraProps & { value: Money | null }) {
  const { t, f } = useLocale();
  const [typed, setTyped] = useState("");
  if (!value?.amount) return null;
  // A share that is typed afterwards replaces the amount.
  const text = shareInput(typed, value) === values.share ? typed : "";
  const amount = text ? parseMinorUnits(text, value.currency) : undefined;
  const { share } = assembleBody([SHARE_FIELD], values).body;
  const worth = typeof share === "number" ? applyBasisPoints(value, share) : undefined;
  const change = (next: string) => {
    setTyped(next);
    set({ ...values, share: shareInput(next, value) });
  };
  return (
    <>
      <TextInput
        label={t("contracts.as-amount", { currency: value.currency })}
        value={text}
        onChange={(event) => change(event.currentTarget.value)}
        error={typeof amount === "string" && errorMessage(t, { code: amount, field: null, values: {}, retry: false })}
        data-testid="field-amount"
      />
      {worth && (
        <p data-testid="worth">
          {f.share(Number(share))} = <strong>{f.money(worth)}</strong>
        </p>
      )}
      {worth && typeof amount === "number" && amount !== worth.amount && (
        <Warning role="status">{t("contracts.amount-rounded", { amount: f.money(worth) })}</Warning>
      )}
    </>
  );
}
