// Status chips: one label, icon and colour for each state, used throughout the app.
// Also provides a row's other badges: source count, lateness and star rating.

import {
  type Icon,
  IconAlertTriangle,
  IconArrowNarrowRight,
  IconCash,
  IconCircle,
  IconCircleCheck,
  IconCircleDashed,
  IconCircleFilled,
  IconCircleX,
  IconClock,
  IconDownload,
  IconFileText,
  IconFlag,
  IconGavel,
  IconKey,
  IconLock,
  IconMapPin,
  IconPackage,
  IconPencil,
  IconPlugConnectedX,
  IconQuestionMark,
  IconScale,
  IconSearch,
  IconSend,
  IconSignature,
  IconTag,
  IconUsers,
} from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { Row, TimelineEntry, TradeFacts } from "../../api/generated";
import { Chip, SourceRings, type Tone } from "../../components/Chip";
import { useLocale } from "../format/format";
import { useParts } from "../navigation/parts";
import { useIsShown } from "../session/alone";
import { currentTime } from "../time/clock";

const STATE_STYLES: Record<string, [Tone, Icon]> = {
  draft: ["draft", IconPencil],
  signed: ["signed", IconSignature],
  shared: ["signed", IconSend],
  received: ["signed", IconDownload],
  agreed: ["agreed", IconUsers],
  confirmed: ["confirmed", IconCircleCheck],
  refused: ["refused", IconCircleX],
  late: ["late", IconClock],
  "will-be-late": ["late", IconClock],
  "in-use": ["agreed", IconKey],
  "own-key": ["signed", IconKey],
  "no-key": ["unverified", IconCircleDashed],
  exception: ["late", IconAlertTriangle],
  "part-paid": ["agreed", IconCash],
  "with-rejections": ["late", IconAlertTriangle],
  shortage: ["refused", IconAlertTriangle],
  damage: ["refused", IconAlertTriangle],
  pending: ["signed", IconSignature],
  unverified: ["unverified", IconCircleDashed],
  "single-sourced": ["unverified", IconCircleDashed],
  recalled: ["refused", IconAlertTriangle],
  "recall-unknown": ["late", IconQuestionMark],
  unreadable: ["late", IconQuestionMark],
  ok: ["confirmed", IconCircleCheck],
  planned: ["draft", IconFlag],
  "on-hold": ["late", IconAlertTriangle],
  "to-ship": ["signed", IconPackage],
  shipped: ["agreed", IconArrowNarrowRight],
  packed: ["signed", IconPackage],
  "under-way": ["agreed", IconArrowNarrowRight],
  "at-place": ["agreed", IconMapPin],
  delivered: ["confirmed", IconCircleCheck],
  // Only a badge knows who vouches for the signer.
  passed: ["unverified", IconCircleDashed],
  "certificate.ok": ["draft", IconCircleDashed],
  failed: ["refused", IconCircleX],
  conditional: ["late", IconAlertTriangle],
  proposed: ["draft", IconUsers],
  admitted: ["confirmed", IconUsers],
  suspended: ["refused", IconUsers],
  revoked: ["refused", IconCircleX],
  "in-force": ["confirmed", IconKey],
  expiring: ["late", IconClock],
  expired: ["unverified", IconClock],
  "kit-tried": ["confirmed", IconCircleCheck],
  "kit-untried": ["late", IconAlertTriangle],
  "possibly-recalled": ["late", IconAlertTriangle],
  suspected: ["late", IconAlertTriangle],
  agrees: ["agreed", IconCircleFilled],
  silent: ["unverified", IconCircle],
  heard: ["confirmed", IconCircleCheck],
  "not-heard": ["unverified", IconCircleDashed],
  unreached: ["late", IconPlugConnectedX],
  slowed: ["late", IconClock],
  dropped: ["refused", IconCircleX],
  "double-voted": ["refused", IconAlertTriangle],
  "voted-out": ["draft", IconCircleDashed],
  enquired: ["draft", IconQuestionMark],
  quoted: ["signed", IconTag],
  ordered: ["signed", IconSignature],
  declined: ["draft", IconCircleX],
  archived: ["draft", IconCircleX],
  cancelled: ["draft", IconCircleX],
  open: ["signed", IconSend],
  owed: ["agreed", IconUsers],
  disputed: ["refused", IconAlertTriangle],
  reported: ["agreed", IconCash],
  settled: ["confirmed", IconCircleCheck],
  "return-asked": ["signed", IconSend],
  "return-agreed": ["agreed", IconUsers],
  "return-ended": ["draft", IconCircleX],
  "return-reported": ["agreed", IconCash],
  "return-unpaid": ["refused", IconAlertTriangle],
  "return-refunded": ["confirmed", IconCircleCheck],
  "running-up": ["late", IconClock],
  "claim-open": ["signed", IconClock],
  "claim-due": ["late", IconCash],
  "claim-met": ["confirmed", IconCircleCheck],
  "connection.invited": ["signed", IconSend],
  "connection.to-confirm": ["late", IconQuestionMark],
  "connection.accepted": ["signed", IconClock],
  "connection.connected": ["confirmed", IconCircleCheck],
  "order.closed": ["confirmed", IconCircleCheck],
  "order.received": ["confirmed", IconCircleCheck],
  "on-offer": ["confirmed", IconTag],
  seeking: ["signed", IconQuestionMark],
  gathering: ["agreed", IconUsers],
  ended: ["draft", IconCircleDashed],
  offered: ["signed", IconSignature],
  binding: ["agreed", IconUsers],
  claimed: ["late", IconScale],
  referred: ["late", IconScale],
  contested: ["late", IconScale],
  awarded: ["confirmed", IconGavel],
  struck: ["confirmed", IconCircleCheck],
  dismissed: ["draft", IconGavel],
  declared: ["signed", IconFileText],
  waiting: ["signed", IconClock],
  requested: ["late", IconQuestionMark],
  inspected: ["late", IconSearch],
  held: ["late", IconLock],
  "carrier-held": ["late", IconLock],
  detained: ["refused", IconLock],
  released: ["confirmed", IconCircleCheck],
  "guarantee.released": ["draft", IconCircleDashed],
  withdrawn: ["draft", IconCircleX],
  asked: ["signed", IconQuestionMark],
  consented: ["agreed", IconUsers],
  proved: ["agreed", IconUsers],
  "proof-read": ["confirmed", IconCircleCheck],
  read: ["confirmed", IconCircleCheck],
  standing: ["confirmed", IconCircleCheck],
  pledged: ["agreed", IconLock],
  sent: ["agreed", IconSend],
  drawn: ["agreed", IconCash],
  running: ["agreed", IconCash],
  defaulted: ["refused", IconAlertTriangle],
  "loan.proposed": ["signed", IconQuestionMark],
  repaid: ["confirmed", IconCircleCheck],
  authority: ["agreed", IconGavel],
};

interface StateChipProps {
  state: string;
  /** The subject type, since some states are worded differently per type. */
  subjectType?: string;
  title?: string;
  id?: string;
  place?: string;
  /** The subject also has a problem, so the chip is not shown in green. */
  hasProblem?: boolean;
}

export function StateChip({ state, subjectType, place, hasProblem, title, id }: StateChipProps) {
  const { t } = useLocale();
  const isShown = useIsShown();
  if (!isShown(state)) return null;
  const [tone, icon] = STATE_STYLES[`${subjectType}.${state}`] ?? STATE_STYLES[state] ?? ["draft", IconCircleDashed];
  return (
    <Chip
      tone={hasProblem && tone === "confirmed" ? "late" : tone}
      icon={icon}
      title={title}
      id={id ?? `state-${state}`}
    >
      {place ? t(`states-at.${state}`, { place }) : t([`states.${subjectType}.${state}`, `states.${state}`], state)}
    </Chip>
  );
}

/** A record's confirmation status. The tooltip gives its author, claimed time, witnessed time and block. */
export function RecordStateChip({ entry }: { entry: TimelineEntry }) {
  const { t, f } = useLocale();
  const lines = [
    t("records.by", { name: f.local(entry.party_name) }),
    t("records.claimed", { time: f.stamp(entry.claimed) }),
    entry.self_dated
      ? t("records.self-dated")
      : entry.witnessed &&
        t("records.witnessed", { time: f.stamp(entry.witnessed), height: f.number(entry.height ?? 0) }),
  ];
  return <StateChip state={entry.status} title={lines.filter(Boolean).join("\n")} />;
}

/** Shows how many parties state a fact, as text and as an icon: a single ring for one, linked rings for more. */
export function SourceCount({ count }: { count: number }) {
  const { t } = useLocale();
  const linked = count > 1;
  const tooltip = t(linked ? "records.sources-many" : "records.sources-one", { count });
  return (
    <span className="sr-sources" title={tooltip}>
      <SourceRings linked={linked} />
      {linked ? t("records.said-by-many", { count }) : t("records.said-by-one")}
    </span>
  );
}

/** Per subject type, the statuses in which a passed due date means late. */
const CAN_BE_LATE: Record<string, (status: string) => boolean> = {
  shipment: (status) => status !== "delivered" && status !== "cancelled",
  order: (status) => status === "agreed",
  invoice: () => true,
  filing: (status) => status === "requested",
  finance: (status) => status === "drawn",
  loan: (status) => status === "running",
};

/** Per subject type, the statuses that expire by themselves on the due date. */
const EXPIRING_STATUSES: Record<string, readonly string[]> = {
  certificate: ["ok"],
  guarantee: ["offered", "standing"],
  inquiry: ["asked"],
  loan: ["proposed"],
  tender: ["seeking", "gathering"],
};

/** A row's status now. The stored status dates from the subject's last record and may have expired since. */
function currentStatus(row: RowWithFacts): string {
  if (row.trade?.with_rejections) return "with-rejections";
  if (row.trade?.is_part_paid) return "part-paid";
  const isPastDue = row.due !== null && new Date(row.due).getTime() < currentTime().getTime();
  return isPastDue && EXPIRING_STATUSES[row.type]?.includes(row.status) ? "expired" : row.status;
}

/** Whether a row is late against its agreed date, expected to be late, or neither. */
export function latenessOf(row: RowWithFacts): "late" | "will-be-late" | null {
  const working = row.transport?.working;
  if (working) return working.lateness && (working.lateness.is_past ? "late" : "will-be-late");
  // Without an agreed date, a shipment's ETA is its deadline.
  const date = row.due ?? (row.type === "shipment" ? row.expected : null);
  if (date === null || !CAN_BE_LATE[row.type]?.(row.status)) return null;
  // The books know of payments and of a later departure, which the signed date does not.
  if (row.type === "invoice" && row.trade?.balance) return row.trade.days_late ? "late" : null;
  const due = new Date(date).getTime();
  if (due < currentTime().getTime()) return "late";
  return row.expected !== null && new Date(row.expected).getTime() > due ? "will-be-late" : null;
}

/** A rating of 1 to 5 stars. */
export function Stars({ count }: { count: number }) {
  const { t } = useLocale();
  return (
    <span className="sr-stars" role="img" aria-label={t("states-at.stars", { count })}>
      {"★".repeat(count)}
      {"☆".repeat(5 - count)}
    </span>
  );
}

/** Chips for the problems with a row's goods, most serious first. */
function useProblemChips(row: Row): ReactNode[] {
  const { t } = useLocale();
  const { missing = 0, shortage = false, damage = false } = row.discrepancy ?? {};
  const countChip = (state: string, count: number) => (
    <Chip key={state} tone="refused" icon={IconAlertTriangle} id={`state-${state}`}>
      {t(`states-at.${state}`, { count })}
    </Chip>
  );
  const plainChip = (state: string) => <StateChip key={state} state={state} />;
  return [
    row.type === "shipment" && row.recalled && plainChip("recalled"),
    row.recall_unknown && row.status !== "recall-unknown" && plainChip("recall-unknown"),
    row.recalled_lots && countChip("recalled-lots", row.recalled_lots),
    shortage && (missing > 0 ? countChip("missing", missing) : plainChip("shortage")),
    damage && plainChip("damage"),
  ].filter(Boolean);
}

type RowWithFacts = Row & { trade?: TradeFacts };

/** The type by which the status is worded. */
function wordingType(row: RowWithFacts): string | undefined {
  // "Payable" is true only for the buyer.
  if (row.type === "invoice" && row.status === "owed") return "sale";
  if (row.type !== "order") return row.type;
  // Under FOB a sale is delivered at the port of loading, weeks before the buyer has the goods.
  if (row.status === "delivered") return "sale";
  // Without its facts, an order is not known to be received in full.
  return row.status === "received" && !row.trade ? undefined : row.type;
}

interface RowStatesProps {
  row: RowWithFacts;
  /** Only the status and the most serious problem. */
  brief?: boolean;
  /** For a cell that holds one chip whole: problems come first, and an unconfirmed record is only an icon. */
  problemsFirst?: boolean;
  /** Takes the place of the chip of its stage. */
  status?: ReactNode;
}

/** The statuses of a shipment that say more than its problems, except a hold or a recall. */
const isLeading = (code: string) => !["planned", "packed", "in-transit", "at-place", "cancelled"].includes(code);

/** All status chips of a row. */
export function RowStates({ row, brief, problemsFirst, status }: RowStatesProps) {
  const { EtaSlipChip, WorkingStatusChip } = useParts();
  const { f } = useLocale();
  const findings = useProblemChips(row);
  const isShown = useIsShown();
  // The row of a subject that is not held has only its number.
  if (row.status === "") return <StateChip state="not-held" />;
  if (row.type === "review") return <Stars count={Number(row.status)} />;
  // Reported damage or shortage has its own chip.
  const reported = Number(!!row.discrepancy?.damage) + Number(!!row.discrepancy?.shortage && !row.discrepancy.missing);
  const working = row.transport?.working;
  const exceptions = working?.exceptions?.open ?? row.exceptions;
  const held = Number(!!(working?.is_held ?? row.transport?.held));
  const holds = [held > 0 && "held", working?.is_held_by_carrier && "carrier-held"].filter(
    (state): state is string => !!state,
  );
  const more = [
    row.single_sourced && row.status !== "single-sourced" && "single-sourced",
    latenessOf(row),
    exceptions > reported + held && "exception",
  ].filter((state): state is string => !!state && isShown(state));
  const extraChips = [
    ...holds.map((state) => <StateChip key={state} state={state} />),
    ...findings,
    ...more.map((state) => <StateChip key={state} state={state} subjectType={row.type} />),
  ];
  const place = f.localPart(f.local(row.place));
  const problems = brief ? extraChips.slice(0, holds.length > 0 && findings.length > 0 ? 2 : 1) : extraChips;
  const pending = row.pending && <StateChip state="pending" />;
  const isCompany = (row.type === "party" || row.type === "partner") && row.status !== "archived";
  const stage = isShown(row.status) ? currentStatus(row) : "ok";
  const state = isCompany ? (row.type === "party" ? "own-key" : "no-key") : stage;
  // Green would suggest that nothing is wrong.
  const hasProblem = findings.length > 0 || exceptions > 0;
  // A row knows too little to call goods sound: only the call `concerns` does.
  const mayBeOk = !hasProblem && !row.pending && !["lot", "item"].includes(row.type);
  // Whether goods have arrived matters more than a shortage, but less than a recall.
  const statusLeads = working ? isLeading(working.code) : state === "delivered";
  const leads = problemsFirst && (!statusLeads || holds.length > 0 || row.recalled);
  const isSlipInEtaColumn = !!row.trade?.freight?.lines[0]?.working.eta_slip;
  const ownChip = status || (working && <WorkingStatusChip status={working} place={place} hasProblem={hasProblem} />);
  return (
    <>
      {leads && problems}
      {ownChip}
      {!ownChip && (state !== "ok" || mayBeOk) && (
        <StateChip
          state={state}
          subjectType={wordingType(row)}
          place={state === "at-place" ? place : undefined}
          hasProblem={hasProblem}
        />
      )}
      {pending && (problemsFirst ? <span className="sr-chip-icon">{pending}</span> : pending)}
      {!leads && problems}
      {working?.eta_slip && !isSlipInEtaColumn && <EtaSlipChip slip={working.eta_slip} />}
    </>
  );
}
