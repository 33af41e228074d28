// Shows where our own application stands, and lists the applicants and votes that await our decision.

import { Button, Checkbox } from "@mantine/core";
import { useState } from "react";
import type { DecisionAnswer, OwnApplication, PendingDecision } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, ButtonRow, Facts, Hint, Mono, SecondaryButton, Section, Soft } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../shared/form/open";
import { joinParts, useLocale } from "../../../shared/format/format";

/** Polling interval in milliseconds; each call also has the validators asked again. */
const POLL_INTERVAL_MS = 3_000;

export const useApplications = (enabled = true) =>
  useCall({ call: "applications" }, { enabled, pollMs: POLL_INTERVAL_MS }).data;

/** The stage, votes and code of our application, with the button to apply again. */
export function ApplicationStatus({ own }: { own: OwnApplication }) {
  const { t, f } = useLocale();
  const again = useRefreshingMutation<"apply">();
  const declined = own.stage === "declined";
  return (
    <>
      <span data-testid="application-stage">
        {t(`joining.stage.${own.stage}`, { received: own.received, validators: own.validators })}{" "}
        {own.stage === "received" && own.needed > 0 && t("joining.votes", { votes: own.votes, needed: own.needed })}{" "}
        {own.declined_by.length > 0 && t("joining.declined-by", { names: f.list(own.declined_by.map(f.local)) })}
      </span>{" "}
      {!declined && (
        <span>
          {t("joining.read-code")} <Mono data-testid="application-code">{own.code}</Mono>
        </span>
      )}{" "}
      {(declined || own.declined_by.length > 0) && (
        <SecondaryButton
          loading={again.isPending}
          onClick={() => again.mutate({ call: "apply", contact: null, validator: null })}
          data-testid="apply-again"
        >
          {t("joining.apply-again")}
        </SecondaryButton>
      )}
      <ErrorBanner error={again.error} />
    </>
  );
}

interface EntryProps {
  entry: PendingDecision;
  /** Whether a yes also votes for the proposal of the validator that the firm has offered. */
  isProposed: boolean;
  busy: boolean;
  decide(answer: DecisionAnswer): void;
}

function EntryButtons({ entry, isProposed, busy, decide }: EntryProps) {
  const { t, f } = useLocale();
  const kind = isProposed ? "validator" : entry.kind;
  const isDevice = entry.kind === "device";
  // A mandate has a scope, which its form asks for.
  const approve = () =>
    isDevice ? openPrefilled("parties.mandate-granted", { key: entry.key, label: f.local(entry.name) }) : decide("yes");
  if (entry.voted) return <Soft>{t(entry.unrecorded ? "tally.unrecorded" : "joining.voted")}</Soft>;
  return (
    <ButtonRow>
      <Button size="compact-sm" disabled={busy} onClick={approve} data-testid={`decide-yes-${entry.number}`}>
        {t(`joining.approve.${kind}`)}
      </Button>
      {kind === "validator" && !entry.member && (
        <SecondaryButton disabled={busy} onClick={() => decide("member-only")}>
          {t("joining.member-only")}
        </SecondaryButton>
      )}
      <SecondaryButton disabled={busy} onClick={() => decide("no")} data-testid={`decide-no-${entry.number}`}>
        {t(entry.code ? "joining.decline" : "joining.dismiss")}
      </SecondaryButton>
    </ButtonRow>
  );
}

function EntryCard(props: EntryProps & { selected: boolean | null; select(selected: boolean): void }) {
  const { t, f } = useLocale();
  const { entry, selected } = props;
  const title = <strong>{joinParts(f.local(entry.name), t(`joining.kind.${entry.kind}`))}</strong>;
  return (
    <article className="sr-card sr-stack" data-testid={`decision-${entry.number}`}>
      {selected === null ? (
        title
      ) : (
        <Checkbox label={title} checked={selected} onChange={(event) => props.select(event.currentTarget.checked)} />
      )}
      <Facts
        items={[
          [t("joining.code"), entry.code && <Mono key="code">{entry.code}</Mono>],
          [t("fields.country"), entry.country],
          [t("joining.contact"), entry.contact],
          [t("fields.addresses"), entry.addresses.join(", ")],
          [t("joining.applied"), entry.since && f.ago(entry.since)],
          [t("network.votes"), entry.needed > 0 && t("network.of-weight", { needed: entry.votes, all: entry.needed })],
        ]}
      />
      {entry.invited_as && <Hint>{t("joining.invited-as", { name: f.local(entry.invited_as) })}</Hint>}
      {entry.namesake && <Banner tone="late" title={t("joining.namesake")} id="namesake" />}
      <EntryButtons {...props} />
    </article>
  );
}

/** The oldest proposal that adds only validators which these applicants have offered, unless we have voted on it. */
function offeredProposal(proposals: PendingDecision[], applicants: string[]): string[] {
  const oldest = proposals.find((proposal) => proposal.offers?.every((code) => applicants.includes(code)));
  return oldest && !oldest.voted ? [oldest.id] : [];
}

/** The roles in which we vouch for the firms that we admit. */
function VouchingChoice({ roles, setRoles }: { roles: string[]; setRoles(roles: string[]): void }) {
  const { t } = useLocale();
  return (
    <Checkbox.Group
      label={t("vouching.at-admission")}
      description={t("vouching.why")}
      value={roles}
      onChange={setRoles}
      my="sm"
    >
      {["trader", "inspector"].map((role) => (
        <Checkbox
          key={role}
          value={role}
          label={t(`fields.alliance.member-vouched.${role}`)}
          mt="xs"
          data-testid={`vouch-${role}`}
        />
      ))}
    </Checkbox.Group>
  );
}

/** The pending decisions, each with its buttons. Several can be answered together, as validators are best added. */
export function PendingDecisions({
  entries,
  proposals = [],
  offersVouching,
}: {
  entries: PendingDecision[];
  proposals?: PendingDecision[];
  offersVouching?: boolean;
}) {
  const { t } = useLocale();
  const [chosen, setChosen] = useState<string[]>([]);
  const [roles, setRoles] = useState<string[]>([]);
  const mutation = useRefreshingMutation<"decide">();
  if (!entries.length) return null;
  const open = entries.filter((entry) => !entry.voted && entry.kind !== "device").map((entry) => entry.id);
  const selected = chosen.filter((id) => open.includes(id));
  const admits = entries.some((entry) => open.includes(entry.id) && !entry.member);
  const vouching = { vouch_trader: roles.includes("trader"), vouch_inspector: roles.includes("inspector") };
  const decide = (answered: string[], answer: DecisionAnswer) => {
    const ids = answer === "member-only" ? answered : [...answered, ...offeredProposal(proposals, answered)];
    // Our word for one applicant must not carry over to the next.
    mutation.mutate({ call: "decide", ids, answer, ...vouching }, { onSuccess: () => setRoles([]) });
  };
  const together = open.length > 1 && (
    <ButtonRow>
      <SecondaryButton onClick={() => setChosen(open)} data-testid="decide-select-all">
        {t("joining.select-all")}
      </SecondaryButton>
      {(["yes", "no"] as const).map((answer) => (
        <SecondaryButton
          key={answer}
          disabled={!selected.length || mutation.isPending}
          onClick={() => decide(selected, answer)}
          data-testid={`decide-selected-${answer}`}
        >
          {t(`joining.selected.${answer}`)}
        </SecondaryButton>
      ))}
    </ButtonRow>
  );
  return (
    <Section title={t("joining.pending")} id="decisions" actions={together}>
      {entries.some((entry) => entry.code) && <Hint>{t("joining.compare")}</Hint>}
      {offersVouching && admits && <VouchingChoice roles={roles} setRoles={setRoles} />}
      <ErrorBanner error={mutation.error} />
      {entries.map((entry) => (
        <EntryCard
          key={entry.id}
          entry={entry}
          isProposed={offeredProposal(proposals, [entry.id]).length > 0}
          busy={mutation.isPending}
          decide={(answer) => decide([entry.id], answer)}
          selected={together && open.includes(entry.id) ? selected.includes(entry.id) : null}
          select={(on) => setChosen(on ? [...selected, entry.id] : selected.filter((id) => id !== entry.id))}
        />
      ))}
    </Section>
  );
}
