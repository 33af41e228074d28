// Ends the task that tells of a delay in our credit file, for a user who accepts the entry.

import { Button } from "@mantine/core";
import { useRefreshingMutation } from "../../../api/hooks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";

export function DismissDelay({ order }: { order: string }) {
  const { t } = useLocale();
  const dismiss = useRefreshingMutation<"credit-entry-dismiss">();
  return (
    <div className="sr-todo-action">
      <Button
        size="compact-sm"
        variant="default"
        onClick={() => dismiss.mutate({ call: "credit-entry-dismiss", order })}
      >
        {t("disputes.do-not-contest")}
      </Button>
      <ErrorBanner error={dismiss.error} />
    </div>
  );
}
