// The frame of a form about goods that sends a call of its own: its footer, and the review that follows.

import { type ReactNode, useState } from "react";
import type { Call, Detail, Review, UserError } from "../../../api/generated";
import { call } from "../../../api/host";
import { PageHead } from "../../../components/Blocks";
import { useStepFocus } from "../../../components/focus";
import { useShortcuts } from "../../../components/shortcuts";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { FormFooter } from "../../../shared/form/Footer";
import { useRowLabel } from "../../../shared/form/pickers";
import type { FormPageProps } from "../../../shared/form/spec";
import type { useCallForm } from "../../../shared/form/useCallForm";
import { replaceRoute } from "../../../shared/navigation/route";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

interface ReviewedFormProps {
  page: FormPageProps;
  detail: Detail;
  state: Pick<ReturnType<typeof useCallForm>, "draft" | "busy" | "submit">;
  title: string;
  subtitle: string;
  /** Null while the input has problems. */
  request: Call | null;
  /** A refusal that no field shows. */
  error?: UserError;
  /** The subject to open after signing, if not that of the form. */
  nextSubject?(review: Review): string | undefined;
  children: ReactNode;
}

export function ReviewedForm({ page, detail, state, request, ...props }: ReviewedFormProps) {
  const [review, setReview] = useState<Review | null>(null);
  const { kind } = page.form;
  const { draft } = state;
  const resubmits = page.resubmits ?? undefined;
  const formRef = useStepFocus(review ? null : kind);
  const label = useRowLabel();
  const submit = () =>
    state.submit(async () => {
      if (request) setReview((await call(request)) as Review);
      return [];
    });
  useShortcuts({ "ctrl+enter": submit }, !review);
  if (review) {
    const after = ["subject", props.nextSubject?.(review) ?? detail.row.subject];
    const signing = { review, kind, after, resubmits, draft: draft.id.current, names: detail.names };
    return <ReviewScreen {...signing} onBack={() => setReview(null)} />;
  }
  return (
    <div className="sr-form" ref={formRef} data-testid={`form-${kind}`}>
      <PageHead title={props.title} subtitle={props.subtitle} />
      <p className="sr-form-about" data-testid="form-about">
        <strong>{label(detail.row)}</strong>
      </p>
      <ErrorBanner error={props.error ?? draft.failed} />
      {props.children}
      <FormFooter
        {...{ draft, resubmits, busy: state.busy }}
        mayDiscard={draft.saved !== null || page.draft !== null}
        onReview={submit}
        onDiscarded={() => replaceRoute(["subject", detail.row.subject])}
      />
    </div>
  );
}
