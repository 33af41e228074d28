// The form that corrects a lot. It sends only what the user has changed, so that a colleague's correction stays.

import type { Detail, LotDetails, LotView } from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import { ButtonRow } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { assembleBody } from "../../../shared/form/assemble";
import { AT, NUMBER, PRODUCT_WITH_UNIT, QUANTITY } from "../../../shared/form/commonFields";
import { resumeDraft, type StoredDraft } from "../../../shared/form/draft";
import { Fields } from "../../../shared/form/Fields";
import { DeclaredFormPage } from "../../../shared/form/FormPage";
import { toFormValues } from "../../../shared/form/fill";
import type { Field, FormPageProps, FormValues } from "../../../shared/form/spec";
import { useCallForm } from "../../../shared/form/useCallForm";
import { useLocale } from "../../../shared/format/format";
import type { Body } from "../../../shared/records/payload";
import { sortedJson } from "../../../shared/records/versions";
import { ReviewedForm } from "./ReviewedForm";

const MAKER: Field = { path: "maker", type: "who", optional: true };
const COUNTED_AT: Field = { path: "counted_at", type: "when", label: "stock.counted-on" };

/** A day or place of production that nobody has stated stays empty, until the user states it. */
const fieldsOf = (lot: LotView): Field[] => [
  NUMBER,
  PRODUCT_WITH_UNIT,
  { ...QUANTITY, label: "goods.made" },
  { path: "origin", type: "country", optional: lot.origin === null },
  { path: "place", type: "place", site: true, optional: !lot.place, label: "goods.made-at" },
  { ...AT, optional: !lot.at, label: "goods.made-on" },
  ...(lot.at ? [] : [COUNTED_AT]),
  { path: "expires", type: "day", optional: true },
  ...(lot.inputs.length > 0 ? [] : [MAKER]),
  { path: "note", type: "text", optional: true, wide: true, label: "stock.public-reason" },
];

export function LotCorrectionPage(page: FormPageProps) {
  const saved = page.savedDraft as StoredDraft | null;
  const about = page.about ?? saved?.about ?? null;
  const detail = useSubject(about);
  // A refused correction and its draft name their record, which need not be the making of a lot.
  if (!about || page.prefill || saved?.values.record) return <DeclaredFormPage {...page} />;
  if (!detail.data) return <QueryStatus query={detail} />;
  const { view } = detail.data;
  if (view.type !== "lot") return <DeclaredFormPage {...page} />;
  return <CorrectionForm page={page} detail={detail.data} lot={view} saved={saved?.values} />;
}

/** The time field follows the zone of the place, so only its instant tells whether it was changed. */
const comparable = (body: Body, { path, type }: Field) =>
  sortedJson(type === "when" ? (body[path] as Body | undefined)?.time : body[path]);

function CorrectionForm(props: { page: FormPageProps; detail: Detail; lot: LotView; saved?: FormValues }) {
  const { page, detail, lot } = props;
  const { t } = useLocale();
  const fields = fieldsOf(lot);
  const making = { at: lot.at ?? null, place: lot.place ?? null, counted_at: lot.counted };
  const current = () =>
    toFormValues(fields, { ...lot, ...making, quantity: lot.made, expires: detail.expires } as unknown as Body);
  const state = useCallForm(page.form.kind, { about: lot.subject }, page.draft, () =>
    resumeDraft(props.saved, current()),
  );
  const { values } = state;
  const { body, problems } = assembleBody(fields, values);
  const opened = assembleBody(fields, values.opened as FormValues).body;
  const changed = fields.filter((one) => one.path !== "note" && comparable(body, one) !== comparable(opened, one));
  const stated: Body = { maker: { party: lot.owner }, ...body, expires: String(body.expires ?? "").slice(0, 10) };
  const details = Object.fromEntries(changed.map(({ path }) => [path, stated[path]])) as LotDetails;
  const reason = body.note as string | undefined;
  const processing = lot.inputs[0]?.record;
  return (
    <ReviewedForm
      {...{ page, detail, state }}
      title={t("actions.supply-chain.corrected")}
      subtitle={t("forms.why.supply-chain.corrected")}
      request={problems.length ? null : { call: "review-lot-correction", lot: lot.subject, details, reason }}
      error={state.refused[0]}
      nextSubject={({ records }) =>
        // Only a replacement makes a lot, and it does so before all that it enters again.
        records
          .find(
            ({ payload }) => payload.kind === "supply-chain.lot-made.1" || payload.kind === "supply-chain.processed.1",
          )
          ?.subjects.find((row) => row.type === "lot" && row.number.startsWith(details.number ?? lot.number))
          ?.subject ?? lot.subject
      }
    >
      <Fields
        {...{ fields, values, detail }}
        kind="supply-chain.lot-made"
        problems={state.shown(problems).filter((problem) => !state.refused.includes(problem))}
        me={lot.owner}
        set={state.change}
      />
      {processing && (
        <ButtonRow>
          <CorrectButton record={processing} size="sm" label={t("stock.correct-processing")} />
        </ButtonRow>
      )}
    </ReviewedForm>
  );
}
