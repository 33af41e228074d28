// The one form that plans and packs the shipment of an order, and that corrects the packing later.

import { useDebouncedValue } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { asUserError } from "../../../api/errors";
import type {
  PackingDraft,
  PackingInput,
  PackingList,
  PackingReview,
  ShortfallAnswer,
  UserError,
} from "../../../api/generated";
import { useCall, useLastError } from "../../../api/hooks";
import { call } from "../../../api/host";
import { Action } from "../../../components/ActionBar";
import { PageHead, Section, UnfoldButton } from "../../../components/Blocks";
import { focusFirstInvalid, useStepFocus } from "../../../components/focus";
import { useShortcuts } from "../../../components/shortcuts";
import { useReplaced } from "../../../shared/correction/context";
import { Obstacle } from "../../../shared/correction/parts";
import { LoadingSkeleton, QueryStatus } from "../../../shared/errors/CallStatus";
import { ChangedMeanwhile, useConcurrentEdits } from "../../../shared/form/ConcurrentEdits";
import { FORWARDER_FIELD } from "../../../shared/form/commonFields";
import { resumeDraft, type StoredDraft } from "../../../shared/form/draft";
import { Fields, problemAt } from "../../../shared/form/Fields";
import { useIsFoldable } from "../../../shared/form/Folding";
import { FormFooter } from "../../../shared/form/Footer";
import { DeclaredFormPage } from "../../../shared/form/FormPage";
import { Foldable, MoreFields } from "../../../shared/form/MoreFields";
import { FLAT, rowsBy } from "../../../shared/form/merge";
import type { Field, FormPageProps } from "../../../shared/form/spec";
import { useCallForm } from "../../../shared/form/useCallForm";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Grid } from "../../../shared/grid/Grid";
import { HelpTopic } from "../../../shared/navigation/help";
import { replaceRoute, routeUrl } from "../../../shared/navigation/route";
import { isUnmetRequirement } from "../../../shared/signing/concernWarnings";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { CartonGrid, OrderBalance } from "./CartonGrid";
import { useProposedNumber } from "./number";
import { useChosenOrders } from "./orders";
import { NetWeightWarning, PackingTotals, RangeTable } from "./PackingTable";
import { Shortfall, type ShortfallQuestion, shortfallOf } from "./Shortfall";
import { PackingSummary } from "./Summary";
import * as V from "./values";

const PLAN_KIND = "logistics.shipment-planned";
const SHAPE = { members: { rows: rowsBy("range", "product"), containers: rowsBy("number"), pallets: FLAT } };

interface ShipFormProps extends FormPageProps {
  proposal: PackingDraft;
}

/** The typed values, kept as a draft, with the packing list that they give and their errors. */
function useShipInput({ proposal, form, savedDraft, draft: draftId }: ShipFormProps, isSigning: boolean) {
  const { subject } = proposal.input;
  const saved = (savedDraft as StoredDraft | null)?.values as V.ShipValues | undefined;
  const stored = useMemo(() => V.initialValues(proposal), [proposal]);
  const isNew = subject.startsWith("order:");
  const state = useCallForm(form.kind, { about: subject }, draftId, () =>
    saved?.opened && !isNew ? saved : resumeDraft(saved, stored),
  );
  const { values } = state;
  // What is proposed for a new shipment is nobody's work.
  const conflicts = useConcurrentEdits(
    isNew ? (values.opened ?? stored) : stored,
    { ...state, busy: isSigning },
    SHAPE,
  );
  const chosen = useChosenOrders(proposal, values, state.setValues);
  useProposedNumber(isNew, values, state.setValues);
  const find = useMemo(() => V.productFinder(chosen.goods), [chosen.goods]);
  const assembled = useMemo(() => V.assemble(subject, values, find), [subject, values, find]);
  const [settled] = useDebouncedValue(assembled, 250);
  const preview = useCall({ call: "packing-preview", input: settled.input }, { keepPrevious: true });
  const checked = preview.error ? [preview.error] : (preview.data?.problems ?? []).map(settled.locate);
  const found = [...assembled.problems, ...checked];
  // An unfinished row is no error until the first attempt to review.
  const unfinished = (one: UserError) => (one.code === "packing.missing" ? { ...one, code: "required" } : one);
  return {
    ...state,
    isNew,
    chosen,
    conflicts,
    find,
    problems: state.shown(found.map(unfinished)),
    list: preview.data?.list,
  };
}

interface PartProps {
  values: V.ShipValues;
  problems: UserError[];
  set(values: V.ShipValues): void;
}

function ShipFields({ fields, ...part }: PartProps & { fields: Field[] }) {
  return <Fields kind={PLAN_KIND} foldsAll {...part} fields={fields} detail={null} me="" />;
}

function Route({ isNew, ...part }: PartProps & { isNew: boolean }) {
  const { t } = useLocale();
  const { values, set } = part;
  const addStops = () => set({ ...values, legs: [{ place: values.from }, { place: values.to, mode: values.mode }] });
  const route = values.legs ? [V.STOPS_FIELD] : V.ONE_LEG_FIELDS;
  return (
    <>
      <ShipFields {...part} fields={[...(isNew ? [V.NUMBER_FIELD] : []), V.ORDERS_FIELD, ...route, FORWARDER_FIELD]} />
      {!values.legs && (
        <Foldable name={t("packing.add-stops")} isEmpty>
          <UnfoldButton onClick={addStops} data-testid="add-stops">
            {t("packing.add-stops")}
          </UnfoldButton>
        </Foldable>
      )}
    </>
  );
}

function Loading(part: PartProps) {
  const { t } = useLocale();
  const { values, problems, set } = part;
  const columns = useMemo(
    () => ["number", "kind", "seal"].map((key) => ({ key, label: t(`packing.container.${key}`) })),
    [t],
  );
  const hasError = (path: string) => problemAt(problems, path, true) !== undefined;
  const hasPallets = Object.values(values.pallets).some(Boolean) || hasError("pallets");
  const hasContainers = values.containers.length > 0 || hasError("containers");
  const isFoldable = useIsFoldable({ ...part, kind: PLAN_KIND, detail: null, me: "" });
  const fields = [...V.TRANSPORT_FIELDS, ...V.OTHER_FIELDS];
  return (
    <>
      <ShipFields {...part} fields={[V.MARKS_FIELD]} />
      <Foldable name={t("packing.pallets")} isEmpty={!hasPallets}>
        <Section title={t("packing.pallets")}>
          <Fields
            kind={PLAN_KIND}
            prefix="pallets."
            fields={V.PALLET_FIELDS}
            values={values.pallets}
            problems={problems}
            detail={null}
            me=""
            set={(pallets) => set({ ...values, pallets })}
          />
        </Section>
      </Foldable>
      <Foldable isEmpty={!hasContainers && fields.every(isFoldable)}>
        <Section title={t("packing.transport")}>
          <Foldable name={t("containers.title")} isEmpty={!hasContainers}>
            <Grid
              path="containers"
              label={t("packing.transport")}
              {...{ columns, problems }}
              rows={values.containers}
              onChange={(containers) => set({ ...values, containers })}
            />
          </Foldable>
          <ShipFields {...part} fields={fields} />
        </Section>
      </Foldable>
    </>
  );
}

/** Whether a cell or field displays this error. */
const isAtField = ({ field }: UserError) =>
  /^(?:(?:rows|containers|pallets|legs)\.|(?:number|orders|from|to|mode|forwarder|conveyance|bill_of_lading|eta|at|origin|marks)$)/.test(
    field ?? "",
  );

function ShipHead({ proposal, isNew }: { proposal: PackingDraft; isNew: boolean }) {
  const { t, f } = useLocale();
  const { subject, number } = proposal.input;
  const byHand = routeUrl(["form", isNew ? PLAN_KIND : "logistics.packed"], { about: subject, said: "{}" });
  return (
    <PageHead
      title={
        isNew ? t("packing.title-ship", { number: proposal.orders.join(", ") }) : t("packing.title-edit", { number })
      }
      subtitle={joinParts(f.local(proposal.consignee), !isNew && proposal.orders.join(", "))}
    >
      <Action href={byHand} data-testid="by-hand">
        {t(isNew ? "packing.plan-only" : "packing.by-hand")}
      </Action>
    </PageHead>
  );
}

function ListPreview({ list }: { list: PackingList }) {
  const { t } = useLocale();
  if (list.ranges.length === 0) return null;
  return (
    <Section title={t("packing.list")}>
      <RangeTable list={list} />
    </Section>
  );
}

interface Reviewed {
  input: PackingInput;
  reviewed: PackingReview;
}

/** The open review. It closes when a colleague's change enters the form, because signing it would undo that. */
function useReview({ opened }: V.ShipValues) {
  const [review, setReview] = useState<{ shown: Reviewed | null; opened?: object }>({ shown: null });
  const setShown = (shown: Reviewed | null) => setReview({ shown, opened });
  return [review.opened === opened ? review.shown : null, setShown] as const;
}

const keepsTime = ({ input }: PackingDraft) => Boolean(input.rows[0]?.from ?? input.at);

/** What lets signed cartons change. It names the newest packing, since the form takes in a colleague's correction. */
function useCorrects({ packing }: PackingDraft) {
  const reason = useReplaced()?.corrects.reason;
  return packing ? { record: packing, reason } : undefined;
}

function Cartons({
  chosen,
  list,
  ...grid
}: PartProps & Pick<ReturnType<typeof useShipInput>, "chosen" | "find" | "list">) {
  const { t } = useLocale();
  const { goods, input } = chosen;
  const asksForCarton = input.rows.some((row) => !row.per_carton);
  return (
    <Section title={t("packing.cartons")}>
      <CartonGrid {...grid} {...{ goods, asksForCarton }} isPacked={Boolean(input.rows[0]?.from)} />
      {list && <PackingTotals list={list} />}
      {list && <NetWeightWarning list={list} />}
      {list && <OrderBalance goods={goods} list={list} />}
    </Section>
  );
}

function ShipForm(props: ShipFormProps) {
  const { proposal, form } = props;
  const corrects = useCorrects(proposal);
  const [isSigning, setSigning] = useState(false);
  const { values, change: set, draft, find, problems, list, isNew, chosen, ...state } = useShipInput(props, isSigning);
  const [shown, setShown] = useReview(values);
  const formRef = useStepFocus(shown ? null : form.kind);
  const [question, setQuestion] = useState<ShortfallQuestion>();
  const review = async (shortfall?: ShortfallAnswer) => {
    setQuestion(undefined);
    // Assembled anew, since the time of packing is that of the review.
    const {
      problems: unread,
      locate,
      ...typed
    } = V.assemble(proposal.input.subject, values, find, keepsTime(proposal));
    const input = { ...typed.input, shortfall };
    await state.submit(async () => {
      try {
        if (unread.length === 0) setShown({ input, reviewed: await call({ call: "packing-review", input, corrects }) });
        return [];
      } catch (problem) {
        const asked = shortfallOf(asUserError(problem), shortfall);
        setQuestion(asked);
        return asked ? [] : [locate(asUserError(problem))];
      }
    });
    focusFirstInvalid(formRef.current);
  };
  const submit = () => review();
  useShortcuts({ "ctrl+enter": submit }, !shown && !question);
  if (shown) {
    return (
      <ReviewScreen
        isInSummary={isUnmetRequirement}
        review={shown.reviewed.review}
        summary={<PackingSummary draft={chosen} {...shown} />}
        names={{}}
        kind={form.kind}
        draft={draft.id.current}
        after={["subject", shown.reviewed.shipment]}
        onSigning={setSigning}
        onBack={() => setShown(null)}
      />
    );
  }
  const part = { values, problems, set };
  const problem = problems.find((found) => !isAtField(found)) ?? draft.failed;
  return (
    <div className="sr-form sr-ship" ref={formRef} data-testid={`form-${form.kind}`}>
      <ShipHead proposal={chosen} isNew={isNew} />
      <ChangedMeanwhile conflicts={state.conflicts} />
      <MoreFields>
        <Route {...part} isNew={isNew} />
        <Cartons {...part} {...{ chosen, find, list }} />
        <Loading {...part} />
      </MoreFields>
      {list && <ListPreview list={list} />}
      <Obstacle problem={problem} record={corrects?.record ?? ""} reason={corrects?.reason ?? ""} />
      {question && <Shortfall question={question} onAnswer={review} onBack={() => setQuestion(undefined)} />}
      <FormFooter
        busy={state.busy}
        draft={draft}
        mayDiscard={draft.saved !== null || props.draft !== null}
        onReview={submit}
        onDiscarded={() => replaceRoute(["subject", proposal.input.subject])}
      />
    </div>
  );
}

/** Opens the packing form where it applies. A return or a prefilled record gets the record's own form. */
export function ShipPage(props: FormPageProps) {
  const saved = props.savedDraft as StoredDraft | null;
  const subject = props.about ?? saved?.about ?? "";
  const applies = saved ? "carton" in saved.values : !props.prefill && /^(order|shipment):/.test(subject);
  const proposal = useQuery<PackingDraft, UserError>({
    queryKey: ["packing-draft", subject],
    queryFn: () => call({ call: "packing-draft", subject }),
    enabled: applies,
    // The form starts from the reply, so an earlier one must not be reused.
    gcTime: 0,
  });
  const error = useLastError(proposal);
  if (applies && proposal.data)
    return (
      <>
        <HelpTopic page="selling" />
        <ShipForm {...props} proposal={proposal.data} />
      </>
    );
  if (applies && !error) return <LoadingSkeleton />;
  const mustApply = applies && (saved || error?.code === "details-not-here");
  return mustApply ? <QueryStatus query={proposal} /> : <DeclaredFormPage {...props} />;
}
