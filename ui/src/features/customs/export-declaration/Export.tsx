// The export declaration to China's customs on one page: it asks only for what the records lack, and shows the result.

import { Button } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useMemo, useRef, useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { DeclarationDraft, DeclarationReview, UserError } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Banner, Hint, QuietButton, Section, Soft } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { useDraft } from "../../../shared/form/draft";
import { MoreFields } from "../../../shared/form/MoreFields";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { revealUnpicked } from "../../../shared/inputs/SearchSelect";
import { HelpTopic } from "../../../shared/navigation/help";
import type { Body } from "../../../shared/records/payload";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { Concerns } from "../../goods/concerns/Concerns";
import { AssumedGoodsInputs, statedGoods, type TypedQuantities } from "../cases/AssumedGoods";
import { translateCitation } from "../cases/names";
import { BoxFields, CostFields, type FieldsProps, FilingFields, isAboutGoods, isNeeded } from "./Boxes";
import { Checks } from "./Checks";
import { FormFiles } from "./FormFiles";
import { GoodsGrid } from "./Goods";
import { isTypedAt, NOTHING_TYPED, type Typed, toInput } from "./input";
import { FormPreview } from "./Preview";
import "../../../shared/form/footer.css";
import "./export.css";

const DRAFT_KIND = "customs.export";

const hasField = ({ field }: UserError) => /^(boxes\.|goods\.|costs\.|reason$|authority$)/.test(field ?? "");

function RegimeChoice({ draft, typed, set }: FieldsProps) {
  const { t, f } = useLocale();
  const regime = typed.regime ?? draft.regime;
  const mode = draft.modes.find((one) => one.regime === regime);
  return (
    <div className="sr-export-regime">
      <Button.Group aria-label={t("fields.regime")}>
        {draft.modes.map(({ regime: value, code }) => (
          <Button
            key={code}
            size="sm"
            variant={value === regime ? "light" : "default"}
            aria-pressed={value === regime}
            onClick={() => set({ regime: value })}
            data-testid={`way-${value}`}
          >
            {`${code} ${t(`declaration.modes.${value}`)}`}
          </Button>
        ))}
      </Button.Group>
      {mode && <Hint title={translateCitation(mode.source, f.language)}>{f.local(mode.about)}</Hint>}
    </div>
  );
}

function PartQuantities({ draft: { assumed }, typed, set }: FieldsProps) {
  if (!assumed) return null;
  const change = (texts: TypedQuantities) =>
    set({ quantityTexts: texts, quantities: statedGoods(assumed, texts) ?? typed.quantities });
  return <AssumedGoodsInputs assumed={assumed} typed={typed.quantityTexts ?? {}} onChange={change} />;
}

function Inputs(props: FieldsProps) {
  const { t } = useLocale();
  const { draft, typed, problems, set } = props;
  return (
    <MoreFields>
      <RegimeChoice {...props} />
      <PartQuantities {...props} />
      {draft.amends && <Hint data-testid="amends">{t("declaration.amends", { number: draft.form.number })}</Hint>}
      {[...draft.problems, ...draft.warnings]
        .filter((problem) => !hasField(problem))
        .map((problem) => (
          <Banner key={problem.code} tone="refused" title={errorMessage(t, problem)} id={`problem-${problem.code}`} />
        ))}
      <div className="sr-export-fields">
        <FilingFields {...props} />
        <BoxFields {...props} which={(box, need) => isNeeded(need) && !isAboutGoods(box)} />
        <CostFields {...props} />
      </div>
      <Section title={t("declaration.goods")} id="export-goods">
        <div className="sr-export-fields">
          <BoxFields {...props} which={isAboutGoods} />
        </div>
        <GoodsGrid draft={draft} goods={typed.goods} problems={problems} set={(goods) => set({ goods })} />
      </Section>
      <div className="sr-export-fields">
        <BoxFields {...props} which={(box, need) => !isNeeded(need) && !isAboutGoods(box)} />
      </div>
    </MoreFields>
  );
}

/** Gaps count as errors only once signing was tried. */
function visibleProblems(draft: DeclarationDraft, typed: Typed, tried: boolean): UserError[] {
  const products = draft.rows.map(({ product }) => product);
  const isDue = (problem: UserError) => {
    if (tried || ["declaration.other-code", "declaration.not-chinese"].includes(problem.code)) return true;
    // The brand type may be chosen after the elements are pasted.
    return problem.code !== "declaration.brand-type" && isTypedAt(problem, typed, products);
  };
  return [...draft.problems, ...draft.warnings].filter(isDue);
}

function GeneralFormButton({ draft, shipment }: { draft: DeclarationDraft; shipment: string }) {
  const { t } = useLocale();
  const options = { about: shipment, privateValues: draft.private as Body };
  return (
    <QuietButton onClick={() => openPrefilled("customs.filed", draft.body as Body, options)} data-testid="every-field">
      {t("declaration.every-field")}
    </QuietButton>
  );
}

function Editor({ shipment, saved }: { shipment: string; saved?: { id: string; values: Typed } }) {
  const { t } = useLocale();
  const [typed, setTyped] = useState(saved?.values ?? NOTHING_TYPED);
  const [tried, setTried] = useState(false);
  const [review, setReview] = useState<DeclarationReview | null>(null);
  const page = useRef<HTMLDivElement>(null);
  const isDirty = typed !== (saved?.values ?? NOTHING_TYPED);
  const kept = useDraft(DRAFT_KIND, { about: shipment }, saved?.id ?? null, typed, isDirty && !review);
  const [settled] = useDebouncedValue(typed, 300);
  const input = useMemo(() => toInput(settled), [settled]);
  const query = useCall({ call: "declaration-draft", shipment, input }, { keepPrevious: true, enabled: !review });
  const reviewing = useCallMutation<"declaration-review">(setReview);
  const form = query.data?.form;
  const preview = useMemo(() => form && <FormPreview form={form} />, [form]);
  const draft = query.data;
  if (review) {
    const kind = draft?.amends ? "customs.amended" : "customs.filed";
    const shown = { review: review.review, names: {}, kind, draft: kept.id.current };
    return <ReviewScreen {...shown} after={["subject", review.filing]} onBack={() => setReview(null)} />;
  }
  if (!draft) return <QueryStatus query={query} />;
  const focusError = () => page.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
  const hasQuantities = statedGoods(draft.assumed ?? [], typed.quantityTexts ?? {}) !== null;
  const start = async () => {
    if (revealUnpicked()) return;
    if (!hasQuantities) return focusError();
    setTried(true);
    await kept.save();
    const request = { call: "declaration-review", shipment, input: toInput(typed) } as const;
    reviewing.mutate(request, { onError: focusError });
  };
  const failure = reviewing.error && !hasField(reviewing.error) ? reviewing.error : kept.failed;
  const set = (change: Partial<Typed>) => setTyped((before) => ({ ...before, ...change }));
  return (
    <div ref={page} data-testid="export-declaration">
      <Inputs draft={draft} typed={typed} problems={visibleProblems(draft, typed, tried)} set={set} />
      {preview}
      <Concerns subject={shipment} />
      <Checks draft={draft} />
      <footer className="sr-form-foot sr-pinned-foot">
        <WhenUnlocked>
          <Button onClick={start} data-disabled={reviewing.isPending} data-testid="review">
            {t("forms.review")}
          </Button>
        </WhenUnlocked>
        {hasQuantities && <FormFiles subject={shipment} input={() => toInput(typed)} />}
        {!draft.amends && <GeneralFormButton draft={draft} shipment={shipment} />}
        <Soft role="status" data-testid="open-points">
          {draft.problems.length > 0 && t("declaration.open", { count: draft.problems.length })}
        </Soft>
        <ErrorBanner error={failure} />
      </footer>
    </div>
  );
}

/** Continues the shipment's draft, if it has one. */
export function ExportDeclaration({ shipment }: { shipment: string }) {
  const drafts = useCall({ call: "drafts" });
  const opened = useRef<{ saved?: { id: string; values: Typed } } | null>(null);
  if (!opened.current) {
    if (!drafts.isSuccess || drafts.isFetching) return <QueryStatus query={drafts} />;
    const formOf = (form: unknown) => (form ?? {}) as { about?: string; values?: Partial<Typed> };
    const found = drafts.data.find(({ kind, form }) => kind === DRAFT_KIND && formOf(form).about === shipment);
    opened.current = { saved: found && { id: found.id, values: { ...NOTHING_TYPED, ...formOf(found.form).values } } };
  }
  return (
    <>
      <HelpTopic page="customs" />
      <Editor shipment={shipment} saved={opened.current.saved} />
    </>
  );
}
