// Shows grants on a subject's page and in lists: who shares what with whom, until when, and the way to end it.

import { IconShare } from "@tabler/icons-react";
import type { Detail, GrantLine } from "../../../api/generated";
import { Action } from "../../../components/ActionBar";
import { Banner, SecondaryButton, Soft } from "../../../components/Blocks";
import { openForm, openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { StateChip } from "../../../shared/subject/State";

export const GIVE_KIND = "grants.given";
const END_KIND = "grants.ended";

/** The chip whose colour and icon each status shares. */
const STATUS_CHIPS: Record<GrantLine["status"], string> = {
  starting: "signed",
  "in-force": "in-force",
  "not-served": "unverified",
  ending: "expiring",
  ended: "ended",
};

export function GrantStatusChip({ line }: { line: GrantLine }) {
  return <StateChip state={STATUS_CHIPS[line.status]} subjectType="grant" id={`grant-${line.status}`} />;
}

/** When a grant ends or ended. */
export function GrantEnd({ line }: { line: GrantLine }) {
  const { t, f } = useLocale();
  const { ended, until } = line.grant;
  if (ended) return t("grants.ended-on", { day: f.day(ended) });
  return until ? t("grants.until", { day: f.day(until) }) : t("grants.open-ended");
}

/** Ends one of our grants, and returns to the current page afterwards. */
export function EndGrantButton({ line }: { line: GrantLine }) {
  const { t } = useLocale();
  const { locked, party } = useSession();
  const { owner, subject, reader, ended } = line.grant;
  if (locked || owner !== party || ended) return null;
  const end = () => openPrefilled(END_KIND, { subject, reader }, { back: window.location.hash });
  return (
    <SecondaryButton size="compact-xs" onClick={end} data-testid="end-grant">
      {t(`actions.${END_KIND}`)}
    </SecondaryButton>
  );
}

/** Whether we may share the subject, and have not shared it with this firm yet. */
export function mayShareWith({ actions, grants }: Detail, reader: string): boolean {
  const isShared = grants?.some((line) => line.grant.reader === reader && line.status !== "ended");
  return !isShared && actions.some(({ kind, refused }) => kind === GIVE_KIND && !refused);
}

export function ShareButton({ subject }: { subject: string }) {
  const { t } = useLocale();
  return (
    <Action
      leftSection={<IconShare size={14} />}
      onClick={() => openForm(GIVE_KIND, subject)}
      data-testid={`action-${GIVE_KIND}`}
    >
      {t("grants.share")}
    </Action>
  );
}

/** One line for each grant: the other firm and the end. */
export function GrantLines({ lines }: { lines: GrantLine[] }) {
  const { t, f } = useLocale();
  const { party } = useSession();
  return (
    <ul className="sr-plain" data-testid="grants">
      {lines.map((line) => (
        <li key={`${line.grant.owner} ${line.grant.reader}`} className="sr-line">
          {t(line.grant.owner === party ? "grants.shared-with" : "grants.shared-by", { name: f.local(line.other) })}
          <Soft>
            <GrantEnd line={line} />
          </Soft>
          {line.status !== "in-force" && <GrantStatusChip line={line} />}
          <EndGrantButton line={line} />
        </li>
      ))}
    </ul>
  );
}

/** A subject's grants. If all those to us have ended, a warning that our copy is no longer current. */
export function SubjectGrants({ detail }: { detail: Detail }) {
  const { t, f } = useLocale();
  const lines = detail.grants ?? [];
  const current = lines.filter((line) => line.status !== "ended");
  const [last] = lines;
  if (!last) return null;
  if (current.length > 0) return <GrantLines lines={current} />;
  const values = { name: f.local(last.other), day: f.day(last.grant.ended) };
  return (
    <Banner tone="late" title={t("grants.outdated")} id="grant-outdated">
      {t("grants.outdated-why", values)}
    </Banner>
  );
}
