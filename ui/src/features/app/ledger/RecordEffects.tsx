// Shows a record's effects across all systems, as a graph and as text per subject, with the records that respond to it.

import type {
  LocalText,
  Quantity,
  RecordEffects,
  ResponseRecord,
  Row,
  RowFieldChange,
  SubjectEffect,
  TimelineEntry,
} from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, Link, Section, Soft, SoftParagraph } from "../../../components/Blocks";
import { type FlowEdge, FlowGraph, type FlowNode } from "../../../components/FlowGraph";
import { useLocale } from "../../../shared/format/format";
import { navigate, recordUrl } from "../../../shared/navigation/route";
import { kindOf } from "../../../shared/records/payload";
import { SubjectLink } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { systemOf } from "../systems";

/** The row fields whose changes are reported, most informative first. The other fields only identify the subject. */
const REPORTED_FIELDS = [
  "gist",
  "status",
  "place",
  "quantity",
  "due",
  "expected",
  "exceptions",
  "recalled",
  "single_sourced",
];
/** Fields whose values need no label. */
const UNLABELLED_FIELDS = ["gist", "status"];

/** The place of an arrival, which is more informative than the status `at-place`. */
const arrivalPlace = (moved: SubjectEffect): LocalText | undefined =>
  moved.changes.some(({ what, after }) => what === "status" && after === "at-place")
    ? (moved.changes.find(({ what }) => what === "place")?.after as LocalText | undefined)
    : undefined;

/** Formats the old or new value of a change. An absent value gives an empty string. */
function useFormatChange(): (effects: SubjectEffect, what: string, value: unknown) => string {
  const { t, f } = useLocale();
  return (moved, what, value) => {
    const { row } = moved;
    if (value === null || value === undefined || value === "") return "";
    if (what === "gist") {
      const [code, count] = value as [string, number];
      return t(`gist.${code}`, { count, share: f.share(count) });
    }
    const arrival = what === "status" && value === "at-place" && arrivalPlace(moved);
    if (arrival) return t("states-at.at-place", { place: f.localPart(f.local(arrival)) });
    if (what === "status") return t([`states.${row.type}.${value}`, `states.${value}`], String(value));
    if (what === "due" || what === "expected") return f.time(String(value));
    if (what === "quantity") return f.quantity(value as Quantity);
    if (what === "place") return f.localPart(f.local(value as LocalText));
    if (typeof value === "boolean") return t(value ? "common.yes" : "common.no");
    return typeof value === "number" ? f.number(value) : String(value);
  };
}

/** Describes the effect on a subject. With `brief`, gives only the first new value. */
function useDescribeEffect(): (moved: SubjectEffect, brief?: boolean) => string {
  const { t, f } = useLocale();
  const formatChange = useFormatChange();
  return (moved, brief) => {
    const reported = REPORTED_FIELDS.map((what) => moved.changes.find((change) => change.what === what));
    const isRedundant = (change: RowFieldChange) =>
      // A cleared ETA or due date means arrival, which the status already reports.
      (["expected", "due"].includes(change.what) && change.after === null) ||
      (change.what === "place" && arrivalPlace(moved) !== undefined);
    const changes = reported.filter((change): change is RowFieldChange => change !== undefined && !isRedundant(change));
    const describeChange = ({ what, before, after: now }: RowFieldChange) => {
      const nothing = t("moved.nothing");
      const was = formatChange(moved, what, before) || nothing;
      const is = formatChange(moved, what, now) || nothing;
      if (brief && UNLABELLED_FIELDS.includes(what)) return is;
      if (brief && what === "place") return t("moved.goods-at", { place: is });
      const transition = `${was} → ${is}`;
      return UNLABELLED_FIELDS.includes(what)
        ? transition
        : f.pair(t([`moved.members.${what}`, `columns.${what}`]), transition);
    };
    if (moved.took === "began") {
      const initial = changes.filter(
        ({ what, after: now }) => UNLABELLED_FIELDS.includes(what) && now !== "ok" && now !== null,
      );
      const initialValues = initial.map(({ what, after: now }) => formatChange(moved, what, now));
      return initialValues.length ? f.pair(t("moved.began"), initialValues.join(" · ")) : t("moved.began");
    }
    if (!changes.length) {
      const took = moved.took === "changed" ? "noted" : moved.took;
      return t([`moved.${took}-${moved.row.type}`, `moved.${took}`]);
    }
    return (brief ? changes.slice(0, 1) : changes).map(describeChange).join(" · ");
  };
}

/** Builds the graph of the record, the subjects it affected and the records that respond to it. */
function useEffectsGraph(entry: TimelineEntry, effects: RecordEffects): { nodes: FlowNode[]; edges: FlowEdge[] } {
  const { t, f } = useLocale();
  const describe = useDescribeEffect();
  const record = (one: TimelineEntry, step: number): FlowNode => ({
    id: one.id,
    step,
    title: t(`kinds.${kindOf(one.payload)}`),
    kind: "",
    number: f.local(one.party_name),
    tone: "plain",
    self: step === 0,
  });
  const titleOf = (moved: SubjectEffect) => {
    const system = systemOf(moved.row.type);
    return system ? f.pair(t(`systems.${system}`), describe(moved, true)) : describe(moved, true);
  };
  const subjects = effects.moved.map(
    (moved): FlowNode => ({
      id: moved.row.subject,
      step: 1,
      title: titleOf(moved),
      kind: moved.collects ? "" : t(`types.${moved.row.type}`, moved.row.type),
      number: moved.collects ? f.local(moved.row.name) : moved.row.number,
      tone: moved.took === "heard" ? "unverified" : "plain",
      self: false,
    }),
  );
  const responses = effects.followed.filter((one) => one.answers === entry.id);
  const edge = (from: string, to: string, notified = false) => ({ from, to, label: "", unverified: notified });
  const between = responses.flatMap((answer) => {
    const shared = answer.moved.find(
      (moved) => moved.took !== "heard" && subjects.some((s) => s.id === moved.row.subject),
    );
    return shared ? [edge(shared.row.subject, answer.record.id)] : [];
  });
  return {
    nodes: [record(entry, 0), ...subjects, ...responses.map((answer) => record(answer.record, 2))],
    edges: [...effects.moved.map((moved) => edge(entry.id, moved.row.subject, moved.took === "heard")), ...between],
  };
}

/** Changed subjects sort before those only notified. Ties keep their propagation order. */
const EFFECT_ORDER: SubjectEffect["took"][] = ["changed", "began", "unread", "noted", "heard"];
const sortEffects = (effects: SubjectEffect[]): SubjectEffect[] =>
  [...effects].sort((a, b) => EFFECT_ORDER.indexOf(a.took) - EFFECT_ORDER.indexOf(b.took));

const isChange = ({ took }: SubjectEffect) => took === "changed" || took === "began";

/** The effects to draw: if anything changed, only the changes and the subjects whose score they count for. */
function graphEffects(effects: SubjectEffect[]): SubjectEffect[] {
  return effects.some(isChange) ? effects.filter((moved) => isChange(moved) || moved.collects) : effects;
}

/** The effects to list for a response: only the changes, if there are any. */
function responseEffects(effects: SubjectEffect[]): SubjectEffect[] {
  const changes = effects.filter(isChange);
  return changes.length ? changes : effects.filter(({ took }) => took !== "heard");
}

/** The page to which an effect leads. Only its company reads a credit file, so another's leads to that company. */
function usePageOf(): (subject: string) => string {
  const { party } = useSession();
  return (subject) => (subject === `credit:${party}:self` ? subject : subject.replace(/^credit:/, "party:"));
}

function EffectLink({ row }: { row: Row }) {
  const subject = usePageOf()(row.subject);
  return <SubjectLink id={subject} names={{ [subject]: { ...row, subject } }} />;
}

function EffectList(props: { effects: SubjectEffect[] }) {
  const { t } = useLocale();
  const describe = useDescribeEffect();
  return (
    <ul className="sr-plain sr-effects">
      {props.effects.map((moved) => (
        <li key={moved.row.subject} data-testid={`moved-${moved.row.type}`} data-took={moved.took}>
          <Soft>{t(`types.${moved.row.type}`, moved.row.type)}</Soft>
          <span>
            <EffectLink row={moved.row} />
          </span>
          <span className={isChange(moved) ? undefined : "sr-soft"}>{describe(moved)}</span>
        </li>
      ))}
    </ul>
  );
}

/** The responses to a record, recursively. */
function Responses(props: { recordId: string; responses: ResponseRecord[] }) {
  const { t, f } = useLocale();
  const responses = props.responses.filter((one) => one.answers === props.recordId);
  if (!responses.length) return null;
  return (
    <ul className="sr-answers">
      {responses.map(({ record, moved }) => (
        <li key={record.id} data-testid="answer">
          <Link href={recordUrl(record.id)}>{t(`kinds.${kindOf(record.payload)}`)}</Link>{" "}
          <Soft>{`${f.local(record.party_name)} · ${f.zoned(record.claimed)}`}</Soft>
          <EffectList effects={responseEffects(moved)} />
          <Responses recordId={record.id} responses={props.responses} />
        </li>
      ))}
    </ul>
  );
}

export function RecordEffectsSection({ entry }: { entry: TimelineEntry }) {
  const { t } = useLocale();
  const query = useCall({ call: "consequences", record: entry.id }, { enabled: entry.height !== null });
  if (!query.data?.moved.length) return null;
  const moved = sortEffects(query.data.moved);
  return (
    <Section title={t("moved.title")} id="moved">
      <Hint>{t("moved.why")}</Hint>
      <EffectsGraph entry={entry} effects={{ ...query.data, moved: graphEffects(moved) }} />
      <EffectList effects={moved} />
      {query.data.followed.length > 0 && <h3 className="sr-h3">{t("moved.answers")}</h3>}
      <Responses recordId={entry.id} responses={query.data.followed} />
      {query.data.cut && <SoftParagraph>{t("moved.cut")}</SoftParagraph>}
    </Section>
  );
}

function EffectsGraph(props: { entry: TimelineEntry; effects: RecordEffects }) {
  const { t } = useLocale();
  const { nodes, edges } = useEffectsGraph(props.entry, props.effects);
  const pageOf = usePageOf();
  const isRecord = (id: string) => !id.includes(":");
  return (
    <FlowGraph
      label={t("moved.title")}
      nodes={nodes}
      edges={edges}
      isWide={nodes.every(({ step }) => step < 2)}
      onOpen={(id) => navigate(isRecord(id) ? ["record", id] : ["subject", pageOf(id)])}
    />
  );
}
