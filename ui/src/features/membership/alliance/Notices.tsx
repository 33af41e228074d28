// What the network page and the operators' page share: the network's state, and the notices that concern everybody.

import type { NetworkPage } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Banner } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { membershipStatus } from "./networkStatus";
import { RestoreTrustBanner } from "./Trust";

const POLL_INTERVAL_MS = 3_000;

export const useNetwork = () => useCall({ call: "network" }, { pollMs: POLL_INTERVAL_MS });

/** Whether the ledger is open to other companies. */
export const hasOthers = (page: NetworkPage): boolean => page.profile !== "solo" || page.validators.length > 1;

export function NetworkNotices({ page }: { page: NetworkPage }) {
  const { t } = useLocale();
  return (
    <>
      {(page.fork !== null || page.halted === "halt.trust-expired") && <RestoreTrustBanner fork={page.fork} />}
      {membershipStatus(page) === "suspended" && (
        <Banner tone="refused" title={t("network.suspended")} id="suspended">
          {t("network.suspended-why")}
        </Banner>
      )}
    </>
  );
}
