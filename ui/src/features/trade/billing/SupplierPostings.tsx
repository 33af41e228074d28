// Lists, adds and removes the payments, credit notes and refunds of a supplier's invoice that we have entered.

import { Button, SimpleGrid } from "@mantine/core";
import { useState } from "react";
import type { PostingKind, SupplierInvoice, UserError } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Facts, Hint, SubmitForm, TableHead } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { BillTable } from "../../../shared/billing/Tables";
import { ErrorBanner } from "../../../shared/CallStatus";
import { Dialog } from "../../../shared/controls";
import { dateInputInDays } from "../../../shared/form/assemble";
import { useLocale } from "../../../shared/format";
import { HelpTopic } from "../../../shared/help";
import { ExcessWarning } from "./ExcessWarning";
import { dayText, moneyText, Parser, TextField } from "./inputs";
import { invoicesOfPurchase } from "./purchaseInvoices";
import { RemoveButton } from "./SupplierInvoiceForm";

const KINDS: PostingKind[] = ["payment", "credit-note", "refund"];

interface Props {
  row: SupplierInvoice;
  onClose(): void;
}

function PostingTable({ row: { order, invoice, postings } }: Pick<Props, "row">) {
  const { t, f } = useLocale();
  const { mutate, error } = useRefreshingMutation<"supplier-posting-remove">();
  const rows = Object.entries(postings).flatMap(([id, posting]) => (posting ? [{ id, ...posting }] : []));
  if (rows.length === 0) return null;
  rows.sort((a, b) => a.day.localeCompare(b.day));
  return (
    <>
      <BillTable label={t("supplier-invoice.postings")} id="postings">
        <TableHead columns={[t("supplier-invoice.kind"), t("columns.date"), t("columns.amount"), null]} />
        <tbody>
          {rows.map(({ id, kind, day, amount }) => (
            <tr key={id}>
              <th scope="row">{t(`supplier-invoice.${kind}-kind`)}</th>
              <td>{f.date(day)}</td>
              <td>{f.money({ amount, currency: invoice.currency })}</td>
              <td>
                <RemoveButton
                  size="xs"
                  confirmation={t("supplier-invoice.remove-posting")}
                  onRemove={() => mutate({ call: "supplier-posting-remove", order, number: invoice.number, id })}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </BillTable>
      <ErrorBanner error={error} />
    </>
  );
}

function PostingForm({ row: { order, invoice }, onClose }: Props) {
  const { t } = useLocale();
  const { number, currency, open } = invoice;
  const [edits, setEdits] = useState<{ kind?: string; day?: string; amount?: string }>({});
  const [unparsed, setUnparsed] = useState<UserError[]>([]);
  const { mutate, reset, isPending, error } = useRefreshingMutation<"supplier-posting-add">(onClose);
  const settlingKind = open < 0 ? "refund" : "payment";
  const kind = KINDS.find((one) => one === edits.kind) ?? settlingKind;
  const proposed = open && kind === settlingKind ? moneyText(Math.abs(open), currency) : "";
  const typed = { day: dayText(dateInputInDays(0).text), amount: proposed, ...edits };
  const set = (change: Record<string, string>) => {
    // From now on a colleague's posting must not change the kind.
    setEdits({ kind, ...edits, ...change });
    setUnparsed([]);
    if (error) reset();
  };
  const save = (confirmed: boolean) => {
    const parser = new Parser();
    const [day = "", amount = 0] = [parser.day("day", typed.day), parser.money("amount", typed.amount, currency)];
    setUnparsed(parser.problems);
    if (parser.problems.length || isPending) return;
    // A confirmation is for these values, whatever is outstanding by then.
    setEdits({ ...typed, kind });
    mutate({ call: "supplier-posting-add", order, number, posting: { kind, day, amount }, confirmed });
  };
  const shared = { problems: error ? [error] : unparsed, set };
  return (
    <SubmitForm onSubmit={() => save(false)} className="sr-bill-stack">
      <SimpleGrid cols={3}>
        <Select
          label={t("supplier-invoice.kind")}
          data={KINDS.map((value) => ({ value, label: t(`supplier-invoice.${value}-kind`) }))}
          value={kind}
          onChange={(value) => value && set({ kind: value })}
          allowDeselect={false}
        />
        <TextField name="day" label={t("columns.date")} value={typed.day} {...shared} />
        <TextField name="amount" label={t("columns.amount")} value={typed.amount} unit={currency} {...shared} />
      </SimpleGrid>
      <ErrorBanner error={error?.field !== "day" && error?.field !== "amount" && error} />
      <ButtonRow>
        <Button type="submit" loading={isPending} data-testid="posting-save">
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

/** Reads the invoice itself, because a change may take it out of the list that opened the dialog. */
export function PostingsDialog({ row: opened, onClose }: Props) {
  const { t, f } = useLocale();
  const { number } = opened.invoice;
  const { data } = useCall(invoicesOfPurchase(opened.order));
  const row = data?.rows.find(({ invoice }) => invoice.number === number) ?? opened;
  const { total, open, currency } = row.invoice;
  const rest = row.is_marked_paid ? t("partner-file.marked-paid") : f.money({ amount: Math.abs(open), currency });
  const title = t("supplier-invoice.postings-of", { number });
  return (
    <Dialog opened size="lg" onClose={onClose} title={title} closeOnClickOutside={false}>
      <div className="sr-bill-stack">
        <Facts
          items={[
            [t("billing.total"), f.money({ amount: total, currency })],
            [t(open < 0 ? "supplier-invoice.refund" : "billing.open"), rest],
          ]}
        />
        <ExcessWarning order={row.order} />
        <PostingTable row={row} />
        {row.is_marked_paid ? (
          <Hint>{t("errors.supplier-invoice.marked")}</Hint>
        ) : (
          <PostingForm row={row} onClose={onClose} />
        )}
      </div>
      <HelpTopic page="invoices" />
    </Dialog>
  );
}
