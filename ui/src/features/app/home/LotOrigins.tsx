// Settles on Home the lots whose origin contradicts their product.

import { Button, Group } from "@mantine/core";
import { useCallMutation } from "../../../api/hooks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { useSession } from "../../../shared/session/session";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

export function LotOrigins() {
  const { t } = useLocale();
  const review = useCallMutation<"review-lot-origins">();
  if (useSession().locked) return null;
  return (
    <div>
      <Group gap="xs">
        {["product", "lots"].map((side) => (
          <Button
            key={side}
            size="compact-sm"
            variant="default"
            disabled={review.isPending}
            onClick={() => review.mutate({ call: "review-lot-origins", product_holds: side === "product" })}
            data-testid={`origins-${side}`}
          >
            {t(`stock.origins.${side}`)}
          </Button>
        ))}
      </Group>
      <ErrorBanner error={review.error} />
      {review.data && (
        <Dialog opened onClose={review.reset} title={t("fields.origin")} size={820}>
          <ReviewScreen
            review={review.data}
            names={{}}
            kind="supply-chain.corrected"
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
