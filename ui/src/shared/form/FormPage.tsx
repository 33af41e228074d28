// The page of any form: draft, review, sign, or one step for routine records. Input is saved as a draft and checked
// against the rules while typing.

import { useDebouncedValue } from "@mantine/hooks";
import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { asUserError, errorMessage } from "../../api/errors";
import type { AttachedFile, Call, CheckResult, Correcting, Payload, Review, Row, UserError } from "../../api/generated";
import { useCall, useCurrentReplies, useLastError, useSubject } from "../../api/hooks";
import { call } from "../../api/host";
import { Banner, Facts, PageHead, Section } from "../../components/Blocks";
import { focusFirstInvalid, useStepFocus } from "../../components/focus";
import { useShortcuts } from "../../components/shortcuts";
import { useActionLabel } from "../actions/actionLabel";
import { useReplaced } from "../correction/context";
import { RestatedLink } from "../correction/RestatedLink";
import { ErrorBanner, LoadingSkeleton, QueryError } from "../errors/CallStatus";
import { shortId, useLocale } from "../format/format";
import { revealUnpicked } from "../inputs/SearchSelect";
import { type RouteTarget, replaceRoute, routeTarget } from "../navigation/route";
import { type Body, buildPayload } from "../records/payload";
import { RecordBody, RecordMember, useRecordMembers } from "../records/RecordBody";
import { useSession } from "../session/session";
import { ReviewScreen } from "../signing/ReviewScreen";
import { hasWarnings, useSigning } from "../signing/signing";
import { assembleBody, assemblePrivate, isEdited } from "./assemble";
import { ChangedMeanwhile, useLaterEditors } from "./ConcurrentEdits";
import { type Draft, draftMetadata, type PrefillContext, type StoredDraft, useDraft } from "./draft";
import { Fields, type FieldsProps } from "./Fields";
import { FormFooter } from "./Footer";
import { FormFiles, useFormFiles } from "./FormFiles";
import { toFormValues } from "./fill";
import { MoreFields } from "./MoreFields";
import { PrivateFieldInputs } from "./PrivateFieldInputs";
import { useRowLabel } from "./pickers";
import { RoleNotice } from "./RoleNotice";
import { useRelatedSubject } from "./relatedSubject";
import {
  type Field,
  type Form,
  type FormContext,
  type FormLayoutProps,
  type FormPageProps,
  type FormValues,
  membersOf,
} from "./spec";

export function FormPage(props: FormPageProps) {
  const Page = props.form.Page ?? DeclaredFormPage;
  const isCurrent = useCurrentReplies();
  if (!isCurrent) return <LoadingSkeleton />;
  return (
    <>
      <RoleNotice form={props.form.kind} />
      <Page {...props} />
    </>
  );
}

/** Loads the form's context and initial values, then renders it. */
export function DeclaredFormPage(props: FormPageProps) {
  const session = useSession();
  const savedDraft = props.savedDraft as StoredDraft | null;
  const [prefill] = useState(() => parsePrefill(props));
  const about = props.about ?? savedDraft?.about ?? null;
  const origin: PrefillContext = savedDraft ?? {
    fixed: prefill?.fixed,
    hidden: prefill?.hidden,
    again: props.resubmits ?? undefined,
    back: props.back ?? undefined,
  };
  const isReplacement = useReplaced()?.entry.payload.kind === `${props.form.kind}.1` && prefill !== null;
  const detail = useSubject(about);
  const related = useRelatedSubject(props.form, detail.data, !savedDraft && !origin.again);
  // A record received from a peer may concern a subject that is not on the ledger yet.
  const unknown = useLastError(detail)?.code === "unknown-subject" && origin.fixed !== undefined;
  if (about && detail.isError && !unknown) return <QueryError query={detail} />;
  if ((about && !detail.data && !unknown) || related === undefined) return <LoadingSkeleton />;
  const country = session.party_view?.profile.country;
  const signer = { me: session.party ?? "", letter: session.number_letter };
  const start = { detail: detail.data ?? null, related, ...signer, country, prefill: origin.fixed };
  // A resubmission or replacement starts from its record's values only, without defaults.
  const defaults = origin.again || isReplacement ? {} : props.form.start?.(start);
  const initialValues = savedDraft?.values ?? mergePrefill(props.form, defaults, prefill?.values);
  const attached = savedDraft?.attached ?? [];
  const form = withApplicableFields(props.form, start);
  return (
    <FormBody
      {...props}
      form={form}
      about={about}
      origin={origin}
      start={start}
      initialValues={initialValues}
      attached={attached}
    />
  );
}

/** Merges prefilled values over the form's defaults. */
function mergePrefill(form: Form, defaults: FormValues = {}, prefill: FormValues = {}): FormValues {
  const merged = { ...defaults, ...prefill };
  for (const { path, custom } of form.fields)
    if (custom?.merge && path in defaults && path in prefill)
      merged[path] = custom.merge(defaults[path], prefill[path]);
  return merged;
}

/** The form with only the fields that apply in this context. */
function withApplicableFields(form: Form, start: FormContext): Form {
  const applies = (field: Field) => field.when?.(start) ?? true;
  const privateFields = form.private?.filter(applies);
  return { ...form, fields: form.fields.filter(applies), private: privateFields?.length ? privateFields : undefined };
}

function parsePrefill({
  prefill,
  privatePrefill,
  form,
}: FormPageProps): { values: FormValues; fixed: Body; hidden: Body } | null {
  if (!prefill) return null;
  try {
    const body = JSON.parse(prefill) as Body;
    const privateBody = JSON.parse(privatePrefill ?? "{}") as Body;
    const { fields, private: privateFields = [] } = form;
    const values = { ...toFormValues(fields, body), ...toFormValues(privateFields, privateBody, body) };
    return { values, fixed: uncoveredMembers(fields, body), hidden: uncoveredMembers(privateFields, privateBody) };
  } catch {
    return null;
  }
}

/** The members of a body that no field covers. */
function uncoveredMembers(fields: Field[], body: Body): Body {
  return Object.fromEntries(Object.entries(body).filter(([name]) => !fields.flatMap(membersOf).includes(name)));
}

/** An assembled record: its public payload and its private fields. */
interface AssembledRecord {
  payload: Payload;
  private: Body;
  corrects?: Correcting;
}
const correctsOf = ({ corrects }: Pick<AssembledRecord, "corrects">) => corrects && { corrects };
const EMPTY_RECORD: AssembledRecord = { payload: buildPayload("", {}), private: {} };
const NO_PROBLEMS: CheckResult = { problems: [] };

/** Checks the record against the rules, debounced, once all input parses. */
function useRuleCheck(record: AssembledRecord | null): CheckResult {
  const [debounced] = useDebouncedValue(record, 400);
  // Keep polling, since a disclosed price may arrive while the form is open.
  const pollUntil = (checked: CheckResult) => !checked.problems.some((problem) => problem.retry);
  const options = { enabled: debounced !== null, keepPrevious: true, pollMs: 2_000, pollUntil };
  const check = useCall({ call: "check", ...(debounced ?? EMPTY_RECORD) }, options);
  return (debounced && record && check.data) || NO_PROBLEMS;
}

/** The call that reviews a form's record with its companions and files. */
function plainReviewCall(record: AssembledRecord, companions: Payload[], attached: string[]): Call {
  const privatePart = Object.keys(record.private).length > 0 && { private: [record.private] };
  const more = { ...(attached.length > 0 && { attached }), ...privatePart };
  return { call: "review", payloads: [record.payload, ...companions], ...more, ...correctsOf(record) };
}

/** Saves the draft, then requests the bytes to be signed and either shows them or passes them to `sign`. */
function useReview(save: () => Promise<void>) {
  const [review, setReview] = useState<Review | null>(null);
  const [busy, setBusy] = useState(false);
  const [failed, setFailed] = useState<UserError | null>(null);
  const [refused, setRefused] = useState<UserError[]>([]);
  // A ref, because state updates too late to block the second click of a double click.
  const running = useRef(false);
  const requestReview = async (request: Call, sign?: (review: Review) => Promise<void>) => {
    if (running.current) return;
    running.current = true;
    setBusy(true);
    await save();
    try {
      const result = (await call(request)) as Review;
      setRefused(result.problems);
      setFailed(sign ? (result.problems[0] ?? null) : null);
      if (!sign || hasWarnings(result)) setReview(result);
      else if (result.problems.length === 0) await sign(result);
    } catch (problem) {
      setRefused([asUserError(problem)]);
      setFailed(asUserError(problem));
    } finally {
      running.current = false;
      setBusy(false);
    }
  };
  return { review, setReview, busy, failed, refused, requestReview, clearError: () => setFailed(null) };
}

/** The route to open when the form is done. */
function exitTarget({ origin, about, start, form }: FormBodyProps): RouteTarget {
  if (!origin.back) return { parts: about && start.detail ? ["subject", about] : form.home };
  return routeTarget(origin.back);
}

/** The route to open after signing: the page of the created subject if there is one. */
function targetAfter(props: FormBodyProps, { records }: Review, number: unknown): RouteTarget {
  const { form, origin } = props;
  const written = origin.back ? [] : records.flatMap((one) => one.subjects).filter((row) => row.type === form.creates);
  const created = written.find((row) => row.number === String(number).trim()) ?? written[0];
  const next = created && (form.nextPage?.(props.start, created.subject) ?? { parts: ["subject", created.subject] });
  return next ?? exitTarget(props);
}

/** Signs a routine record and leaves the form. */
function useSignWithoutReview(props: FormBodyProps, draft: Draft, number: unknown): (review: Review) => Promise<void> {
  const signing = useSigning();
  const { form, origin } = props;
  return async (prepared) => {
    const { review } = prepared;
    await draft.close((id) => signing.sign({ review, draft: id, kind: form.kind, count: 1, resubmits: origin.again }));
    const { parts, query } = targetAfter(props, prepared, number);
    replaceRoute(parts, query);
  };
}

/** Assembles the form's values into a record, which is null until all input parses. */
function useAssembledRecord(form: Form, values: FormValues, start: FormContext, { fixed, hidden }: PrefillContext) {
  const replaced = useReplaced();
  // A form of another kind amends the record.
  const corrects = replaced?.entry.payload.kind === `${form.kind}.1` ? replaced.corrects : undefined;
  return useMemo(() => {
    const result = assembleBody(form.fields, values);
    const body = { ...result.body, ...form.fixed?.(start, values), ...fixed };
    const privatePart = assemblePrivate(form.private ?? [], values, body);
    const problems = [...result.problems, ...privatePart.problems];
    const privateBody = { ...(form.signedPrivate?.(privatePart.body, values) ?? privatePart.body), ...hidden };
    const record = problems.length
      ? null
      : { payload: buildPayload(form.kind, body), private: privateBody, ...correctsOf({ corrects }) };
    return { body, privateBody, problems, record };
  }, [form, values, start, fixed, hidden, corrects]);
}

interface FormBodyProps extends FormPageProps {
  start: FormContext;
  initialValues: FormValues;
  origin: PrefillContext;
  attached: AttachedFile[];
}

const DefaultLayout = (props: FormLayoutProps) => props.children;

/** The form's input, kept as a draft, with the record it gives and the errors to show. */
function useFormInput(props: FormBodyProps) {
  const { form, start, about, origin } = props;
  const [values, setValues] = useState(props.initialValues);
  const [dirty, setDirty] = useState(false);
  const [submitted, setSubmitted] = useState(false);
  const [attached, setAttached] = useState(props.attached);
  const draft = useDraft(form.kind, draftMetadata(about, origin, attached), props.draft, values, dirty);
  const assembled = useAssembledRecord(form, values, start, origin);
  const checked = useRuleCheck(assembled.record);
  const problems = [...assembled.problems.filter((p) => submitted || p.code !== "required"), ...checked.problems];
  const update = (next: FormValues, files: AttachedFile[]) => {
    setValues(form.deriveValues?.(start, values, next) ?? next);
    setAttached(files);
    if (!dirty && (files !== attached || isEdited(values, next))) setDirty(true);
  };
  return { values, attached, draft, assembled, checked, problems, update, markSubmitted: () => setSubmitted(true) };
}

/** Opens the review once, if the form is new and needs no input. */
function useImmediateReview({ form, start, draft, origin }: FormBodyProps, review: () => void) {
  const isNew = !useReplaced() && !draft && !origin.again;
  const pending = useRef(isNew && form.startsWithReview?.(start) ? review : null);
  useEffect(() => {
    pending.current?.();
    pending.current = null;
  }, []);
}

function FormBody(props: FormBodyProps) {
  const { t } = useLocale();
  const { form, start, origin } = props;
  const { values, attached, draft, assembled, checked, problems, update, markSubmitted } = useFormInput(props);
  const { body, privateBody, record } = assembled;
  const files = useFormFiles(form, body, values, attached);
  const { review, setReview, busy, failed, refused, requestReview, clearError } = useReview(draft.save);
  const formRef = useStepFocus(review ? null : form.kind);
  const after = review ? targetAfter(props, review, values.number) : exitTarget(props);
  const signAtOnce = useSignWithoutReview(props, draft, values.number);
  const submit = (sign?: typeof signAtOnce) => {
    if (revealUnpicked()) return;
    markSubmitted();
    const special = record && form.reviewCall?.(body, values, files.ids, record);
    if (special) requestReview({ ...special, ...correctsOf(record) } as Call, sign);
    else if (record) requestReview(plainReviewCall(record, form.companions?.(start, values) ?? [], files.ids), sign);
    if (!record || checked.problems.length > 0) focusFirstInvalid(formRef.current);
  };
  const conflicts = form.conflicts?.(start, values) ?? [];
  const clerk = useLaterEditors(start.detail);
  const warning = <ChangedMeanwhile conflicts={conflicts} clerk={clerk} names={start.detail?.names} />;
  const save = () => submit(conflicts.length > 0 ? undefined : signAtOnce);
  useImmediateReview(props, () => submit());
  useShortcuts({ "ctrl+enter": () => submit(), ...(form.routine && { "ctrl+s": save }) }, !review);
  const change = (next: FormValues, attachments = attached) => {
    update(next, attachments);
    // The input changed, so the previous error no longer applies.
    clearError();
  };
  const nameOf = useActionLabel(start.detail);
  if (review) {
    return (
      <ReviewScreen
        {...{ review, warning, kind: form.kind, draft: draft.id.current, resubmits: origin.again }}
        names={start.detail?.names ?? {}}
        previous={start.detail?.amendment}
        after={after.parts}
        query={after.query}
        onBack={() => setReview(null)}
      />
    );
  }
  const step = form.step?.(start);
  const unshownError = problems.some((one) => one.code === failed?.code) ? null : failed;
  return (
    <div className="sr-form" ref={formRef} data-testid={`form-${form.kind}`}>
      <PageHead title={nameOf(step ?? form.kind)} subtitle={t(`forms.why.${step ?? form.kind}`, "")} />
      {start.detail && <SubjectHeading row={start.detail.row} />}
      {!start.detail && <PrefilledSubject kind={form.kind} members={origin.fixed} />}
      <FormErrors failed={unshownError} draftFailed={draft.failed} {...{ problems, form }} />
      {warning}
      <MoreFields>
        <FormFiles {...{ form, files, values, change }}>
          <AllFields {...{ form, start, values, problems, refused, body, privateBody, checked }} set={change} />
        </FormFiles>
      </MoreFields>
      {form.kind.endsWith(".corrected") && <RecordToCorrect start={start} record={values.record} />}
      <FormFooter
        busy={busy}
        draft={draft}
        mayDiscard={draft.saved !== null || props.draft !== null}
        save={form.routine ? { label: step ? nameOf(step) : t("forms.save"), run: save } : undefined}
        changesStatus={Boolean(step)}
        onReview={() => submit()}
        resubmits={origin.again}
        onDiscarded={() => replaceRoute(after.parts, after.query)}
      />
    </div>
  );
}

interface AllFieldsProps extends Pick<FieldsProps, "values" | "problems" | "refused" | "set"> {
  form: Form;
  start: FormContext;
  body: Body;
  privateBody: Body;
  checked: CheckResult;
}

function AllFields({ form, start, privateBody, checked, ...input }: AllFieldsProps) {
  const { values, body, set } = input;
  const Layout = form.Layout ?? DefaultLayout;
  const shared = { ...input, kind: form.kind, detail: start.detail, me: start.me };
  // Without other fields, the private ones are what the form is for.
  const foldsAll = form.fields.length > 0;
  return (
    <>
      <Layout body={body} privateBody={privateBody} from={start}>
        <Fields {...shared} fields={form.fields} />
        {form.private && (
          <PrivateFieldInputs {...shared} fields={form.private} checked={checked.private} foldsAll={foldsAll} />
        )}
      </Layout>
      {form.Extra && <form.Extra values={values} from={start} set={set} />}
    </>
  );
}

/** Shows the number and name of the form's subject, so that the user does not act on the wrong one. */
function SubjectHeading({ row }: { row: Row }) {
  const label = useRowLabel();
  const { f } = useLocale();
  const isParty = row.type === "party" || row.type === "partner";
  return (
    <p className="sr-form-about" data-testid="form-about">
      <strong>{isParty ? f.local(row.name) : label(row)}</strong>
    </p>
  );
}

/** Shows the prefilled members instead when the subject is not on the ledger yet and cannot be loaded. */
function PrefilledSubject(props: { kind: string; members: Body | undefined }) {
  const members = useRecordMembers();
  const prefilled = buildPayload(props.kind, props.members ?? {});
  const entries = Object.entries(props.members ?? {}).map(([name, value]): [string, ReactNode] => {
    const subject = typeof value === "string" && /^[a-z]+:did:key:/.test(value);
    return [
      members.label(prefilled, name),
      subject ? shortId(value) : <RecordMember key={name} payload={prefilled} name={name} names={{}} />,
    ];
  });
  if (!entries.length) return null;
  return (
    <section className="sr-card" data-testid="form-about">
      <Facts items={entries} />
    </section>
  );
}

/** Shows the record that is about to be corrected. */
function RecordToCorrect({ start, record }: { start: FormContext; record: unknown }) {
  const { t } = useLocale();
  const entry = start.detail?.timeline.find((e) => e.id === record);
  if (!entry) return null;
  return (
    <Section title={t("forms.present")} id="form-present">
      <RecordBody payload={entry.payload} names={start.detail?.names ?? {}} />
    </Section>
  );
}

/** Shows errors that belong to no field, and failures of the form itself. */
function FormErrors({
  form,
  problems,
  failed,
  draftFailed,
}: {
  failed: UserError | null;
  draftFailed: UserError | null;
  problems: UserError[];
  form: Form;
}) {
  const { t } = useLocale();
  const fields = allFields(form);
  const paths = fields.map((field) => field.path);
  useEffect(() => {
    // The buttons stay in view on a long form, but this message is at its top.
    if (failed) document.getElementById("page")?.scrollTo?.(0, 0);
  }, [failed]);
  const formLevel = problems.filter((p) => !p.field || !paths.includes(p.field.split(".")[0] ?? ""));
  const unshownNested = problems.filter(
    (p) => p.field && paths.includes(p.field.split(".")[0] ?? "") && !isShownByField(p, fields),
  );
  return (
    <>
      <ErrorBanner error={failed} />
      <ErrorBanner error={draftFailed} />
      {[...formLevel, ...unshownNested].map((p) => (
        <Banner key={`${p.code}${p.field}`} tone="refused" title={errorMessage(t, p)} id={`broken-${p.code}`}>
          <RestatedLink problem={p} />
        </Banner>
      ))}
    </>
  );
}

const allFields = (form: Form): Field[] => [...form.fields, ...(form.private ?? [])];

/** Whether a field displays this error itself. Lists and groups display only errors of their own fields. */
function isShownByField(problem: UserError, rootFields: Field[]): boolean {
  const path = (problem.field ?? "").split(".");
  let fields = rootFields;
  for (let at = 0; at < path.length; at += 1) {
    const field = fields.find((f) => f.path === path[at]);
    if (!field) return false;
    if (!field.fields) return true;
    if (at === path.length - 1) return true;
    fields = field.fields;
    if (field.type === "list") at += 1;
  }
  return true;
}
