// What a record moved in all rooms: as a picture, and in words for each subject, with the records that answer it.

import { useTranslation } from "react-i18next";
import type { Consequences, Followed, LocalText, Moved, Quantity, Shift, TimelineEntry } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Section } from "../../components/Blocks";
import { type FlowEdge, FlowGraph, type FlowNode } from "../../components/FlowGraph";
import { useFormats } from "../../shared/format";
import { kindOf } from "../../shared/payload";
import { go, recordPage } from "../../shared/route";
import { SubjectLink } from "../../shared/Said";

/** What people are told of a line, the most telling first; the rest of it names the subject. */
const TELLING = ["gist", "status", "place", "quantity", "due", "expected", "exceptions", "recalled", "single_sourced"];
/** These say by themselves what they are. */
const PLAIN = ["gist", "status"];

/** Where something arrived: its place says more than that it is at one. */
const cameTo = (moved: Moved): LocalText | undefined =>
  moved.changes.some(({ what, after }) => what === "status" && after === "at-place")
    ? (moved.changes.find(({ what }) => what === "place")?.after as LocalText | undefined)
    : undefined;

/** One side of a change in words; nothing where there was nothing. */
function useValue(): (of: Moved, what: string, value: unknown) => string {
  const { t } = useTranslation();
  const f = useFormats();
  return (moved, what, value) => {
    const { row } = moved;
    if (value === null || value === undefined || value === "") return "";
    if (what === "gist") {
      const [code, count] = value as [string, number];
      return t(`gist.${code}`, { count, share: f.share(count) });
    }
    const came = what === "status" && value === "at-place" && cameTo(moved);
    if (came) return t("states-at.at-place", { place: f.own(f.local(came)) });
    if (what === "status") return t([`states.${row.type}.${value}`, `states.${value}`], String(value));
    if (what === "due" || what === "expected") return f.time(String(value));
    if (what === "quantity") return f.quantity(value as Quantity);
    if (what === "place") return f.own(f.local(value as LocalText));
    if (typeof value === "boolean") return t(value ? "common.yes" : "common.no");
    return typeof value === "number" ? f.number(value) : String(value);
  };
}

/** What became of a subject, in a few words; `after` alone where there is little room. */
function useWords(): (moved: Moved, after?: boolean) => string {
  const { t } = useTranslation();
  const f = useFormats();
  const value = useValue();
  return (moved, after) => {
    const telling = TELLING.map((what) => moved.changes.find((change) => change.what === what));
    const said = (change: Shift) =>
      // What is no longer expected or due has come, and the state says so.
      (["expected", "due"].includes(change.what) && change.after === null) ||
      (change.what === "place" && cameTo(moved) !== undefined);
    const changes = telling.filter((change): change is Shift => change !== undefined && !said(change));
    const one = ({ what, before, after: now }: Shift) => {
      const nothing = t("moved.nothing");
      const [was, is] = [value(moved, what, before) || nothing, value(moved, what, now) || nothing];
      if (after && PLAIN.includes(what)) return is;
      if (after && what === "place") return t("moved.goods-at", { place: is });
      const turn = `${was} → ${is}`;
      return PLAIN.includes(what) ? turn : f.pair(t([`moved.members.${what}`, `columns.${what}`]), turn);
    };
    if (moved.took === "began") {
      const begun = changes.filter(({ what, after: now }) => PLAIN.includes(what) && now !== "ok" && now !== null);
      const how = begun.map(({ what, after: now }) => value(moved, what, now));
      return how.length ? f.pair(t("moved.began"), how.join(" · ")) : t("moved.began");
    }
    if (!changes.length) {
      const took = moved.took === "changed" ? "noted" : moved.took;
      return t([`moved.${took}-${moved.row.type}`, `moved.${took}`]);
    }
    return (after ? changes.slice(0, 1) : changes).map(one).join(" · ");
  };
}

/** The record, the subjects that it moved, and the records that answer it. */
function useFlow(entry: TimelineEntry, of: Consequences): { nodes: FlowNode[]; edges: FlowEdge[] } {
  const { t } = useTranslation();
  const f = useFormats();
  const words = useWords();
  const record = (one: TimelineEntry, step: number): FlowNode => ({
    id: one.id,
    step,
    title: t(`kinds.${kindOf(one.payload)}`),
    kind: "",
    number: f.local(one.party_name),
    tone: "plain",
    self: step === 0,
  });
  const subjects = of.moved.map(
    (moved): FlowNode => ({
      id: moved.row.subject,
      step: 1,
      title: words(moved, true),
      kind: moved.collects ? "" : t(`types.${moved.row.type}`, moved.row.type),
      number: moved.collects ? f.local(moved.row.name) : moved.row.number,
      tone: moved.took === "heard" ? "unverified" : "plain",
      self: false,
    }),
  );
  const answers = of.followed.filter((one) => one.answers === entry.id);
  const edge = (from: string, to: string, heard = false) => ({ from, to, label: "", unverified: heard });
  const between = answers.flatMap((answer) => {
    const shared = answer.moved.find(
      (moved) => moved.took !== "heard" && subjects.some((s) => s.id === moved.row.subject),
    );
    return shared ? [edge(shared.row.subject, answer.record.id)] : [];
  });
  return {
    nodes: [record(entry, 0), ...subjects, ...answers.map((answer) => record(answer.record, 2))],
    edges: [...of.moved.map((moved) => edge(entry.id, moved.row.subject, moved.took === "heard")), ...between],
  };
}

/** What changed stands before what only took note; else they stay as they told each other. */
const WEIGHT: Moved["took"][] = ["changed", "began", "unread", "noted", "heard"];
const weigh = (of: Moved[]): Moved[] => [...of].sort((a, b) => WEIGHT.indexOf(a.took) - WEIGHT.indexOf(b.took));

const changed = ({ took }: Moved) => took === "changed" || took === "began";

/** What is drawn: where anything changed, only that, and whose score it counts for. */
function drawn(of: Moved[]): Moved[] {
  return of.some(changed) ? of.filter((moved) => changed(moved) || moved.collects) : of;
}

/** Of an answer only what changed, if anything did. */
function told(of: Moved[]): Moved[] {
  const news = of.filter(changed);
  return news.length ? news : of.filter(({ took }) => took !== "heard");
}

function Subjects(props: { of: Moved[] }) {
  const { t } = useTranslation();
  const words = useWords();
  return (
    <ul className="sr-plain sr-moved">
      {props.of.map((moved) => (
        <li key={moved.row.subject} data-testid={`moved-${moved.row.type}`} data-took={moved.took}>
          <span className="sr-soft">{t(`types.${moved.row.type}`, moved.row.type)}</span>
          <span>
            <SubjectLink id={moved.row.subject} names={{ [moved.row.subject]: moved.row }} />
          </span>
          <span className={changed(moved) ? undefined : "sr-soft"}>{words(moved)}</span>
        </li>
      ))}
    </ul>
  );
}

/** What was said in answer to a record, and in answer to that. */
function Answers(props: { to: string; among: Followed[] }) {
  const { t } = useTranslation();
  const f = useFormats();
  const answers = props.among.filter((one) => one.answers === props.to);
  if (!answers.length) return null;
  return (
    <ul className="sr-answers">
      {answers.map(({ record, moved }) => (
        <li key={record.id} data-testid="answer">
          <a className="sr-link" href={recordPage(record.id)}>
            {t(`kinds.${kindOf(record.payload)}`)}
          </a>{" "}
          <span className="sr-soft">{`${f.local(record.party_name)} · ${f.zoned(record.claimed)}`}</span>
          <Subjects of={told(moved)} />
          <Answers to={record.id} among={props.among} />
        </li>
      ))}
    </ul>
  );
}

export function WhatItMoved(props: { entry: TimelineEntry }) {
  const { t } = useTranslation();
  const { entry } = props;
  const found = useCall({ call: "consequences", record: entry.id }, { enabled: entry.height !== null });
  if (!found.data?.moved.length) return null;
  const moved = weigh(found.data.moved);
  return (
    <Section title={t("moved.title")} id="moved">
      <p className="sr-soft sr-tight">{t("moved.why")}</p>
      <Drawn entry={entry} of={{ ...found.data, moved: drawn(moved) }} />
      <Subjects of={moved} />
      {found.data.followed.length > 0 && <h3 className="sr-h3">{t("moved.answers")}</h3>}
      <Answers to={entry.id} among={found.data.followed} />
      {found.data.cut && <p className="sr-soft">{t("moved.cut")}</p>}
    </Section>
  );
}

function Drawn(props: { entry: TimelineEntry; of: Consequences }) {
  const { t } = useTranslation();
  const { nodes, edges } = useFlow(props.entry, props.of);
  const isRecord = (id: string) => !id.includes(":");
  return (
    <FlowGraph
      label={t("moved.title")}
      nodes={nodes}
      edges={edges}
      onOpen={(id) => go([isRecord(id) ? "record" : "subject", id])}
    />
  );
}
