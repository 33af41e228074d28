// The ledger explorer: lists blocks and their records, with a time filter and an explanation of blocks.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { BlockRow, LocalText, TimelineEntry } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import {
  EmptyState,
  Link,
  Mono,
  PageHead,
  PlainList,
  SecondaryButton,
  Section,
  Soft,
} from "../../../components/Blocks";
import { type Column, Table } from "../../../components/Table";
import { ErrorBanner, LoadingSkeleton, QueryStatus } from "../../../shared/errors/CallStatus";
import { parseInstant } from "../../../shared/form/assemble";
import { DateField } from "../../../shared/form/DateField";
import { type Formats, shortId, useLocale } from "../../../shared/format/format";
import { navigate, recordUrl, replaceRoute, useRoute } from "../../../shared/navigation/route";
import { type Body, bodyOf, kindName } from "../../../shared/records/payload";
import { RecordStateChip } from "../../../shared/subject/State";
import { recordTime } from "../../../shared/time/clock";
import { utcOffset } from "../../../shared/time/zones";

const PAGE_SIZE = 50;

function useBlockColumns(): Column<BlockRow>[] {
  const { t, f } = useLocale();
  return [
    {
      key: "height",
      label: t("ledger.height"),
      right: true,
      always: true,
      cell: (b) => f.number(b.height),
    },
    {
      key: "time",
      label: t("ledger.time"),
      cell: (b) => <time title={f.stamp(b.time)}>{f.time(b.time)}</time>,
    },
    { key: "records", label: t("ledger.records"), right: true, cell: (b) => f.number(b.records) },
    {
      key: "signers",
      label: t("ledger.signers"),
      cell: (b) => t("ledger.of", { signed: b.signers[0], all: b.signers[1] }),
    },
    {
      key: "id",
      label: t("ledger.id"),
      extra: true,
      cell: (b) => <Mono title={b.id}>{b.id.slice(0, 16)}…</Mono>,
    },
  ];
}

function BlockTable({ selected, onSelect }: { selected: number | null; onSelect(height: number): void }) {
  const { t } = useLocale();
  const columns = useBlockColumns();
  const [below, setBelow] = useState<number | null>(null);
  const blocks = useCall({ call: "blocks", below, limit: 200 }, { keepPrevious: true });
  if (!blocks.isSuccess) return <QueryStatus query={blocks} />;
  const rows = blocks.data.blocks;
  if (!rows.length) return <EmptyState>{t("ledger.no-blocks")}</EmptyState>;
  const lowest = rows[rows.length - 1]?.height ?? 1;
  return (
    <>
      <Table<BlockRow>
        id="blocks"
        label={t("ledger.blocks")}
        columnsLabel={t("lists.columns")}
        columns={columns}
        count={rows.length}
        rowAt={(n) => rows[n]}
        keyOf={(b) => String(b.height)}
        selected={selected === null ? null : String(selected)}
        onSelect={(b) => onSelect(b.height)}
        onOpen={(b) => onSelect(b.height)}
      />
      <div className="sr-line sr-older">
        {below !== null && (
          <SecondaryButton size="xs" onClick={() => setBelow(null)}>
            {t("ledger.newest")}
          </SecondaryButton>
        )}
        {lowest > 1 && (
          <SecondaryButton size="xs" onClick={() => setBelow(lowest)}>
            {t("ledger.older")}
          </SecondaryButton>
        )}
      </div>
    </>
  );
}

/** Identifiers listed per record; the rest are only counted. */
const MAX_LISTED_IDS = 3;

/** Subjects of which a firm has only one, and which so have no number. */
const UNNUMBERED = /^(?!lot:|product:|item:|shipment:|order:|invoice:)[a-z-]+:did:key:\w+:(self|all)$/;

const isSubject = (value: unknown) => typeof value === "string" && /^[a-z]+:did:key:/.test(value);

/**
 * Summarises what a record concerns: its own number, those of its outputs, or the short ids of the subjects it
 * references.
 */
function summariseReferences(entry: TimelineEntry, f: Formats): string {
  const body = bodyOf(entry.payload);
  const outputNumbers = Array.isArray(body.outputs) ? body.outputs.map((output) => (output as Body).number) : undefined;
  const identifiers =
    body.number ?? body.serial ?? body.shipment ?? body.about ?? body.partner ?? outputNumbers ?? body.label;
  if (identifiers === undefined && body.profile) return f.local((body.profile as { name?: LocalText }).name);
  const list = (Array.isArray(identifiers) ? identifiers : [identifiers ?? Object.values(body).find(isSubject)]).filter(
    (one): one is string => typeof one === "string" && !UNNUMBERED.test(one),
  );
  const more = list.length > MAX_LISTED_IDS ? ` +${f.number(list.length - MAX_LISTED_IDS)}` : "";
  return list.slice(0, MAX_LISTED_IDS).map(shortId).join(", ") + more;
}

function RecordLine({ entry }: { entry: TimelineEntry }) {
  const { t, f } = useLocale();
  return (
    <li className="sr-record-line" data-testid={`record-${entry.id}`}>
      <span>
        <Link href={recordUrl(entry.id)}>{kindName(t, entry.payload)}</Link>{" "}
        <span className="sr-soft sr-unbroken">{summariseReferences(entry, f)}</span>
      </span>
      <span>{entry.clerk ?? f.local(entry.party_name)}</span>
      <time className="sr-soft" title={f.stamp(recordTime(entry))}>
        {f.time(recordTime(entry))}
      </time>
      <RecordStateChip entry={entry} />
    </li>
  );
}

/** Parses `2026-11-03` or `2026-11-03 14:02` in the local time zone into a ledger timestamp; null if invalid. */
const parseLocalTime = (text: string): string | null =>
  text.trim() ? parseInstant(text, utcOffset(new Date())) : null;

function Pager({ offset, total, set }: { offset: number; total: number; set(offset: number): void }) {
  const { t, f } = useLocale();
  const last = Math.min(total, offset + PAGE_SIZE);
  return (
    <div className="sr-line">
      <SecondaryButton size="xs" disabled={offset === 0} onClick={() => set(Math.max(0, offset - PAGE_SIZE))}>
        {t("ledger.newer-page")}
      </SecondaryButton>
      <Soft>{t("ledger.range", { first: f.number(offset + 1), last: f.number(last), total: f.number(total) })}</Soft>
      <SecondaryButton size="xs" disabled={last >= total} onClick={() => set(offset + PAGE_SIZE)}>
        {t("ledger.older")}
      </SecondaryButton>
    </div>
  );
}

interface TimeRange {
  from: string;
  to: string;
}
const UNBOUNDED_RANGE: TimeRange = { from: "", to: "" };

/** Inputs for the start (inclusive) and end (exclusive) of the time filter, in the local time zone. */
function RangeFields({ range, set }: { range: TimeRange; set(range: TimeRange): void }) {
  const { t } = useLocale();
  const from = parseLocalTime(range.from);
  const to = parseLocalTime(range.to);
  const reversed = from !== null && to !== null && to <= from;
  const errorFor = (end: "from" | "to") => {
    if (range[end].trim() && !parseLocalTime(range[end])) return t("errors.not-a-time");
    return end === "to" && reversed ? t("errors.end-before-start") : null;
  };
  return (
    <div className="sr-line sr-range">
      {(["from", "to"] as const).map((end) => (
        <DateField
          key={end}
          size="xs"
          label={t(`ledger.${end}`)}
          placeholder={t("forms.time-hint")}
          w={190}
          value={range[end]}
          error={errorFor(end)}
          data-testid={`records-${end}`}
          onChange={(text) => set({ ...range, [end]: text })}
        />
      ))}
      {(range.from || range.to) && (
        <Button
          size="xs"
          variant="subtle"
          className="sr-range-clear"
          onClick={() => set(UNBOUNDED_RANGE)}
          data-testid="records-clear"
        >
          {t("ledger.clear")}
        </Button>
      )}
      <span className="sr-soft sr-range-zone">{t("ledger.zone", { zone: utcOffset(new Date()) })}</span>
    </div>
  );
}

function RecordList({ height, onShowAll }: { height: number | null; onShowAll(): void }) {
  const { t, f } = useLocale();
  const [range, setRange] = useState(UNBOUNDED_RANGE);
  const [offset, setOffset] = useState(0);
  const request = {
    call: "records",
    from: parseLocalTime(range.from),
    to: parseLocalTime(range.to),
    height: height,
    offset,
    limit: PAGE_SIZE,
  } as const;
  const records = useCall(request, { keepPrevious: true });
  const total = records.data?.total ?? 0;
  const change = (next: TimeRange) => {
    setRange(next);
    setOffset(0);
  };
  const title =
    height === null
      ? t("ledger.all-records", { count: total, total: f.number(total) })
      : t("ledger.block-records", { height: f.number(height), count: total });
  return (
    <Section
      title={title}
      actions={
        height !== null && (
          <Button size="compact-xs" variant="subtle" onClick={onShowAll}>
            {t("ledger.show-all")}
          </Button>
        )
      }
    >
      <RangeFields range={range} set={change} />
      <ErrorBanner error={records.error} />
      {records.isPending && <LoadingSkeleton />}
      {records.data && total === 0 && (
        <EmptyState>{t(height === null ? "ledger.no-records" : "ledger.none-readable")}</EmptyState>
      )}
      <PlainList data-testid="records">
        {records.data?.records.map((entry) => (
          <RecordLine key={entry.id} entry={entry} />
        ))}
      </PlainList>
      {total > PAGE_SIZE && <Pager offset={offset} total={total} set={setOffset} />}
    </Section>
  );
}

export function LedgerPage() {
  const { t } = useLocale();
  const route = useRoute();
  const [explain, setExplain] = useState(false);
  const height = Number(route.query.get("block")) || null;
  return (
    <div className="sr-page">
      <PageHead title={t("ledger.title")} subtitle={t("ledger.lead")}>
        <Action aria-expanded={explain} onClick={() => setExplain(!explain)} data-testid="ledger-explain">
          {t("ledger.what")}
        </Action>
        <Action onClick={() => navigate(["verify"])}>{t("check.title")}</Action>
      </PageHead>
      {explain && <p className="sr-explain">{t("ledger.explained")}</p>}
      <div className="sr-ledger">
        <div className="sr-ledger-blocks">
          <BlockTable selected={height} onSelect={(h) => replaceRoute(["ledger"], { block: String(h) })} />
        </div>
        <div className="sr-ledger-records">
          <RecordList key={height ?? "all"} height={height} onShowAll={() => replaceRoute(["ledger"])} />
        </div>
      </div>
    </div>
  );
}
