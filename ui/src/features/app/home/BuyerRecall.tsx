// Lets a supplier follow a buyer's recall of its goods, or decide against one of its own.

import { Button, Group } from "@mantine/core";
import type { HomeEntry } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { QuietButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";

export const BUYER_RECALL_CODES = ["recall-by-buyer", "recall-followed-buyer", "recall-withdrawn-by-buyer"];

export function BuyerRecall({ values }: Pick<HomeEntry, "values">) {
  const { t } = useLocale();
  const declined = useRefreshingMutation<"recall-report-decline">();
  const form = routeUrl(["form", "supply-chain.recalled"], { said: values.form ?? "{}" });
  return (
    <>
      <Group gap="xs">
        {values.form && (
          <Button size="xs" component="a" href={form} data-testid="buyer-recall-follow">
            {t("recall.follow-buyer")}
          </Button>
        )}
        <QuietButton
          size="xs"
          loading={declined.isPending}
          onClick={() => declined.mutate({ call: "recall-report-decline", id: values.id ?? "" })}
          data-testid="buyer-recall-decline"
        >
          {t(values.form ? "recall.decline-buyer" : "recall.noted")}
        </QuietButton>
      </Group>
      <ErrorBanner error={declined.error} />
    </>
  );
}
