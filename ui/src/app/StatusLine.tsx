// The status bar: the signing key, the age of the latest block and the number of unsent records. Each part links to its
// page.

import { IconBuilding, IconClockHour4, IconFileImport, IconKey, IconSend, IconWorldUpload } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useReducer } from "react";
import type { Session } from "../api/generated";
import { useCall } from "../api/hooks";
import { UPLOAD_POLL_MS, WEBSITE_URL } from "../features/goods/website/useWebsite";
import { useImportState } from "../shared/files/importStore";
import { joinParts, shortId, useLocale } from "../shared/format/format";
import { routeUrl } from "../shared/navigation/route";
import { useSession, useWorksAlone } from "../shared/session/session";
import { syncStatus } from "../shared/session/syncStatus";
import { DAY_MS } from "../shared/time/day";
import { useDurationFormat } from "../shared/time/duration";

/** Progress of an import that runs in the background. */
function ImportStatus() {
  const { t, f } = useLocale();
  const [{ started, ended, finished }] = useImportState();
  const id = started?.import ?? "";
  const running = started !== null && !ended;
  const progressQuery = useCall(
    { call: "import-progress", import: id },
    { enabled: running, pollMs: 1000, pollUntil: (progress) => progress.state !== "running" },
  );
  const now = progressQuery.data ?? started?.first;
  if (finished) {
    return (
      <a href={routeUrl(["import"])} data-testid="status-imported">
        <IconFileImport size={14} aria-hidden="true" />
        {t(finished.refused ? "import.finished-partly" : "import.finished", {
          accepted: f.number(finished.accepted),
          refused: f.number(finished.refused),
        })}
      </a>
    );
  }
  if (!running || !now || progressQuery.isError) return null;
  return (
    <a href={routeUrl(["import"])} data-testid="status-import">
      <IconFileImport size={14} aria-hidden="true" />
      {t(now.state === "running" ? "status.importing" : "status.imported", {
        done: f.number(now.done),
        of: f.number(now.of),
      })}
    </a>
  );
}

/** Progress of the stamps that an open network charges. */
function StampingStatus() {
  const { t, f } = useLocale();
  const duration = useDurationFormat();
  const { stamping } = useSession();
  if (!stamping) return null;
  return (
    <a href={routeUrl(["network", "operators"])} data-testid="status-stamping">
      {t("open.stamping", { records: f.number(stamping.records), span: duration.long(stamping.seconds) })}
    </a>
  );
}

/** How long after an update its backup is mentioned, in milliseconds: one day. */
const UPDATE_NOTICE_MS = DAY_MS;

/** Mentions a verified update, or the backup that the last one made. */
function UpdateStatus() {
  const { t } = useLocale();
  const { data } = useCall({ call: "updates" });
  const ready = data?.offer?.file ? data.offer.version : null;
  const isUpdated = data?.backup && Date.now() - Date.parse(data.backup.time) < UPDATE_NOTICE_MS;
  if (!ready && !isUpdated) return null;
  return (
    <a href={routeUrl(["settings", "computer"])} data-testid="status-update">
      {ready ? t("updates.notice", { version: ready }) : t("updates.backed-up")}
    </a>
  );
}

/** For a firm that works alone: says only that this computer may lack its colleagues' news. */
function FirmSyncStatus({ isCurrent }: { isCurrent: boolean }) {
  const { t, f } = useLocale();
  const { shared, locked, time } = useSession();
  if (!shared || (isCurrent && !locked)) return null;
  return (
    <a href={routeUrl(["network"])} className="sr-status-late" data-testid="status-asof">
      <IconClockHour4 size={14} aria-hidden="true" />
      {joinParts(time && t("status.last-update", { time: f.recent(time) }), locked && t("status.unlock-to-receive"))}
    </a>
  );
}

/** How often the age of the latest block is recomputed, in milliseconds. */
const REFRESH_INTERVAL_MS = 15_000;

/**
 * Shows whether the ledger is up to date. The latest block and the number of agreeing validators are in the tooltip
 * until they matter: amber when the block is stale, red when too few agree.
 */
function SyncStatus() {
  const { t, f } = useLocale();
  const session = useSession();
  const worksAlone = useWorksAlone();
  const [, rerender] = useReducer((turn: number) => turn + 1, 0);
  const client = useQueryClient();
  useEffect(() => {
    // The block grows stale without any event, and blocks of other firms' trade arrive without one.
    const clock = setInterval(() => {
      rerender();
      if (session.shared) void client.invalidateQueries({ queryKey: ["session"] });
    }, REFRESH_INTERVAL_MS);
    return () => clearInterval(clock);
  }, [client, session.shared]);
  const cutOff = whyCutOff(session);
  if (cutOff) {
    return (
      <a href={routeUrl(["keys"])} className="sr-status-late" data-testid="status-asof" data-status={cutOff}>
        {t(`colleagues.status.${cutOff}`)}
      </a>
    );
  }
  const [up, all] = session.validators;
  const syncState = syncStatus(session);
  if (worksAlone) return <FirmSyncStatus isCurrent={syncState === "fresh"} />;
  const asOf = session.time
    ? t("status.as-of", { height: f.number(session.height), time: f.time(session.time) })
    : t("status.no-block");
  const validators = all > 0 && t(syncState === "lost" ? "status.lost" : "status.validators", { up, count: all });
  // Without its keys a member cannot identify itself to the validators.
  const paused = session.shared && session.locked;
  const upToDate =
    !paused && syncState === "fresh" && session.time && t("status.up-to-date", { time: f.recent(session.time) });
  const tooltip = upToDate ? joinParts(asOf, validators) : (session.time ?? undefined);
  const late = syncState === "old" ? "sr-status-late" : undefined;
  return (
    <span className="sr-status-known" data-testid="status-asof" data-status={syncState} title={tooltip}>
      <a href={routeUrl(["ledger"])} className={late}>
        <IconClockHour4 size={14} aria-hidden="true" />
        {upToDate || asOf}
        {paused && ` · ${t("status.unlock-to-receive")}`}
        {session.simulated_clock && ` · ${t("status.simulated")}`}
        {syncState === "old" && session.time && ` · ${t("status.old", { ago: f.ago(session.time) })}`}
      </a>
      {validators && !upToDate && (
        <a
          href={routeUrl(["network"])}
          className={syncState === "lost" ? "sr-status-lost" : undefined}
          data-testid="status-validators"
        >
          {validators}
        </a>
      )}
    </span>
  );
}

/** Why one of a firm's computers gets none of its news, even if new blocks arrive. */
function whyCutOff(session: Session): "ended" | "away" | "waiting" | null {
  if (!session.shared || session.locked) return null;
  if (session.key_standing === "ended") return "ended";
  if (session.follows_main && session.validators[0] === 0) return "away";
  return session.key_standing === "waiting" ? "waiting" : null;
}

export function StatusLine() {
  const { t, f } = useLocale();
  const session = useSession();
  const name = f.local(session.party_view?.profile.name) || shortId(session.party ?? "");
  const worksAlone = useWorksAlone();
  const SignerIcon = worksAlone ? IconBuilding : IconKey;
  const website = useCall({ call: "website-status" }, { pollMs: UPLOAD_POLL_MS, pollUntil: ({ waiting }) => !waiting });
  const waitingPages = website.data?.waiting ?? 0;
  return (
    <footer className="sr-status">
      <a href={routeUrl(["settings", "safety"])} data-testid="status-key">
        <SignerIcon size={14} aria-hidden="true" />
        {worksAlone ? name : t("status.key", { name })}
        {session.key_label && ` · ${session.key_label}`}
        {session.locked && ` · ${t("status.locked")}`}
      </a>
      <SyncStatus />
      {(session.unsent > 0 || (!session.rejected && waitingPages === 0)) && (
        <a href={routeUrl([])} data-testid="status-unsent" className={session.unsent ? "sr-status-late" : undefined}>
          <IconSend size={14} aria-hidden="true" />
          {session.unsent
            ? t("status.unsent", { count: session.unsent })
            : t(worksAlone ? "status.all-saved" : "status.all-sent")}
        </a>
      )}
      {session.rejected && (
        <a href={routeUrl(["network", "rejected"])} className="sr-status-lost" data-testid="status-rejected">
          {t("status.rejected", { number: f.number(session.rejected) })}
        </a>
      )}
      {waitingPages > 0 && (
        <a
          href={WEBSITE_URL}
          className={website.data?.error ? "sr-status-lost" : "sr-status-late"}
          data-testid="status-website"
        >
          <IconWorldUpload size={14} aria-hidden="true" />
          {t("website.ui.status-waiting", { total: f.number(waitingPages) })}
        </a>
      )}
      <StampingStatus />
      <ImportStatus />
      <UpdateStatus />
      {session.drafts > 0 && (
        <a href={routeUrl([])} data-testid="status-drafts">
          {t("status.drafts", { count: session.drafts })}
        </a>
      )}
    </footer>
  );
}
