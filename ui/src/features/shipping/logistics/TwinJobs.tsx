// Offers to merge a forwarder's own job into the shipment that its customer has booked.

import { Button } from "@mantine/core";
import type { TwinJobs } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { Banner, ButtonRow } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { replaceRoute } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { numberOf } from "../../trade/billing/Tables";

export function TwinJobsBanner({ twins }: { twins: TwinJobs }) {
  const { t } = useLocale();
  const merge = useCallMutation<"merge-jobs">();
  const numbers = { job: numberOf(twins.job), shared: numberOf(twins.shared) };
  const onSuccess = () => replaceRoute(["subject", twins.shared]);
  return (
    <Banner tone="late" id="twin-jobs" title={t("twins.title", numbers)}>
      {t("twins.text", numbers)}
      <ErrorBanner error={merge.error} />
      <WhenUnlocked>
        <ButtonRow>
          <Button
            loading={merge.isPending}
            onClick={() => merge.mutate({ call: "merge-jobs", ...twins }, { onSuccess })}
            data-testid="merge-jobs"
          >
            {t("twins.merge")}
          </Button>
        </ButtonRow>
      </WhenUnlocked>
    </Banner>
  );
}
