// The tasks of Home in the core's ranking, under three degrees of urgency. It shows the first tasks of every group, and
// one group at a time in full.

import { IconAlertTriangle, IconArrowRight, IconCheck, IconEye } from "@tabler/icons-react";
import { Fragment } from "react";
import type { GroupPage, Home, HomeColumn, HomeEntry, HomeGroup, Urgency } from "../../../api/generated";
import { PlainList, Soft, UnfoldButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { EntryItem } from "./Entry";

export const PAGE_ENTRIES = 50;
/** More cases than this are chosen by their risk, on the worklist. */
const MAX_LISTED_CASES = 3;
const MAX_LISTED_SLIPS = 3;
const COLUMNS: HomeColumn[] = ["now", "waiting", "watch"];
const BLANK_ENTRY = { subject: null, row: null, draft: null, time: null, names: {} };

const DEGREES = [
  { name: "urgent", Icon: IconAlertTriangle },
  { name: "due", Icon: IconArrowRight },
  { name: "watch", Icon: IconEye },
] as const;

const DEGREE_OF: Record<Urgency, (typeof DEGREES)[number]["name"]> = {
  critical: "urgent",
  costly: "urgent",
  urgent: "urgent",
  late: "due",
  due: "due",
  watch: "watch",
  waiting: "watch",
};

type Group = HomeGroup & { entries: HomeEntry[] };

interface Expansion {
  expanded: GroupPage | undefined;
  onExpand(page: GroupPage | undefined): void;
}

/** Replaces many cases that await our decision by one entry. */
function summariseCases(group: Group): Group {
  if (group.key !== "now answer-owed customs.decided" || group.total <= MAX_LISTED_CASES) return group;
  const entry = { ...BLANK_ENTRY, code: "customs-cases", values: { cases: String(group.total) } };
  return { ...group, shown: 1, entries: [entry] };
}

/** Replaces many ETAs that have slipped by the same days, as those of a train do, by one entry. */
function summariseSlips(group: Group): Group {
  const [first] = group.entries;
  if (first?.code !== "eta-slipped" || group.total <= MAX_LISTED_SLIPS) return group;
  const values = { shipments: String(group.total), days: first.values.count ?? "" };
  return { ...group, shown: 1, entries: [{ ...BLANK_ENTRY, code: "etas-slipped", values }] };
}

function groupsOf(home: Home, column: HomeColumn): Group[] {
  const rest = [...home[column]];
  const total = rest.length;
  const whole: HomeGroup = {
    key: column,
    column,
    offset: 0,
    total,
    shown: total,
    ranks: [],
    urgencies: [],
    urgency: "due",
  };
  return (home.groups ?? [whole])
    .filter((group) => group.column === column)
    .map((group) => ({ ...group, entries: rest.splice(0, group.shown) }));
}

function GroupFooter({ group, expanded, onExpand }: Expansion & { group: Group }) {
  const { t, f } = useLocale();
  const isExpanded = expanded?.key === group.key;
  if (!isExpanded && group.shown === group.total) return null;
  const turn = (offset: number) => onExpand({ key: group.key, offset, limit: PAGE_ENTRIES });
  return (
    <li className="sr-todo sr-todo-more" data-testid="home-group-footer">
      <div>
        {isExpanded && <Pager offset={group.offset} size={PAGE_ENTRIES} total={group.total} onTurn={turn} />}
        <UnfoldButton aria-expanded={isExpanded} onClick={() => (isExpanded ? onExpand(undefined) : turn(0))}>
          {isExpanded ? t("home.show-fewer") : t("home.show-group", { total: f.number(group.total) })}
        </UnfoldButton>
      </div>
    </li>
  );
}

export function TaskList({ home, ...expansion }: Expansion & { home: Home }) {
  const { t, f } = useLocale();
  const groups = COLUMNS.flatMap((column) => groupsOf(home, column)).map((group) =>
    group.key === expansion.expanded?.key ? group : summariseCases(summariseSlips(group)),
  );
  const tasks = groups
    .flatMap((group) => group.entries.map((entry, n) => ({ group, entry, n, rank: group.ranks[n] ?? 0 })))
    .sort((one, other) => one.rank - other.rank);
  const degrees = DEGREES.map((degree) => ({
    ...degree,
    tasks: tasks.filter(({ group, n }) => DEGREE_OF[group.urgencies[n] ?? group.urgency] === degree.name),
  })).filter((degree) => degree.tasks.length > 0);
  const total = groups.reduce((sum, group) => sum + group.total, 0);
  return (
    <section className="sr-tasks" aria-label={t("home.tasks")} data-testid="home-now">
      <h2>
        {t("home.tasks")} {total > 0 && <Soft>{f.number(total)}</Soft>}
      </h2>
      {total === 0 && (
        <p className="sr-calm">
          <IconCheck size={16} aria-hidden="true" /> {t("home.no-tasks")}
        </p>
      )}
      {degrees.map(({ name, Icon, tasks }) => (
        <Fragment key={name}>
          <h3 data-degree={name}>
            <Icon size={14} aria-hidden="true" />
            {t(`home.urgency.${name}`)}
          </h3>
          <PlainList>
            {tasks.map(({ group, entry, n }) => (
              <Fragment key={`${group.key} ${n}`}>
                <EntryItem entry={entry} />
                {n === group.entries.length - 1 && <GroupFooter group={group} {...expansion} />}
              </Fragment>
            ))}
          </PlainList>
        </Fragment>
      ))}
    </section>
  );
}
