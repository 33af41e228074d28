// Banner for a firm that waits to be admitted, or a computer that waits for its mandate: where its application stands.

import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { NetworkPage } from "../api/generated";
import { useCall, useRefreshingMutation } from "../api/hooks";
import { Link, Mono, SecondaryButton } from "../components/Blocks";
import { useMainPages } from "../features/customs/worklist/authority";
import { ApplicationStatus, useApplications } from "../features/membership/alliance/Applications";
import { membershipStatus } from "../features/membership/alliance/networkStatus";
import { ErrorBanner } from "../shared/errors/CallStatus";
import { CopyTextButton } from "../shared/inputs/controls";
import { routeUrl } from "../shared/navigation/route";
import { useSession } from "../shared/session/session";

/** Polling interval for the admission status, in milliseconds. */
const POLL_INTERVAL_MS = 5_000;

/** For operators whose version takes no applications. */
function PartyToHandOver({ party }: { party: string }) {
  const { t } = useTranslation();
  return (
    <>
      <span>{t("admission.give")}</span>
      <Mono data-testid="admission-party">{party}</Mono>
      <CopyTextButton
        text={party}
        label={t("admission.copy")}
        size="compact-sm"
        variant="default"
        data-testid="admission-copy"
      />
    </>
  );
}

/** For a firm that joined with an earlier version, and so has no application. */
function ApplyButton() {
  const { t } = useTranslation();
  const apply = useRefreshingMutation<"apply">();
  return (
    <>
      <SecondaryButton onClick={() => apply.mutate({ call: "apply", contact: null, validator: null })}>
        {t("first.join-do")}
      </SecondaryButton>
      <ErrorBanner error={apply.error} />
    </>
  );
}

function AdmittedBanner({ page, onClose }: { page: NetworkPage; onClose(): void }) {
  const { t } = useTranslation();
  const trades = useMainPages()[0] === "orders";
  return (
    <div className="sr-waiting sr-admitted" role="status" data-testid="admitted">
      <strong>{t(page.profile === "open" ? "open.registered" : "joining.admitted", { name: page.name })}</strong>
      {trades && (
        <Link href={routeUrl(["market"])} onClick={onClose}>
          {t("joining.find-goods")}
        </Link>
      )}
      <SecondaryButton onClick={onClose}>{t("common.close")}</SecondaryButton>
    </div>
  );
}

export function AdmissionBanner() {
  const { t } = useTranslation();
  const session = useSession();
  const [wasWaiting, setWasWaiting] = useState(false);
  const isDevice = session.key_standing === "waiting";
  // A firm registers as soon as it is admitted, so a profile on the ledger implies admission.
  const unsettled = session.shared && (session.party_view === null || isDevice);
  const page = useCall({ call: "network" }, { enabled: unsettled, pollMs: POLL_INTERVAL_MS }).data;
  const own = useApplications(unsettled)?.own;
  const isWaiting = unsettled && page !== undefined && (isDevice ? Boolean(own) : membershipStatus(page) === "waiting");
  const isRegistering = unsettled && !isDevice && page?.profile === "open" && membershipStatus(page) === "speaks";
  if ((isWaiting || isRegistering) && !isDevice && !wasWaiting) setWasWaiting(true);
  if (!page) return null;
  if (isRegistering) {
    return (
      <div className="sr-waiting" role="status" data-testid="registering">
        <strong>{t("open.registering", { name: page.name })}</strong>
      </div>
    );
  }
  if (!isWaiting) {
    const isAdmitted = wasWaiting && session.party_view !== null;
    return isAdmitted ? <AdmittedBanner page={page} onClose={() => setWasWaiting(false)} /> : null;
  }
  return (
    <div className="sr-waiting" role="status" data-testid="admission" data-party={page.party}>
      <strong>{isDevice ? t("keyring.own-waiting") : t("admission.waiting", { name: page.name })}</strong>
      {own && <ApplicationStatus own={own} />}
      {own === null && !session.locked && <ApplyButton />}
      {!isDevice && (own === null || own?.stage === "unsupported") && <PartyToHandOver party={page.party} />}
    </div>
  );
}
