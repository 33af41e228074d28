// Lists proposed validator-set changes with their votes, and those already decided.

import { Button } from "@mantine/core";
import type { NetworkPage, PendingDecision, ProposalResult, ProposalView } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Banner, Facts, Link, Paragraph, SecondaryButton, Section, Soft } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../shared/form/open";
import { joinParts, useLocale } from "../../../shared/format/format";
import { recordUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { useChangeText, usePartyName } from "./names";

/** The weight needed to pass: more than two thirds (protocol section 13). */
const quorumWeight = (weight: number): number => Math.floor((weight * 2) / 3) + 1;

/** A proposal's changes, its author and the current tally. */
export function ProposalBody({ proposal }: { proposal: ProposalView }) {
  const { t, f } = useLocale();
  const names = usePartyName();
  const text = useChangeText();
  const list = (parties: string[]) => parties.map(names).join(", ");
  const tally = (weight: number, parties: string[]) => joinParts(f.number(weight), list(parties));
  return (
    <>
      <ul className="sr-net-changes">
        {proposal.changes.map((change) => (
          <li key={change.key} title={change.key}>
            {text(change)}
          </li>
        ))}
      </ul>
      {proposal.reason && <Paragraph>{t("network.because", { reason: proposal.reason })}</Paragraph>}
      <Facts
        items={[
          [t("network.proposed-by"), names(proposal.by)],
          [t("network.yes-weight"), tally(proposal.yes_weight, proposal.yes)],
          [t("network.no-weight"), tally(proposal.no_weight, proposal.no)],
          [
            t("network.passes-with"),
            t("network.of-weight", { needed: f.number(quorumWeight(proposal.weight)), all: f.number(proposal.weight) }),
          ],
          [t("network.open-until"), f.zoned(proposal.until)],
        ]}
      />
    </>
  );
}

function VoteButtons({ proposal, party }: { proposal: ProposalView; party: string }) {
  const { t } = useLocale();
  const ownVote = proposal.yes.includes(party) ? "yes" : proposal.no.includes(party) ? "no" : null;
  const mutation = useRefreshingMutation<"decide">();
  const vote = (yes: boolean) => mutation.mutate({ call: "decide", ids: [proposal.id], answer: yes ? "yes" : "no" });
  // The form does not require that a candidate can be reached from here.
  const voteAnyway = () => openPrefilled("alliance.validators-voted", { proposal: proposal.id, approve: true });
  return (
    <div className="sr-actions sr-above">
      {ownVote !== "yes" && (
        <Button
          size="xs"
          loading={mutation.isPending}
          onClick={() => vote(true)}
          data-testid={`approve-${proposal.id}`}
        >
          {t("network.vote-yes")}
        </Button>
      )}
      {ownVote !== "no" && (
        <SecondaryButton size="xs" onClick={() => vote(false)} data-testid={`reject-${proposal.id}`}>
          {t(proposal.by === party ? "network.withdraw" : "network.vote-no")}
        </SecondaryButton>
      )}
      {ownVote && <Soft>{t(`network.voted-${ownVote}`)}</Soft>}
      <ErrorBanner error={mutation.error} />
      {mutation.error?.code === "apply.unreachable" && (
        <SecondaryButton size="xs" onClick={voteAnyway} data-testid="vote-anyway">
          {t("joining.vote-anyway")}
        </SecondaryButton>
      )}
    </div>
  );
}

/** Where the candidates of a proposal are reached, and the codes of their applications. */
function CandidateFacts({ entry }: { entry: PendingDecision | undefined }) {
  const { t, f } = useLocale();
  if (!entry?.addresses.length) return null;
  return (
    <Facts
      items={[
        [t("joining.kind.proposal"), f.local(entry.name)],
        [t("fields.addresses"), entry.addresses.join(", ")],
        [t("joining.code"), entry.code],
      ]}
    />
  );
}

/** What has become of a proposal that is no longer open. */
function EndedProposal({ result, page }: { result: ProposalResult; page: NetworkPage }) {
  const { t, f } = useLocale();
  const { locked } = useSession();
  const dismissal = useRefreshingMutation<"proposal-dismiss">();
  const dismiss = () => dismissal.mutate({ call: "proposal-dismiss", id: result.id });
  const proposeAgain = () => {
    const isNew = (key: string) => page.validators.every((validator) => validator.key !== key);
    const changes = result.outstanding.map((change) => (isNew(change.key) ? { ...change, what: "add" } : change));
    openPrefilled("alliance.validators-proposed", { changes, reason: result.reason });
  };
  return (
    <div className="sr-actions sr-above" data-testid={`ended-${result.id}`}>
      <Link href={recordUrl(result.id)}>{f.local(result.tally.name)}</Link>
      <span>{t(`tally.outcome.${result.tally.outcome}`)}</span>
      <Soft>{f.day(result.until)}</Soft>
      {result.outstanding.length > 0 && page.operator && !locked && (
        <>
          <SecondaryButton size="xs" onClick={proposeAgain} data-testid="propose-again">
            {t("tally.again")}
          </SecondaryButton>
          <SecondaryButton size="xs" onClick={dismiss} data-testid="dismiss-proposal">
            {t("tally.dismiss")}
          </SecondaryButton>
        </>
      )}
      <ErrorBanner error={dismissal.error} />
    </div>
  );
}

export function ProposalsSection({ page, pending }: { page: NetworkPage; pending: PendingDecision[] }) {
  const { t } = useLocale();
  const { locked } = useSession();
  const tallyOf = (id: string) => page.proposal_results.find((result) => result.id === id)?.tally;
  if (!page.proposals.length && !page.pending) return null;
  return (
    <Section title={t("network.proposals")} id="proposals">
      {page.pending && <Paragraph>{t("network.pending", { count: page.pending.length })}</Paragraph>}
      {page.proposals.map((proposal) => (
        <article key={proposal.id} className="sr-card" data-testid={`proposal-${proposal.id}`}>
          <ProposalBody proposal={proposal} />
          <CandidateFacts entry={pending.find((entry) => entry.id === proposal.id)} />
          {tallyOf(proposal.id)?.concentrates_weight && (
            <Banner tone="late" title={t("consequences.weight-concentrated")} id="weight-concentrated" />
          )}
          {tallyOf(proposal.id)?.endangers_quorum && (
            <Banner tone="refused" title={t("consequences.quorum-endangered")} id="quorum-endangered" />
          )}
          {page.operator && !locked && <VoteButtons proposal={proposal} party={page.party} />}
          <p className="sr-note">
            <Link href={recordUrl(proposal.id)}>{t("network.see-record")}</Link>
          </p>
        </article>
      ))}
    </Section>
  );
}

/** The proposals that ended in the last 30 days, newest first. */
export function EndedProposalsSection({ page }: { page: NetworkPage }) {
  const { t } = useLocale();
  const ended = page.proposal_results.filter((result) => result.tally.outcome !== "open").reverse();
  if (!ended.length) return null;
  return (
    <Section title={t("tally.ended")} id="past-proposals">
      {ended.map((result) => (
        <EndedProposal key={result.id} result={result} page={page} />
      ))}
    </Section>
  );
}
