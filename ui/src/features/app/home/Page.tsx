// The home page: three columns for required actions, awaited answers and things to watch, each with an explicit empty
// state.

import { Button } from "@mantine/core";
import { IconArrowRight, IconCheck } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import type { HomeEntry, LocalText, Session } from "../../../api/generated";
import { resetQueriesForParty, useCall, useCallMutation } from "../../../api/hooks";
import { PageHead, PlainList, Soft } from "../../../components/Blocks";
import { LoadingSkeleton, QueryStatus } from "../../../shared/CallStatus";
import { formPageUrl, openTourStep } from "../../../shared/form/open";
import { joinParts, useLocale } from "../../../shared/format";
import { ImportButton } from "../../../shared/ImportButton";
import { ResetButton } from "../../../shared/ResetDamaged";
import { routeUrl, subjectUrl } from "../../../shared/route";
import { StateChip } from "../../../shared/State";
import { useSession } from "../../../shared/session";
import { BoardCounts } from "./Board";
import { EditConflict } from "./EditConflict";
import { ExposedFolderNotice } from "./ExposedFolder";
import { BackupNotice, FirstSteps, LossesNotice, RecentWork, UsualTasks } from "./Work";

/** Link targets for entries that concern no single subject. */
const ENTRY_LINKS: Record<string, string> = {
  "customs-cases": routeUrl(["customs", "desk"]),
  unsent: routeUrl(["ledger"]),
  "entries-damaged": routeUrl(["settings"]),
  "erasures-damaged": routeUrl(["settings"]),
  "mail-damaged": routeUrl(["settings"]),
  incomplete: routeUrl(["settings"]),
  "status-problems": routeUrl(["status"]),
  "conformity-lost": routeUrl(["goods", "conformity"]),
  "conformity-ending": routeUrl(["goods", "conformity"]),
  "tickets-open": routeUrl(["goods", "service"]),
  "mailbox-full": routeUrl(["network"]),
  "feeds-failed": routeUrl(["feeds"]),
  "sanctions-damaged": routeUrl(["parties", "sanctions"]),
  "sanctions-outdated": routeUrl(["parties", "sanctions"]),
  "sanctions-screening": routeUrl(["parties", "sanctions"]),
  "more-overdue": routeUrl(["orders", "invoices"], { chip: "late" }),
  "recall-unknown": routeUrl(["goods", "lots"]),
  "desk-offers": routeUrl(["network", "desks"], { at: "waiting" }),
  "desk-statements": routeUrl(["network", "desks"], { at: "waiting" }),
  "desk-choices": routeUrl(["network", "desks"], { at: "choices" }),
  aside: routeUrl(["network", "desks"], { at: "aside" }),
};

/** The state chip of an entry, by its code or its exception's code. */
const ENTRY_STATES: Record<string, string> = {
  recall: "recalled",
  "recall-inherited": "recalled",
  "recall-hidden": "recalled",
  "recall-received": "recalled",
  "recall-unknown": "recall-unknown",
  shortage: "shortage",
  damage: "damage",
  held: "held",
};

const ORDER_KIND = "marketplace.ordered";

/** Whether the entry is a quotation on which we can order. */
const isQuotation = (entry: HomeEntry) => entry.code === "answer-owed" && entry.values.kind === ORDER_KIND;

/** More cases than this are chosen by their risk, on the worklist. */
const MAX_LISTED_CASES = 3;

const isCase = (entry: HomeEntry) => entry.code === "answer-owed" && entry.values.kind?.startsWith("customs.decided");

/** Replaces many cases that await our decision by one entry. */
function groupCases(entries: HomeEntry[]): HomeEntry[] {
  const count = entries.filter(isCase).length;
  if (count <= MAX_LISTED_CASES) return entries;
  const blank = { subject: null, row: null, draft: null, time: null, names: {} };
  const group = { ...blank, code: "customs-cases", values: { cases: String(count) } };
  return [group, ...entries.filter((entry) => !isCase(entry))];
}

function entryUrl(entry: HomeEntry): string | null {
  if (entry.draft) return routeUrl(["draft", entry.draft]);
  if (entry.values.recall) return routeUrl(["recall", entry.values.recall]);
  const subject = entry.subject ?? entry.row?.subject;
  if (subject) return subjectUrl(subject);
  const { conveyance, run } = entry.values;
  if (conveyance) return routeUrl(["shipments"], { conveyance, run: run || "none" });
  if (/^(key-|kit-|decide-device)/.test(entry.code)) return routeUrl(["keys"]);
  if (entry.code.startsWith("decide-")) return routeUrl(["network"]);
  return ENTRY_LINKS[entry.code] ?? null;
}

function useEntryText(): (entry: HomeEntry) => string {
  const { t, f } = useLocale();
  return (entry) => {
    const kind = entry.values.kind?.replace(/\.\d+$/, "");
    const what = kind ? t([`kinds.${kind}`, `actions.${kind}`], kind) : "";
    const values = f.values(entry);
    const name = entry.row ? f.local(entry.row.name) || entry.row.number : (values.name ?? "");
    const code = isQuotation(entry) ? "quotation-received" : entry.code;
    return t([`home.entries.${code}`, "home.entries.other"], {
      number: entry.row?.number ?? "",
      ...values,
      // Plural selection needs the count as a number, not as text.
      ...(values.count && { count: Number(values.count) }),
      ...(code === "conformity-ending" && { day: f.date(values.day) }),
      name,
      what,
      action: kind ? t([`turn.${kind}.${entry.row?.status}`, `turn.${kind}`, `actions.${kind}`], kind) : "",
      code: entry.code,
    });
  };
}

/** The number or name typed into a draft, to distinguish drafts of one kind. */
function useDraftName(): (draft: string | null) => string {
  const { f } = useLocale();
  const drafts = useCall({ call: "drafts" });
  return (draft) => {
    const form = drafts.data?.find((d) => d.id === draft)?.form as { values?: DraftValues } | null | undefined;
    const { number, serial, name, profile } = form?.values ?? {};
    return joinParts(number ?? serial, f.local(name ?? profile?.name));
  };
}

interface DraftValues {
  number?: string;
  serial?: string;
  name?: LocalText;
  profile?: { name?: LocalText };
}

function EntryItem({ entry }: { entry: HomeEntry }) {
  const { t, f } = useLocale();
  const typed = useDraftName();
  const sentence = useEntryText();
  const page = entryUrl(entry);
  const state = ENTRY_STATES[entry.values.exception ?? entry.code];
  const inside = (
    <>
      {state && <StateChip state={state} />}
      <span className="sr-todo-text">{sentence(entry)}</span>
      {entry.values.hazard && <strong className="sr-todo-text">{t(`values.hazard.${entry.values.hazard}`)}</strong>}
      <span className="sr-soft sr-todo-under">
        {entry.row && <span>{entry.row.number}</span>}
        {entry.code === "exception" && entry.values.place && <span>{f.town({ name: entry.values.place })}</span>}
        {entry.draft && typed(entry.draft) && <span>{typed(entry.draft)}</span>}
        {entry.time && (
          <time dateTime={entry.time} title={entry.time}>
            {entry.code === "recall-hidden" ? f.date(entry.time) : f.ago(entry.time)}
          </time>
        )}
      </span>
    </>
  );
  return (
    <li className="sr-todo" data-testid={`home-${entry.code}`}>
      {page ? <a href={page}>{inside}</a> : <div>{inside}</div>}
      {entry.code === "edit-conflict" && <EditConflict values={entry.values} />}
      {entry.code === "entries-damaged" && <ResetButton settings="entries" label={t("home.discard-damaged")} />}
      {entry.code === "erasures-damaged" && <ResetButton settings="erasures" label={t("home.discard-damaged")} />}
      {entry.code === "mail-damaged" && <ResetButton settings="mail" label={t("home.discard-damaged")} />}
      {isQuotation(entry) && entry.subject && (
        <div>
          <Button
            component="a"
            href={formPageUrl(ORDER_KIND, entry.subject)}
            size="compact-sm"
            data-testid="home-order"
          >
            {t("joining.review-order")}
          </Button>
        </div>
      )}
    </li>
  );
}

function EntryColumn({ id, entries }: { id: string; entries: HomeEntry[] }) {
  const { t, f } = useLocale();
  return (
    <section className={`sr-column sr-column-${id}`} aria-label={t(`home.${id}`)} data-testid={`home-${id}`}>
      <h2>
        {t(`home.${id}`)} <span className="sr-count">{f.number(entries.length)}</span>
      </h2>
      {entries.length === 0 ? (
        <p className="sr-calm">
          <IconCheck size={16} aria-hidden="true" /> {t(`home.${id}-none`)}
        </p>
      ) : (
        <PlainList>
          {entries.map((entry, n) => (
            <EntryItem key={n} entry={entry} />
          ))}
        </PlainList>
      )}
    </section>
  );
}

/** The next step of the sample's guided tour. */
function TourCard({ entry }: { entry: HomeEntry }) {
  const { t, f } = useLocale();
  const sentence = useEntryText();
  const session = useSession();
  const client = useQueryClient();
  const { values } = entry;
  const form = () => openTourStep(entry);
  const step = useCallMutation<"step-into">((next: Session) => {
    resetQueriesForParty(client, next);
    form();
  });
  const other = values.shoes && values.shoes !== session.party ? values.shoes : null;
  const start = () => (other ? step.mutate({ call: "step-into", party: other }) : form());
  return (
    <aside className="sr-tour" data-testid="thread" aria-label={t("home.thread")}>
      <div>
        <Soft>
          {t("home.thread")} · {t("home.thread-step", { place: values.place, of: values.of })}
        </Soft>
        <p>{sentence(entry)}</p>
      </div>
      <Button
        onClick={start}
        loading={step.isPending}
        rightSection={<IconArrowRight size={16} />}
        data-testid="thread-go"
      >
        {other ? t("home.thread-as", { party: f.values(entry).party }) : t("home.thread-go")}
      </Button>
    </aside>
  );
}

export function HomePage() {
  const { t, f } = useLocale();
  const session = useSession();
  const home = useCall({ call: "home" });
  // The lists of an earlier visit must not say that nothing is to be done.
  const isOutdated = home.isFetching && !home.isFetchedAfterMount;
  return (
    <div className="sr-page">
      <PageHead title={t("home.title")} subtitle={f.local(session.party_view?.profile.name)}>
        {!session.locked && <UsualTasks />}
        {!session.locked && <ImportButton label={t("import.title")} id="home-import" />}
      </PageHead>
      <QueryStatus query={home} />
      <LossesNotice />
      <ExposedFolderNotice />
      <BackupNotice />
      {home.data?.thread && <TourCard entry={home.data.thread} />}
      {home.data && <FirstSteps />}
      <BoardCounts />
      {home.data && isOutdated && <LoadingSkeleton lines={4} />}
      {home.data && !isOutdated && (
        <div className="sr-columns">
          <EntryColumn id="now" entries={groupCases(home.data.now)} />
          <EntryColumn id="waiting" entries={home.data.waiting} />
          <EntryColumn id="watch" entries={home.data.watch} />
        </div>
      )}
      <RecentWork />
    </div>
  );
}
