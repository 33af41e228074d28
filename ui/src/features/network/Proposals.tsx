// Lists proposed validator-set changes with their votes, and those already decided.

import { Button } from "@mantine/core";
import type { NetworkPage, ProposalView } from "../../api/generated";
import { Facts, Link, Paragraph, SecondaryButton, Section, Soft } from "../../components/Blocks";
import { openPrefilled } from "../../shared/form/open";
import { joinParts, useLocale } from "../../shared/format";
import { recordUrl } from "../../shared/route";
import { useSession } from "../../shared/session";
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
  const vote = (approve: boolean) => openPrefilled("alliance.validators-voted", { proposal: proposal.id, approve });
  return (
    <div className="sr-actions sr-above">
      {ownVote !== "yes" && (
        <Button size="xs" onClick={() => vote(true)} data-testid={`approve-${proposal.id}`}>
          {t("network.vote-yes")}
        </Button>
      )}
      {ownVote !== "no" && (
        <SecondaryButton size="xs" onClick={() => vote(false)} data-testid={`reject-${proposal.id}`}>
          {t(proposal.by === party ? "network.withdraw" : "network.vote-no")}
        </SecondaryButton>
      )}
      {ownVote && <Soft>{t(`network.voted-${ownVote}`)}</Soft>}
    </div>
  );
}

export function ProposalsSection({ page }: { page: NetworkPage }) {
  const { t } = useLocale();
  const { locked } = useSession();
  if (!page.proposals.length && !page.pending) return null;
  return (
    <Section title={t("network.proposals")} id="proposals">
      {page.pending && <Paragraph>{t("network.pending", { count: page.pending.length })}</Paragraph>}
      {page.proposals.map((proposal) => (
        <article key={proposal.id} className="sr-card" data-testid={`proposal-${proposal.id}`}>
          <ProposalBody proposal={proposal} />
          {page.operator && !locked && <VoteButtons proposal={proposal} party={page.party} />}
          <p className="sr-note">
            <Link href={recordUrl(proposal.id)}>{t("network.see-record")}</Link>
          </p>
        </article>
      ))}
    </Section>
  );
}
