// Enters a supplier's credit note on one of its invoices.

import { Button, SimpleGrid } from "@mantine/core";
import { useState } from "react";
import type { Payable, UserError } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, SubmitForm } from "../../../components/Blocks";
import { InvoiceMatch } from "../../../shared/billing/InvoiceMatch";
import { ErrorBanner } from "../../../shared/CallStatus";
import { dateInputInDays } from "../../../shared/form/assemble";
import { useLocale } from "../../../shared/format";
import { dayText, Parser, TextField } from "../billing/inputs";
import { EntryDialog, type EntryEvents } from "./EntryDialog";

function CreditNoteForm({ invoice, onSaved, onEdited }: EntryEvents & { invoice: Payable }) {
  const { t, f } = useLocale();
  const { subject, number, currency, credited } = invoice;
  const [typed, setTyped] = useState({ reference: "", day: dayText(dateInputInDays(0).text), amount: "" });
  const [unparsed, setUnparsed] = useState<UserError[]>([]);
  const { mutate, reset, isPending, error } = useRefreshingMutation<"supplier-posting-add">(onSaved);
  const set = (change: Record<string, string>) => {
    setTyped({ ...typed, ...change });
    onEdited();
    setUnparsed([]);
    if (error) reset();
  };
  const save = (confirmed: boolean) => {
    const parser = new Parser();
    const day = parser.day("day", typed.day) ?? "";
    const amount = parser.money("amount", typed.amount, currency) ?? 0;
    setUnparsed(parser.problems);
    if (parser.problems.length || isPending) return;
    const posting = { kind: "credit-note", day, amount, reference: typed.reference } as const;
    mutate({ call: "supplier-posting-add", order: subject, number, posting, confirmed });
  };
  const shared = { problems: error ? [error] : unparsed, set };
  return (
    <SubmitForm onSubmit={() => save(false)} className="sr-bill-stack">
      <InvoiceMatch orders={invoice.shares.map(({ order }) => order)} />
      {credited > 0 && (
        <Hint>{t("payables.credited-before", { amount: f.money({ amount: credited, currency }) })}</Hint>
      )}
      <TextField name="reference" label={t("payables.credit-number")} value={typed.reference} {...shared} />
      <SimpleGrid cols={2}>
        <TextField name="day" label={t("columns.date")} value={typed.day} {...shared} />
        <TextField name="amount" label={t("billing.credit-amount")} value={typed.amount} unit={currency} {...shared} />
      </SimpleGrid>
      <ErrorBanner error={!((error?.field ?? "") in typed) && error} />
      <ButtonRow>
        <Button type="submit" loading={isPending} data-testid="supplier-credit-save">
          {t("forms.save")}
        </Button>
        {error?.code.startsWith("supplier-posting.") && (
          <Button variant="default" onClick={() => save(true)}>
            {t("supplier-invoice.repeat")}
          </Button>
        )}
      </ButtonRow>
    </SubmitForm>
  );
}

export function CreditNoteButton({ invoice }: { invoice: Payable }) {
  const { t } = useLocale();
  if (invoice.credited >= invoice.total) return null;
  const title = t("payables.credit-for", { number: invoice.number });
  return (
    <EntryDialog id="supplier-credit" label={t("payables.enter-credit")} title={title}>
      {(events) => <CreditNoteForm invoice={invoice} {...events} />}
    </EntryDialog>
  );
}
