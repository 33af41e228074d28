// Takes parcels off the list of those without documents.

import { useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useRoute } from "../../../shared/navigation/route";

export function NotNeeded({ orders }: { orders: string[] }) {
  const { t } = useLocale();
  const { query } = useRoute();
  const settle = useRefreshingMutation<"parcels-print-saved">();
  if (query.get("status") !== "unprinted") return null;
  return (
    <>
      <Action
        isPinned
        onClick={() => settle.mutate({ call: "parcels-print-saved", orders })}
        loading={settle.isPending}
      >
        {t("parcel-batch.no-papers-needed")}
      </Action>
      <ErrorBanner error={settle.error} />
    </>
  );
}
