// The state of the labels dialog: what to issue, how to print, and the calls that follow from both.

import { useDebouncedValue, useLocalStorage } from "@mantine/hooks";
import { useMemo, useState } from "react";
import type { LabelFormat, LabelRequest, LabelSymbol, SerialSource, SerialsPage } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { saveFiles } from "../../../shared/files/saving";

/** Which serial numbers the labels get; the first three are issued first. */
export type Mode = "range" | "random" | "list" | "existing" | "none";

/** Labels in one PDF or ZPL file. */
const MAX_LABELS = 5000;
const RANDOM_SAMPLE = "7K2M9QXD4TWB";
const DEBOUNCE_MS = 250;
const USUAL_PRINTER = {
  symbol: "qr" as LabelSymbol,
  format: "pdf" as LabelFormat,
  stock: "a4-24",
  dpi: "203",
  language: "en",
};
const STORED_PRINTER = { key: "sealroad-product-labels", defaultValue: USUAL_PRINTER, getInitialValueInEffect: false };

function initialValues(page: SerialsPage, series?: string) {
  const mode: Mode = page.serials > 0 ? "existing" : page.can_issue && page.free ? "range" : "none";
  return {
    mode: mode as Mode,
    series,
    first: page.next ?? "",
    quantity: String(page.free || ""),
    text: "",
    file: null as { name: string; content: string } | null,
    from: "",
    count: "",
    start: "1",
    baseUrl: page.base_url ?? "",
    hidden: page.hidden_codes,
  };
}

type Values = ReturnType<typeof initialValues>;

function sourceOf({ mode, first, quantity, text, file }: Values): SerialSource | undefined {
  if (mode === "range") return { range: { first, count: Number(quantity) } };
  if (mode === "random") return { random: Number(quantity) };
  if (mode === "list") return file ? { file: file.content } : { text };
}

/** The required fields that are empty. Serial numbers are not issued for labels that could not be printed. */
function emptyFields(values: Values, symbol: LabelSymbol): Array<keyof Values> {
  const required = {
    first: values.mode === "range",
    quantity: values.mode === "range" || values.mode === "random",
    baseUrl: symbol === "qr",
  };
  return (["first", "quantity", "baseUrl"] as const).filter((name) => required[name] && !values[name].trim());
}

function requestOf(subject: string, values: Values, printer: typeof USUAL_PRINTER): LabelRequest {
  const isExisting = values.mode === "existing";
  const hasSerials = values.mode !== "none" || subject.startsWith("item:");
  const whole = hasSerials && printer.format !== "csv" ? MAX_LABELS : undefined;
  return {
    ...printer,
    subject,
    dpi: Number(printer.dpi),
    base_url: values.baseUrl.trim() || undefined,
    series: isExisting ? values.series : undefined,
    from: isExisting ? values.from : undefined,
    without_serials: !hasSerials,
    count: values.count && !sourceOf(values) ? Number(values.count) : whole,
    start: printer.stock.startsWith("a4") ? Number(values.start || 1) : 1,
    hidden_code: hasSerials && values.hidden,
  };
}

export function useLabelForm(page: SerialsPage, series?: string) {
  const { subject } = page;
  const [values, setValues] = useState(() => initialValues(page, series));
  const [printer, setPrinter] = useLocalStorage(STORED_PRINTER);
  const [wasSubmitted, setSubmitted] = useState(false);
  const empty = emptyFields(values, printer.symbol);
  const issue = useRefreshingMutation<"serials-issue">();
  const print = useRefreshingMutation<"labels">((made) => saveFiles([made.file]));
  const update = (change: Partial<Values>) => setValues((before) => ({ ...before, ...change }));
  const [settled] = useDebouncedValue(
    useMemo(() => ({ values, printer }), [values, printer]),
    DEBOUNCE_MS,
  );
  const { mode, text, file, first } = settled.values;
  const list = useCall(
    { call: "serials-issue", subject, source: sourceOf(settled.values) ?? { text }, dry_run: true },
    { enabled: mode === "list" && values.mode === "list" && (file !== null || text.trim() !== "") },
  );
  const samples: Partial<Record<Mode, string>> = { range: first, random: RANDOM_SAMPLE, list: list.data?.first ?? "1" };
  const shown = requestOf(subject, settled.values, settled.printer);
  const preview = useCall(
    {
      call: "label-preview",
      request: { ...shown, base_url: shown.base_url ?? "https://example.com" },
      sample: samples[mode] || undefined,
    },
    { keepPrevious: true },
  );
  const save = (now: Values) => print.mutate({ call: "labels", request: requestOf(subject, now, printer) });
  const submit = () => {
    const source = sourceOf(values);
    setSubmitted(true);
    if (issue.isPending || print.isPending || empty.length > 0) return;
    issue.reset();
    if (!source) return save(values);
    print.reset();
    const onSuccess = ({ record }: { record: string | null }) => {
      // From here on the button only prints, so that a second click issues nothing.
      const issued = { mode: "existing" as Mode, series: record ?? undefined, from: "", count: "" };
      update(issued);
      save({ ...values, ...issued });
    };
    issue.mutate({ call: "serials-issue", subject, source }, { onSuccess });
  };
  return {
    page,
    values,
    update,
    printer,
    setPrinter,
    list,
    preview,
    issue,
    print,
    submit,
    missing: wasSubmitted ? empty : [],
  };
}

export type LabelForm = ReturnType<typeof useLabelForm>;
