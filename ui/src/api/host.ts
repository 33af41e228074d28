// The UI's only interface to the core: requests go through `call`, and events arrive through `listen`.

import type * as G from "./generated";
import { httpTransport } from "./http";

export type ReplyOf<C extends G.Call> = G.Replies[C["call"]];

/** An event pushed by the core. */
export type CoreEvent =
  | { event: "touched"; subjects: string[] }
  | { event: "import"; import: string }
  | { event: "repair"; height: number; of: number }
  | { event: "encrypt"; done: number; of: number }
  | { event: "closing"; failed: G.UserError | null }
  | { event: "session" };

export interface SavedFile {
  path: string;
  /** Whether it is a document. Other files are only shown in their folder. */
  can_open: boolean;
}

/** Members that every call takes. */
interface CallFlags {
  wait?: boolean;
}

/** A connection to the core: Tauri IPC, or HTTP to `sealroad serve`. */
export interface Transport {
  send(request: G.Call & CallFlags, flags?: CallFlags): Promise<unknown>;
  listen(listener: (event: CoreEvent) => void): () => void;
  /** Saves base64 content in the download folder. Only the window can. */
  save?(name: string, content: string): Promise<SavedFile>;
  /** Shows a saved file in its folder, or opens it. */
  show?(path: string, inFolder: boolean): Promise<void>;
}

let transport: Promise<Transport> | null = null;

export function isTauri(): boolean {
  return typeof window !== "undefined" && "__TAURI_INTERNALS__" in window;
}

function getTransport(): Promise<Transport> {
  // Load the Tauri transport lazily, so that a browser never fetches it.
  transport ??= isTauri() ? import("./tauri").then((m) => m.tauriTransport) : Promise.resolve(httpTransport());
  return transport;
}

/** Replaces the transport, for tests. */
export function setTransport(replacement: Transport): void {
  transport = Promise.resolve(replacement);
}

const waitingCalls: Array<() => void> = [];

/** Repeats the requests that the lock has refused. */
export function resumeCalls(): void {
  for (const resume of waitingCalls.splice(0)) resume();
}

/** Asks for the passphrase, which a browser must send with changes to keys and bank accounts; null if dismissed. */
type PassphraseAsker = (wasWrong: boolean) => Promise<string | null>;

let askForPassphrase: PassphraseAsker | null = null;

export function setPassphraseAsker(asker: PassphraseAsker | null): void {
  askForPassphrase = asker;
}

async function send<C extends G.Call>(request: C, flags?: CallFlags): Promise<ReplyOf<C>> {
  try {
    return (await (await getTransport()).send(request, flags)) as ReplyOf<C>;
  } catch (error) {
    const code = (error as G.UserError | null)?.code;
    const wasWrong = code === "node.wrong-passphrase" && "unlock_with" in request;
    if (code === "passphrase-needed" || wasWrong) {
      const passphrase = await askForPassphrase?.(wasWrong);
      if (passphrase) return send({ ...request, unlock_with: passphrase }, flags);
    }
    if (code !== "window-locked") throw error;
    await new Promise<void>((resume) => waitingCalls.push(resume));
    return send(request, flags);
  }
}

/** Asks the user whether these stock counts included an entry; null if the question is dismissed. */
export type CountAsker = (counts: G.LaterCount[]) => Promise<boolean | null>;

let askAboutCounts: CountAsker | null = null;

export function setCountAsker(asker: CountAsker | null): void {
  askAboutCounts = asker;
}

async function repeatWithAnswer<C extends G.Call>(request: C, counts: G.LaterCount[]): Promise<ReplyOf<C>> {
  const answer = await askAboutCounts?.(counts);
  if (typeof answer === "boolean") return send<C>({ ...request, in_count: answer });
  throw { code: "count-unanswered", field: null, values: {}, retry: true } satisfies G.UserError;
}

type MaybeReview = { later_counts?: G.LaterCount[]; review?: MaybeReview } | null | undefined;

/**
 * Sends a request to the core. Rejects with a `UserError`; while the window is locked, it waits instead. The review of
 * an entry that is dated before a stock count is requested again with the user's answer, whichever form it comes from.
 */
export function call<C extends G.Call>(request: C, flags?: CallFlags): Promise<ReplyOf<C>> {
  return send(request, flags).then(
    (reply) => {
      const review = reply as MaybeReview;
      const counts = review?.later_counts ?? review?.review?.later_counts;
      return counts ? repeatWithAnswer(request, counts) : reply;
    },
    (error: Partial<G.UserError> | null) => {
      // Its `field` is a path in the request. A form would look for an input of that name, and might show nothing.
      if (error?.code === "bad-call") throw { ...error, field: null };
      const counts = error?.values?.later_counts;
      if (!counts) throw error;
      return repeatWithAnswer(request, JSON.parse(counts));
    },
  );
}

/** For a query, which is asked again: it fails with `updating` where the core would keep it waiting for long. */
export const poll = <C extends G.Call>(request: C) => call(request, { wait: false });

/** Subscribes to core events and returns the unsubscribe function. */
export function listen(listener: (event: CoreEvent) => void): () => void {
  let stop: (() => void) | null = null;
  let cancelled = false;
  getTransport().then((d) => {
    if (!cancelled) stop = d.listen(listener);
  });
  return () => {
    cancelled = true;
    stop?.();
  };
}

/** How the window saves a file; undefined in a browser. */
export const fileSaver = async () => (await getTransport()).save;

export const showSavedFile = async (path: string, inFolder: boolean) => (await getTransport()).show?.(path, inFolder);

/** A browser cannot name a folder of the machine. */
export const canPickFolder = isTauri;

/** Asks for a folder in the system's dialog; null if it is cancelled. */
export const pickFolder = async (): Promise<string | null> => (await import("./tauri")).openFolderDialog();

export const closeWindow = async (): Promise<void> => (await import("./tauri")).requestClose();
