// The page on which a buyer pledges to a group order, or its seller names the price.

import { useState } from "react";
import type { Detail, Review, TenderStep } from "../../api/generated";
import { useSubject } from "../../api/hooks";
import { call } from "../../api/host";
import { PageHead } from "../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../shared/CallStatus";
import { assembleBody, dateInputInDays } from "../../shared/form/assemble";
import type { StoredDraft } from "../../shared/form/draft";
import { Fields } from "../../shared/form/Fields";
import { FormFooter } from "../../shared/form/Footer";
import type { FormPageProps, FormValues } from "../../shared/form/spec";
import { useCallForm } from "../../shared/form/useCallForm";
import { useLocale } from "../../shared/format";
import { ReviewScreen } from "../../shared/ReviewScreen";
import { replaceRoute } from "../../shared/route";

/** The days that a price is proposed to be valid, and to pay. */
const [VALID_DAYS, PAYMENT_DAYS] = [14, 30];

export function TenderStepPage(props: FormPageProps) {
  const detail = useSubject(props.about ?? (props.savedDraft as StoredDraft | null)?.about ?? "");
  return detail.data ? <StepForm {...props} detail={detail.data} /> : <QueryStatus query={detail} />;
}

function StepForm({ detail, ...props }: FormPageProps & { detail: Detail }) {
  const { t, f } = useLocale();
  const [{ kind, fields }, subject] = [props.form, detail.row.subject];
  const fresh = (): FormValues => ({
    quantity: { unit: detail.row.quantity?.unit },
    days: String(PAYMENT_DAYS),
    until: dateInputInDays(VALID_DAYS),
  });
  const saved = (props.savedDraft as StoredDraft | null)?.values;
  const form = useCallForm(kind, { about: subject }, props.draft, () => saved ?? fresh());
  const [review, setReview] = useState<Review | null>(null);
  const { body, problems } = assembleBody(fields, form.values);
  const send = async () => {
    if (problems.length > 0) return [];
    const step = { [kind.replace("buyers.", "")]: body } as unknown as TenderStep;
    const reviewed = await call({ call: "tender-review", subject, step });
    if (reviewed.problems.length === 0) setReview(reviewed);
    return reviewed.problems;
  };
  const after = ["subject", subject];
  if (review) {
    const draft = form.draft.id.current;
    return <ReviewScreen {...{ review, kind, draft, after }} names={detail.names} onBack={() => setReview(null)} />;
  }
  return (
    <div className="sr-form" data-testid={`form-${kind}`}>
      <PageHead title={f.pair(t(`actions.${kind}`), f.local(detail.row.name))} subtitle={t(`forms.why.${kind}`)} />
      <ErrorBanner error={form.refused[0]} />
      <Fields
        {...{ kind, detail, fields }}
        values={form.values}
        problems={form.shown(problems)}
        me=""
        set={form.change}
      />
      <FormFooter
        busy={form.busy}
        draft={form.draft}
        mayDiscard={form.draft.saved !== null || props.draft !== null}
        onReview={() => form.submit(send)}
        onDiscarded={() => replaceRoute(after)}
      />
    </div>
  );
}
