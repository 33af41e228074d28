// In-memory store for the current import, so that it survives navigation to other pages.

import { useCallback, useSyncExternalStore } from "react";
import type {
  CorrectedCell,
  ImportOptions,
  ImportPreview,
  ImportProgress,
  UserError,
  Worksheet,
} from "../../api/generated";
import { useSession } from "../session/session";

export interface ImportState {
  /** The importing party, so that switching to another party does not show its file. */
  party: string | null;
  file: { name: string; content: string } | null;
  /** The import type the user chose; null detects it from the content. */
  as: string | null;
  /** Parsing options the user chose; the rest are detected. */
  choices: ImportOptions;
  /** The workbook's sheets. They remain selectable when one of them cannot be read. */
  sheets: Worksheet[];
  /** The preview of the file; null until it has been read. */
  preview: ImportPreview | null;
  /** The error from reading the file. */
  failed: UserError | null;
  corrections: CorrectedCell[];
  /** `expected` is the number of rows that the user confirmed. */
  started: { import: string; first: ImportProgress; expected: number } | null;
  /** The import has ended. */
  ended: boolean;
  /** The outcome of an import that went as previewed, for the status line. */
  finished: { accepted: number; refused: number } | null;
}

const INITIAL_STATE: ImportState = {
  party: null,
  file: null,
  as: null,
  choices: {},
  sheets: [],
  preview: null,
  failed: null,
  corrections: [],
  started: null,
  ended: false,
  finished: null,
};

let storedState = INITIAL_STATE;
const listeners = new Set<() => void>();

function setStoredState(next: ImportState): void {
  storedState = next;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Clears the import's state. Signing that is in progress continues. */
export function clearImport(): void {
  setStoredState(INITIAL_STATE);
}

/** Whether the preview leaves nothing to sign, answer or correct. */
function isSettled({ report, values, questions = [] }: ImportPreview): boolean {
  const { status, goods, refused, accepted } = report;
  const rows = values ? values.new + values.changed + values.conflicts : accepted;
  const open = status ? status.new + status.conflicts + status.unmatched : rows;
  return open === 0 && !goods && refused.length === 0 && questions.every((question) => question.chosen);
}

/** Clears an import whose result the user has seen, so that the page opens ready for the next file. */
export function clearEndedImport(): void {
  const { ended, started, preview, corrections } = storedState;
  if (ended || (!started && corrections.length === 0 && preview && isSettled(preview))) setStoredState(INITIAL_STATE);
}

/** The current party's import state and a function to update it. */
export function useImportState(): [ImportState, (change: Partial<ImportState>) => void] {
  const { party } = useSession();
  const current = useSyncExternalStore(subscribe, () => storedState);
  const change = useCallback(
    (next: Partial<ImportState>) => setStoredState({ ...storedState, party, ...next }),
    [party],
  );
  return [current.party === party ? current : INITIAL_STATE, change];
}
