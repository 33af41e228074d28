// The form that records or corrects the goods receipt of a purchase, whichever way its supplier reports.

import { Checkbox, SimpleGrid } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { Detail, GoodsReceiptDraft, GoodsReceived, Mode, Review, UserError } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { call } from "../../../api/host";
import { Banner, ButtonRow, Hint, PageHead, SecondaryButton } from "../../../components/Blocks";
import { useStepFocus } from "../../../components/focus";
import { Select } from "../../../components/Select";
import { useShortcuts } from "../../../components/shortcuts";
import { ErrorBanner, LoadingSkeleton, QueryError, QueryStatus } from "../../../shared/errors/CallStatus";
import type { StoredDraft } from "../../../shared/form/draft";
import { CountryField } from "../../../shared/form/Fields";
import { FormFooter } from "../../../shared/form/Footer";
import { DeclaredFormPage } from "../../../shared/form/FormPage";
import type { FormPageProps } from "../../../shared/form/spec";
import { useCallForm } from "../../../shared/form/useCallForm";
import { idOf, joinParts, shortId, useLocale } from "../../../shared/format/format";
import { replaceRoute } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { DayField, TextField } from "../billing/inputs";
import { amountText, type LineQuantities } from "../sales/LineQuantities";
import { LotInputs } from "./LotInputs";
import { Differences } from "./Receipts";
import { ReceivedLots } from "./ReceivedLots";
import { assemble, initialValues, type Prepared, RECEIPT_KIND, type ReceiptValues } from "./values";

/** The fields that show their own errors. */
const INPUT_FIELDS = /^(day|origin|made_on|packages|mode|lines\.\d+\.(number|received|rejected|expires))$/;
const MODES: Mode[] = ["vessel", "rail", "air", "truck", "barge"];
const RECEIVED_MEANWHILE = "purchase.received-meanwhile";

interface Start {
  shipment?: string;
  saved?: ReceiptValues;
  prepared?: Prepared;
  /** A member has packed nothing yet. */
  ahead?: boolean;
}

function startOf({ savedDraft, prefill }: FormPageProps): Start {
  const values = (savedDraft as StoredDraft | null)?.values;
  if (values?.lots)
    return { saved: values as ReceiptValues, shipment: (values as ReceiptValues).shipment ?? undefined };
  const prepared: Prepared = {};
  // A draft of release 0.2.0 has one row for each product; in a recount, with the totals of the order.
  const byProduct = values?.lines as LineQuantities | undefined;
  for (const { product, amounts, lot } of byProduct && !byProduct.isRecount ? byProduct.rows : [])
    prepared[product] = { received: amounts[0] ?? "", rejected: amounts[1] ?? "", ...(lot && { number: lot }) };
  try {
    const { shipment = byProduct?.shipment, lines = [] } = JSON.parse(prefill ?? "{}") as Partial<GoodsReceived>;
    for (const { product, received, rejected } of lines)
      prepared[product] = { received: amountText(received), rejected: amountText(rejected) };
    return { shipment, prepared };
  } catch {
    return {};
  }
}

/** A seller that enters its customer's count, and a rejected record, use the record's own form. */
export function ReceiptFormPage(page: FormPageProps) {
  const saved = page.savedDraft as StoredDraft | null;
  const about = page.about ?? saved?.about ?? null;
  const asked = useSubject(about);
  const { party } = useSession();
  if (!about || page.resubmits || saved?.again) return <DeclaredFormPage {...page} />;
  if (!asked.data) return <QueryStatus query={asked} />;
  const { view } = asked.data;
  if (view.type !== "order" || idOf(view.buyer) !== party) return <DeclaredFormPage {...page} />;
  return <DeliveryChoice page={page} detail={asked.data} />;
}

function DeliveryChoice({ page, detail }: { page: FormPageProps; detail: Detail }) {
  const { t } = useLocale();
  const order = detail.row.subject;
  const [start, setStart] = useState(() => startOf(page));
  const asked = useCall(
    { call: "goods-receipt-draft", order, shipment: start.shipment, ahead: start.ahead },
    { fresh: true },
  );
  // A refusal leaves the cached draft of an earlier delivery in `data`. A later one must not close the form.
  const [hasAnswer, setHasAnswer] = useState(false);
  if (!hasAnswer && asked.isFetchedAfterMount && asked.isSuccess) setHasAnswer(true);
  if (asked.data && asked.isFetchedAfterMount && hasAnswer) {
    const choose = (shipment: string) => setStart({ shipment });
    return <ReceiptForm key={start.shipment} {...{ page, detail, start, choose }} latest={asked.data} />;
  }
  if (asked.error?.code !== "purchase.not-shipped")
    return asked.isError ? <QueryError query={asked} /> : <LoadingSkeleton />;
  return (
    <Banner tone="late" title={errorMessage(t, asked.error)} id="not-shipped">
      <ButtonRow>
        <SecondaryButton onClick={() => replaceRoute(["subject", order])}>{t("common.back")}</SecondaryButton>
        <SecondaryButton
          onClick={() => setStart({ ...start, shipment: undefined, ahead: true })}
          data-testid="receive-ahead"
        >
          {t("goods-receipt.ahead")}
        </SecondaryButton>
      </ButtonRow>
    </Banner>
  );
}

interface HeadFieldsProps {
  receipt: GoodsReceiptDraft;
  values: ReceiptValues;
  problems: UserError[];
  set(change: Partial<ReceiptValues>): void;
}

function HeadFields({ receipt, values, problems, set }: HeadFieldsProps) {
  const { t } = useLocale();
  const text = (name: "day" | "made_on" | "packages" | "note", label: string, hint?: string) => {
    const Input = name === "day" || name === "made_on" ? DayField : TextField;
    return <Input {...{ name, problems, set }} label={t(label)} hint={hint && t(hint)} value={values[name]} />;
  };
  const originProblem = problems.find(({ field }) => field === "origin");
  const modeProblem = problems.find(({ field }) => field === "mode");
  const lacksLots = receipt.lines.every(({ lot, source, expected }) => !lot && (source === "typed" || !expected));
  const withoutLots = values.without_lots ?? (lacksLots && receipt.lines.some(({ source }) => source === "untracked"));
  const makesLots =
    !withoutLots && (lacksLots || values.lots.some((row) => row.known.source === "typed" && row.received));
  return (
    <div className="sr-stack">
      <SimpleGrid cols={2}>
        {text("day", "goods-receipt.day")}
        {receipt.lacks_packages && text("packages", "fields.packages", "goods-receipt.packages-why")}
        {receipt.lacks_mode && (
          <Select
            label={t("fields.mode")}
            withAsterisk
            data={MODES.map((value) => ({ value, label: t(`values.mode.${value}`) }))}
            error={modeProblem && errorMessage(t, modeProblem)}
            value={values.mode ?? null}
            onChange={(mode) => set({ mode: MODES.find((one) => one === mode) })}
            data-testid="field-mode"
          />
        )}
        {(makesLots || originProblem) && (
          <CountryField
            label={t("fields.origin")}
            path="origin"
            required
            error={originProblem && errorMessage(t, originProblem)}
            value={values.origin}
            set={(origin) => set({ origin: origin as string | undefined })}
          />
        )}
        {(makesLots || values.made_on) && text("made_on", "stock.receipt-made", "stock.receipt-made-why")}
      </SimpleGrid>
      {receipt.transit_damage !== undefined && values.lots.some((row) => Number.parseFloat(row.rejected) > 0) && (
        <Checkbox
          label={t("goods-receipt.transit-damage")}
          description={t("goods-receipt.transit-damage-why")}
          checked={values.transit_damage ?? receipt.transit_damage}
          onChange={(event) => set({ transit_damage: event.currentTarget.checked })}
          data-testid="transit-damage"
        />
      )}
      {text("note", "fields.note")}
      {lacksLots && (
        <Checkbox
          label={t("goods-receipt.without-lots")}
          checked={withoutLots}
          onChange={(event) => set({ without_lots: event.currentTarget.checked })}
        />
      )}
    </div>
  );
}

/** After a short count nothing is proposed, since nobody knows what the missing packages held. */
function CountedShort({ values, set }: Pick<HeadFieldsProps, "values" | "set">) {
  const { t } = useLocale();
  const asSent = values.lots.map((row) => ({ ...row, received: amountText(row.known.expected ?? row.known.received) }));
  return (
    <Banner tone="late" title={t("goods-receipt.counted-short")} id="counted-short">
      <SecondaryButton onClick={() => set({ lots: asSent })}>{t("goods-receipt.as-sent")}</SecondaryButton>
    </Banner>
  );
}

function Summary({ detail, values }: { detail: Detail; values: ReceiptValues }) {
  const { t, f } = useLocale();
  const { input, rows } = assemble(detail.row.subject, values);
  const lots = rows.map(({ known }, n) => {
    const {
      number = "",
      received = known.received,
      rejected = known.rejected,
      expires = known.expires,
    } = input.lines[n] ?? {};
    return { ...known, lot: null, number, received, rejected, expires };
  });
  return (
    <article className="sr-card">
      <Hint>{joinParts(detail.row.number, input.day && f.pair(t("goods-receipt.day"), f.date(input.day)))}</Hint>
      <ReceivedLots detail={detail} rows={lots} />
    </article>
  );
}

interface ReceiptFormProps {
  page: FormPageProps;
  detail: Detail;
  start: Start;
  /** It changes when a colleague signs a receipt. */
  latest: GoodsReceiptDraft;
  choose(shipment: string): void;
}

function OtherShipments({ receipt, choose }: { receipt: GoodsReceiptDraft; choose(shipment: string): void }) {
  const { t } = useLocale();
  const others = receipt.open_shipments.filter((shipment) => shipment !== receipt.shipment);
  if (receipt.status !== "new" || others.length === 0) return null;
  return (
    <ButtonRow>
      {others.map((shipment) => (
        <SecondaryButton key={shipment} onClick={() => choose(shipment)}>
          {t("goods-receipt.other-shipment", { number: shortId(shipment) })}
        </SecondaryButton>
      ))}
    </ButtonRow>
  );
}

function ReceiptForm({ page, detail, start, latest, choose }: ReceiptFormProps) {
  const { t } = useLocale();
  const order = detail.row.subject;
  const [receipt] = useState(latest);
  const form = useCallForm(
    RECEIPT_KIND,
    { about: order },
    page.draft,
    () => start.saved ?? initialValues(receipt, start.prepared),
  );
  const { values, draft } = form;
  const [review, setReview] = useState<Review | null>(null);
  const { input, rows, problems: typos } = assemble(order, values);
  const set = (change: Partial<ReceiptValues>) => form.change((before) => ({ ...before, ...change }));
  const askReview = () => call({ call: "review-goods-receipt", input: { ...input, ahead: start.ahead } });
  const onReview = () =>
    form.submit(async () => {
      if (typos.length === 0) setReview(await askReview());
      return [];
    });
  // The rules refuse a single record. Only another review can say that a colleague has booked the receipt.
  const explainFailure = () =>
    askReview().catch((refusal: UserError) => {
      if (refusal.code === RECEIVED_MEANWHILE) form.run(async () => [refusal]).then(() => setReview(null));
    });
  useShortcuts({ "ctrl+enter": onReview }, !review);
  const formRef = useStepFocus(review ? null : RECEIPT_KIND);
  const after = ["subject", order];
  if (review) {
    const onSigning = (isSigning: boolean) => isSigning || explainFailure();
    const signing = { review, after, onSigning, kind: RECEIPT_KIND, names: detail.names, draft: draft.id.current };
    return (
      <ReviewScreen {...signing} summary={<Summary detail={detail} values={values} />} onBack={() => setReview(null)} />
    );
  }
  const problems = form.shown(typos);
  const refusal = problems.find(({ field }) => !INPUT_FIELDS.test(field ?? ""));
  const title = t(receipt.status === "new" ? `actions.${RECEIPT_KIND}` : `kinds.${RECEIPT_KIND}`);
  return (
    <div className="sr-form" ref={formRef} data-testid={`form-${RECEIPT_KIND}`}>
      <PageHead
        title={joinParts(title, detail.row.number, values.shipment && shortId(values.shipment))}
        subtitle={t("goods-receipt.why")}
      />
      <OtherShipments receipt={receipt} choose={choose} />
      <Differences receipt={receipt} />
      {receipt.is_counted_short && <CountedShort values={values} set={set} />}
      <LotInputs
        detail={detail}
        lots={values.lots}
        problemOf={(row, column) => problems.find(({ field }) => field === `lines.${rows.indexOf(row)}.${column}`)}
        set={(lots) => set({ lots })}
      />
      <HeadFields {...{ receipt, values, problems, set }} />
      <ErrorBanner error={refusal ?? draft.failed} />
      {(refusal?.field === "despite_count" || values.despite_count) && (
        <Checkbox
          label={t("goods-receipt.despite-count")}
          checked={values.despite_count ?? false}
          onChange={(event) => set({ despite_count: event.currentTarget.checked })}
          data-testid="despite-count"
        />
      )}
      {refusal?.code === RECEIVED_MEANWHILE && (
        <SecondaryButton onClick={() => set({ version: latest.version })}>{t("goods-receipt.go-on")}</SecondaryButton>
      )}
      <FormFooter
        {...{ draft, onReview }}
        busy={form.busy}
        mayDiscard={draft.saved !== null || page.draft !== null}
        onDiscarded={() => replaceRoute(after)}
      />
    </div>
  );
}
