// The questions about stock that Home settles with one of two buttons and a review.

import { Group } from "@mantine/core";
import type { Call, HomeEntry } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { useSession } from "../../../shared/session/session";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

type ReviewCall = "review-count-settlement" | "review-lot-origins" | "review-bought-return";

interface QuestionProps {
  /** The message key of the review's title. */
  title: string;
  kind: string;
  /** The message keys of the buttons for yes and for no. */
  labels: [string, string];
  request(answer: boolean): Extract<Call, { call: ReviewCall }>;
}

function Question({ title, kind, labels, request }: QuestionProps) {
  const { t } = useLocale();
  const review = useCallMutation<ReviewCall>();
  if (useSession().locked) return null;
  return (
    <div>
      <Group gap="xs">
        {labels.map((label, at) => (
          <SecondaryButton key={label} disabled={review.isPending} onClick={() => review.mutate(request(at === 0))}>
            {t(label)}
          </SecondaryButton>
        ))}
      </Group>
      <ErrorBanner error={review.error} />
      {review.data && (
        <Dialog opened onClose={review.reset} title={t(title)} size={820}>
          <ReviewScreen
            review={review.data}
            names={{}}
            kind={kind}
            draft={null}
            after={[]}
            onBack={review.reset}
            onSigned={review.reset}
          />
        </Dialog>
      )}
    </div>
  );
}

/** Later paperwork has overturned a stock count: either the count holds, or the books do. */
export function CountSettlement({ entry: { subject, values } }: { entry: HomeEntry }) {
  if (!subject) return null;
  return (
    <Question
      title="values.reason.count"
      kind="supply-chain.adjusted"
      labels={["stock.settle.count", "stock.settle.books"]}
      request={(count_holds) => ({
        call: "review-count-settlement",
        lot: subject,
        received_in: values.received_in,
        count_holds,
      })}
    />
  );
}

/** The origin of some lots contradicts their product's. */
export function LotOrigins() {
  return (
    <Question
      title="fields.origin"
      kind="supply-chain.corrected"
      labels={["stock.origins.product", "stock.origins.lots"]}
      request={(product_holds) => ({ call: "review-lot-origins", product_holds })}
    />
  );
}

/** Lots that a file has entered as a purchase may be our own goods that came back. */
export function BoughtReturn({ shipment }: { shipment: string }) {
  return (
    <Question
      title="kinds.sales.return"
      kind="sales.return"
      labels={["partner-file.returned-true", "partner-file.returned-false"]}
      request={(returned) => ({ call: "review-bought-return", shipment, returned })}
    />
  );
}
