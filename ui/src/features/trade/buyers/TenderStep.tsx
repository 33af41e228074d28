// The page on which a buyer pledges to a group order, or its seller names the price.

import { useState } from "react";
import type { Detail, ListingView, Review, TenderStep } from "../../../api/generated";
import { useLastError, useSubject } from "../../../api/hooks";
import { call } from "../../../api/host";
import { PageHead } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { assembleBody, dateInputInDays } from "../../../shared/form/assemble";
import type { StoredDraft } from "../../../shared/form/draft";
import { Fields } from "../../../shared/form/Fields";
import { FormFooter } from "../../../shared/form/Footer";
import { toFormValues } from "../../../shared/form/fill";
import type { FormPageProps, FormValues } from "../../../shared/form/spec";
import { useCallForm } from "../../../shared/form/useCallForm";
import { useLocale } from "../../../shared/format/format";
import { replaceRoute } from "../../../shared/navigation/route";
import { type Body, viewOf } from "../../../shared/records/payload";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";
import { PRICE_KIND } from "./buyerForms";

/** The days that a price is proposed to be valid, and to pay. */
const VALID_DAYS = 14;
const PAYMENT_DAYS = 30;

export function TenderStepPage(props: FormPageProps) {
  const detail = useSubject(props.about ?? (props.savedDraft as StoredDraft | null)?.about ?? "");
  const listing = useSubject(props.form.kind === PRICE_KIND ? viewOf(detail.data, "tender")?.terms.listing : null);
  const isUnreadable = useLastError(listing) !== null;
  if (!detail.data) return <QueryStatus query={detail} />;
  if (listing.isLoading && !isUnreadable) return <QueryStatus query={listing} />;
  return <StepForm {...props} detail={detail.data} listed={viewOf(listing.data, "listing")?.page} />;
}

function StepForm({ detail, listed, ...props }: FormPageProps & { detail: Detail; listed?: ListingView["page"] }) {
  const { t, f } = useLocale();
  const { kind, fields } = props.form;
  const subject = detail.row.subject;
  const fresh = (): FormValues => ({
    // The buyers pledged in view of the list price, so the seller starts from it and its currency.
    ...toFormValues(fields, { price: listed?.price, price_per: listed?.price_per } as Body),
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
      <ErrorBanner error={form.refused.find((problem) => fields.every(({ path }) => path !== problem.field))} />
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
