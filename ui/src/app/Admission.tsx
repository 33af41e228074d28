// Banner for a firm that has joined a network but is not yet admitted. It shows the party id to send to an operator.

import { useTranslation } from "react-i18next";
import { useCall } from "../api/hooks";
import { Mono } from "../components/Blocks";
import { CopyTextButton } from "../shared/controls";
import { membershipStatus } from "../shared/network";
import { useSession } from "../shared/session";

/** Polling interval for the admission status, in milliseconds. */
const POLL_INTERVAL_MS = 5_000;

export function AdmissionBanner() {
  const { t } = useTranslation();
  const session = useSession();
  // A firm registers as soon as it is admitted, so a profile on the ledger implies admission.
  const awaitingAdmission = session.shared && session.party_view === null;
  const page = useCall({ call: "network" }, { enabled: awaitingAdmission, pollMs: POLL_INTERVAL_MS });
  if (!awaitingAdmission || !page.data || membershipStatus(page.data) !== "waiting") return null;
  const { party, name } = page.data;
  return (
    <div className="sr-waiting" role="status" data-testid="admission">
      <strong>{t("admission.waiting", { name })}</strong>
      <span>{t("admission.give")}</span>
      <Mono data-testid="admission-party">{party}</Mono>
      <CopyTextButton
        text={party}
        label={t("admission.copy")}
        size="compact-sm"
        variant="default"
        data-testid="admission-copy"
      />
    </div>
  );
}
