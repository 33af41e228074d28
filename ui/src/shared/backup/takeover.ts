// Makes a restored computer the main one with the recovery kit. The root key is replaced last, because the ledger would
// then refuse what the lost computer signed after its backup, which colleagues have yet to send back (decision 0089).

import { asUserError } from "../../api/errors";
import type { Session, UserError } from "../../api/generated";
import { call } from "../../api/host";
import { saveFile } from "../files/saving";

/** The kit of an unfinished takeover, and what has stopped it. It is never stored. */
let held: { words: string; error?: UserError } | null = null;

export const heldKit = () => held;

export function holdKit(words: string): void {
  held = { words };
}

export function forgetKit(): void {
  held = null;
}

/** Whether the ledger is the firm's own, and other computers follow this one. */
export const isMainComputer = (session: Session) =>
  session.shared && session.works_alone === true && !session.follows_main;

export async function saveDeviceInvitation(): Promise<void> {
  const { file } = await call({ call: "invite", device: true });
  saveFile(file.name, file.content);
}

export async function finishTakeover(words: string, reason: string): Promise<void> {
  const { review, problems } = await call({ call: "recover", words, reason, suspected_since: null, passphrase: null });
  if (problems.length) throw problems[0];
  await call({ call: "sign", review, draft: null });
  forgetKit();
}

/** Makes new keys for a restored ledger and goes as far as it can. Returns the route on which the user goes on. */
export async function beginTakeover(words: string, passphrase: string, reason: string): Promise<string[]> {
  try {
    await call({ call: "recover", words, reason, suspected_since: null, passphrase });
    const session = await call({ call: "session" });
    // Other firms will read the record, so it gets the usual form and review.
    if (!session.works_alone || session.follows_main) return ["keys", "recover"];
    if (session.shared || session.halted) await call({ call: "confirm-votes-lost" });
    if (session.shared) await saveDeviceInvitation();
    else await finishTakeover(words, reason);
    return [];
  } catch (error) {
    held = { words, error: asUserError(error) };
    return ["keys", "recover"];
  }
}
