// The form for a stock count or scrap: its day, and a quantity for each lot.

import { TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { AdjustmentReason, Detail, Quantity, StockAdjusted, UserError } from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import { Hint } from "../../../components/Blocks";
import { useReplaced } from "../../../shared/correction/context";
import { QueryError, QueryStatus } from "../../../shared/errors/CallStatus";
import { assembleBody, formatTimeInput } from "../../../shared/form/assemble";
import { QUANTITY } from "../../../shared/form/commonFields";
import { parseDate } from "../../../shared/form/dates";
import type { StoredDraft } from "../../../shared/form/draft";
import { decimalToInput } from "../../../shared/form/numbers";
import type { FormPageProps } from "../../../shared/form/spec";
import { useCallForm } from "../../../shared/form/useCallForm";
import { useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { ReviewedForm } from "./ReviewedForm";
import { STOCK_PAGE_SIZE } from "./Stock";
import { isMistypedDay, StockDayField } from "./StockDayField";
import { type EntryRow, useEntryRows } from "./useEntryRows";

type Stock = { lot: string; received_in?: string | null; wholeLot?: string };
type Line = Stock & { text: string; unit: string };
type Values = { reason: AdjustmentReason; lines: Line[]; note: string; day?: string };

const isSame = (first: Stock, second: Stock) =>
  first.wholeLot
    ? first.wholeLot === second.wholeLot
    : first.lot === second.lot && (first.received_in ?? null) === (second.received_in ?? null);

/** The values from the reason that a button passes on, or from a whole record. */
function prefilled({ prefill, privatePrefill }: FormPageProps): Values {
  try {
    const {
      reason = "count",
      lot,
      received_in,
      counted,
      change,
      at,
    } = JSON.parse(prefill ?? "{}") as Partial<StockAdjusted>;
    const quantity = reason === "count" ? counted : change;
    const text = quantity ? decimalToInput(Math.abs(quantity.value), quantity.scale) : "";
    const lines = lot && quantity ? [{ lot, received_in, text, unit: quantity.unit }] : [];
    const day = at && formatTimeInput(at.time, at.zone).slice(0, 10);
    return { reason, lines, day, note: JSON.parse(privatePrefill ?? "{}").note ?? "" };
  } catch {
    return { reason: "count", lines: [], note: "" };
  }
}

export function StockEntryPage(page: FormPageProps) {
  const saved = page.savedDraft as StoredDraft | null;
  const initial = (saved?.values as Values | undefined) ?? prefilled(page);
  const detail = useSubject(saved?.about ?? initial.lines[0]?.lot ?? page.about);
  return detail.data ? <EntryForm {...{ page, initial }} detail={detail.data} /> : <QueryStatus query={detail} />;
}

interface StockFieldProps {
  stock: EntryRow;
  values: Values;
  problems: UserError[];
  set(lines: Line[]): void;
}

function StockField({ stock, values: { lines }, problems, set }: StockFieldProps) {
  const { t, f } = useLocale();
  const original = useReplaced()?.entry.payload.body as StockAdjusted | undefined;
  const row = lines.findIndex((line) => isSame(line, stock));
  const problem = problems.find(({ field }) => field === `lines.${row}.quantity`);
  const booked = (original && isSame(original, stock) && original.booked) || stock.booked;
  const enter = (text: string) => {
    const { lot, received_in, wholeLot } = stock;
    const others = lines.filter((line) => !isSame(line, stock));
    set(text.trim() ? [...others, { lot, received_in, wholeLot, text, unit: booked.unit }] : others);
  };
  return (
    <TextInput
      label={t("stock.line", { lot: stock.label, quantity: f.quantity(booked) })}
      inputMode="decimal"
      value={lines[row]?.text ?? ""}
      error={problem && errorMessage(t, problem)}
      onChange={(event) => enter(event.currentTarget.value)}
      data-testid={`stock-quantity-${stock.number}`}
    />
  );
}

function parseLines(typed: Line[], rows: EntryRow[]) {
  const parsed = typed.map((quantity) => assembleBody([QUANTITY], { quantity }));
  const typos = parsed.flatMap(({ problems }, row) =>
    problems.map((typo) => ({ ...typo, field: `lines.${row}.quantity` })),
  );
  const lines = typed.map((line, row) => {
    const { lot, received_in } = rows.find((shown) => isSame(line, shown)) ?? line;
    const quantity = parsed[row]?.body.quantity as unknown as Quantity;
    return { lot, received_in: received_in ?? undefined, quantity, whole_lot: Boolean(line.wholeLot) };
  });
  return { lines, typos };
}

function EntryForm({ page, detail, initial }: { page: FormPageProps; detail: Detail; initial: Values }) {
  const { t } = useLocale();
  const { subject } = detail.row;
  const corrects = useReplaced()?.corrects;
  const state = useCallForm(page.form.kind, { about: subject }, page.draft, initial);
  const { values, change } = state;
  const [query, setQuery] = useState({ search: "", offset: 0 });
  const { reason, note, day: typedDay = "" } = values;
  const day = parseDate(typedDay)?.day;
  // A record that is corrected or signed again is about one delivery.
  const [byWholeLot] = useState(reason === "count" && initial.lines.every((line) => line.wholeLot) && !corrects);
  const { asked, rows: stocks, total } = useEntryRows({ subject, reason, day, ...query }, byWholeLot);
  const { lines, typos } = parseLines(values.lines, stocks);
  const isValid = typos.length === 0 && !isMistypedDay(typedDay);
  const problems = state.shown(typos);
  const visible = stocks.map((stock) => `lines.${values.lines.findIndex((line) => isSame(line, stock))}.quantity`);
  return (
    <ReviewedForm
      {...{ page, detail, state }}
      title={t(`stock.${values.reason}`)}
      subtitle={corrects ? "" : t(`stock.${values.reason}-why`)}
      request={isValid ? { call: "review-stock-entry", reason, note, day, lines, corrects } : null}
      error={problems.find(({ field }) => !visible.includes(field ?? ""))}
    >
      <div className="sr-stack">
        <StockDayField label={t("stock.day")} text={typedDay} set={(text) => change({ ...values, day: text })} />
        <QueryError query={asked} />
        {asked.data && stocks.length === 0 && <Hint>{t("stock.none")}</Hint>}
        {stocks.map((stock) => (
          <StockField
            key={stock.lot + stock.received_in}
            {...{ stock, values, problems }}
            set={(next) => change({ ...values, lines: next })}
          />
        ))}
        <Pager
          offset={query.offset}
          size={STOCK_PAGE_SIZE}
          total={total}
          onTurn={(offset) => setQuery({ ...query, offset })}
        />
        {detail.row.type === "product" && (
          <TextInput
            type="search"
            label={t("stock.find-lot")}
            value={query.search}
            onChange={(event) => setQuery({ search: event.currentTarget.value, offset: 0 })}
          />
        )}
        <TextInput
          label={t("fields.note")}
          maxLength={1000}
          value={values.note}
          onChange={(event) => change({ ...values, note: event.currentTarget.value })}
        />
      </div>
    </ReviewedForm>
  );
}
