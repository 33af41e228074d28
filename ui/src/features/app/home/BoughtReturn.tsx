// Settles on Home whether lots that a file has entered as a purchase are our own goods that came back.

import { Button, Group } from "@mantine/core";
import { useCallMutation } from "../../../api/hooks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { useSession } from "../../../shared/session/session";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

export function BoughtReturn({ shipment }: { shipment: string }) {
  const { t } = useLocale();
  const review = useCallMutation<"review-bought-return">();
  if (useSession().locked) return null;
  return (
    <div>
      <Group gap="xs">
        {[true, false].map((returned) => (
          <Button
            key={`${returned}`}
            size="compact-sm"
            variant="default"
            disabled={review.isPending}
            onClick={() => review.mutate({ call: "review-bought-return", shipment, returned })}
          >
            {t(`partner-file.returned-${returned}`)}
          </Button>
        ))}
      </Group>
      <ErrorBanner error={review.error} />
      {review.data && (
        <Dialog opened onClose={review.reset} title={t("kinds.sales.return")} size={820}>
          <ReviewScreen
            review={review.data}
            names={{}}
            kind="sales.return"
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
