// The one form of enquiries, quotations, orders and changes of lines.

import { useEffect, useState } from "react";
import { errorMessage } from "../../../../api/errors";
import type { Review, Row } from "../../../../api/generated";
import { useCall, useLastError, useSubject } from "../../../../api/hooks";
import { Action } from "../../../../components/ActionBar";
import { Banner, ButtonRow, PageHead, SecondaryButton, Warning } from "../../../../components/Blocks";
import { focusFirstInvalid, useStepFocus } from "../../../../components/focus";
import { useShortcuts } from "../../../../components/shortcuts";
import { useActionLabel } from "../../../../shared/actions/actionLabel";
import { ErrorBanner, LoadingSkeleton, QueryError } from "../../../../shared/errors/CallStatus";
import { ChangedMeanwhile } from "../../../../shared/form/ConcurrentEdits";
import type { StoredDraft } from "../../../../shared/form/draft";
import { Fields } from "../../../../shared/form/Fields";
import { FormFooter } from "../../../../shared/form/Footer";
import { DeclaredFormPage } from "../../../../shared/form/FormPage";
import { MoreFields } from "../../../../shared/form/MoreFields";
import { openPrefilled } from "../../../../shared/form/open";
import type { FormPageProps } from "../../../../shared/form/spec";
import { idOf, useLocale } from "../../../../shared/format/format";
import { tradeCurrency } from "../../../../shared/format/money";
import { type RouteTarget, replaceRoute, routeTarget } from "../../../../shared/navigation/route";
import type { SubjectNames } from "../../../../shared/records/RecordBody";
import { useSession } from "../../../../shared/session/session";
import { ReviewScreen } from "../../../../shared/signing/ReviewScreen";
import { useSigning } from "../../../../shared/signing/signing";
import { BankAccountSelect } from "../../billing/BankAccounts";
import { hasKeylessSide } from "../OrderChange";
import { OrderSteps, openStep, REPEAT } from "../OrderSteps";
import { orderOf } from "../prefill";
import { LinesGrid } from "./LinesGrid";
import { PricedLines } from "./PricedLines";
import { SupplierArticles } from "./SupplierArticles";
import { type OrderFormProps, type OrderFormState, useOrderForm } from "./useOrderForm";
import { PURPOSES } from "./values";

/** Whether this is a change of delivery terms or a cancellation, which need no grid. */
function isPlainChange({ prefill, savedDraft }: FormPageProps): boolean {
  const saved = (savedDraft as StoredDraft | null)?.values.change as { which?: string } | undefined;
  return saved ? saved.which !== "lines" : /^\{.*"change":\{"(delivery|cancel)"/.test(prefill ?? "");
}

export function OrderFormPage(props: FormPageProps) {
  const { t } = useLocale();
  const { party, party_view } = useSession();
  const country = party_view?.profile.country;
  const saved = props.savedDraft as StoredDraft | null;
  const about = props.about ?? saved?.about ?? null;
  const purpose = PURPOSES[props.form.kind] ?? "sale";
  const detail = useSubject(about);
  const proposed = useCall({ call: "order-draft", purpose });
  // A number from the cache may have been taken since.
  const { refetch } = proposed;
  const [number, setNumber] = useState<string>();
  useEffect(() => void refetch().then(({ data }) => setNumber(data?.number ?? "")), [refetch]);
  const isAbsent = useLastError(detail)?.code === "unknown-subject" && Boolean(props.prefill || saved);
  if (detail.isError && !isAbsent) return <QueryError query={detail} />;
  if ((about && !detail.data && !isAbsent) || number === undefined) return <LoadingSkeleton />;
  const repeats = props.prefill === JSON.stringify(REPEAT) ? detail.data : undefined;
  const continued = repeats ? null : (detail.data ?? null);
  const order = orderOf({ detail: continued });
  // An order on a quotation repeats it unchanged.
  const isQuoted = order?.stage === "quoted" || props.prefill?.includes('"quotation":') || saved?.fixed?.quotation;
  if ((purpose === "purchase" && isQuoted) || isPlainChange(props)) return <DeclaredFormPage {...props} />;
  // Correct leads here at any stage. A quotation is corrected by the next.
  const isUnbound = purpose === "change" && order !== null && order.stage !== "agreed";
  if (isUnbound && !(order.stage === "quoted" && idOf(order.seller) === party))
    return (
      <Banner tone="late" title={t("sales.not-changeable")} id="not-changeable">
        <ButtonRow>
          <OrderSteps view={order} />
        </ButtonRow>
      </Banner>
    );
  const form = isUnbound ? { ...props.form, kind: "marketplace.quoted" } : props.form;
  const origin = {
    about: repeats ? null : about,
    again: saved?.again ?? props.resubmits ?? undefined,
    back: saved?.back ?? props.back ?? undefined,
  };
  const currency = tradeCurrency(country, purpose === "purchase");
  return <OrderForm {...props} {...{ origin, number, currency, form, repeats }} detail={continued} />;
}

/** The names of the lines' products, so that the review asks for none of them. */
function productNames(form: OrderFormState, review: Review): SubjectNames {
  const row = (subject: string, number: string, name: Row["name"]) =>
    [subject, { subject, type: "product", number, name } as Row] as const;
  const known = form.products.map(({ subject, number, name }) => row(subject, number, name));
  const created = review.records.flatMap(({ payload, subjects: [first] }) =>
    payload.kind === "supply-chain.product-defined.1" && first
      ? [row(first.subject, payload.body.number, payload.body.name)]
      : [],
  );
  return Object.fromEntries([...known, ...created]);
}

function exitTarget({ origin, detail, form }: OrderFormProps, review?: Review): RouteTarget {
  if (origin.back) return routeTarget(origin.back);
  const written = review?.records
    .flatMap(({ subjects }) => subjects)
    .filter(({ type }) => type === "order")
    .at(-1);
  const subject = written?.subject ?? detail?.row.subject;
  return { parts: subject ? ["subject", subject] : form.home };
}

function OtherChanges({ detail, form }: OrderFormProps) {
  const { t } = useLocale();
  const order = orderOf({ detail });
  const open = (change: object) => openPrefilled(form.kind, { change } as never, { about: order?.subject });
  if (order && hasKeylessSide(order))
    return (
      <Action onClick={() => openStep("cancel", [order.subject])} data-testid="change-cancel">
        {t("sales.change-cancel")}
      </Action>
    );
  return (
    <>
      <Action onClick={() => open({ delivery: order?.delivery })} data-testid="change-delivery">
        {t("sales.change-delivery")}
      </Action>
      <Action onClick={() => open({ cancel: {} })} data-testid="change-cancel">
        {t("sales.change-cancel")}
      </Action>
    </>
  );
}

/** The customer's other addresses, each one click away. */
function KnownAddresses({ form }: { form: OrderFormState }) {
  const { t, f } = useLocale();
  const choices = (["ship_to", "notify"] as const).flatMap((path) =>
    (form.usual?.usual[path] ?? [])
      .filter((one) => JSON.stringify(one) !== JSON.stringify(form.values[path]))
      .map((one) => ({ path, one })),
  );
  return (
    <ButtonRow>
      {choices.map(({ path, one }, n) => (
        <SecondaryButton key={n} title={one.address} onClick={() => form.set({ [path]: one })}>
          {f.pair(t(`sales.${path}`), one.name)}
        </SecondaryButton>
      ))}
    </ButtonRow>
  );
}

function OrderInputs({ form, kind, detail }: { form: OrderFormState; kind: string; detail: OrderFormProps["detail"] }) {
  const { t } = useLocale();
  const { values, problems, fields, purpose, set, me, products, seller, context, listedCurrency } = form;
  const shared = { kind, values, problems, detail, me, set };
  const isPriced = purpose !== "enquiry";
  return (
    <MoreFields>
      <div className="sr-order-row">
        <Fields {...shared} fields={fields.head} />
        <Fields {...shared} fields={fields.delivery} prefix="delivery." />
        <Fields {...shared} fields={fields.validity} foldsAll />
      </div>
      {listedCurrency && listedCurrency !== values.currency && (
        <Warning role="status">
          {t("sales.listed-currency", { listed: listedCurrency, currency: values.currency })}
        </Warning>
      )}
      {isPriced ? (
        <PricedLines form={form} />
      ) : (
        <LinesGrid
          path="lines"
          layout="unpriced"
          rows={values.rows}
          {...{ problems, products, seller, context }}
          onChange={(rows) => set({ rows })}
        />
      )}
      {seller && <SupplierArticles form={form} seller={seller} />}
      <div className="sr-order-row">
        <Fields {...shared} fields={fields.payment} />
        {isPriced && form.side === "buyer" && (
          <BankAccountSelect
            value={values.bank_account}
            currency={values.currency}
            onChange={(id) => set({ bank_account: id })}
          />
        )}
        <Fields {...shared} fields={fields.more} foldsAll />
      </div>
      {isPriced && <KnownAddresses form={form} />}
    </MoreFields>
  );
}

function OrderForm(props: OrderFormProps) {
  const { t } = useLocale();
  const signing = useSigning();
  const nameOf = useActionLabel(props.detail);
  const form = useOrderForm(props);
  const { review, purpose, draft, problems } = form;
  const { kind } = props.form;
  const resubmits = props.origin.again;
  const formRef = useStepFocus(review ? null : kind);
  const leave = (signed?: Review) => replaceRoute(exitTarget(props, signed).parts, exitTarget(props, signed).query);
  const submit = async (sign?: (review: Review) => Promise<void>) => {
    await form.submit(sign);
    focusFirstInvalid(formRef.current);
  };
  // An enquiry binds nobody, so it needs no review.
  const send = () =>
    submit(async (signed) => {
      await draft.close((id) => signing.sign({ review: signed.review, draft: id, kind, count: 1, resubmits }));
      leave(signed);
    });
  useShortcuts({ "ctrl+enter": () => submit(), ...(purpose === "enquiry" && { "ctrl+s": send }) }, !review);
  if (review) {
    const { parts: after, query } = exitTarget(props, review);
    const names = { ...productNames(form, review), ...props.detail?.names };
    const onBack = () => form.setReview(null);
    return <ReviewScreen {...{ review, names, kind, after, query, resubmits, onBack }} draft={draft.id.current} />;
  }
  const order = orderOf(props);
  const step = props.form.step?.({ detail: props.detail, me: form.me }) ?? kind;
  const paths = [
    "lines",
    "discount",
    "fees",
    "vat",
    ...Object.values(form.fields).flatMap((fields) => fields.map(({ path }) => path)),
  ];
  const general = problems.filter(
    ({ field }) => !paths.includes(field?.replace(/^delivery\./, "").split(".")[0] ?? ""),
  );
  return (
    <div className="sr-form sr-order-form" ref={formRef} data-testid={`form-${kind}`}>
      <PageHead title={[nameOf(step), order?.number].filter(Boolean).join(" · ")} subtitle={t(`forms.why.${step}`, "")}>
        {purpose === "change" && <OtherChanges {...props} />}
      </PageHead>
      {purpose === "quotation" && PURPOSES[kind] === "sale" && (
        <Banner tone="signed" title={t("sales.becomes-quotation")} />
      )}
      {[...general, ...(draft.failed ? [draft.failed] : [])].map((p) =>
        p.values?.blocker ? (
          <ErrorBanner key={p.code} error={p} />
        ) : (
          <Banner key={`${p.code}${p.field}`} tone="refused" title={errorMessage(t, p)} id={`broken-${p.code}`} />
        ),
      )}
      <ChangedMeanwhile conflicts={form.conflicts} />
      <OrderInputs form={form} kind={kind} detail={props.detail} />
      <FormFooter
        busy={form.busy}
        draft={draft}
        mayDiscard={draft.saved !== null || props.draft !== null}
        save={purpose === "enquiry" ? { label: nameOf(kind), run: send } : undefined}
        onReview={() => submit()}
        resubmits={resubmits}
        onDiscarded={() => leave()}
      />
    </div>
  );
}
