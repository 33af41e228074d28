// Saves the files that the core has made, and tells the user where each is or why it was not saved. No page says so
// itself, since a page knows only that the file was made.

import { Button } from "@mantine/core";
import { useEffect, useId, useState, useSyncExternalStore } from "react";
import { useTranslation } from "react-i18next";
import { asUserError, errorMessage } from "../../api/errors";
import type { UserError } from "../../api/generated";
import { fileSaver, type SavedFile, showSavedFile } from "../../api/host";
import { SecondaryButton } from "../../components/Blocks";
import { fromBase64 } from "../../components/FileDrop";

interface MadeFile {
  name: string;
  /** In base64. */
  content: string;
}

/** If it is neither saved nor failed, a browser has taken the file. It does not tell what became of it. */
interface Outcome {
  file: MadeFile;
  saved?: SavedFile;
  error?: UserError;
  /** The notices that were on the screen then. The innermost one that is left shows the outcome. */
  notices: string[];
}

/** WebKit drops a download that has not begun when the next is requested. */
const DOWNLOAD_PAUSE_MS = 500;

let state: { outcomes: Outcome[]; notices: string[] } = { outcomes: [], notices: [] };
/** Outlasts the notices, which the user may close. */
const savedFiles = new WeakSet<MadeFile>();
const listeners = new Set<() => void>();

function update(change: Partial<typeof state>): void {
  state = { ...state, ...change };
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

const dismiss = (isDone: (outcome: Outcome) => boolean) =>
  update({ outcomes: state.outcomes.filter((outcome) => !isDone(outcome)) });

/** Failures stay until the user deals with them. */
export const dismissSavedFiles = () => dismiss(({ error }) => !error);

/** Calls the listener whenever a file gets its notice, until the returned function is called. */
export function onSaveNotice(listener: () => void): () => void {
  let known = state.outcomes;
  return subscribe(() => {
    const hasNew = state.outcomes.some((outcome) => !known.includes(outcome));
    known = state.outcomes;
    if (hasNew) listener();
  });
}

function download({ name, content }: MadeFile): void {
  const address = URL.createObjectURL(new Blob([fromBase64(content)]));
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
  URL.revokeObjectURL(address);
}

async function attempt(file: MadeFile): Promise<Outcome> {
  const outcome: Outcome = { file, notices: state.notices };
  try {
    const save = await fileSaver();
    if (save) outcome.saved = await save(file.name, file.content);
    else download(file);
    savedFiles.add(file);
  } catch (problem) {
    outcome.error = asUserError(problem);
  }
  update({ outcomes: [...state.outcomes, outcome] });
  return outcome;
}

async function saveInTurn([file, ...rest]: MadeFile[]): Promise<void> {
  if (!file) return;
  const { saved, error } = await attempt(file);
  if (!saved && !error && rest.length > 0) await new Promise((resume) => setTimeout(resume, DOWNLOAD_PAUSE_MS));
  return saveInTurn(rest);
}

/** Calls `onSaved` if all are saved at the first attempt, even after the page has closed. */
export function saveFiles(files: MadeFile[], onSaved?: () => void): void {
  dismiss(({ error, file }) => !error || files.some(({ content }) => content === file.content));
  saveInTurn(files).then(() => {
    if (files.every((file) => savedFiles.has(file))) onSaved?.();
  });
}

export const saveFile = (name: string, content: string): void => saveFiles([{ name, content }]);

/** Whether this very object, given to `saveFiles`, has been saved or passed to the browser. */
export function useIsSaved(file: MadeFile | null | undefined): boolean {
  return useSyncExternalStore(subscribe, () => Boolean(file && savedFiles.has(file)));
}

function ShowButtons({ saved }: { saved: SavedFile }) {
  const { t } = useTranslation();
  const [error, setError] = useState<UserError | null>(null);
  const show = (inFolder: boolean) => {
    setError(null);
    showSavedFile(saved.path, inFolder).catch((problem) => setError(asUserError(problem)));
  };
  return (
    <>
      {saved.can_open && (
        <SecondaryButton size="compact-xs" ml={8} onClick={() => show(false)} data-testid="open-saved">
          {t("common.open")}
        </SecondaryButton>
      )}
      <SecondaryButton size="compact-xs" mx={8} onClick={() => show(true)} data-testid="reveal-saved">
        {t("common.show-in-folder")}
      </SecondaryButton>
      {error && <strong role="alert">{errorMessage(t, error)}</strong>}
    </>
  );
}

function OutcomeLine({ outcome }: { outcome: Outcome }) {
  const { t } = useTranslation();
  const { file, saved, error } = outcome;
  const again = () => {
    dismiss((other) => other === outcome);
    attempt(file);
  };
  const text = saved ? t("common.saved-as", { name: saved.path }) : t("common.passed-to-browser", { name: file.name });
  return (
    <p role={error ? "alert" : "status"} data-testid={error ? "not-saved" : "exported"}>
      {error ? t("common.not-saved", { name: file.name, reason: errorMessage(t, error) }) : text}{" "}
      {saved && <ShowButtons key={saved.path} saved={saved} />}
      {!saved && (
        <SecondaryButton size="compact-xs" onClick={again}>
          {t(error ? "common.again" : "common.download-again")}
        </SecondaryButton>
      )}
    </p>
  );
}

/** The frame has one, and so has each dialog, because a dialog covers the frame and holds the focus. */
export function SaveNotice() {
  const { t } = useTranslation();
  const id = useId();
  const { outcomes, notices } = useSyncExternalStore(subscribe, () => state);
  useEffect(() => {
    update({ notices: [...state.notices, id] });
    return () => update({ notices: state.notices.filter((other) => other !== id) });
  }, [id]);
  const shown = outcomes.filter((outcome) => outcome.notices.filter((other) => notices.includes(other)).at(-1) === id);
  if (shown.length === 0) return null;
  return (
    <div className="sr-strip sr-saves" data-failed={shown.some(({ error }) => error) || undefined}>
      <div>
        {shown.map((outcome, at) => (
          <OutcomeLine key={at} outcome={outcome} />
        ))}
      </div>
      <Button size="xs" variant="subtle" onClick={() => dismiss((outcome) => shown.includes(outcome))}>
        {t("common.close")}
      </Button>
    </div>
  );
}
