// The dialogs of a recall: a holder's progress, its end, and the exemption of a shipment.

import { Button } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { asUserError } from "../../api/errors";
import type { Quantity, RecallAnswer, RecallHolding, Review, SignResult, UserError } from "../../api/generated";
import { call } from "../../api/host";
import { ButtonRow, Hint, SecondaryButton, SubmitForm } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/errors/CallStatus";
import { assembleBody } from "../../shared/form/assemble";
import { ChangedMeanwhile, useConcurrentEdits } from "../../shared/form/ConcurrentEdits";
import { Fields } from "../../shared/form/Fields";
import { ambiguousNumberError, decimalToInput, parseAmount } from "../../shared/form/numbers";
import type { Field, FormValues } from "../../shared/form/spec";
import { joinParts, useLocale } from "../../shared/format/format";
import { Dialog } from "../../shared/inputs/controls";
import { useSigning } from "../../shared/signing/signing";
import { RECALL_KIND } from "./Review";

interface FieldsDialogProps {
  title: string;
  hint: string;
  fields: Field[];
  initial?: FormValues;
  /** The labels of the buttons, the main one first. */
  buttons: string[];
  /** Gets the input and the position of the button, and throws the reason for a refusal. */
  send(values: FormValues, button: number): Promise<void>;
  /** Renames the field that an error is about. */
  fieldOf?(path: string): string;
  onClose(): void;
}

function FieldsDialog({ fields, buttons, send, fieldOf, onClose, ...props }: FieldsDialogProps): ReactNode {
  const [values, setValues] = useState(props.initial ?? {});
  const [problems, setProblems] = useState<UserError[]>([]);
  const [busy, setBusy] = useState(false);
  const conflicts = useConcurrentEdits(props.initial ?? {}, { values, setValues, busy }).map((conflict) => ({
    ...conflict,
    label: fields.find(({ path }) => path === conflict.name)?.labelText,
  }));
  const submit = async (button: number) => {
    const missing = assembleBody(fields, values).problems;
    setProblems(missing);
    if (busy || missing.length > 0) return;
    setBusy(true);
    await send(values, button).then(onClose, (thrown) => {
      const problem = asUserError(thrown);
      setProblems([{ ...problem, field: problem.field && (fieldOf?.(problem.field) ?? problem.field) }]);
    });
    setBusy(false);
  };
  return (
    <Dialog opened onClose={onClose} title={props.title}>
      <SubmitForm className="sr-stack" onSubmit={() => submit(0)} noValidate>
        <Hint>{props.hint}</Hint>
        <Fields kind={RECALL_KIND} {...{ fields, values, problems }} detail={null} me="" set={setValues} />
        <ChangedMeanwhile conflicts={conflicts} />
        <ErrorBanner error={problems.find((one) => fields.every(({ path }) => path !== one.field))} />
        <ButtonRow>
          <Button type="submit" size="sm" loading={busy} data-testid="recall-save">
            {buttons[0]}
          </Button>
          {buttons[1] && (
            <SecondaryButton size="sm" onClick={() => submit(1)}>
              {buttons[1]}
            </SecondaryButton>
          )}
        </ButtonRow>
      </SubmitForm>
    </Dialog>
  );
}

/** Confirms what a call has signed, and shows its effect. */
function useSigned(label: string): (signed: SignResult) => void {
  const signing = useSigning();
  const client = useQueryClient();
  return (signed) => {
    signing.announce(label, signed);
    client.invalidateQueries();
  };
}

function recoveredOf(holder: RecallHolding, values: FormValues): Array<[string, Quantity]> {
  return holder.amounts.map(({ product, affected }, n) => {
    const text = String(values[`recovered${n}`] ?? "").trim() || "0";
    const amount = parseAmount(text, affected.unit);
    if (amount && amount !== "ambiguous") return [product, { ...amount, unit: affected.unit }];
    const { problem, values: shown = {} } = amount ? ambiguousNumberError(text) : { problem: "not-a-number" };
    throw { code: problem, field: `recovered${n}`, values: shown, retry: false };
  });
}

export function ProgressDialog(props: { id: string; holder: RecallHolding; isOwn: boolean; onClose(): void }) {
  const { t, f } = useLocale();
  const { id, holder, isOwn } = props;
  const onSigned = useSigned(t("fields.recall_progress"));
  const options = ["awaited", "acknowledged", "done"];
  const answer: Field = {
    path: "answer",
    type: "select",
    label: "recall.answer",
    options,
    optionPrefix: "recall.answer",
  };
  const amounts = holder.amounts.map(({ article, name, affected, taken_back, possible }, n): Field => {
    const parts = possible ? [affected, possible].filter(({ value }) => value > 0) : [affected];
    const most = joinParts(`≤ ${parts.map(f.quantity).join(" + ")}`, taken_back && t("recall.without-returns"));
    const labelText = f.pair(t("recall.recovered"), joinParts(article, f.local(name), most));
    return { path: `recovered${n}`, type: "text", optional: true, folds: "never", wide: true, labelText };
  });
  const typed = holder.amounts.map(({ recovered: { value, scale } }, n) => [
    `recovered${n}`,
    value ? decimalToInput(value, scale) : "",
  ]);
  // Whoever enters progress has heard from the holder.
  const proposed = holder.answer === "awaited" ? "acknowledged" : holder.answer;
  const send = async (values: FormValues) => {
    const recovered = recoveredOf(holder, values);
    const note = String(values.note ?? "");
    const progress = { answer: values.answer as RecallAnswer, recovered, note };
    onSigned(await call({ call: "recall-progress", id, holder: holder.id, progress }));
  };
  return (
    <FieldsDialog
      title={isOwn ? t("recall.our-stock") : f.local(holder.name)}
      hint={t("recall.progress-why")}
      fields={[...(isOwn ? [] : [answer]), ...amounts, { path: "note", type: "long", optional: true }]}
      initial={{ answer: proposed, note: holder.note, ...Object.fromEntries(typed) }}
      buttons={[t("forms.save")]}
      fieldOf={(path) => path.replace(".", "")}
      send={send}
      onClose={props.onClose}
    />
  );
}

export function EndDialog(props: { id: string; withdrawn: boolean; onReview(review: Review): void; onClose(): void }) {
  const { t } = useLocale();
  const { id, withdrawn } = props;
  const key = withdrawn ? "recall.withdraw" : "recall.close";
  return (
    <FieldsDialog
      title={t(key)}
      hint={t(`${key}-why`)}
      fields={[{ path: "note", type: "long", label: `${key}-note` }]}
      buttons={[t("forms.review")]}
      send={async ({ note }) => props.onReview(await call({ call: "recall-end", id, note: String(note), withdrawn }))}
      onClose={props.onClose}
    />
  );
}

export function AllowDialog({ onClose }: { onClose(): void }) {
  const { t } = useLocale();
  const onSigned = useSigned(t("fields.shipment"));
  return (
    <FieldsDialog
      title={t("fields.carries_recalled")}
      hint={t("recall.allow-why")}
      fields={[{ path: "shipment", type: "subject", from: ["shipments"] }]}
      buttons={[t("recall.allow-save"), t("recall.allow-undo")]}
      send={async ({ shipment }, button) =>
        onSigned(await call({ call: "recall-allow", shipment: String(shipment), allowed: button === 0 }))
      }
      onClose={onClose}
    />
  );
}
