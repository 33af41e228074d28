// Lists the alliance's members and candidates, with the votes to admit or suspend them, and who vouches for them.

import { Button } from "@mantine/core";
import type { MemberLine, NetworkPage } from "../../../api/generated";
import { Hint, Link, PlainList, SecondaryButton, Section, Soft, Subline } from "../../../components/Blocks";
import { openForm, openPrefilled } from "../../../shared/form/open";
import { shortId, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { StateChip } from "../../../shared/subject/State";
import { NetworkTable } from "./NetworkTable";
import { usePartyName } from "./names";

function MemberVouchers({
  member,
  page,
  showActions,
}: {
  member: MemberLine;
  page: NetworkPage;
  showActions: boolean;
}) {
  const { t, f } = useLocale();
  const vouchers = member.vouchers ?? { trader: [], inspector: [] };
  const roles = (["trader", "inspector"] as const).filter((role) => vouchers[role].length > 0);
  const operator = (party: string) => page.validators.find((one) => one.party === party);
  const names = (parties: string[]) => f.list(parties.map((party) => f.local(operator(party)?.name) || shortId(party)));
  const includesUs = (parties: string[]) => parties.includes(page.party);
  const ours = { party: member.party, trader: includesUs(vouchers.trader), inspector: includesUs(vouchers.inspector) };
  const awaitsAdmission = member.standing === "proposed" && page.profile !== "open" && !operator(member.party);
  const isDormant = roles.length > 0 && (member.standing === "suspended" || awaitsAdmission);
  return (
    <td>
      {roles.map((role) => (
        <div key={role}>{t(`vouching.by.${role}`, { names: names(vouchers[role]) })}</div>
      ))}
      {isDormant && <Subline>{t("vouching.dormant")}</Subline>}
      {showActions && member.party !== page.party ? (
        <SecondaryButton
          onClick={() => openPrefilled("alliance.member-vouched", ours)}
          data-testid={`vouch-${member.party}`}
        >
          {t(ours.trader || ours.inspector ? "vouching.change" : "vouching.give")}
        </SecondaryButton>
      ) : (
        !roles.length && <Soft>{t("vouching.nobody")}</Soft>
      )}
    </td>
  );
}

function MemberVotes(props: { member: MemberLine }) {
  const { t } = useLocale();
  const names = usePartyName();
  const { votes } = props.member;
  if (!votes.length) return <Soft>{t("common.none")}</Soft>;
  return (
    <PlainList>
      {votes.map((vote) => (
        <li key={vote.party}>
          {t(`network.wants.${vote.standing}`, { name: names(vote.party) })}{" "}
          {vote.reason && <Soft>{t("network.because", { reason: vote.reason })}</Soft>}
        </li>
      ))}
    </PlainList>
  );
}

function MemberActions({ member, party, name }: { member: MemberLine; party: string; name: string }) {
  const { t } = useLocale();
  const ownVote = member.votes.find((vote) => vote.party === party)?.standing ?? member.standing;
  const vote = (standing: "admitted" | "suspended" | "authority") =>
    openPrefilled("alliance.member-voted", { party: member.party, standing });
  return (
    <div className="sr-actions sr-net-steps">
      {ownVote !== "admitted" && (
        <Button
          size="compact-sm"
          onClick={() => vote("admitted")}
          aria-label={t("network.admit-name", { name })}
          data-testid={`admit-${member.party}`}
        >
          {t("network.admit")}
        </Button>
      )}
      {ownVote === "admitted" && member.party !== party && (
        <SecondaryButton
          onClick={() => vote("authority")}
          aria-label={t("network.wants.authority", { name })}
          data-testid={`recognise-${member.party}`}
        >
          {t("network.recognise")}
        </SecondaryButton>
      )}
      {ownVote !== "suspended" && (
        <SecondaryButton
          onClick={() => vote("suspended")}
          aria-label={t("network.suspend-name", { name })}
          data-testid={`suspend-${member.party}`}
        >
          {t("network.suspend")}
        </SecondaryButton>
      )}
    </div>
  );
}

function MemberRow({ member, page, showActions }: { member: MemberLine; page: NetworkPage; showActions: boolean }) {
  const { t, f } = useLocale();
  const registeredName = f.local(member.name);
  const name = registeredName || t("network.not-registered");
  return (
    <tr data-testid={`member-${member.party}`}>
      <th scope="row">
        {registeredName ? <Link href={subjectUrl(`party:${member.party}:self`)}>{name}</Link> : <Soft>{name}</Soft>}{" "}
        {member.party === page.party && <Soft>{t("network.mine")}</Soft>}
        <small className="sr-mono sr-soft sr-block" title={member.party}>
          {shortId(member.party)}
        </small>
      </th>
      <td>
        <StateChip state={member.standing} />
      </td>
      <td>
        <MemberVotes member={member} />
      </td>
      <MemberVouchers member={member} page={page} showActions={showActions} />
      {showActions && (
        <td>
          <MemberActions member={member} party={page.party} name={registeredName || shortId(member.party)} />
        </td>
      )}
    </tr>
  );
}

export function MembersSection({ page }: { page: NetworkPage }) {
  const { t } = useLocale();
  const { locked } = useSession();
  const showActions = page.operator && !locked;
  const isOpen = page.profile === "open";
  // Candidates awaiting a vote come first.
  const order = { proposed: 0, suspended: 1, authority: 2, admitted: 3 };
  const members = [...page.members].sort((a, b) => order[a.standing] - order[b.standing]);
  return (
    <Section
      title={t("network.members")}
      id="members"
      actions={
        showActions && (
          <SecondaryButton onClick={() => openForm("alliance.member-voted")} data-testid="member-new">
            {t(isOpen ? "actions.alliance.member-voted" : "network.admit-new")}
          </SecondaryButton>
        )
      }
    >
      <Hint>{t(isOpen ? "open.members-why" : "network.members-why")}</Hint>
      {page.operator && <Hint>{t("vouching.why")}</Hint>}
      {members.length > 0 && (
        <NetworkTable>
          <thead>
            <tr>
              <th scope="col">{t("network.member")}</th>
              <th scope="col">{t("network.stands")}</th>
              <th scope="col">{t("network.votes")}</th>
              <th scope="col">{t("vouching.title")}</th>
              {showActions && (
                <th scope="col">
                  <span className="sr-visually-hidden">{t("network.steps")}</span>
                </th>
              )}
            </tr>
          </thead>
          <tbody>
            {members.map((member) => (
              <MemberRow key={member.party} member={member} page={page} showActions={showActions} />
            ))}
          </tbody>
        </NetworkTable>
      )}
    </Section>
  );
}
