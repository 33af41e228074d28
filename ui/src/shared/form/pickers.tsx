// Form inputs for times, quantities, parties, subjects and multilingual text.

import { ActionIcon, Button, Textarea, type TextareaProps, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconX } from "@tabler/icons-react";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { LocalText, Place, Row, Table } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Warning } from "../../components/Blocks";
import { Autocomplete } from "../../components/Select";
import { decodeEscapes } from "../format/escapes";
import { displayNumber, joinParts, shortId, useLocale } from "../format/format";
import { type AddOption, SearchMultiSelect, SearchSelect } from "../inputs/SearchSelect";
import { useSession } from "../session/session";
import { DateField } from "./DateField";
import { useLocalClock } from "./localClock";

export interface FieldControl {
  label: string;
  path: string;
  required: boolean;
  error: string | undefined;
  value: unknown;
  set(value: unknown): void;
  /** For a time: the place whose time zone applies. */
  place?: Place;
  /** For a time: the record holds its offset, not only the instant. */
  signsOffset?: boolean;
}

const UTC_OFFSETS = ["+08:00", "+07:00", "+06:00", "+05:00", "+04:00", "+03:00", "+02:00", "+01:00", "+00:00"];
const UNITS = ["KGM", "GRM", "TNE", "H87", "MTR", "MTK", "MTQ", "LTR", "PR", "SET"];

export const baseInputProps = (c: FieldControl) => ({
  label: c.label,
  withAsterisk: c.required,
  error: c.error,
  "data-testid": `field-${c.path}`,
});

/** The start of a time of day, so that the zone stays while its minutes are retyped. */
const HAS_CLOCK = /\d[:：时點点]/;

/** A day has no time zone to choose, so the zone appears with a time of day. */
export function DateTimeField(c: FieldControl) {
  const { t } = useLocale();
  const { text, zone, setText, setZone, setNow } = useLocalClock(c);
  const zones = UTC_OFFSETS.includes(zone) ? UTC_OFFSETS : [zone, ...UTC_OFFSETS];
  const hasClock = HAS_CLOCK.test(text);
  const event = c.signsOffset && { placeholder: t("forms.time-hint"), onNow: setNow };
  return (
    <div className={hasClock ? "sr-pair" : undefined}>
      <DateField {...baseInputProps(c)} {...event} value={text} onChange={setText} />
      {hasClock && (
        <SearchSelect
          label={t("forms.zone")}
          aria-label={`${c.label}: ${t("forms.zone")}`}
          data-testid={`zone-${c.path}`}
          data={zones}
          value={zone}
          onChange={(value) => setZone(value ?? zone)}
        />
      )}
    </div>
  );
}

export function QuantityField(c: FieldControl) {
  const { t } = useLocale();
  const current = (c.value ?? {}) as { text?: string; unit?: string };
  const { unit } = current;
  return (
    <div className="sr-pair">
      <TextInput
        {...baseInputProps(c)}
        inputMode="decimal"
        className="sr-num"
        value={current.text ?? ""}
        onChange={(e) => c.set({ text: e.currentTarget.value, unit })}
      />
      <SearchSelect
        label={t("forms.unit")}
        aria-label={`${c.label}: ${t("forms.unit")}`}
        data={UNITS.map((u) => ({ value: u, label: t(`units.${u}`) }))}
        value={unit ?? null}
        data-testid={`unit-${c.path}`}
        onChange={(value) => c.set({ text: current.text ?? "", unit: value })}
      />
    </div>
  );
}

/** Selects several other parties that have their own keys. */
export function PartiesField(c: FieldControl & { me: string; preferredRole?: string }) {
  const { t, f } = useLocale();
  const parties = useCall({ call: "parties", members: true });
  const names = (parties.data ?? []).map(({ profile }) => f.local(profile.name));
  const others = (parties.data ?? []).flatMap(({ party, profile }) => {
    const role = profile.roles.find((one) => one === c.preferredRole);
    const name = f.local(profile.name);
    const mark = party && names.indexOf(name) !== names.lastIndexOf(name) && joinParts(profile.country, shortId(party));
    const label = joinParts(name, mark, role && t(`values.roles.${role}`));
    return party && party !== c.me ? [{ value: party, label, rank: role ? 0 : 1 }] : [];
  });
  const data = others.sort((a, b) => a.rank - b.rank);
  return (
    <SearchMultiSelect
      {...baseInputProps(c)}
      data={data}
      value={(c.value as string[]) ?? []}
      limit={50}
      onChange={c.set}
      nothingFoundMessage={t("forms.nothing-found")}
    />
  );
}

/** Archived rows and shops' orders are not offered; a cancelled order is. */
const PICKED_CHIPS: Partial<Record<Table, string>> = { products: "active", parties: "active", orders: "business" };
const NEWEST_FIRST = { call: "list", sort: "at", descending: true, offset: 0, limit: 30 } as const;

/** The rows with exactly this number, however old, and the newest that contain the text. */
function useTableSearch(table: Table | undefined, text: string, by?: string, wholeLots?: boolean) {
  const chip = (table && PICKED_CHIPS[table]) ?? "all";
  const request = { ...NEWEST_FIRST, table: table ?? "lots", text, chip, by, whole_lots: wholeLots };
  const newest = useCall(request, { keepPrevious: true, enabled: table !== undefined });
  const hasMore = text !== "" && (newest.data?.total ?? 0) > NEWEST_FIRST.limit;
  const exact = useCall({ ...request, filter: { numbers: [text] } }, { enabled: table !== undefined && hasMore });
  if (!table) return [];
  return hasMore ? [exact, newest] : [newest];
}

function useSubjectSearch(from: readonly Table[], typed: string, by?: string, wholeLots?: boolean) {
  const [text] = useDebouncedValue(typed, 150);
  // A unit of a series is no subject, and stands for its whole lot.
  const hasSerials = wholeLots === true && text !== "";
  const found = useCall({ call: "search", text, limit: NEWEST_FIRST.limit }, { enabled: hasSerials }).data;
  const bySerial = hasSerials && found?.read_as === "serial" ? found.rows.filter((row) => row.type === "lot") : [];
  const results = [
    useTableSearch(from[0], text, by, wholeLots),
    useTableSearch(from[1], text, by, wholeLots),
    useTableSearch(from[2], text, by, wholeLots),
  ].flat();
  return {
    rows: [...results.flatMap((result) => result.data?.rows ?? []), ...bySerial],
    isSearching: text !== typed || results.some((result) => !result.isSuccess || result.isPlaceholderData),
    hasMore: results.some(({ data }) => data && data.total > data.rows.length),
    error: results.find((result) => result.error)?.error,
  };
}

/** A text that may be the number of one of our subjects, or something new. */
export function NumberField(props: {
  c: FieldControl;
  from: readonly Table[];
  me: string;
  /** A name or number that the offered rows must match too. */
  within?: string;
  onEnter(text: string, row?: Row): void;
}) {
  const { c, from, me, onEnter } = props;
  const text = (c.value as string) ?? "";
  const rowLabel = useRowLabel();
  const ours = useSubjectSearch(from, `${props.within ?? ""} ${text}`.trim(), me).rows;
  const labels = new Map(ours.map((row) => [row.number, rowLabel(row)]));
  return (
    <Autocomplete
      {...baseInputProps(c)}
      value={text}
      onChange={(next) =>
        onEnter(
          next,
          ours.find((row) => row.number === next),
        )
      }
      data={[...labels.keys()]}
      filter={({ options }) => options}
      renderOption={({ option }) => labels.get(option.value)}
      autoComplete="off"
    />
  );
}

export function useRowLabel(): (row: Row) => string {
  const { t, f } = useLocale();
  const ourLots = `lot:${useSession().party}:`;
  return (row) =>
    joinParts(
      displayNumber(row),
      f.local(row.name),
      row.type === "lot" && f.local(row.other),
      row.subject.startsWith(ourLots) && row.quantity && t("forms.lot-left", { quantity: f.quantity(row.quantity) }),
    );
}

/** Subject types whose table name is not the type plus `s`. */
const IRREGULAR_TABLES: Record<string, Table> = {
  party: "parties",
  partner: "parties",
  inquiry: "inquiries",
  finance: "finance",
};
const tableOf = (row: Row) => IRREGULAR_TABLES[row.type] ?? (`${row.type}s` as Table);

/** The owner's number in a subject, for one whose row is not at hand. */
function numberIn(subject: string): string {
  return decodeEscapes(subject.slice(subject.lastIndexOf(":") + 1));
}

interface SubjectControl extends FieldControl {
  from: readonly Table[];
  known: Row[];
  /** Called with the whole row, instead of `set` with its subject. */
  onPick?(row: Row | null): void;
  /** The name of the goods to look for, shown as the placeholder. */
  searchFor?: LocalText;
  add?: AddOption;
  wholeLots?: boolean;
}

export function SubjectField(c: SubjectControl & { placeholder?: string }) {
  const { t, f } = useLocale();
  const label = useRowLabel();
  const [text, setText] = useState("");
  const [picked, setPicked] = useState<Row[]>([]);
  const value = (c.value as string) || null;
  const known = [...c.known, ...picked];
  // A value from a draft has no row yet to take its label from.
  const unknown = value && known.every((row) => row.subject !== value) ? numberIn(value) : "";
  const { rows, isSearching, hasMore, error } = useSubjectSearch(c.from, text || unknown, undefined, c.wholeLots);
  // Rows that other fields of the form know would otherwise come before the ones that were searched for.
  const matches = (row: Row) => row.subject === value || label(row).toLowerCase().includes(text.trim().toLowerCase());
  const all = new Map([...(c.wholeLots ? [] : known.filter(matches)), ...rows].map((row) => [row.subject, row]));
  const offered = [...all.values()].filter((r) => c.from.includes(tableOf(r)));
  // Two firms may use the same number.
  const hasNamesake = (row: Row) =>
    offered.some((other) => other.number === row.number && f.local(other.owner) !== f.local(row.owner));
  const data = offered.map((row) => ({
    value: row.subject,
    label: joinParts(label(row), hasNamesake(row) && f.local(row.owner)),
  }));
  if (value && !data.some((d) => d.value === value)) data.push({ value, label: numberIn(value) });
  return (
    <SearchSelect
      {...baseInputProps(c)}
      clearable
      data={data}
      value={value}
      onSearch={setText}
      isSearching={isSearching}
      hasMore={hasMore}
      error={error ? errorMessage(t, error) : c.error}
      add={c.add}
      placeholder={c.placeholder ?? f.local(c.searchFor)}
      onChange={(next) => {
        const row = next ? all.get(next) : null;
        setPicked(row ? [row] : []);
        if (c.onPick && row !== undefined) c.onPick(row);
        else c.set(next ?? undefined);
      }}
      nothingFoundMessage={t("forms.nothing-found")}
    />
  );
}

/** Selects several subjects, listing each on its own line. */
export function SubjectsField(c: FieldControl & { from: readonly Table[]; known: Row[]; wholeLots?: boolean }) {
  const { t } = useLocale();
  const label = useRowLabel();
  const list = (c.value as string[]) ?? [];
  // A lot's subject need not hold the number on its cartons.
  const subjects = list.filter((one) => one.startsWith("lot:") && c.known.every((row) => row.subject !== one));
  const lots = useCall(
    { ...NEWEST_FIRST, table: "lots", text: "", chip: "all", limit: 500, filter: { subjects } },
    { enabled: subjects.length > 0, keepPrevious: true },
  );
  const known = [...c.known, ...(lots.data?.rows ?? [])];
  return (
    <div className="sr-stack">
      <SubjectField
        {...c}
        required={c.required && list.length === 0}
        placeholder={list.length ? t("forms.one-more") : undefined}
        value={undefined}
        set={(next) => next && c.set([...new Set([...list, String(next)])].sort())}
      />
      {list.map((subject) => {
        const row = known.find((r) => r.subject === subject);
        return (
          <div key={subject} className="sr-line sr-picked">
            <span>{row ? label(c.wholeLots ? { ...row, quantity: null } : row) : numberIn(subject)}</span>
            <ActionIcon
              variant="subtle"
              size="sm"
              aria-label={t("forms.remove")}
              onClick={() => c.set(list.filter((s) => s !== subject))}
            >
              <IconX size={14} />
            </ActionIcon>
          </div>
        );
      })}
    </div>
  );
}

/** A multi-line input, which says so when its lines will be joined. */
export function LongText({ keepsLines, ...props }: TextareaProps & { value: string; keepsLines?: boolean }) {
  const { t } = useLocale();
  const hint = !keepsLines && props.value.trim().includes("\n") ? t("forms.lines-joined") : undefined;
  const order: TextareaProps["inputWrapperOrder"] = ["label", "input", "description", "error"];
  return <Textarea {...props} description={hint} inputWrapperOrder={order} autosize minRows={2} />;
}

interface TextBoxProps {
  /** Use a multi-line input. */
  long: boolean | undefined;
  /** Props for the input: label, language and error. */
  inputProps: object;
  value: string | undefined;
  set(text: string): void;
}

function TextBox(props: TextBoxProps) {
  const inputProps = {
    ...props.inputProps,
    value: props.value ?? "",
    onChange: (event: { currentTarget: { value: string } }) => props.set(event.currentTarget.value),
  };
  return props.long ? <LongText {...inputProps} /> : <TextInput {...inputProps} />;
}

/** Text in up to three languages. The user's language comes first and the others expand. */
export function LocalTextField(c: FieldControl & { long?: boolean; abroad?: boolean }) {
  const { t, f } = useLocale();
  const current = (c.value ?? {}) as Record<string, string>;
  const others = ["en", "zh", "de"].filter((tag) => tag !== f.language);
  const [expanded, setExpanded] = useState(c.abroad === true && f.language !== "en");
  // Expand if another language has text, so that nothing is signed unseen, even after a change of UI language.
  if (!expanded && others.some((tag) => current[tag])) setExpanded(true);
  const [original, setOriginal] = useState<Record<string, string> | null>(null);
  const setText = (tag: string, text: string) => {
    setOriginal(original ?? current);
    c.set({ ...current, [tag]: text });
  };
  // Some of the texts that were there have been rewritten, and others have not.
  const kept = Object.entries(original ?? {}).filter(([tag, text]) => text && current[tag]);
  const unchanged = kept.filter(([tag, text]) => text === current[tag]).map(([tag]) => t(`languages.${tag}`));
  const isUneven = unchanged.length > 0 && unchanged.length < kept.length;
  return (
    <div className="sr-stack">
      <TextBox
        long={c.long}
        inputProps={baseInputProps(c)}
        value={current[f.language]}
        set={(text) => setText(f.language, text)}
      />
      {expanded ? (
        others.map((tag) => (
          <TextBox
            key={tag}
            long={c.long}
            inputProps={{
              label: `${c.label} (${t(`languages.${tag}`)})`,
              lang: tag,
              "data-testid": `field-${c.path}.${tag}`,
            }}
            value={current[tag]}
            set={(text) => setText(tag, text)}
          />
        ))
      ) : (
        <Button variant="subtle" size="compact-xs" className="sr-self-start" onClick={() => setExpanded(true)}>
          {t("forms.other-languages")}
        </Button>
      )}
      {isUneven && <Warning>{t("forms.translations-unchanged", { languages: f.list(unchanged) })}</Warning>}
    </div>
  );
}
