// Displays a record's private fields, such as prices, amounts and notes, as far as they are disclosed to us.

import { useContext } from "react";
import type { Payload, Row, TimelineEntry } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Facts, Hint } from "../../components/Blocks";
import { useLocale } from "../format/format";
import { useParts } from "../navigation/parts";
import { bodyOf, isShipmentPlan, kindOf } from "./payload";
import { FormsContext, type SubjectNames } from "./RecordBody";

/** The keys of a field's label, the most specific first. */
const labelKeys = (kind: string, name: string): string[] => [
  `fields.${kind}.${name}`,
  ...(isShipmentPlan(kind) ? [`fields.imported.${name}`] : []),
  ...(name === "payable_entry" ? ["account.supplier.title"] : []),
  `fields.${name}`,
];

/** Lists private fields with their labels. */
export function PrivateFieldList(props: { payload: Payload; fields: Record<string, unknown>; names: SubjectNames }) {
  const { PrivateFieldValue } = useParts();
  const { t } = useLocale();
  const kind = kindOf(props.payload);
  const privateFields = useContext(FormsContext).find((one) => one.kind === kind)?.private;
  const entries = Object.keys(props.fields).map((name): [string, React.ReactNode] => [
    t(privateFields?.find((one) => one.path === name)?.label ?? labelKeys(kind, name), name),
    <PrivateFieldValue key={name} {...props} name={name} />,
  ]);
  return <Facts items={entries} />;
}

/** Members through which a record adopts another record's private fields. */
const ADOPTING_MEMBERS = ["prices", "amount", "quotation"];

interface AdoptedFields {
  /** The record that holds the adopted fields, and those disclosed to us. */
  payload: Payload;
  fields: Record<string, unknown>;
  names: SubjectNames;
}

/** Resolves the commitments in an answer to the private fields they bind, so that the signer can read them. */
export function useAdoptedFields(props: {
  payload: Payload;
  written: Row[];
  names: SubjectNames;
}): AdoptedFields | null {
  const body = bodyOf(props.payload);
  // Agreeing to a change also accepts its prices.
  const names = typeof body.agreed === "object" ? [...ADOPTING_MEMBERS, "offer"] : ADOPTING_MEMBERS;
  const adopting = names.filter((name) => typeof body[name] === "string");
  const about = ["invoice", "order"].flatMap((type) => props.written.filter((row) => row.type === type))[0]?.subject;
  const opened = useCall(
    { call: "open", subject: about ?? "" },
    { enabled: adopting.length > 0 && about !== undefined },
  );
  const isReferenced = (entry: TimelineEntry) =>
    adopting.some((name) => entry.id === body[name] || entry.committed?.[name] === body[name]);
  const entry = opened.data?.timeline.find(isReferenced);
  const fields = Object.fromEntries(Object.entries(entry?.private ?? {}).filter(([name]) => !name.endsWith("note")));
  if (!entry || !Object.keys(fields).length) return null;
  return { payload: entry.payload, fields, names: { ...opened.data?.names, ...props.names } };
}

/** Shows a timeline record's disclosed private fields and names the undisclosed ones. */
export function PrivateFields(props: { entry: TimelineEntry; names: SubjectNames }) {
  const { t, f } = useLocale();
  const { entry } = props;
  const { payload, private: disclosed = {}, private_closed: closed = [], private_awaited: awaited = [] } = entry;
  // Where and how the signer read a carrier's words withholds nothing about the movement.
  const undisclosed = closed.filter((name) => name !== "status_origin" && name !== "status_source");
  if (!Object.keys(disclosed).length && !undisclosed.length) return null;
  const kind = kindOf(payload);
  const label = (name: string) => t(labelKeys(kind, name), name);
  const names = undisclosed.filter((name) => !awaited.includes(name)).map(label);
  return (
    <section className="sr-confided" aria-label={t("records.private")} data-testid="confided">
      <Hint>{t("records.private")}</Hint>
      <PrivateFieldList payload={payload} fields={disclosed} names={props.names} />
      {awaited.length > 0 && (
        <Hint data-testid="confided-awaited">{t("mailbox.on-its-way", { what: f.list(awaited.map(label)) })}</Hint>
      )}
      {names.length > 0 && (
        <Hint data-testid="confided-closed">
          {t("records.private-closed", { what: f.list(names), name: f.local(entry.party_name) })}
        </Hint>
      )}
    </section>
  );
}
