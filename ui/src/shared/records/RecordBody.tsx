// Renders a record's body: each member with its label, formatted by the shape of its value, in the order of the
// record's form.

import { createContext, type ReactNode, useContext } from "react";
import { useTranslation } from "react-i18next";
import type {
  EventTime,
  JsonValue,
  LocalText,
  Money,
  PartyRef,
  Payload,
  Place,
  Provenance,
  Quantity,
  Row,
  TimelineEntry,
} from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Digits, Facts, Link, Mono, Subline } from "../../components/Blocks";
import { useFirm } from "../form/partySearch";
import type { Field, Form } from "../form/spec";
import { displayNumber, type Formats, idOf, joinParts, nameOf, useFormats, useLocale } from "../format/format";
import { isToken } from "../format/sealed";
import { TariffCode } from "../format/Tariff";
import { useParts } from "../navigation/parts";
import { recordUrl, subjectUrl } from "../navigation/route";
import { useWorksAlone } from "../session/session";
import { isWholeCountry, LocalTime, placeOfTime } from "../time/LocalTime";
import { noteText } from "./noteText";
import { type Body, bodyOf, kindName, kindOf } from "./payload";

export type SubjectNames = { [key in string]?: Row };

/** All form definitions, which also give the display order of a record's members. */
export const FormsContext = createContext<readonly Form[]>([]);

/** Formats a public code as it is printed: `GTIN 04012345678901`, not `gs1:01/04012345678901`. */
export function useCodeText(): (text: string) => string {
  const { t } = useLocale();
  return (text) => {
    const gs1 = /^(?:gs1:)?(\d{2,4}\/.+)$/.exec(text)?.[1];
    if (!gs1) return text.replace(/^(container|tracking):/, "");
    const parts = gs1.split("/").map(decodeURIComponent);
    const pairs = parts.flatMap((ai, n) => (n % 2 ? [] : [`${t(`epcis.ai.${ai}`, `(${ai})`)} ${parts[n + 1] ?? ""}`]));
    return pairs.join(" · ");
  };
}

/** A subject or party by its name, as a link to its page. */
export function SubjectLink({ names, id }: { id: string; names: SubjectNames }) {
  const { t, f } = useLocale();
  const known = names[id];
  const isParty = id.startsWith("did:key:") || /^part(y|ner):/.test(id);
  const party = useFirm(!known && isParty ? id : null);
  // Goods first mentioned in a draft are missing from `names`, so they are fetched.
  const goods = useCall({ call: "open", subject: id }, { enabled: !known && /^(product|lot):/.test(id) });
  const worksAlone = useWorksAlone();
  const row = known ?? goods.data?.row;
  const code = useCodeText();
  const name = party && !row ? f.local(party.name) : code(nameOf(id, { [id]: row }, f.language));
  if (id.startsWith("consent:")) return <Link href={subjectUrl(id)}>{t("types.consent")}</Link>;
  const subject = row?.subject ?? (id.startsWith("did:key:") ? `party:${id}:self` : id);
  // Hide numbers that mean nothing to users: a party's key, an event's hash, and that of a per-party singleton.
  const readableNumber = row && row.type !== "event" && displayNumber(row);
  const number = readableNumber && row.type !== "code" && row.number !== name ? row.number : null;
  return (
    <Link href={subjectUrl(subject)} title={worksAlone ? undefined : id}>
      {row?.type === "event" ? t(`epcis.types.${name}`, name) : name}
      {number && " "}
      {number && <span className="sr-unbroken">{number}</span>}
    </Link>
  );
}

/** Comma-separated links to several subjects. */
export function SubjectLinks(props: { ids: string[]; names: SubjectNames }): ReactNode {
  return props.ids.map((id, n) => (
    <span key={id}>
      {n > 0 && ", "}
      <SubjectLink id={id} names={props.names} />
    </span>
  ));
}

export function PartyLink(props: { who: PartyRef; names: SubjectNames }) {
  return <SubjectLink id={idOf(props.who)} names={props.names} />;
}

const hasKeys = (value: object, ...keys: string[]) => keys.every((key) => key in value);
const isLocalText = (value: object) =>
  Object.keys(value).length > 0 && Object.keys(value).every((key) => ["en", "zh", "de"].includes(key));
const PLACE_KEYS = ["name", "country", "locode", "gln", "point"];
const isPlace = (value: object) =>
  hasKeys(value, "name") && Object.keys(value).every((key) => PLACE_KEYS.includes(key));
const isSubject = (text: string) => /^[a-z]+:did:key:/.test(text) || text.startsWith("did:key:");

const listSeparator = (f: Formats) => (f.language === "zh" ? "，" : ", ");

function PlaceText({ place, f }: { place: Place; f: Formats }) {
  if (place.country && isWholeCountry(place)) return <>{f.country(place.country)}</>;
  const country = place.country ? listSeparator(f) + f.country(place.country) : "";
  return <>{`${f.place(place)}${country}`}</>;
}

/** Members that reference a record by its id. */
const RECORD_ID_MEMBERS = (
  "offer record recall exception proposal quotation request payment claim decision appeal declaration facts records" as const
).split(" ");
const isRecordReference = (name: string, value: unknown) =>
  RECORD_ID_MEMBERS.includes(name) && /^[0-9a-f]{64}$/.test(String(value));
/** The ids of the records that a body references. */
export const referencedRecordIds = (body: Body): string[] =>
  Object.entries(body).flatMap(([name, value]) => (isRecordReference(name, value) ? [String(value)] : []));
/** Members that repeat another record's commitment to a private field, thereby accepting it. */
const COMMITMENT_MEMBERS = ["prices", "amount"];

/** The day of a record's event where it happened, or else of its signing. */
export function entryDay(entry: TimelineEntry, f: Formats): string {
  const at = bodyOf(entry.payload).at as unknown as EventTime | undefined;
  if (!at) return f.day(entry.claimed);
  const offset = -Date.parse(`1970-01-01T00:00:00${at.zone}`);
  return f.date(`${new Date(Date.parse(at.time) + offset).toISOString().slice(0, 10)}T12:00:00.000Z`);
}

/** Links to a record by its kind, date and place. Its id is in the tooltip and on its page. */
export function RecordLink({ id }: { id: string }) {
  const { t, f } = useLocale();
  const record = useCall({ call: "record", id });
  const entry = record.data?.entry;
  if (!entry) return <Mono>{id}</Mono>;
  const body = bodyOf(entry.payload);
  const place = body.place as unknown as Place | undefined;
  const kindLabel = kindName(t, entry.payload, entry.private);
  return (
    <Link href={recordUrl(id)} title={id}>
      {joinParts(
        kindLabel,
        entry.payload.kind === "customs.decided.1" && t(`values.decision.${body.decision}`),
        entryDay(entry, f),
        place && f.town(place),
      )}
    </Link>
  );
}

function TextValue({
  name,
  text,
  names,
  day,
  place,
}: {
  name: string;
  text: string;
  names: SubjectNames;
  kind: string;
  day: boolean;
  place?: Place;
}) {
  const { t, i18n } = useTranslation();
  const { f } = useLocale();
  if (isToken(text)) return <span title={text}>{t("records.not-opened")}</span>;
  if ((name === "note" || name === "remark") && noteText(t, text) !== text) return <>{noteText(t, text)}</>;
  if (name === "key" || name === "node") return <Mono>{text}</Mono>;
  // Show the full key, since a user who votes on or links a company must compare all of it.
  if (name === "party" && text.startsWith("did:key:"))
    return (
      <>
        <SubjectLink id={text} names={names} />
        <span className="sr-mono sr-soft sr-block">{text}</span>
      </>
    );
  if (isSubject(text)) return <SubjectLink id={text} names={names} />;
  if (/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/.test(text))
    return (
      <time dateTime={text} title={text}>
        {day ? f.date(text) : <LocalTime time={text} place={place} fullDate />}
      </time>
    );
  const pack = name === "rules" && /^([a-z]{2})-(\d{4}-\d\d-\d\d)$/.exec(text);
  if (pack)
    return <span title={text}>{f.country((pack[1] ?? "").toUpperCase()) + listSeparator(f) + f.day(pack[2])}</span>;
  if ((name === "hs" || name === "tariff") && /^\d{6,}$/.test(text)) return <TariffCode code={text} />;
  if (name === "unit" && i18n.exists(`units.${text}`)) return <>{t(`units.${text}`)}</>;
  for (const key of [`values.${name}.${text}`, `values.${name === "kind" ? "package" : name}.${text}`]) {
    if (i18n.exists(key)) return <>{t(key)}</>;
  }
  if (["country", "origin", "law"].includes(name)) return <>{text && `${f.country(text)} (${text})`}</>;
  if (isRecordReference(name, text)) return <RecordLink id={text} />;
  if (COMMITMENT_MEMBERS.includes(name) && /^[0-9a-f]{64}$/.test(text))
    return <span title={text}>{t("records.sealed")}</span>;
  if (/^[0-9a-f]{64}$/.test(text)) return <Mono>{text}</Mono>;
  if (name === "event") return <pre className="sr-raw">{text}</pre>;
  return <>{text}</>;
}

interface MemberValueProps {
  name: string;
  value: JsonValue | undefined;
  names: SubjectNames;
  kind: string;
  /** The form field that produced the value, if any. */
  field: Field | undefined;
  /** The body that contains the value. */
  parent?: Body;
  /** The value's path in the record: `page.claims`. */
  path?: string;
}

function numberText(name: string, value: number, f: Formats): string {
  if (name.endsWith("grams")) return f.mass(value);
  return BASIS_POINT_MEMBERS.includes(name) ? f.share(value) : f.number(value);
}

const useSubjectView = (subject: unknown) =>
  useCall({ call: "open", subject: String(subject ?? "") }, { enabled: typeof subject === "string" }).data?.view;

/**
 * A clause's number, counted from one, with its title once the contract is loaded. For a guarantee, its contract is
 * used.
 */
function ClauseName({ parent, index }: { index: number; parent: Body | undefined }) {
  const { f } = useLocale();
  const guarantee = useSubjectView(parent?.guarantee);
  const contract = useSubjectView(guarantee?.type === "guarantee" ? guarantee.contract : parent?.contract);
  const title = contract?.type === "contract" && f.local(contract.clauses[index]?.title);
  return <>{[f.number(index + 1), title].filter(Boolean).join(". ")}</>;
}

/** Members whose values are basis points. */
const BASIS_POINT_MEMBERS = ["share", "cap", "times", "advance", "fee", "refund", "met"];

export function MemberValue(props: MemberValueProps): ReactNode {
  const { f } = useLocale();
  const { t, i18n } = useTranslation();
  const { name, value, names, kind, field } = props;
  if (value === null || value === undefined) return null;
  const Show = props.parent && field?.custom?.Display;
  if (Show) return <Show value={value} body={props.parent ?? {}} />;
  const place = placeOfTime(name, props.parent);
  if (typeof value === "string")
    return <TextValue name={name} text={value} names={names} kind={kind} day={field?.type === "day"} place={place} />;
  if (name === "clause" && typeof value === "number") return <ClauseName index={value} parent={props.parent} />;
  if (typeof value === "number") return <Digits>{numberText(name, value, f)}</Digits>;
  if (typeof value === "boolean") {
    const option = field?.options?.[value ? 0 : 1];
    return (
      <>{t(option ? `${field?.optionPrefix ?? `values.${name}`}.${option}` : value ? "common.yes" : "common.no")}</>
    );
  }
  if (Array.isArray(value)) return <ListValue {...props} list={value} />;
  if (hasKeys(value, "value", "scale", "unit")) return <Digits>{f.quantity(value as unknown as Quantity)}</Digits>;
  if (hasKeys(value, "amount", "currency")) return <Digits>{f.money(value as unknown as Money)}</Digits>;
  if (hasKeys(value, "time", "zone"))
    return (
      <time title={(value as unknown as EventTime).time}>
        <LocalTime time={value as unknown as EventTime} place={place} fullDate />
      </time>
    );
  if (name === "brought") return <MigrationProvenance provenance={value as unknown as Provenance} />;
  if (name === "proof") return <pre className="sr-raw">{JSON.stringify(value, null, 2)}</pre>;
  const singleKey = Object.keys(value).length === 1;
  if (singleKey && (hasKeys(value, "party") || hasKeys(value, "partner")))
    return <PartyLink who={value as unknown as PartyRef} names={names} />;
  if (!Object.keys(value).length) return null;
  const [variant = "", inner] = Object.entries(value)[0] ?? [];
  if (singleKey && i18n.exists(`values.${name}.${variant}`))
    return (
      <>
        {t(`values.${name}.${variant}`)}
        <MemberValue {...props} name={variant} value={inner} />
      </>
    );
  if (isLocalText(value)) return <LocalValue text={value as LocalText} />;
  if (isPlace(value) && name !== "seat") return <PlaceText place={value as unknown as Place} f={f} />;
  const fields = field?.type === "flow" ? LEG_FIELDS : (field?.fields ?? []);
  return <MemberList body={value} names={names} kind={kind} fields={fields} path={props.path} />;
}

/** Shows when a migrated record was first made on its original ledger, which this network did not witness. */
function MigrationProvenance({ provenance }: { provenance: Provenance }) {
  const { t, f } = useLocale();
  return (
    <span data-testid="first-recorded">
      {t("records.brought", { time: f.stamp(provenance.time) })}
      <Subline>
        {t("records.brought-evidence")} <Mono>{provenance.evidence}</Mono>
      </Subline>
    </span>
  );
}

/** Shows a text in all its languages, the user's first. */
function LocalValue(props: { text: LocalText }) {
  const { language } = useFormats();
  const isUserLanguage = ([tag]: [string, string]) => Number(tag === language);
  return (
    <>
      {Object.entries(props.text)
        .sort((a, b) => isUserLanguage(b) - isUserLanguage(a))
        .filter(([, text], n, all) => all.findIndex(([, other]) => other === text) === n)
        .map(([language, text]) => (
          <span key={language} lang={language} className="sr-local">
            {text}
          </span>
        ))}
    </>
  );
}

function ListValue(props: MemberValueProps & { list: JsonValue[] }) {
  const { t } = useLocale();
  if (!props.list.length) return <>{t("common.none")}</>;
  return (
    <ul className="sr-value-list">
      {props.list.map((entry, n) => (
        <li key={n}>
          <MemberValue {...props} value={entry} />
        </li>
      ))}
    </ul>
  );
}

const isEmpty = (value: JsonValue | undefined): boolean =>
  typeof value === "object" && value !== null && Object.keys(value).length === 0 && !Array.isArray(value);

/** The members of a leg in display order. */
const LEG_FIELDS: Field[] = ["from", "to", "mode", "departs", "arrives"].map((path) => ({ path, type: "text" }));

function MemberList(props: {
  body: { [key in string]?: JsonValue };
  names: SubjectNames;
  kind: string;
  fields: readonly Field[];
  path?: string;
  /** The complete body, including members shown elsewhere. */
  fullBody?: Body;
}) {
  const { t, i18n } = useTranslation();
  const { body, fields, fullBody = body } = props;
  // Members without a form field come first, and among them the subject references.
  const position = (name: string) => {
    const at = fields.findIndex((field) => field.path === name);
    return at < 0 && isSubject(String(body[name])) ? -2 : at;
  };
  const entries = Object.entries(body)
    // Only the rules read the figures that a void sets back.
    .filter(([name, value]) => !isEmpty(value) && name !== "overwritten")
    .sort(([a], [b]) => position(a) - position(b));
  const path = (name: string) => (props.path ? `${props.path}.${name}` : name);
  // An omitted member can have a meaning of its own.
  const leftOut = (one: Field) => [`values.${props.kind}.left-out`, `values.${one.path}.left-out`];
  const omitted = fields.filter((one) => !(one.path in fullBody) && i18n.exists(leftOut(one)));
  const label = (name: string) => t([`fields.${props.kind}.${name}`, `fields.${path(name)}`, `fields.${name}`], name);
  const omittedFacts = omitted.map((one): [string, ReactNode] => [label(one.path), t(leftOut(one))]);
  return (
    <Facts
      items={[
        ...entries.map(([name, value]): [string, ReactNode] => [
          label(name),
          <MemberValue
            key={name}
            name={name}
            value={value}
            names={props.names}
            kind={props.kind}
            field={fields[position(name)]}
            parent={fullBody}
            path={path(name)}
          />,
        ]),
        ...omittedFacts,
      ]}
    />
  );
}

/** The day that a publication gives a lot as its expiry date. */
function expiryMembers(payload: Payload, f: Formats): Body {
  if (payload.kind !== "supply-chain.published.1" || payload.body.topic !== "expiry") return {};
  const { day } = (payload.body.value ?? {}) as { day?: unknown };
  return { expires: typeof day === "string" && !Number.isNaN(Date.parse(day)) ? f.date(day) : [] };
}

export function RecordBody(props: {
  payload: Payload;
  names: SubjectNames;
  /** A subject already shown above, which is omitted here. */
  above?: string;
  /** Members shown elsewhere, which are omitted here. */
  without?: readonly string[];
}) {
  const { cartonMembers } = useParts();
  const kind = kindOf(props.payload);
  const form = useContext(FormsContext).find((f) => f.kind === kind);
  const formats = useFormats();
  const { above } = props;
  // Only the rules need the codes that an amendment releases.
  const without = [
    ...(props.without ?? []),
    "former_codes",
    // A void links to its original; the rest is for the rules.
    ...(kind.endsWith(".voided") ? Object.keys(props.payload.body).filter((name) => name !== "record") : []),
    ...(kind === "parties.consent-asked" ? ["id", "record"] : []),
    // Only orders and contracts read the movements that a correction cites.
    "cites",
    // Packed bytes; the review says what follows from them.
    ...(kind === "contracts.facts-stated" ? ["earlier"] : []),
    ...(props.payload.kind.startsWith("parties.partner") ? ["id"] : []),
    // A publication is named by its topic, and its content is shown on the page of its goods.
    ...(kind === "supply-chain.published" ? ["topic", "travels", "value"] : []),
    ...(kind === "credit.guarantee-payment" ? ["payment", "already_met"] : []),
    // A minimum of no days restricts nothing.
    ...(props.payload.kind === "marketplace.invoiced.1" && !props.payload.body.payment_period?.days
      ? ["payment_period"]
      : []),
    ...(kind === "credit.loan-updated" ? ["step"] : []),
  ];
  const fullBody = {
    ...bodyOf(props.payload),
    ...cartonMembers(props.payload, props.names),
    ...expiryMembers(props.payload, formats),
  };
  const rest = Object.entries(fullBody).filter(
    ([name, value]) => !without.includes(name) && (!above || value !== above),
  );
  return (
    <MemberList
      body={Object.fromEntries(rest)}
      fullBody={fullBody}
      names={props.names}
      kind={kind}
      fields={form?.fields ?? []}
    />
  );
}

/** Lists a payload's members in form order and gives their labels. */
export function useRecordMembers(): {
  namesOf(payload: Payload): string[];
  label(payload: Payload, name: string): string;
} {
  const { t } = useLocale();
  const forms = useContext(FormsContext);
  return {
    namesOf(payload) {
      const fields = forms.find((form) => form.kind === kindOf(payload))?.fields ?? [];
      const position = (name: string) => fields.findIndex((field) => field.path === name);
      return Object.keys(bodyOf(payload)).sort((a, b) => position(a) - position(b));
    },
    label: (payload, name) => t([`fields.${kindOf(payload)}.${name}`, `fields.${name}`], name),
  };
}

/** Renders one member of a body, for side-by-side comparisons. */
export function RecordMember({ payload, name, names }: { payload: Payload; name: string; names: SubjectNames }) {
  const kind = kindOf(payload);
  const fields = useContext(FormsContext).find((form) => form.kind === kind)?.fields ?? [];
  const field = fields.find((one) => one.path === name);
  const body = bodyOf(payload);
  return <MemberValue name={name} value={body[name]} names={names} kind={kind} field={field} parent={body} />;
}
