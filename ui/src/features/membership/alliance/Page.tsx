// The network page: whom this computer is connected to, and the ways to work with more companies.

import { IconMailForward } from "@tabler/icons-react";
import type { NetworkPage as NetworkReply } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Banner, Facts, Hint, PageFrame, PageHead, Section } from "../../../components/Blocks";
import { useShortcuts } from "../../../components/shortcuts";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { navigate, replaceRoute, routeUrl, useRoute } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { useDurationFormat } from "../../../shared/time/duration";
import { PendingDecisions, useApplications } from "./Applications";
import { InviteDialog } from "./Invite";
import { LinkForm } from "./LinkForm";
import { hasOthers, NetworkNotices, useNetwork } from "./Notices";
import { SoloLedgerSection } from "./RunValidator";

/** The states in which nothing that we sign gets recorded, or we cannot know that it does. */
const STALLED = ["no-quorum", "not-voting", "stale"];

/** Offered while no other company validates this ledger, and after a move while business is archived. */
function MoveLink({ page }: { page: NetworkReply }) {
  const { t } = useLocale();
  const { sample } = useSession();
  const isShared = page.validators.some((validator) => validator.party !== page.party);
  if (sample || (isShared && !page.has_archive)) return null;
  return (
    <Action href={routeUrl(["network", "move"])} data-testid="move-open">
      {t(isShared ? "move.finished" : "move.title")}
    </Action>
  );
}

/** The computers that keep the ledger, which are the only peers with a name. */
function ConnectedTo({ page }: { page: NetworkReply }) {
  const { t, f } = useLocale();
  const duration = useDurationFormat();
  const moved = useRefreshingMutation<"network-addresses">();
  const contacts = page.peers.flatMap(({ name, seen }): Array<[string, string]> => {
    const last = seen === null ? t("network.never") : duration.ago(seen);
    return name ? [[name, f.pair(t("network.last-contact"), last)]] : [];
  });
  return (
    <Section title={t("network.connected-to")} id="connected-to">
      <Facts items={contacts} />
      {contacts.length === 0 && <Hint>{t(page.seated ? "network.kept-here" : "network.no-contact")}</Hint>}
      {page.validators.some((validator) => validator.party !== page.party) && (
        <LinkForm
          label={t("network.new-address")}
          isPending={moved.isPending}
          onRead={(link) => moved.mutate({ call: "network-addresses", link })}
        />
      )}
      {moved.isSuccess && <Hint role="status">{t("network.new-address-noted")}</Hint>}
      <ErrorBanner error={moved.error} />
    </Section>
  );
}

function NetworkContent({ page, onInvite }: { page: NetworkReply; onInvite(): void }) {
  const { t } = useLocale();
  const { locked, sample } = useSession();
  const isAlliance = hasOthers(page);
  const pending = useApplications(isAlliance)?.pending.filter((entry) => entry.kind !== "proposal") ?? [];
  useShortcuts({ i: () => isAlliance && onInvite() });
  return (
    <>
      <PageHead
        title={t("network.title")}
        subtitle={sample ? page.name : joinParts(page.name, t(`open.profile.${page.profile}`))}
      >
        {isAlliance && (
          <Action
            isMain={pending.length === 0}
            leftSection={<IconMailForward size={16} />}
            onClick={onInvite}
            data-testid="invite-open"
          >
            {t("network.invite")}
          </Action>
        )}
        <MoveLink page={page} />
        {isAlliance && !locked && (
          <Action href={routeUrl(["network", "bring"])} data-testid="bring-open">
            {t("bring.open")}
          </Action>
        )}
        <Action place="more" href={routeUrl(["network", "operators"])} data-testid="operators-open">
          {t("network.operators")}
        </Action>
      </PageHead>
      <NetworkNotices page={page} />
      {isAlliance && STALLED.includes(page.readiness.status) && (
        <Banner tone="late" title={t("network.stalled")} id="stalled">
          {t("network.margin.lost-why")}
        </Banner>
      )}
      <PendingDecisions entries={pending} proposals={[]} offersVouching />
      {isAlliance ? <ConnectedTo page={page} /> : <SoloLedgerSection />}
    </>
  );
}

export function NetworkPage() {
  const { query } = useRoute();
  const page = useNetwork();
  const inviting = query.get("invite") !== null;
  return (
    <PageFrame layout="wide" data-testid="network-page">
      <QueryStatus query={page} />
      {page.data && <NetworkContent page={page.data} onInvite={() => navigate(["network"], { invite: "1" })} />}
      <InviteDialog
        open={inviting}
        isOperator={page.data?.operator === true}
        admits={page.data?.profile !== "open"}
        onClose={() => replaceRoute(["network"])}
      />
    </PageFrame>
  );
}
