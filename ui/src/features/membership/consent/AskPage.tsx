// Takes the reason for a request for consent, and reviews the request.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { useCallMutation } from "../../../api/hooks";
import { ButtonRow, PageHead, SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { navigate } from "../../../shared/navigation/route";
import { RecordLink } from "../../../shared/records/RecordBody";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

export function AskPage({ record, ...entered }: { record: string; reason: string }) {
  const { t } = useLocale();
  const [reason, setReason] = useState(entered.reason);
  const review = useCallMutation<"review-void-request">();
  const correction = ["correct", record];
  if (review.data) {
    const signing = { review: review.data, kind: "parties.consent-asked", draft: null, names: {} };
    return <ReviewScreen {...signing} after={correction} onBack={review.reset} />;
  }
  return (
    <SubmitForm className="sr-form" onSubmit={() => review.mutate({ call: "review-void-request", record, reason })}>
      <PageHead title={t("actions.parties.consent-asked")} subtitle={<RecordLink id={record} />} />
      <ErrorBanner error={review.error} />
      <TextInput
        label={t("consent.reason-label")}
        value={reason}
        maxLength={1000}
        onChange={(event) => setReason(event.currentTarget.value)}
        data-testid="consent-reason"
      />
      <ButtonRow>
        <Button type="submit" loading={review.isPending} data-testid="consent-review">
          {t("consent.review")}
        </Button>
        <SecondaryButton onClick={() => navigate(correction)}>{t("correct.back")}</SecondaryButton>
      </ButtonRow>
    </SubmitForm>
  );
}
