// What stands against goods, on their pages and before a decision is signed.

import { useState } from "react";
import type { Concern, ConcernKind, Concerns as ConcernsReply } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Banner, Hint, Link, PlainList, UnfoldButton } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { syncStatus } from "../../../shared/session/syncStatus";

/** Concerns of one kind that show before the list is unfolded. */
const FIRST_OF_KIND = 3;

const IS_GRAVE: Record<ConcernKind, boolean> = {
  recall: true,
  "material-recall": true,
  seizure: true,
  refusal: true,
  hold: false,
  counterfeit: false,
  "failed-inspection": false,
  "revoked-certificate": false,
  "expired-certificate": false,
  "missing-certificate": false,
  expiry: false,
};

function ConcernLine({ concern }: { concern: Concern }) {
  const { t, f } = useLocale();
  const { kind, number, since } = concern;
  const hasLastDay = kind === "expiry" || kind === "expired-certificate";
  const when = since && (hasLastDay ? t("concerns.last-day", { day: f.date(since) }) : f.day(since));
  return (
    <li data-testid={`concern-${kind}`}>
      <Link href={subjectUrl(concern.subject)}>{t(`consequences.concern-${kind}`, { number })}</Link>{" "}
      {joinParts(
        concern.hazard === "serious" && t("values.hazard.serious"),
        f.local(concern.what),
        concern.by && f.local(concern.by),
        when,
      )}
    </li>
  );
}

interface ListProps {
  concerns: ConcernsReply;
  /** Leaves out what the screen shows in more detail. */
  except?(concern: Concern): boolean;
}

export function ConcernList({ concerns, except }: ListProps) {
  const { t, f } = useLocale();
  const session = useSession();
  const isStale = syncStatus(session) !== "fresh";
  const [showsAll, setShowsAll] = useState(false);
  const found = concerns.found.filter((concern) => !except?.(concern));
  // The list is sorted by kind, and every kind stays in sight.
  const shown = found.filter((concern, at) => showsAll || found[at - FIRST_OF_KIND]?.kind !== concern.kind);
  const named = (kinds: ConcernKind[]) => ({ kinds: joinParts(...kinds.map((kind) => t(`concerns.kinds.${kind}`))) });
  return (
    <>
      {found.length > 0 && (
        <Banner
          tone={found.some(({ kind }) => IS_GRAVE[kind]) ? "refused" : "late"}
          title={t("concerns.title")}
          id="concerns"
        >
          <PlainList>
            {shown.map((concern) => (
              <ConcernLine key={JSON.stringify(concern)} concern={concern} />
            ))}
          </PlainList>
          {shown.length < found.length && (
            <UnfoldButton onClick={() => setShowsAll(true)}>
              {t("concerns.show-all", { total: found.length })}
            </UnfoldButton>
          )}
        </Banner>
      )}
      {concerns.unknown.length > 0 && (
        <Hint data-testid="concerns-unknown">{t("consequences.concerns-unknown", named(concerns.unknown))}</Hint>
      )}
      {isStale && <Hint data-testid="concerns-stale">{t("concerns.stale", { time: f.time(session.time) })}</Hint>}
      {!isStale && concerns.clear.length > 0 && (
        <Hint data-testid="concerns-clear">{t("concerns.clear", named(concerns.clear))}</Hint>
      )}
    </>
  );
}

interface Props extends Pick<ListProps, "except"> {
  subject: string;
}

export function Concerns({ subject, except }: Props) {
  const { t } = useLocale();
  const { shared, party } = useSession();
  const { data } = useCall({ call: "concerns", subject }, { fresh: true });
  if (!data) return null;
  // Nothing is withheld from a firm alone.
  const concerns = { found: data.found, unknown: shared ? data.unknown : [], clear: [] };
  const isLenders = subject.startsWith("finance:") && !subject.startsWith(`finance:${party}:`);
  return (
    <>
      <ConcernList key={subject} concerns={concerns} except={except} />
      {isLenders && data.found.length > 0 && <Hint>{t("concerns.whole-order")}</Hint>}
    </>
  );
}

/** Names what was checked and not found, for those who judge another firm's goods. */
export function ClearChecks({ subject }: { subject: string }) {
  const { data } = useCall({ call: "concerns", subject });
  if (!data?.clear.length) return null;
  return (
    <div className="sr-note">
      <ConcernList concerns={{ found: [], unknown: [], clear: data.clear }} />
    </div>
  );
}
