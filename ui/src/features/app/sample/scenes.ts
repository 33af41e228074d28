// What the tour shows. A scene depends on no earlier one: it looks at the ledger and signs what is missing, so scenes
// can be repeated or left out. They use only subjects that the sample of every release has.

import { asUserError } from "../../../api/errors";
import type { Payload, TimelineEntry, UserError } from "../../../api/generated";
import { call } from "../../../api/host";
import { fromBase64 } from "../../../components/FileDrop";
import { verificationUrl } from "../../../shared/files/heldFile";
import { recordUrl, routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { buildPayload } from "../../../shared/records/payload";

/** Positions among the parties of `assets/sample/story.json`. */
export const FIRMS = { exporter: 0, carrier: 2, buyer: 3, customs: 5 } as const;
export type Firm = keyof typeof FIRMS;

export interface Sample {
  /** A subject of the exporter. */
  subject(type: string, number: string): string;
  actAs(firm: Firm): Promise<void>;
}

export interface View {
  url: string;
  /** Why the scene's record was not signed, so that an earlier one is shown. */
  refusal?: UserError;
}

export interface Scene {
  name: string;
  /** Scenes before and after an action share a stop; the ending has none. */
  stop?: number;
  /** Whose page is shown. */
  firm: Firm;
  /** The id of the section to scroll to. */
  section?: string;
  prepare(sample: Sample): View | Promise<View>;
}

const FABRIC_LOT = "FB-0711";
const SHIPPED_LOT = "DC-1101";
const NEW_LOT = "DC-1106";
const SHIPMENT = "JL-0117";
const MILL = { name: "Jilin, Xuerong mill (吉林雪绒工厂)", country: "CN", gln: "9506000000114" };
const TERMINAL = { name: "Duisburg Intermodal Terminal", country: "DE", locode: "DEDUI" };

const nowIn = (zone: string) => ({ time: new Date().toISOString(), zone });

/** Returns the refusal, if what the user did meanwhile rules the record out. */
async function trySigning(payload: Payload): Promise<UserError | undefined> {
  try {
    const { review } = await call({ call: "review", payloads: [payload] });
    await call({ call: "sign", review, draft: null });
    return undefined;
  } catch (problem) {
    return asUserError(problem);
  }
}

async function recordsOf(subject: string): Promise<TimelineEntry[]> {
  try {
    const { timeline } = await call({ call: "open", subject });
    return timeline.filter((entry) => !entry.voided_by);
  } catch (problem) {
    if (asUserError(problem).code === "unknown-subject") return [];
    throw problem;
  }
}

async function recordLot({ subject, actAs }: Sample): Promise<View> {
  const lot = subject("lot", NEW_LOT);
  // First, because the company of another scene may not read it.
  await actAs("exporter");
  if ((await recordsOf(lot)).length > 0) return { url: subjectUrl(lot) };
  const product = subject("product", "DC-155220");
  const processing = buildPayload("supply-chain.processed", {
    inputs: [{ lot: subject("lot", FABRIC_LOT), quantity: { value: 84, scale: 0, unit: "MTR" } }],
    outputs: [{ number: NEW_LOT, product, quantity: { value: 20, scale: 0, unit: "H87" } }],
    place: MILL,
    at: nowIn("+08:00"),
  });
  const refusal = await trySigning(processing);
  return { url: subjectUrl(refusal ? subject("lot", SHIPPED_LOT) : lot), refusal };
}

const isArrival = ({ payload }: TimelineEntry) => payload.kind === "logistics.arrived.1";

const endsJourney = ({ payload }: TimelineEntry) =>
  payload.kind === "logistics.arrived.1" && payload.body.place.locode === TERMINAL.locode;

async function reportArrival({ subject, actAs }: Sample): Promise<View> {
  const shipment = subject("shipment", SHIPMENT);
  await actAs("carrier");
  const reported = (await recordsOf(shipment)).find(endsJourney);
  if (reported) return { url: recordUrl(reported.id) };
  const arrival = buildPayload("logistics.arrived", { shipment, place: TERMINAL, at: nowIn("+01:00"), mode: "rail" });
  const refusal = await trySigning(arrival);
  const records = await recordsOf(shipment);
  const shown = records.find(endsJourney) ?? records.filter(isArrival).at(-1);
  return { url: shown ? recordUrl(shown.id) : subjectUrl(shipment), refusal };
}

/** The exporter makes the passport, and the buyer verifies what `edit` makes of its text. */
async function verifyPassport(sample: Sample, edit = (text: string) => text): Promise<View> {
  const subject = sample.subject("lot", SHIPPED_LOT);
  await sample.actAs("exporter");
  const { name, content } = await call({ call: "passport-file", subject, serial: null });
  const text = new TextDecoder().decode(fromBase64(content));
  return { url: verificationUrl(new File([edit(text)], name)) };
}

/** A passport holds its evidence as a JSON string. */
const forgeOrigin = (passport: string) =>
  passport.replace(/(origin\\":\\")([A-Z]{2})/g, (_, member, country) => member + (country === "IT" ? "PT" : "IT"));

const showPage = (parts: string[]) => () => ({ url: routeUrl(parts) });
const showSubject = (type: string, number: string) => (sample: Sample) => ({
  url: subjectUrl(sample.subject(type, number)),
});

export const STOP_COUNT = 7;

/** Skipping the tour leads here too. */
export const LAST_SCENE: Scene = { name: "end", firm: "exporter", prepare: showPage([]) };

export const SCENES: Scene[] = [
  { name: "origin", stop: 1, firm: "exporter", prepare: showSubject("lot", FABRIC_LOT) },
  { name: "lot", stop: 1, firm: "exporter", section: "trace", prepare: recordLot },
  { name: "arrival", stop: 2, firm: "carrier", prepare: showSubject("shipment", SHIPMENT) },
  { name: "effects", stop: 3, firm: "exporter", section: "moved", prepare: reportArrival },
  { name: "market", stop: 4, firm: "buyer", prepare: showPage(["market"]) },
  { name: "credit", stop: 5, firm: "exporter", prepare: showPage(["credit"]) },
  { name: "customs", stop: 6, firm: "customs", prepare: showPage(["customs", "desk"]) },
  { name: "verify", stop: 7, firm: "buyer", prepare: (sample) => verifyPassport(sample) },
  { name: "altered", stop: 7, firm: "buyer", prepare: (sample) => verifyPassport(sample, forgeOrigin) },
  LAST_SCENE,
];
