// The frame of a form whose fields go into a typed call: draft, errors and review.

import { type ReactNode, useEffect, useRef, useState } from "react";
import type { Call, Review } from "../../../api/generated";
import { call } from "../../../api/host";
import { PageHead } from "../../../components/Blocks";
import { focusFirstInvalid, useStepFocus } from "../../../components/focus";
import { useShortcuts } from "../../../components/shortcuts";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { assembleBody } from "../../../shared/form/assemble";
import type { StoredDraft } from "../../../shared/form/draft";
import { Fields } from "../../../shared/form/Fields";
import { FormFooter } from "../../../shared/form/Footer";
import type { Field, FormPageProps, FormValues } from "../../../shared/form/spec";
import { useCallForm } from "../../../shared/form/useCallForm";
import { replaceRoute } from "../../../shared/navigation/route";
import type { Body } from "../../../shared/records/payload";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

/** The members that a form's URL prefills, public and private. */
export function prefillOf({ prefill, privatePrefill }: FormPageProps): Body {
  try {
    return { ...JSON.parse(prefill ?? "{}"), ...JSON.parse(privatePrefill ?? "{}") };
  } catch {
    return {};
  }
}

interface CallFormProps {
  page: FormPageProps;
  title: string;
  subtitle?: string;
  about: string | null;
  fields: Field[];
  initial: FormValues;
  request(body: Body, values: FormValues): Call;
  /** Shown below the fields, for what parses so far. */
  below?(body: Body): ReactNode;
}

/** A form without fields opens its review at once. */
export function CallForm({ page, title, subtitle, about, fields, initial, request, below }: CallFormProps) {
  const { kind, home } = page.form;
  const saved = page.savedDraft as StoredDraft | null;
  const again = page.resubmits ?? saved?.again;
  const { values, change, draft, ...form } = useCallForm(kind, { about, again }, page.draft, saved?.values ?? initial);
  const [review, setReview] = useState<Review | null>(null);
  const formRef = useStepFocus(review ? null : kind);
  const { body, problems } = assembleBody(fields, values);
  const submit = () =>
    form.submit(async () => {
      if (problems.length > 0) {
        focusFirstInvalid(formRef.current);
        return [];
      }
      const prepared = (await call(request(body, values))) as Review;
      if (prepared.problems.length === 0) setReview(prepared);
      return prepared.problems;
    });
  const atOnce = useRef(fields.length === 0 ? submit : null);
  useEffect(() => {
    atOnce.current?.();
    atOnce.current = null;
  }, []);
  useShortcuts({ "ctrl+enter": submit }, !review);
  const exit = about ? ["subject", about] : home;
  if (review) {
    const loan = review.records[0]?.subjects.find((row) => row.type === "loan");
    const onBack = () => (fields.length > 0 ? setReview(null) : replaceRoute(exit));
    const shown = { review, kind, names: {}, draft: draft.id.current, resubmits: again, onBack };
    return <ReviewScreen {...shown} after={loan ? ["subject", loan.subject] : exit} />;
  }
  const errors = form.shown(problems);
  const general = errors.find((error) => !fields.some((field) => field.path === error.field));
  return (
    <div className="sr-form" ref={formRef} data-testid={`form-${kind}`}>
      <PageHead title={title} subtitle={subtitle} />
      <ErrorBanner error={general ?? draft.failed} />
      <Fields {...{ kind, fields, values }} problems={errors} detail={null} me="" set={change} />
      {below?.(body)}
      <FormFooter
        busy={form.busy}
        draft={draft}
        mayDiscard={draft.saved !== null || page.draft !== null}
        resubmits={again}
        onReview={submit}
        onDiscarded={() => replaceRoute(exit)}
      />
    </div>
  );
}
