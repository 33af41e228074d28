// A subject's history, newest first. Each entry expands to the record's details, its correction and its proof.

import type { TFunction } from "i18next";
import { useState } from "react";
import type { Detail, EventTime, Money, Payload, Place, Prices, TimelineEntry } from "../../api/generated";
import { ButtonRow, Link, Section, UnfoldButton } from "../../components/Blocks";
import { CorrectEntry } from "../correction/CorrectButton";
import { totalPrice } from "../form/prices";
import { joinParts, shortId, type useFormats, useLocale } from "../format/format";
import { useParts } from "../navigation/parts";
import { recordUrl } from "../navigation/route";
import { AmendmentChanges } from "../records/AmendmentChanges";
import { noteText } from "../records/noteText";
import { PrivateFields } from "../records/PrivateFields";
import { bodyOf, kindName, kindOf, voidedPayload } from "../records/payload";
import { RecordBody, type SubjectNames } from "../records/RecordBody";
import { type FieldChange, isAmendment, previousVersions, titleKey } from "../records/versions";
import { clockGap } from "../time/clock";
import { placeOfTime, useEventZone } from "../time/LocalTime";
import { firmZone } from "../time/zones";
import { SubjectConflicts } from "./EditConflict";
import { NotesSection } from "./Notes";
import { RecordStateChip, SourceCount, StateChip } from "./State";

/** Boolean members that carry an answer's yes or no. */
const ANSWER_MEMBERS = ["owed", "agreed", "came"];

function summariseEntry(entry: TimelineEntry, f: ReturnType<typeof useFormats>, t: TFunction): string {
  const body = bodyOf(entry.payload) as Record<string, never>;
  const place = body.place as Place | undefined;
  const quantity = body.quantity as { value: number; scale: number; unit: "KGM" } | undefined;
  const {
    prices,
    amount,
    note: privateNote,
  } = (entry.private ?? {}) as { prices?: Prices; amount?: Money; note?: string };
  const money = prices ? { amount: totalPrice(prices), currency: prices.currency } : amount;
  const note = (body.note ?? body.remark ?? privateNote ?? entry.private?.partner_note) as string | undefined;
  const decided = kindOf(entry.payload) === "customs.decided" && t(`values.decision.${body.decision}`);
  const answer = ANSWER_MEMBERS.find((name) => typeof body[name] === "boolean");
  const voided = voidedPayload(entry.payload);
  return joinParts(
    voided && kindName(t, voided),
    decided,
    kindOf(entry.payload) === "customs.requested" && f.local(body.what),
    answer && t(`records.answer.${answer}-${body[answer] ? "yes" : "no"}`),
    place?.name && f.town(place),
    entry.payload.kind === "supply-chain.adjusted.1" && f.quantity(entry.payload.body.change),
    quantity && f.quantity(quantity),
    money && f.money(money),
    typeof note === "string" ? noteText(t, note) : null,
  );
}

/** Who says so. A firm only records what a carrier reports, and older records do not name their source. */
function authorOf(entry: TimelineEntry, f: ReturnType<typeof useFormats>, t: TFunction): string {
  const name = f.local(entry.party_name);
  const { status_source: source, parcel_events: events } = entry.private ?? {};
  if (typeof source === "string") return t("records.reported-named", { source, name });
  const isReported = Array.isArray(events)
    ? events.some((event) => !event?.by_hand)
    : bodyOf(entry.payload).reported || entry.committed?.status_origin || entry.committed?.status_source;
  return isReported ? t("records.reported", { name }) : name;
}

/** Notes a large gap between claimed and witnessed time, since only the former is the author's own statement. */
export function ClockGap(props: { entry: TimelineEntry }) {
  const { t } = useLocale();
  const gap = clockGap(props.entry);
  if (!gap) return null;
  return (
    <div className="sr-soft sr-entry-under" data-testid="clock-gap">
      {t(gap.ahead ? "records.clock-ahead" : "records.clock-behind", { count: gap.days })}
    </div>
  );
}

/** When it happened at its place, and by the reader's clock if that differs, so that all entries can be compared. */
function EntryTime({ entry }: { entry: TimelineEntry }) {
  const { t, f } = useLocale();
  const body = bodyOf(entry.payload);
  const at = body.at as EventTime | undefined;
  const zone = useEventZone(placeOfTime("at", body));
  const happened = at?.time ?? entry.claimed;
  const local = at ? f.when(at, zone) : f.zoned(happened);
  // A day without a time reads the same in every zone.
  const isElsewhere = at && local !== f.when(at, firmZone());
  return (
    <time dateTime={happened} title={f.stamp(happened)}>
      {joinParts(local, isElsewhere && t("records.your-time", { time: f.time(happened) }))}
    </time>
  );
}

function TimelineItem({
  entry,
  previous,
  privateChanges,
  awaited,
  names,
}: {
  entry: TimelineEntry;
  names: SubjectNames;
  awaited: boolean;
  previous?: Payload;
  privateChanges?: FieldChange[];
}) {
  const { t, f } = useLocale();
  const [open, setOpen] = useState(false);
  const kind = kindOf(entry.payload);
  const Title = entry.voided_by ? "s" : "strong";
  const onBehalfName = f.local(entry.on_behalf_name) || (entry.on_behalf && shortId(entry.on_behalf));
  return (
    <li className="sr-entry" data-testid={`entry-${kind}`}>
      <div className="sr-entry-head">
        <button type="button" className="sr-entry-open" aria-expanded={open} onClick={() => setOpen(!open)}>
          <Title>{t(titleKey(entry.payload, previous), kind)}</Title>
        </button>
        <RecordStateChip entry={entry} />
        {entry.suspected && <StateChip state="suspected" title={t("records.suspected")} />}
        {entry.sources > 1 && <SourceCount count={entry.sources} />}
        {awaited && (
          <StateChip
            state="single-sourced"
            title={onBehalfName ? t("records.on-behalf", { name: onBehalfName }) : t("records.sources-one")}
          />
        )}
        {entry.corrected_by && (
          <a href={recordUrl(entry.corrected_by)} className="sr-link">
            {t(entry.voided_by ? "correct.is-void" : "records.corrected")}
          </a>
        )}
      </div>
      <div className="sr-soft sr-entry-under">
        <EntryTime entry={entry} />
        {` · ${authorOf(entry, f, t)}`}
        {entry.clerk && ` · ${entry.clerk}`}
        {summariseEntry(entry, f, t) && ` · ${summariseEntry(entry, f, t)}`}
      </div>
      <ClockGap entry={entry} />
      {previous && <AmendmentChanges {...{ previous, privateChanges, names }} amendment={entry.payload} />}
      {open && (
        <div className="sr-entry-more">
          <RecordBody payload={entry.payload} names={names} />
          <PrivateFields entry={entry} names={names} />
          <ButtonRow>
            <CorrectEntry entry={entry} />
            <Link href={recordUrl(entry.id)} data-testid={`proof-${entry.id}`}>
              {t("records.see-proof")}
            </Link>
          </ButtonRow>
        </div>
      )}
    </li>
  );
}

/**
 * Whether a record was made on behalf of a party that has not confirmed it. A company's own records need no
 * confirmation.
 */
export const awaitsConfirmation = (entry: TimelineEntry): boolean => entry.on_behalf !== null && entry.sources < 2;

/** The minimum run of similar records that is collapsed into one line, such as two hundred numbered items. */
const MIN_COLLAPSED_RUN = 4;

function groupRuns(entries: TimelineEntry[], awaited: (entry: TimelineEntry) => boolean): TimelineEntry[][] {
  const isCollapsible = (one: TimelineEntry) =>
    !one.corrected_by && !one.suspected && !awaited(one) && !isAmendment(one.payload);
  const isSimilar = (a: TimelineEntry, b: TimelineEntry) =>
    a.payload.kind === b.payload.kind &&
    a.party === b.party &&
    a.clerk === b.clerk &&
    a.status === b.status &&
    isCollapsible(a) &&
    isCollapsible(b);
  const runs: TimelineEntry[][] = [];
  for (const entry of entries) {
    const run = runs[runs.length - 1];
    if (run?.[0] && isSimilar(run[0], entry)) run.push(entry);
    else runs.push([entry]);
  }
  return runs.flatMap((run) => (run.length < MIN_COLLAPSED_RUN ? run.map((entry) => [entry]) : [run]));
}

/** A run of similar records, newest first, as one expandable line. */
function CollapsedRun({
  entries,
  newest,
  names,
}: {
  entries: TimelineEntry[];
  newest: TimelineEntry;
  names: SubjectNames;
}) {
  const { t, f } = useLocale();
  const [open, setOpen] = useState(false);
  const kind = kindOf(newest.payload);
  return (
    <li className="sr-entry" data-testid={`alike-${kind}`}>
      <div className="sr-entry-head">
        <button type="button" className="sr-entry-open" aria-expanded={open} onClick={() => setOpen(!open)}>
          <strong>{t(`kinds.${kind}`, kind)}</strong> × {f.number(entries.length)}
        </button>
        <RecordStateChip entry={newest} />
      </div>
      <div className="sr-soft sr-entry-under">
        <EntryTime entry={entries.at(-1) ?? newest} /> – <EntryTime entry={newest} />
        {` · ${[...new Set(entries.map((entry) => authorOf(entry, f, t)))].join("; ")}`}
        {newest.clerk && ` · ${newest.clerk}`}
      </div>
      {open && (
        <ol className="sr-timeline sr-above">
          {entries.map((entry) => (
            <TimelineItem key={entry.id} entry={entry} names={names} awaited={false} />
          ))}
        </ol>
      )}
    </li>
  );
}

/** The number of lines shown initially; a busy company's history has thousands. */
const INITIAL_LINES = 30;

export function Timeline({
  entries,
  awaited,
  names,
}: {
  entries: TimelineEntry[];
  names: SubjectNames;
  awaited?: readonly string[];
}) {
  const { changedShipmentFields } = useParts();
  const { t } = useLocale();
  const [limit, setLimit] = useState(INITIAL_LINES);
  const isAwaited = (entry: TimelineEntry) => (awaited ? awaited.includes(entry.id) : awaitsConfirmation(entry));
  const runs = groupRuns([...entries].reverse(), isAwaited);
  const previous = previousVersions(entries);
  const more = runs.slice(limit).reduce((sum, run) => sum + run.length, 0);
  return (
    <>
      <ol className="sr-timeline" data-testid="timeline">
        {runs.slice(0, limit).map((run) => {
          const newest = run[0] as TimelineEntry;
          return run.length > 1 ? (
            <CollapsedRun key={newest.id} entries={run} newest={newest} names={names} />
          ) : (
            <TimelineItem
              key={newest.id}
              entry={newest}
              names={names}
              awaited={isAwaited(newest)}
              previous={previous.get(newest.id)}
              privateChanges={changedShipmentFields(entries, newest)}
            />
          );
        })}
      </ol>
      {more > 0 && (
        <UnfoldButton onClick={() => setLimit(limit + 10 * INITIAL_LINES)} data-testid="older">
          {t("report.more", { count: more })}
        </UnfoldButton>
      )}
    </>
  );
}

/** Up to rule set 5, a lot's record has a place even if nobody has stated one. */
function withoutPlace(entry: TimelineEntry): TimelineEntry {
  if (entry.payload.kind !== "supply-chain.lot-made.1") return entry;
  const { place: _, ...body } = entry.payload.body;
  return { ...entry, payload: { ...entry.payload, body } as Payload };
}

/** The timeline as the last section of a subject's page. */
export function TimelineSection({ detail, awaited }: { detail: Detail; awaited?: readonly string[] }) {
  const { t } = useLocale();
  const entries = detail.stocktaking?.place ? detail.timeline.map(withoutPlace) : detail.timeline;
  return (
    <>
      <NotesSection subject={detail.row.subject} />
      <SubjectConflicts subject={detail.row.subject} open={false} />
      <Section title={t("records.timeline")}>
        <Timeline entries={entries} names={detail.names} awaited={awaited} />
      </Section>
    </>
  );
}
