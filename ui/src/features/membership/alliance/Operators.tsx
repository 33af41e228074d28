// The page for operators: validators and their health, blocks, votes, mailboxes, members and peers.

import { IconArrowsExchange } from "@tabler/icons-react";
import type { NetworkPage as NetworkReply } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Banner, Facts, Link, PageFrame, PageHead } from "../../../components/Blocks";
import { useShortcuts } from "../../../components/shortcuts";
import { OpenFormButton } from "../../../shared/actions/CreateButton";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { openForm } from "../../../shared/form/open";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";
import { navigate, routeUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { FIRST_PAGES } from "../../../shared/signing/exchangePages";
import { useDurationFormat } from "../../../shared/time/duration";
import { MailboxSection } from "../mailbox/Mailbox";
import { PendingDecisions, useApplications } from "./Applications";
import { MembersSection } from "./Members";
import { hasOthers, NetworkNotices, useNetwork } from "./Notices";
import { quorumMargin } from "./networkStatus";
import { PeersSection } from "./Peers";
import { EndedProposalsSection, ProposalsSection } from "./Proposals";
import { RunValidatorSection } from "./RunValidator";
import { StampsSection } from "./Stamps";
import { RulesUpgradeBanner } from "./Upgrade";
import { ValidatorsSection } from "./Validators";

const DIRECT_EXCHANGE_PATH = ["network", "desks"];
const PROPOSE_KIND = "alliance.validators-proposed";

/**
 * Shows how many more validators may fail. The latest block's signers cannot answer this, because no block follows once
 * quorum is lost.
 */
function FaultMargin({ page }: { page: NetworkReply }) {
  const { t, f } = useLocale();
  const duration = useDurationFormat();
  const margin = quorumMargin(page);
  const values = { agree: f.number(margin.agree), all: f.number(margin.all), needed: f.number(margin.needed) };
  const measure = margin.weighed ? "weighed" : "counted";
  if (page.height === 0) return <Banner tone="signed" title={t("network.margin.no-block")} id="margin" />;
  const { status } = page.readiness;
  // A halt has its own banner.
  if (status === "halted") return null;
  if (status === "offline") return <Banner tone="signed" title={t("network.margin.locked")} id="margin" />;
  if (status === "not-voting") return <Banner tone="refused" title={t("readiness.not-voting")} id="margin" />;
  const missing = page.validators.filter((one) => !one.reached).map((one) => f.local(one.name) || shortId(one.party));
  if (status === "no-quorum")
    return (
      <Banner tone="refused" title={t(`network.margin.lost-${measure}`, values)} id="margin">
        {t("network.margin.missing", { names: f.list(missing) })} {t("network.margin.lost-why")}
      </Banner>
    );
  const isStale = status === "stale";
  const marginText = () =>
    margin.spare <= 0
      ? t(`network.margin.none-${measure}`, values)
      : t(`network.margin.spare-${measure}`, { ...values, count: margin.spare });
  const message = page.validators.length === 1 ? t("network.margin.alone") : marginText();
  return (
    <>
      {isStale && (
        <Banner tone="late" title={t("network.old", { span: duration.long(page.age ?? 0) })} id="old">
          {t("network.old-why")}
        </Banner>
      )}
      {!isStale && (
        <p className={`sr-net-well${margin.spare > 0 ? "" : " sr-late-text"}`} role="status" data-testid="margin">
          {message}
        </p>
      )}
    </>
  );
}

function SyncFacts({ page }: { page: NetworkReply }) {
  const { t, f } = useLocale();
  const duration = useDurationFormat();
  const expiry = useSession().follows_main ? undefined : page.following?.good_until;
  return (
    <Facts
      items={[
        [
          t("network.newest-block"),
          page.height > 0 && (
            <Link href={routeUrl(["ledger"], { block: String(page.height) })}>{f.number(page.height)}</Link>
          ),
        ],
        [t("network.made"), page.time && <time title={page.time}>{f.stamp(page.time)}</time>],
        [t("network.age"), page.age !== null && duration.ago(page.age)],
        [
          t("network.unsent"),
          page.unsent > 0 ? (
            <a key="unsent" className="sr-link" href={routeUrl(["ledger"])} data-testid="network-unsent">
              {t("status.unsent", { count: page.unsent })}
            </a>
          ) : (
            t("status.all-sent")
          ),
        ],
        [
          t("network.catching-up"),
          page.catching_up !== undefined && page.catching_up > page.height && (
            <span key="catching-up" data-testid="network-catching-up">
              {t("network.catching-up-at", { at: f.number(page.height), of: f.number(page.catching_up) })}
            </span>
          ),
        ],
        [
          t("network.kept"),
          page.following ? (
            <span key="kept" data-testid="network-kept">
              {t("network.kept-some", { count: page.following.subjects })}
              {page.following.waiting > 0 && `, ${t("network.kept-waiting", { count: page.following.waiting })}`}
            </span>
          ) : (
            t("network.kept-all")
          ),
        ],
        [t("network.good-until"), expiry && <time title={expiry}>{f.day(expiry)}</time>],
        [
          t("network.id"),
          <span key="id" className="sr-mono" title={page.network}>
            {page.network.slice(0, 16)}…
          </span>,
        ],
        [
          t("network.own-party"),
          <span key="party" className="sr-mono sr-net-party">
            {page.party}
          </span>,
        ],
      ]}
    />
  );
}

/** Link to the direct exchange page, with the number of items that need the user's attention. */
function DirectExchangeLink() {
  const { t } = useLocale();
  const exchange = useCall({ call: "desks", pages: FIRST_PAGES }).data;
  const count = exchange
    ? exchange.waiting.filter((line) => line.to_answer).length +
      exchange.choices.length +
      (exchange.totals?.aside ?? exchange.aside.length)
    : 0;
  return (
    <Action
      isPinned
      href={routeUrl(DIRECT_EXCHANGE_PATH)}
      leftSection={<IconArrowsExchange size={16} />}
      data-testid="desks-open"
    >
      {t("desks.title")}
      {count > 0 && <span className="sr-net-count">{t("desks.to-do", { count })}</span>}
    </Action>
  );
}

function OperatorsContent({ page }: { page: NetworkReply }) {
  const { t } = useLocale();
  const { locked } = useSession();
  const isAlliance = hasOthers(page);
  const operator = page.operator && isAlliance && !locked;
  const applications = useApplications(isAlliance);
  const pending = applications?.pending ?? [];
  useShortcuts({
    d: () => isAlliance && navigate(DIRECT_EXCHANGE_PATH),
    p: () => operator && openForm(PROPOSE_KIND),
  });
  return (
    <>
      <PageHead title={t("network.operators")} subtitle={joinParts(page.name, t(`open.profile.${page.profile}`))}>
        {isAlliance && <DirectExchangeLink />}
        {operator && <OpenFormButton kind={PROPOSE_KIND} isPinned data-testid="propose" />}
      </PageHead>
      <NetworkNotices page={page} />
      {isAlliance && <FaultMargin page={page} />}
      <RulesUpgradeBanner page={page} />
      <PendingDecisions
        entries={pending.filter((entry) => entry.kind !== "proposal")}
        proposals={pending.filter((entry) => entry.kind === "proposal")}
        offersVouching
      />
      {isAlliance && <ProposalsSection page={page} pending={pending} />}
      <SyncFacts page={page} />
      {isAlliance && page.stamps && <StampsSection stamps={page.stamps} mayVote={operator} />}
      <ValidatorsSection page={page} showActions={isAlliance} />
      {isAlliance && <EndedProposalsSection page={page} />}
      {isAlliance && <RunValidatorSection page={page} own={applications?.own ?? null} />}
      {isAlliance && !locked && <MailboxSection />}
      {isAlliance && <MembersSection page={page} />}
      {isAlliance && <PeersSection page={page} />}
    </>
  );
}

export function OperatorsPage() {
  const page = useNetwork();
  return (
    <PageFrame layout="wide" data-testid="operators-page">
      <QueryStatus query={page} />
      {page.data && <OperatorsContent page={page.data} />}
    </PageFrame>
  );
}
