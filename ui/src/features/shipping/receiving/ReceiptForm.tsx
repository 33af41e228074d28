// What a count ends in: the receipt with its live preview, or the pallets alone. One click signs it.

import { Button, Checkbox } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { asUserError } from "../../../api/errors";
import type { AttachedFile, Place, ReceiptInput, ReceiptPreview, UserError } from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import { call } from "../../../api/host";
import { ButtonRow, Hint, Paragraph, PlainList, QuietButton, UnfoldButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { FilePicker } from "../../../shared/form/Attachments";
import { assembleBody } from "../../../shared/form/assemble";
import { Fields } from "../../../shared/form/Fields";
import type { Field, FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { Concerns } from "../../goods/concerns/Concerns";
import { isSamePlace, shipmentStops } from "../../goods/trace/stops";
import { ReceiptFacts } from "./Receipts";
import type { Count } from "./useCount";

const optional = (path: string, type: Field["type"], label: string): Field => ({ path, type, label, optional: true });
const MAIN_FIELDS = [
  optional("seals", "text", "receiving.seals"),
  optional("gross_grams", "grams", "receiving.weighed"),
  optional("unscanned", "count", "receiving.unscanned"),
  optional("unscanned_damaged", "count", "receiving.unscanned-damaged"),
];
const PLACE_FIELD: Field = { path: "place", type: "place", optional: true, site: true, wide: true };
const MORE_FIELDS: Field[] = [
  { path: "at", type: "when", optional: true, wide: true },
  { ...optional("remarks", "long", "receiving.remarks"), keepsLines: true },
];
const ALL_FIELDS = [...MAIN_FIELDS, PLACE_FIELD, ...MORE_FIELDS];

/** The typed values and the photos, which the count keeps soon after each change and when the page is left. */
function useKeptForm({ sheet, change }: Count) {
  const [form, setForm] = useState({
    values: (sheet.values ?? { place: sheet.place }) as FormValues,
    attached: (sheet.attached ?? []) as AttachedFile[],
  });
  const kept = useRef(form);
  const keep = useRef(() => {});
  keep.current = () => {
    if (kept.current !== form) change({ change: "form", ...form });
    kept.current = form;
  };
  const [settled] = useDebouncedValue(form, 300);
  useEffect(() => settled && keep.current(), [settled]);
  useEffect(() => () => keep.current(), []);
  return [form, setForm] as const;
}

function assemble(values: FormValues) {
  const { body, problems } = assembleBody(ALL_FIELDS, values);
  const input = { ...body, is_seal_broken: values.is_seal_broken, delivers: values.delivers } as ReceiptInput;
  return { input, problems };
}

interface SignBarProps {
  count: Count;
  label: string;
  disabled?: boolean;
  send(): Promise<unknown>;
  onError(error: UserError): void;
}

function SignBar(props: SignBarProps) {
  const { t } = useLocale();
  const { count } = props;
  const [isBusy, setIsBusy] = useState(false);
  const [isDiscarding, setIsDiscarding] = useState(false);
  const sign = async () => {
    setIsBusy(true);
    await count.finish(props.send, (error) => props.onError(asUserError(error)));
    setIsBusy(false);
  };
  const discard = () => count.finish(() => call({ call: "discard-draft", id: count.sheet.draft }));
  return (
    <ButtonRow>
      <Button onClick={sign} loading={isBusy} disabled={props.disabled} data-testid="count-sign">
        {props.label}
      </Button>
      {isDiscarding ? (
        <Button variant="light" color="red" onClick={discard} data-testid="discard-sure">
          {t("receiving.discard-sure")}
        </Button>
      ) : (
        <QuietButton onClick={() => setIsDiscarding(true)} data-testid="discard">
          {t("receiving.discard")}
        </QuietButton>
      )}
    </ButtonRow>
  );
}

function PalletCounts({ count }: { count: Count }) {
  const { t, f } = useLocale();
  return (
    <PlainList data-testid="pallet-counts">
      {count.sheet.progress.pallets.map(([number, packages]) => (
        <li key={number}>{f.pair(t("receiving.pallet", { number }), t("receiving.packages", { count: packages }))}</li>
      ))}
    </PlainList>
  );
}

export function RepackForm({ count }: { count: Count }) {
  const { t } = useLocale();
  const [refused, setRefused] = useState<UserError | null>(null);
  const send = () => call({ call: "count-sign", of: count.of, input: {}, attached: [] });
  return (
    <section className="sr-count-side" aria-label={t("receiving.pallets")}>
      <h2>{t("receiving.pallets")}</h2>
      <PalletCounts count={count} />
      <ErrorBanner error={refused} />
      <SignBar count={count} label={t("receiving.sign-pallets")} send={send} onError={setRefused} />
    </section>
  );
}

function Consequences({ preview }: { preview: ReceiptPreview }) {
  const { t, f } = useLocale();
  const records = f.list(preview.records.map((kind) => t(`kinds.${kind.replace(/\.\d+$/, "")}`)));
  // The ledger has no code for these two findings.
  const other = preview.receipt.surplus > 0 ? "receiving.surplus" : "receiving.weight";
  const exceptions = f.list(
    [...new Set(preview.exceptions)].map((code) => t(code === "other" ? other : `values.code.${code}`)),
  );
  const names = f.list(preview.readers.map(f.local));
  return (
    <Hint data-testid="receipt-consequences">
      {f.text([
        records !== "" && t("receiving.also", { records }),
        exceptions !== "" && t("receiving.raises", { exceptions }),
        names !== "" && t("receiving.readers", { names }),
      ])}
    </Hint>
  );
}

/** Warns if the goods are not known to have come as far as the place of receipt. */
function SkippedStops({ shipment, place }: { shipment: string; place: Place }) {
  const { t, f } = useLocale();
  const view = useSubject(shipment).data?.view;
  const stops = view?.type === "shipment" ? shipmentStops(view) : [];
  const before = stops.slice(
    0,
    Math.max(
      0,
      stops.findIndex((stop) => isSamePlace(stop.place, place)),
    ),
  );
  const skipped = before.filter((stop) => !stop.reached).map((stop) => f.town(stop.place));
  if (skipped.length === 0) return null;
  return (
    <Paragraph className="sr-warn sr-tight" data-testid="receipt-skipped">
      {t("receiving.skipped", { stops: f.list(skipped), place: f.town(place) })}
    </Paragraph>
  );
}

function usePreview({ of, sheet }: Count, input: ReceiptInput, isCounted: boolean) {
  const [settled] = useDebouncedValue(JSON.stringify({ input, isCounted, progress: sheet.progress }), 150);
  return useQuery<ReceiptPreview, UserError>({
    queryKey: ["count-preview", of, settled],
    queryFn: () => call({ call: "count-preview", of, input: JSON.parse(settled).input }),
    enabled: JSON.parse(settled).isCounted,
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
}

export function ReceiptForm({ count }: { count: Count }) {
  const { t } = useLocale();
  const { sample } = useSession();
  const { of, sheet } = count;
  const [{ values, attached }, setForm] = useKeptForm(count);
  const [showsMore, setShowsMore] = useState(Boolean(values.at || values.remarks));
  const [refused, setRefused] = useState<UserError | null>(null);
  const set = (values: FormValues) => {
    setForm((form) => ({ ...form, values }));
    setRefused(null);
  };
  const { input, problems: unread } = assemble(values);
  const isCounted = sheet.progress.entries.length > 0 || input.unscanned !== undefined;
  const preview = usePreview(count, input, isCounted);
  const problem = refused ?? preview.error;
  const orders = preview.data?.orders;
  const fields = {
    kind: "receipt",
    values,
    set,
    problems: problem ? [...unread, problem] : unread,
    detail: null,
    me: "",
  };
  const box = (name: string, label: string, isChecked: boolean) => (
    <Checkbox
      label={t(label, { orders: orders?.join(", ") })}
      checked={isChecked}
      onChange={(event) => set({ ...values, [name]: event.currentTarget.checked })}
      data-testid={`field-${name}`}
    />
  );
  const send = async () => {
    if (unread[0]) throw unread[0];
    const signed = { ...input, receives_orders: orders && values.receives_orders !== false };
    return call({ call: "count-sign", of, input: signed, attached: attached.map(({ id }) => id) });
  };
  const shown = isCounted && preview.data;
  return (
    <section className="sr-count-side" aria-label={t("receiving.receipt")}>
      <h2>{t("receiving.receipt")}</h2>
      <Fields {...fields} fields={[...(sheet.is_open_return ? MAIN_FIELDS.slice(0, 2) : MAIN_FIELDS), PLACE_FIELD]} />
      {box("is_seal_broken", "receiving.seal-broken", values.is_seal_broken === true)}
      {preview.data?.may_deliver && box("delivers", "receiving.delivers", values.delivers !== false)}
      {orders && box("receives_orders", "receiving.receives-orders", values.receives_orders !== false)}
      {preview.data?.records.includes("logistics.arrived.1") && (
        <SkippedStops shipment={of.shipment} place={preview.data.receipt.place} />
      )}
      {showsMore ? (
        <Fields {...fields} fields={MORE_FIELDS} />
      ) : (
        <UnfoldButton aria-expanded={false} onClick={() => setShowsMore(true)} data-testid="receipt-more">
          {t("receiving.more")}
        </UnfoldButton>
      )}
      {!sample && (
        <FilePicker attachments={attached} set={(files) => setForm((form) => ({ ...form, attached: files }))} />
      )}
      {shown && <ReceiptFacts receipt={shown.receipt} />}
      {sheet.progress.pallets.length > 0 && <PalletCounts count={count} />}
      <Concerns subject={of.shipment} />
      {shown && <Consequences preview={shown} />}
      <ErrorBanner error={refused ?? (preview.error?.field ? null : preview.error)} />
      {!isCounted && <Hint>{t("errors.receipt.nothing-counted")}</Hint>}
      <SignBar count={count} label={t("receiving.sign")} disabled={!isCounted} send={send} onError={setRefused} />
    </section>
  );
}
