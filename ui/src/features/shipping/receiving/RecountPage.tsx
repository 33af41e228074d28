// Corrects the figures of a signed receipt, without scanning again.

import { useState } from "react";
import type { GoodsReceipt, ReceiptInput, Review } from "../../../api/generated";
import { call } from "../../../api/host";
import { PageHead } from "../../../components/Blocks";
import { type Replaced, useReplaced } from "../../../shared/correction/context";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { assembleBody } from "../../../shared/form/assemble";
import type { StoredDraft } from "../../../shared/form/draft";
import { Fields } from "../../../shared/form/Fields";
import { FormFooter } from "../../../shared/form/Footer";
import { toFormValues } from "../../../shared/form/fill";
import type { Field, FormPageProps } from "../../../shared/form/spec";
import { useCallForm } from "../../../shared/form/useCallForm";
import { useLocale } from "../../../shared/format/format";
import { replaceRoute } from "../../../shared/navigation/route";
import { bodyOf } from "../../../shared/records/payload";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { ReceiptFacts } from "./Receipts";

const FIELDS: Field[] = [
  { path: "unscanned", type: "count", label: "receiving.received" },
  { path: "unscanned_damaged", type: "count", label: "receiving.damaged", optional: true, folds: "never" },
  { path: "seals", type: "text", label: "receiving.seals", optional: true },
  {
    path: "is_seal_broken",
    type: "yes-no",
    options: ["yes", "no"],
    optionPrefix: "receiving.broken",
    label: "receiving.seal-broken",
  },
  { path: "gross_grams", type: "grams", label: "receiving.weighed", optional: true },
  { path: "remarks", type: "long", label: "receiving.remarks", optional: true, keepsLines: true },
];

const valuesOf = (receipt: GoodsReceipt) =>
  toFormValues(FIELDS, {
    unscanned: receipt.counted + receipt.surplus - receipt.surplus_marks.length,
    unscanned_damaged: receipt.damaged,
    seals: receipt.seals_found.join(", "),
    is_seal_broken: receipt.seal === "broken",
    ...(receipt.grams_found !== null && { gross_grams: receipt.grams_found }),
    remarks: receipt.remarks.join("\n"),
  });

function RecountForm({ form, draft: draftId, savedDraft, entry, corrects }: FormPageProps & Replaced) {
  const { t } = useLocale();
  const about = String(bodyOf(entry.payload).about);
  const initial = () =>
    (savedDraft as StoredDraft | null)?.values ?? valuesOf(entry.private?.receipt as unknown as GoodsReceipt);
  const { values, change, draft, ...state } = useCallForm(form.kind, { about }, draftId, initial);
  const [review, setReview] = useState<Review | null>(null);
  const { body, problems } = assembleBody(FIELDS, values);
  const submit = () =>
    state.submit(async () => {
      if (problems.length === 0)
        setReview(await call({ call: "count-correct", corrects, input: body as ReceiptInput }));
      return [];
    });
  if (review) {
    const receipt = review.records.map((record) => record.private?.fields.receipt).find(Boolean);
    return (
      <ReviewScreen
        review={review}
        summary={<ReceiptFacts receipt={receipt as unknown as GoodsReceipt} />}
        names={{}}
        kind={form.kind}
        draft={draft.id.current}
        after={["subject", about]}
        onBack={() => setReview(null)}
      />
    );
  }
  const elsewhere = state.refused.find((problem) => FIELDS.every(({ path }) => path !== problem.field));
  return (
    <div className="sr-form" data-testid={`form-${form.kind}`}>
      <PageHead title={t("receiving.receipt")} />
      <Fields
        kind="receipt"
        fields={FIELDS}
        values={values}
        problems={state.shown(problems)}
        detail={null}
        me=""
        set={change}
      />
      <ErrorBanner error={elsewhere ?? draft.failed} />
      <FormFooter
        busy={state.busy}
        draft={draft}
        mayDiscard={draft.saved !== null || draftId !== null}
        onReview={submit}
        onDiscarded={() => replaceRoute(["subject", about])}
      />
    </div>
  );
}

export function RecountPage(props: FormPageProps) {
  const replaced = useReplaced();
  return replaced?.entry.private?.receipt ? <RecountForm {...props} {...replaced} /> : null;
}
