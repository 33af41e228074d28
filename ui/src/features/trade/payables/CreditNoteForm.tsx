// Enters, corrects and removes a supplier's credit note on one of its invoices.

import { Button, SimpleGrid } from "@mantine/core";
import { useState } from "react";
import type { Payable, SupplierLine, UserError } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { dateInputInDays } from "../../../shared/form/assemble";
import { parseDate } from "../../../shared/form/dates";
import { useLocale } from "../../../shared/format/format";
import { DayField, dayText, moneyText, Parser, TextField } from "../billing/inputs";
import { EarlierYearWarning, EntryDialog, type EntryEvents, RemoveButton } from "./EntryDialog";
import { InvoiceMatch } from "./InvoiceMatch";

interface Props {
  invoice: Payable;
  replaces?: SupplierLine;
}

function CreditNoteForm({ invoice, replaces, onSaved, onEdited }: EntryEvents & Props) {
  const { t, f } = useLocale();
  const { subject, number, currency, credited } = invoice;
  const [typed, setTyped] = useState({
    reference: replaces?.transfer.reference ?? "",
    day: dayText(replaces?.transfer.day ?? dateInputInDays(0).text),
    amount: replaces ? moneyText(replaces.amount, currency) : "",
  });
  const [unparsed, setUnparsed] = useState<UserError[]>([]);
  const { mutate, reset, isPending, error } = useRefreshingMutation<"supplier-posting-add">(onSaved);
  const removal = useRefreshingMutation<"supplier-posting-remove">(onSaved);
  const remove = (id: string) => removal.mutate({ call: "supplier-posting-remove", order: subject, number, id });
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
    mutate({ call: "supplier-posting-add", order: subject, number, posting, confirmed, replaces: replaces?.id });
  };
  const shared = { problems: error ? [error] : unparsed, set };
  return (
    <SubmitForm onSubmit={() => save(false)} className="sr-bill-stack">
      <InvoiceMatch orders={invoice.shares.map(({ order }) => order)} />
      {!replaces && credited > 0 && (
        <Hint>{t("payables.credited-before", { amount: f.money({ amount: credited, currency }) })}</Hint>
      )}
      <TextField name="reference" label={t("payables.credit-number")} value={typed.reference} {...shared} />
      <SimpleGrid cols={2}>
        <DayField name="day" label={t("columns.date")} value={typed.day} {...shared} />
        <TextField name="amount" label={t("billing.credit-amount")} value={typed.amount} unit={currency} {...shared} />
      </SimpleGrid>
      <ErrorBanner error={!((error?.field ?? "") in typed) && error} />
      <ErrorBanner error={removal.error} />
      {replaces && <EarlierYearWarning days={[replaces.transfer.day, parseDate(typed.day)?.day ?? ""]} />}
      <ButtonRow>
        <Button type="submit" loading={isPending} data-testid="supplier-credit-save">
          {t("forms.save")}
        </Button>
        {error?.code.startsWith("supplier-posting.") && (
          <Button variant="default" onClick={() => save(true)}>
            {t("supplier-invoice.repeat")}
          </Button>
        )}
        {replaces && (
          <RemoveButton confirmation={t("supplier-invoice.remove-posting")} onRemove={() => remove(replaces.id)} />
        )}
      </ButtonRow>
    </SubmitForm>
  );
}

export function CreditNoteButton({ invoice, replaces }: Props) {
  const { t } = useLocale();
  if (!replaces && invoice.credited >= invoice.total) return null;
  const title = t("payables.credit-for", { number: invoice.number });
  return (
    <EntryDialog
      id={replaces ? `correct-${replaces.id}` : "supplier-credit"}
      size={replaces && "compact-xs"}
      label={t(replaces ? "correct.action" : "payables.enter-credit")}
      title={title}
    >
      {(events) => <CreditNoteForm invoice={invoice} replaces={replaces} {...events} />}
    </EntryDialog>
  );
}
