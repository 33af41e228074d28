// Keeps an open form up to date with what colleagues save, and shows the fields that both changed.

import { useLayoutEffect, useRef, useState } from "react";
import type { Detail, Dimensions, JsonValue } from "../../api/generated";
import { Banner, Facts } from "../../components/Blocks";
import { joinParts, useLocale } from "../format/format";
import { MemberValue, type SubjectNames } from "../records/RecordBody";
import { isAmendment, sortedJson } from "../records/versions";
import { type Conflict, mergeEdits, type Shape } from "./merge";
import { decimalToTrimmedInput, sizeText } from "./numbers";

/** A longer text is a picture. */
const MAX_SHOWN_LENGTH = 4_000;
/** Decimal places of stored list prices and temperature limits. */
const SCALES: Record<string, number> = { price: 4, min: 2, max: 2 };
const LABEL_AREAS = [
  "fields",
  "sales",
  "letterhead",
  "passport",
  "packing.carton",
  "temperature",
  "conformity",
  "edits.field",
  "packing",
  "packing.column",
  "supplier-claims.kinds",
  "supplier-claims",
  "tickets",
  "recall",
  "parcels.shops",
];
/** Fields whose rows are named entries, and where those have their labels. A name may end in `.` and its object. */
const NAMED_ENTRIES = ["cells", "parcel_customs"];
const ENTRY_AREAS = ["parcel-customs.entries", "declaration.cells", "declaration.boxes", "filings.elements"];
/** Values whose members have their labels in these areas, not among those of records. */
const COMPOSITES = ["certificate", "emissions", "packaging", "plots"];

/**
 * Takes each change of the `stored` values into the fields that the user has not changed, and returns the others. A
 * draft keeps the stored values that it has seen in `opened`.
 */
export function useConcurrentEdits<Values extends object>(
  stored: object,
  { values, setValues, busy }: { values: Values; setValues(values: Values): void; busy: boolean },
  shape?: Shape,
): Conflict[] {
  const seen = useRef("opened" in values ? values.opened : stored);
  const [conflicts, setConflicts] = useState<Conflict[]>([]);
  useLayoutEffect(() => {
    // While saving, the change is our own.
    if (busy || sortedJson(seen.current) === sortedJson(stored)) return;
    const result = mergeEdits(seen.current, values, stored, shape);
    seen.current = stored;
    setValues({ ...result.merged, ...("opened" in values && { opened: stored }) });
    const byField = [...conflicts, ...result.conflicts].map(
      (field) => [sortedJson([field.name, field.rows]), field] as const,
    );
    setConflicts([...new Map(byField).values()]);
  });
  return conflicts;
}

/** Names a field with its row: `Price · LAMP`. */
export function useConflictLabel(names: SubjectNames): (conflict: Conflict) => string {
  const { t, f } = useLocale();
  const rowName = (row: unknown) => {
    const subject = typeof row === "string" && names[row];
    if (subject) return joinParts(subject.number, f.local(subject.name));
    if (typeof row !== "object" || row === null) return String(row ?? "");
    const { name, party, partner } = row as Record<string, string | undefined>;
    return name ?? f.local((names[partner ?? `party:${party}`] ?? names[party ?? ""])?.name);
  };
  const entryName = (row: unknown) => {
    const [kind, ...rest] = String(row).split(".");
    return t(
      ENTRY_AREAS.map((area) => `${area}.${kind}`),
      { defaultValue: String(row), of: rest.join(".") },
    );
  };
  return ({ name, rows, label }) =>
    label ??
    joinParts(
      t(
        [...(rows.length > 0 ? ["edits.row"] : []), ...LABEL_AREAS].map((area) => `${area}.${name}`),
        name,
      ),
      ...rows.map(NAMED_ENTRIES.includes(name) ? entryName : rowName),
    );
}

export function ConflictValue({ name, value, names }: { name: string; value: unknown; names: SubjectNames }) {
  const { t } = useLocale();
  const label = useConflictLabel(names);
  if ((value ?? "") === "") return <>{t("common.none")}</>;
  if (typeof value === "string" && value.length > MAX_SHOWN_LENGTH) return <>…</>;
  if (COMPOSITES.includes(name) && value?.constructor === Object)
    return (
      <Facts
        items={Object.entries(value).map(([member, kept]) => [
          label({ name: member, rows: [], kept }),
          <ConflictValue key={member} name={member} value={kept} names={names} />,
        ])}
      />
    );
  if (name === "year") return <>{String(value)}</>;
  if (name === "status") return <>{t(`tickets.status.${value}`, String(value))}</>;
  if (name === "answer") return <>{t(`recall.answer.${value}`, String(value))}</>;
  if (name === "size" && typeof value === "object") return <>{`${sizeText(value as Dimensions)} cm`}</>;
  const scale = SCALES[name];
  if (scale && typeof value === "number")
    return <>{(value < 0 ? "−" : "") + decimalToTrimmedInput(Math.abs(value), scale)}</>;
  // An input with a unit or a time zone has its text in `text`.
  const shown = ((value as { text?: string }).text ?? value) as JsonValue;
  return <MemberValue name={name} value={shown} names={names} kind="" field={undefined} />;
}

/** Who has edited a subject since its form opened. For a resumed draft, who edited it last. */
export function useLaterEditors(detail: Detail | null): string {
  const edits = (detail?.timeline ?? []).filter(
    ({ payload }) => isAmendment(payload) || payload.kind === "parties.updated.1",
  );
  const [known] = useState(edits.length);
  const later = edits.slice(edits.length > known ? known : -1);
  return [...new Set(later.flatMap((entry) => entry.clerk ?? []))].join(", ");
}

/** Warns that saving replaces a colleague's values. */
export function ChangedMeanwhile({
  conflicts,
  names = {},
  clerk,
}: {
  conflicts: Conflict[];
  names?: SubjectNames;
  clerk?: string;
}) {
  const { t } = useLocale();
  const label = useConflictLabel(names);
  const banner = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (conflicts.length > 0) banner.current?.scrollIntoView?.({ block: "center" });
  }, [conflicts.length]);
  if (conflicts.length === 0) return null;
  return (
    <div ref={banner}>
      <Banner
        tone="late"
        title={clerk ? t("edits.changed-by", { clerk }) : t("edits.changed-meanwhile")}
        id="changed-meanwhile"
      >
        <Facts
          items={conflicts.map((field) => [
            label(field),
            <ConflictValue key={label(field)} name={field.name} value={field.kept} names={names} />,
          ])}
        />
      </Banner>
    </div>
  );
}
