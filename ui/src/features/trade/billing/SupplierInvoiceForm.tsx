// Enters, corrects and removes the invoice of a supplier that sends no files.

import { Button, SimpleGrid } from "@mantine/core";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { StatedInvoice, UserError } from "../../../api/generated";
import { useRefreshingMutation, useSubject } from "../../../api/hooks";
import { ButtonRow, Hint, SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/CallStatus";
import { Dialog } from "../../../shared/controls";
import { parseDate } from "../../../shared/form/dates";
import { HelpTopic } from "../../../shared/help";
import { CURRENCIES } from "../../../shared/money";
import { WhenUnlocked } from "../../../shared/Unlock";
import { termsOf } from "../sales/prefill";
import { dayText, moneyText, Parser, TextField } from "./inputs";

const FIELDS = ["number", "day", "due", "total"] as const;

interface Props {
  order: string;
  /** The currency to propose. */
  currency: string;
  replaces?: StatedInvoice;
}

const storedValues = ({ currency, replaces }: Props) => ({
  number: replaces?.number ?? "",
  day: dayText(replaces?.day ?? null),
  due: dayText(replaces?.due ?? null),
  total: replaces ? moneyText(replaces.total, currency) : "",
  currency,
});

function parse(typed: ReturnType<typeof storedValues>) {
  const parser = new Parser();
  for (const name of FIELDS) if (!typed[name].trim()) parser.fail(name, "required");
  const total = { amount: parser.money("total", typed.total, typed.currency) ?? 0, currency: typed.currency };
  const [day = "", due = ""] = [parser.day("day", typed.day), parser.day("due", typed.due)];
  return { invoice: { number: typed.number, day, due, total }, problems: parser.problems };
}

/** Asks once more, with `confirmation` as its text. */
export function RemoveButton({
  confirmation,
  size,
  onRemove,
}: {
  confirmation: string;
  size?: "xs";
  onRemove(): void;
}) {
  const { t } = useTranslation();
  const [isConfirming, setConfirming] = useState(false);
  return (
    <Button
      color="red"
      size={size}
      variant={isConfirming ? "filled" : "default"}
      onClick={isConfirming ? onRemove : () => setConfirming(true)}
    >
      {isConfirming ? confirmation : t("forms.remove")}
    </Button>
  );
}

/** Untouched fields follow what a colleague saves meanwhile. One that both have changed is reported once. */
function useEdits(stored: ReturnType<typeof storedValues>) {
  const [edits, setEdits] = useState({});
  const [seen, setSeen] = useState(stored);
  const takeConflicts = () => {
    const parser = new Parser();
    for (const name of FIELDS)
      if (name in edits && seen[name] !== stored[name])
        parser.fail(name, "supplier-invoice.changed", { value: stored[name] });
    setSeen(stored);
    return parser.problems;
  };
  return {
    values: { ...stored, ...edits },
    edits,
    edit: (change: object) => setEdits({ ...edits, ...change }),
    takeConflicts,
  };
}

/** The due day of an invoice of this date, if the purchase's terms count all of it from that date; else empty. */
function useProposedDue(order: string, dayInput: string): string {
  const [detail, day] = [useSubject(order).data, parseDate(dayInput)?.day];
  if (detail?.view.type !== "order" || !day) return "";
  const { schedule, payment_text: text } = termsOf(detail, detail.view);
  const [first, second] = schedule ?? [{ due: "net", days: detail.view.periods?.payment }];
  if (text || second || first?.due !== "net" || first.days === undefined) return "";
  return dayText(new Date(Date.parse(day) + first.days * 86_400_000).toISOString().slice(0, 10));
}

function InvoiceForm(props: Props & { onSaved(): void; onEdited(): void }) {
  const { t } = useTranslation();
  const { values, edits, edit, takeConflicts } = useEdits(storedValues(props));
  const due = useProposedDue(props.order, values.day);
  const typed = props.replaces || "due" in edits ? values : { ...values, due };
  const [unparsed, setUnparsed] = useState<UserError[]>([]);
  const { mutate, reset, isPending, error } = useRefreshingMutation<"supplier-invoice-save">(props.onSaved);
  const request = { call: "supplier-invoice-save", order: props.order, replaces: props.replaces?.number } as const;
  const set = (change: Record<string, string>) => {
    edit(change);
    props.onEdited();
    setUnparsed(unparsed.filter(({ field }) => !(field && field in change)));
    if (error) reset();
  };
  const save = (allowRepeat: boolean) => {
    const { invoice, problems } = parse(typed);
    if (!problems.length) problems.push(...takeConflicts());
    setUnparsed(problems);
    if (!problems.length && !isPending) mutate({ ...request, invoice, allow_repeat: allowRepeat });
  };
  const problems = error ? [error] : unparsed;
  const field = (name: (typeof FIELDS)[number]) => (
    <TextField key={name} label={t(`supplier-invoice.${name}`)} value={typed[name]} {...{ name, problems, set }} />
  );
  return (
    <SubmitForm onSubmit={() => save(false)} className="sr-bill-stack">
      {!props.replaces && <Hint>{t("supplier-invoice.why")}</Hint>}
      {field("number")}
      <SimpleGrid cols={2}>
        {(["day", "due", "total"] as const).map(field)}
        <Select
          label={t("import.fields.currency")}
          data={[...new Set([props.currency, ...CURRENCIES])]}
          value={typed.currency}
          onChange={(currency) => currency && set({ currency })}
          allowDeselect={false}
        />
      </SimpleGrid>
      <ErrorBanner error={FIELDS.every((name) => name !== error?.field) && error} />
      <ButtonRow>
        <Button type="submit" loading={isPending} data-testid="supplier-invoice-save">
          {t("forms.save")}
        </Button>
        {error?.code === "supplier-invoice.elsewhere" && (
          <Button variant="default" onClick={() => save(true)}>
            {t("supplier-invoice.repeat")}
          </Button>
        )}
        {request.replaces && (
          <RemoveButton
            confirmation={t("supplier-invoice.remove", { number: request.replaces })}
            onRemove={() => isPending || mutate(request)}
          />
        )}
      </ButtonRow>
    </SubmitForm>
  );
}

export function SupplierInvoiceButton(props: Props) {
  const { t } = useTranslation();
  const [state, setState] = useState<"closed" | "opened" | "edited">("closed");
  const action = props.replaces ? "correct" : "enter";
  const title = t(`supplier-invoice.${action}`);
  const close = () => setState("closed");
  return (
    <WhenUnlocked>
      <SecondaryButton onClick={() => setState("opened")} data-testid={`supplier-invoice-${action}`}>
        {props.replaces ? t("supplier-invoice.edit") : title}
      </SecondaryButton>
      <Dialog
        opened={state !== "closed"}
        closeOnEscape={state !== "edited"}
        onClose={close}
        title={title}
        closeOnClickOutside={false}
      >
        <InvoiceForm {...props} onSaved={close} onEdited={() => setState("edited")} />
        <HelpTopic page="invoices" />
      </Dialog>
    </WhenUnlocked>
  );
}
