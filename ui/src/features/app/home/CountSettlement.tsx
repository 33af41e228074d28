// Settles a stock count that later paperwork has overturned: either the count holds, or the books do.

import { Button, Group } from "@mantine/core";
import type { HomeEntry } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { useSession } from "../../../shared/session/session";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

export function CountSettlement({ entry: { subject, values } }: { entry: HomeEntry }) {
  const { t } = useLocale();
  const review = useCallMutation<"review-count-settlement">();
  if (useSession().locked || !subject) return null;
  const settle = (count_holds: boolean) =>
    review.mutate({ call: "review-count-settlement", lot: subject, received_in: values.received_in, count_holds });
  return (
    <div>
      <Group gap="xs">
        {["count", "books"].map((side) => (
          <Button
            key={side}
            size="compact-sm"
            variant="default"
            disabled={review.isPending}
            onClick={() => settle(side === "count")}
            data-testid={`settle-${side}`}
          >
            {t(`stock.settle.${side}`)}
          </Button>
        ))}
      </Group>
      <ErrorBanner error={review.error} />
      {review.data && (
        <Dialog opened onClose={review.reset} title={t("values.reason.count")} size={820}>
          <ReviewScreen
            review={review.data}
            names={{}}
            kind="supply-chain.adjusted"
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
