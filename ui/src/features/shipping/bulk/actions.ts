// The inputs of each bulk action, their initial values, and the call that they give.

import type { BulkAction, BulkDraft, Place, StopChange, UserError } from "../../../api/generated";
import { assembleBody, nowInput } from "../../../shared/form/assemble";
import type { Field, FormValues } from "../../../shared/form/spec";
import { FREIGHT_FIELDS } from "../logistics/shipmentFields";

const optional = (path: string, type: Field["type"], label?: string): Field => ({ path, type, label, optional: true });
const day = (path: string, label?: string): Field => ({ ...optional(path, "time", label), endOfDay: true });

const AT: Field = { path: "at", type: "when" };
const PLACE = optional("place", "place");
const CONVEYANCE = optional("conveyance", "text");
const CARRIER = optional("carrier", "text");
const ETA = day("eta");
const NOTE: Field = { path: "note", type: "text", label: "fields.reason", wide: true };

/** The actions in the order of the menu. */
const FIELDS = {
  depart: [AT, PLACE, CONVEYANCE],
  arrive: [AT, { ...PLACE, optional: false }],
  deliver: [AT],
  eta: [{ ...ETA, optional: false }],
  delay: [{ ...optional("days", "count", "bulk.days"), folds: "never" }, PLACE, AT, NOTE],
  "end-delay": [{ ...NOTE, label: "fields.note" }],
  reroute: [],
  assign: [{ ...CONVEYANCE, optional: false }, CARRIER, day("departs", "bulk.field.departs"), ETA],
  edit: [CARRIER, optional("bill_of_lading", "text"), optional("reference", "text"), day("due")],
  freight: FREIGHT_FIELDS,
  undo: [NOTE],
  cancel: [{ ...optional("reason", "text"), wide: true }],
  restore: [],
} satisfies Record<string, Field[]>;

export type ActionName = keyof typeof FIELDS;
export const ACTION_NAMES = Object.keys(FIELDS) as ActionName[];

const ROLLED_ONTO = optional("rolled_onto", "text", "fields.conveyance");
/** Only the vessel tells whether these actions are for a rolled container or for the rest of its shipment. */
export const VESSEL_FIELDS: { [name in ActionName]?: Field } = {
  arrive: CONVEYANCE,
  eta: ROLLED_ONTO,
  delay: ROLLED_ONTO,
};

/** A route has at most 11 stops between origin and destination. */
const MAX_STOPS = 11;
const stopPath = (n: number) => `stop${n}`;

/** The stops ahead, to be overwritten or cleared, and always one empty field more. */
function stopFields(draft: BulkDraft, values: FormValues): Field[] {
  let count = draft.stops.length;
  for (let n = count; n < MAX_STOPS; n += 1) if (values[stopPath(n)]) count = n + 1;
  const label = (n: number) => (n < draft.stops.length ? "bulk.stop" : "bulk.new-stop");
  return Array.from({ length: Math.min(count + 1, MAX_STOPS) }, (_, n) => optional(stopPath(n), "place", label(n)));
}

export function fieldsOf(name: ActionName, draft: BulkDraft, values: FormValues): Field[] {
  if (name === "reroute") return stopFields(draft, values);
  const vessel = draft.rolled_onto && VESSEL_FIELDS[name];
  const fields: Field[] = values.at_next_stop ? [AT] : FIELDS[name];
  return vessel ? [...fields, vessel] : fields;
}

export function initialValues(name: ActionName, draft: BulkDraft): FormValues {
  const places: { [key in ActionName]?: Place | null } = {
    depart: draft.departs_from,
    deliver: draft.destination,
  };
  return {
    at: nowInput(),
    place: places[name] ?? undefined,
    conveyance: name === "depart" ? (draft.conveyance ?? undefined) : undefined,
    // No field shows these two; they give the times their zones.
    from: draft.departs_from,
    legs: [{ to: draft.destination }],
    ...Object.fromEntries(draft.stops.map((stop, n) => [stopPath(n), stop])),
  };
}

function stopChanges(draft: BulkDraft, values: FormValues): StopChange[] {
  const stops = stopFields(draft, values).map(({ path }, n) => ({
    instead_of: draft.stops[n],
    via: values[path] as Place | undefined,
  }));
  return stops.filter((stop) => stop.instead_of !== stop.via);
}

/** The action for these inputs; none while they are incomplete. */
export function assemble(
  name: ActionName,
  draft: BulkDraft,
  values: FormValues,
): { action?: BulkAction; problems: UserError[] } {
  if (name === "reroute") {
    const stops = stopChanges(draft, values);
    return { action: stops.length > 0 ? { reroute: { stops } } : undefined, problems: [] };
  }
  const fields = fieldsOf(name, draft, values);
  const { body, problems } = assembleBody(fields, values);
  if (problems.length > 0 || ((name === "edit" || name === "freight") && Object.keys(body).length === 0))
    return { problems };
  if (name === "freight") {
    const { load, ...terms } = body;
    return { action: { edit: { freight: { ...terms, is_lcl: load ? load === "LCL" : undefined } } }, problems };
  }
  if (values.at_next_stop) body.at_next_stop = true;
  if (values.reported) body.reported = true;
  return { action: { [name === "eta" || name === "assign" ? "edit" : name]: body } as BulkAction, problems };
}
