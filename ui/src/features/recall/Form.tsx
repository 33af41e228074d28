// The form that starts a recall. It shows who has how much while the goods are chosen.

import { Radio } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useMemo, useState } from "react";
import { errorMessage } from "../../api/errors";
import type { RecallReview, RecallScope, RecallTemplate, RecallTerms, UserError } from "../../api/generated";
import { useCall, useSubject } from "../../api/hooks";
import { call } from "../../api/host";
import { Hint, PageHead, Section, UnfoldButton, Warning } from "../../components/Blocks";
import { focusFirstInvalid, useStepFocus } from "../../components/focus";
import { useShortcuts } from "../../components/shortcuts";
import { ErrorBanner, QueryStatus } from "../../shared/errors/CallStatus";
import { assembleBody } from "../../shared/form/assemble";
import type { StoredDraft } from "../../shared/form/draft";
import { Fields } from "../../shared/form/Fields";
import { FormFooter } from "../../shared/form/Footer";
import { DeclaredFormPage } from "../../shared/form/FormPage";
import { Foldable, MoreFields } from "../../shared/form/MoreFields";
import type { Field, FormPageProps, FormValues } from "../../shared/form/spec";
import { useCallForm } from "../../shared/form/useCallForm";
import { useLocale } from "../../shared/format/format";
import { replaceRoute } from "../../shared/navigation/route";
import { useSession } from "../../shared/session/session";
import { AffectedLots, Holders } from "./Holdings";
import { ContactWarning, RECALL_KIND, RecallReviewScreen, SpreadsheetButton } from "./Review";
import type { IncludeLots } from "./UncertainLots";

const optional = (path: string, type: Field["type"]): Field => ({
  path,
  type,
  label: `recall.${path}`,
  optional: true,
});

const GOODS: Field = {
  ...optional("subjects", "subjects"),
  label: "recall.goods",
  from: ["lots", "items", "products"],
  wholeLots: true,
};
const CONDITIONS: Field[] = [
  optional("supplier", "who"),
  optional("site", "text"),
  optional("from", "day"),
  optional("to", "day"),
  { ...optional("dates", "select"), options: ["made", "received"], optionPrefix: "recall.dates" },
];
const NO_CONDITIONS = Object.fromEntries(CONDITIONS.map(({ path }) => [path, undefined]));
const CONTACT = optional("contact", "text");
const WORDING: Field[] = [
  { path: "hazard", type: "select", options: ["serious", "other", "quality"] },
  { path: "reason", type: "local", wide: true, abroad: true },
  { path: "instruction", type: "local", wide: true, abroad: true },
  {
    ...optional("remedies", "many"),
    folds: "never",
    options: ["repair", "replacement", "refund"],
    optionPrefix: "recall.remedy",
  },
];
const PATHS = ["risk", ...[GOODS, CONTACT, ...CONDITIONS, ...WORDING].map((field) => field.path)];

/** The scope that the input describes; null while it names nothing or does not parse. */
function scopeOf(values: FormValues): { scope: RecallScope | null; problems: UserError[] } {
  const { body, problems } = assembleBody([GOODS, ...CONDITIONS], values);
  const { subjects = [], site, from, to } = body as Partial<RecallScope>;
  const supplier = (values.supplier as string | undefined) || undefined;
  const received = body.dates === "received" || undefined;
  const scope = { subjects, supplier, site, from: from?.slice(0, 10), to: to?.slice(0, 10), received };
  const isGiven = subjects.length > 0 || supplier || site || from || to;
  return { scope: isGiven && problems.length === 0 ? scope : null, problems };
}

function assemble(values: FormValues) {
  const { scope, problems } = scopeOf(values);
  const wording = assembleBody([...WORDING, CONTACT], values);
  const missing = (field: string): UserError => ({ code: "required", field, values: {}, retry: false });
  if (!scope && problems.length === 0) problems.push(missing("subjects"));
  problems.push(...(values.hazard || values.reason ? wording.problems : [missing("risk")]));
  return { scope, terms: { remedies: [], contact: "", ...wording.body } as unknown as RecallTerms, problems };
}

/** A prefill has the members of the record, and may name the notice that is passed on. */
function initialValues({ savedDraft, prefill, about }: FormPageProps, templates: RecallTemplate[]): FormValues {
  const saved = (savedDraft as StoredDraft | null)?.values;
  let given: FormValues = {};
  try {
    given = saved ?? { ...JSON.parse(prefill ?? "{}") };
  } catch {
    // A damaged address opens an empty form.
  }
  const { contact, remedies } = templates[0]?.terms ?? {};
  const ofRisk = saved ? undefined : templates.find((one) => one.risk === given.risk)?.terms;
  return { subjects: given.about ?? (about ? [about] : []), contact, remedies, ...ofRisk, ...given };
}

function Impact({ scope, onChoose }: { scope: RecallScope | null; onChoose: IncludeLots }) {
  const { t } = useLocale();
  const [settled] = useDebouncedValue(scope, 250);
  const request = { call: "recall-preview", scope: settled ?? { subjects: [] } } as const;
  const preview = useCall(request, { enabled: settled !== null, keepPrevious: true });
  const holdings = scope && preview.data;
  const include = (lots: string[]) => {
    if (!scope || !holdings) return;
    // The lot need not meet the conditions, so the lots that do take their place.
    const hasConditions = scope.supplier || scope.site || scope.from || scope.to;
    const found = holdings.lots.filter((lot) => lot.tier === 0 && lot.whole).map((lot) => lot.goods.lot);
    const items = scope.subjects.filter((one) => one.startsWith("item:"));
    onChoose([...new Set([...(hasConditions ? [...found, ...items] : scope.subjects), ...lots])]);
  };
  const actions = scope && holdings && holdings.lots.length > 0 && <SpreadsheetButton scope={scope} />;
  return (
    <div aria-busy={preview.isFetching}>
      <Section title={t("recall.holders")} actions={actions} id="recall-impact">
        {scope ? <QueryStatus query={preview} lines={3} /> : <Hint>{t("recall.choose")}</Hint>}
        {holdings && <Holders holdings={holdings} onInclude={include} />}
      </Section>
      {holdings && <AffectedLots holdings={holdings} />}
    </div>
  );
}

interface InputsProps {
  about: string | null;
  templates: RecallTemplate[];
  values: FormValues;
  problems: UserError[];
  set(values: FormValues): void;
}

function Risks({ templates, values, problems, set }: Omit<InputsProps, "about">) {
  const { t } = useLocale();
  const problem = problems.find(({ field }) => field === "risk");
  const withRisk = (risk: string) => {
    const { hazard, reason, instruction } = templates.find((one) => one.risk === risk)?.terms ?? {};
    return { ...values, risk, hazard, reason, instruction };
  };
  return (
    <Radio.Group
      label={t("recall.risk")}
      withAsterisk={!values.reason}
      error={problem && errorMessage(t, problem)}
      value={(values.risk as string | undefined) ?? null}
      onChange={(risk) => set(withRisk(risk))}
    >
      <div className="sr-recall-risks">
        {templates.map(({ risk }) => (
          <Radio
            key={risk}
            value={risk}
            label={t(`recall.risk.${risk}`)}
            aria-invalid={Boolean(problem)}
            data-testid={`recall-risk-${risk}`}
          />
        ))}
      </div>
    </Radio.Group>
  );
}

function Inputs({ about, templates, values, problems, set }: InputsProps) {
  const { t, f } = useLocale();
  const shared = { kind: RECALL_KIND, values, problems, detail: useSubject(about).data ?? null };
  const me = useSession().party ?? "";
  const [wording, setWording] = useState(() => Boolean(values.reason && !values.risk));
  const hasProblem = (fields: Field[]) =>
    problems.some((one) => fields.some(({ path }) => one.field?.startsWith(path)));
  const hasConditions = CONDITIONS.some(({ path }) => values[path]) || hasProblem(CONDITIONS);
  const showsWording = wording || hasProblem(WORDING);
  const isOpenedLot = about?.startsWith("lot:") && String(values.subjects) === about;
  const hasFewRemedies = values.hazard !== "quality" && ((values.remedies as string[] | undefined)?.length ?? 0) < 2;
  return (
    <div className="sr-stack">
      <Fields {...shared} me={me} fields={[GOODS]} set={set} />
      {!isOpenedLot && <Hint>{t("recall.whole-lot")}</Hint>}
      <MoreFields>
        <Foldable name={t("recall.conditions")} isEmpty={!hasConditions}>
          <Fields {...shared} me={me} fields={CONDITIONS} set={set} />
        </Foldable>
      </MoreFields>
      <Risks {...{ templates, values, problems, set }} />
      {!showsWording && <Hint>{f.local(values.reason as RecallTerms["reason"] | undefined)}</Hint>}
      <UnfoldButton aria-expanded={showsWording} onClick={() => setWording(!wording)} data-testid="recall-wording">
        {t("recall.wording")}
      </UnfoldButton>
      {showsWording && <Fields {...shared} me={me} fields={WORDING} set={set} />}
      <Fields {...shared} me={me} fields={[CONTACT]} set={set} />
      <ContactWarning terms={values as Partial<RecallTerms>} />
      {hasFewRemedies && <Warning>{t("recall.remedies-few")}</Warning>}
    </div>
  );
}

function RecallForm(props: FormPageProps & { templates: RecallTemplate[] }) {
  const { t } = useLocale();
  const { about, templates } = props;
  const form = useCallForm(RECALL_KIND, { about }, props.draft, () => initialValues(props, templates));
  const { values, draft } = form;
  const [prepared, setPrepared] = useState<RecallReview | null>(null);
  const formRef = useStepFocus(prepared ? null : RECALL_KIND);
  const { scope, terms, problems } = useMemo(() => assemble(values), [values]);
  const submit = () =>
    form.submit(async () => {
      const notice = values.notice as string | undefined;
      if (scope && problems.length === 0) setPrepared(await call({ call: "recall-review", scope, terms, notice }));
      else focusFirstInvalid(formRef.current);
      return [];
    });
  useShortcuts({ "ctrl+enter": submit }, !prepared);
  if (prepared)
    return <RecallReviewScreen prepared={prepared} draft={draft.id.current} onBack={() => setPrepared(null)} />;
  const shown = form.shown(problems);
  return (
    <div className="sr-form" ref={formRef} data-testid={`form-${RECALL_KIND}`}>
      <PageHead title={t(`actions.${RECALL_KIND}`)} subtitle={t("recall.lead")} />
      <ErrorBanner error={shown.find((one) => !PATHS.includes(one.field?.split(".")[0] ?? "")) ?? draft.failed} />
      <div className="sr-recall-form">
        <Inputs {...{ about, templates, values }} problems={shown} set={form.change} />
        <Impact scope={scope} onChoose={(subjects) => form.change({ ...values, ...NO_CONDITIONS, subjects })} />
      </div>
      <FormFooter
        busy={form.busy}
        draft={draft}
        mayDiscard={draft.saved !== null || props.draft !== null}
        onReview={submit}
        onDiscarded={() => replaceRoute(["goods", "recalls"])}
      />
    </div>
  );
}

/** To resubmit a rejected record, the record's plain form is used. */
export function RecallFormPage(props: FormPageProps) {
  const templates = useCall({ call: "recall-templates" });
  const isResubmitted = props.resubmits || (props.savedDraft as StoredDraft | null)?.again;
  if (isResubmitted) return <DeclaredFormPage {...props} />;
  return templates.data ? <RecallForm {...props} templates={templates.data} /> : <QueryStatus query={templates} />;
}
