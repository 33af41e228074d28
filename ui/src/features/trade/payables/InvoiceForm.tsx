// Enters, corrects and removes a supplier's invoice.

import { Button, SimpleGrid } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { Payable, UserError } from "../../../api/generated";
import { useCall, useRefreshingMutation, useSubject } from "../../../api/hooks";
import { ButtonRow, Hint, SubmitForm } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { dateInputInDays } from "../../../shared/form/assemble";
import { parseDate } from "../../../shared/form/dates";
import { CURRENCIES } from "../../../shared/format/money";
import { DAY_MS } from "../../../shared/time/day";
import { DayField, dayText, moneyText, Parser, TextField } from "../billing/inputs";
import { partyRef } from "../sales/entry/values";
import { orderOf, termsOf } from "../sales/prefill";
import { EarlierYearWarning, EntryDialog, type EntryEvents, RemoveButton } from "./EntryDialog";
import { PurchaseMatch } from "./InvoiceMatch";

const FIELDS = ["number", "day", "due", "total", "deposit"] as const;
const REQUIRED = ["number", "day", "due", "total", "currency"] as const;
const MINUS = /^\s*[-−]/;

interface Props {
  /** The invoice's purchase, or else its supplier. */
  holder: string;
  /** The currency to propose; may be empty. */
  currency: string;
  replaces?: Payable;
}

const storedValues = ({ currency, replaces }: Props) => ({
  number: replaces?.number ?? "",
  day: dayText(replaces?.day ?? dateInputInDays(0).text),
  due: dayText(replaces?.due ?? null),
  total: replaces ? (replaces.total < 0 ? "-" : "") + moneyText(Math.abs(replaces.total), currency) : "",
  deposit: typeof replaces?.deposit_limit === "number" ? moneyText(replaces.deposit_limit, currency) : "",
  currency,
});

function parse(typed: ReturnType<typeof storedValues>) {
  const { number, currency } = typed;
  const parser = new Parser();
  for (const name of REQUIRED) if (!typed[name].trim()) parser.fail(name, "required");
  const amount = parser.money("total", typed.total.replace(MINUS, ""), currency) ?? 0;
  const total = { amount: MINUS.test(typed.total) ? -amount : amount, currency };
  const day = parser.day("day", typed.day) ?? "";
  const due = parser.day("due", typed.due) ?? "";
  const deposit = parser.money("deposit", typed.deposit.trim() || undefined, currency);
  return { invoice: { number, day, due, total, deposit }, problems: parser.problems };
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

/** The due day of an invoice of this date by the purchase's terms, or else the supplier's usual ones; else that day. */
function useProposedDue(holder: string, order: string | null, dayInput: string): string {
  const detail = useSubject(order).data ?? null;
  const view = orderOf({ detail });
  const customer = view?.seller ?? partyRef(holder);
  const usual = useCall({ call: "customer-terms", customer }, { enabled: !order || !!view }).data;
  const agreed = termsOf(detail, view);
  const stated = [agreed, usual].find((terms) => terms?.schedule || terms?.payment_text);
  const schedule = stated ? (stated.schedule ?? []) : [{ due: "net", days: view?.periods?.payment ?? 0 }];
  const parts = schedule.filter(({ due }) => due !== "deposit" && due !== "before-shipment");
  const day = parseDate(dayInput)?.day;
  if (!day || parts.some(({ due }) => due !== "net")) return dayInput;
  const days = Math.max(0, ...parts.map((part) => part.days));
  return dayText(new Date(Date.parse(day) + days * DAY_MS).toISOString().slice(0, 10));
}

interface FieldsProps {
  order: string | null;
  replaces?: Payable;
  typed: ReturnType<typeof storedValues>;
  problems: UserError[];
  set(change: Record<string, string>): void;
}

function Fields({ order, replaces, typed, problems, set }: FieldsProps) {
  const { t } = useTranslation();
  const { currency } = typed;
  const { total, day } = parse(typed).invoice;
  const [amount] = useDebouncedValue(total.amount, 300);
  const advances = useCall({ call: "payable-book", subject: order ?? "" }, { enabled: !!order }).data?.advances;
  const available = (advances?.find((one) => one.currency === currency)?.free ?? 0) + (replaces?.deposit ?? 0);
  const field = (name: (typeof FIELDS)[number], hint?: string) => {
    const Input = name === "day" || name === "due" ? DayField : TextField;
    return <Input label={t(`supplier-invoice.${name}`)} value={typed[name]} {...{ name, problems, set, hint }} />;
  };
  return (
    <>
      {field("number")}
      <SimpleGrid cols={2}>
        {field("day")}
        {field("due")}
        {field("total", t(order ? "supplier-invoice.before-deposit" : "supplier-invoice.or-credit"))}
        <Select
          label={t("import.fields.currency")}
          data={[...new Set([currency, ...CURRENCIES])].filter(Boolean)}
          value={currency || null}
          onChange={(chosen) => chosen && set({ currency: chosen })}
          error={problems.some((one) => one.field === "currency") && t("errors.required")}
          allowDeselect={false}
        />
      </SimpleGrid>
      {(available > 0 || typed.deposit !== "") &&
        field(
          "deposit",
          t("supplier-invoice.deposit-hint", { amount: `${moneyText(available, currency)} ${currency}` }),
        )}
      {replaces && <EarlierYearWarning days={[replaces.day, day]} />}
      {order && amount > 0 && <PurchaseMatch order={order} entered={{ amount, currency }} replaces={replaces?.id} />}
    </>
  );
}

export function InvoiceForm(props: Props & EntryEvents) {
  const { t } = useTranslation();
  const { holder, replaces } = props;
  const order = holder.startsWith("order:") ? holder : null;
  const { values, edits, edit, takeConflicts } = useEdits(storedValues(props));
  const due = useProposedDue(holder, order, values.day);
  const typed = replaces || "due" in edits ? values : { ...values, due };
  const [unparsed, setUnparsed] = useState<UserError[]>([]);
  const { mutate, reset, isPending, error } = useRefreshingMutation<"supplier-invoice-save" | "supplier-invoice-move">(
    props.onSaved,
  );
  const request = {
    call: "supplier-invoice-save",
    order: replaces?.subject ?? holder,
    replaces: replaces?.number,
  } as const;
  const set = (change: Record<string, string>) => {
    edit(change);
    props.onEdited();
    setUnparsed(unparsed.filter(({ field }) => !(field && field in change)));
    if (error) reset();
  };
  const save = (allowRepeat: boolean) => {
    const { invoice, problems } = parse(typed);
    if (replaces && !problems.length) problems.push(...takeConflicts());
    setUnparsed(problems);
    if (problems.length || isPending) return;
    if (replaces && replaces.subject !== holder)
      mutate({ call: "supplier-invoice-move", order: replaces.subject, number: replaces.number, to: holder, invoice });
    else mutate({ ...request, invoice, allow_repeat: allowRepeat });
  };
  return (
    <SubmitForm onSubmit={() => save(false)} className="sr-bill-stack">
      <Hint>{t(replaces ? "supplier-invoice.keeps-payments" : "supplier-invoice.why")}</Hint>
      <Fields {...{ order, replaces, typed, set }} problems={error ? [error] : unparsed} />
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

export function SupplierInvoiceButton(props: Omit<Props, "replaces">) {
  const { t } = useTranslation();
  return (
    <EntryDialog id="supplier-invoice-enter" title={t("supplier-invoice.enter")}>
      {(events) => <InvoiceForm {...props} {...events} />}
    </EntryDialog>
  );
}
