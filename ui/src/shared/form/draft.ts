// Autosaves a form's input as a draft.

import { useDebouncedValue } from "@mantine/hooks";
import { useQueryClient } from "@tanstack/react-query";
import { useCallback, useEffect, useRef, useState } from "react";
import { asUserError } from "../../api/errors";
import type { AttachedFile, Correcting, JsonValue, UserError } from "../../api/generated";
import { call } from "../../api/host";
import { useReplaced } from "../correction/context";
import { parseRoute, replaceRoute } from "../navigation/route";
import type { Body } from "../records/payload";
import { sortedJson } from "../records/versions";
import { onDraftSigned } from "../signing/signing";
import type { FormValues } from "./spec";

/** A stored draft: the subject the form was opened from, its attachments and its values. */
export interface StoredDraft extends PrefillContext {
  about: string | null;
  attached?: AttachedFile[];
  /** The record that the input replaces. */
  corrects?: Correcting;
  values: FormValues;
}

/** The context of a prefilled form, stored in the draft with the input. */
export interface PrefillContext {
  /** Members that no field shows. */
  fixed?: Body;
  /** Private fields of the record that no field shows. */
  hidden?: Body;
  /** The rejected record that this one resubmits. */
  again?: string;
  /** The URL to return to after signing. */
  back?: string;
}

export function draftMetadata(
  about: string | null,
  origin: PrefillContext,
  files: AttachedFile[],
): Omit<StoredDraft, "values"> {
  const { fixed, hidden, again, back } = origin;
  const attached = files.length > 0 && { attached: files };
  return {
    about,
    ...(fixed && { fixed }),
    ...(hidden && { hidden }),
    ...(again && { again }),
    ...(back && { back }),
    ...attached,
  };
}

/**
 * The values of a form that replaces stored data: the `current` ones, with only those of a saved draft that the user had
 * changed. Otherwise an old draft would undo all edits made since.
 */
export function resumeDraft<Values extends FormValues>(saved: Values | undefined, current: Values): Values {
  const { opened = {}, ...typed } = (saved ?? {}) as { opened?: FormValues } & FormValues;
  const names = Object.keys({ ...opened, ...typed });
  const changed = names.filter((name) => sortedJson(typed[name]) !== sortedJson(opened[name]));
  return { ...current, ...Object.fromEntries(changed.map((name) => [name, typed[name]])), opened: current };
}

/** Writes the draft id to the URL after the first save, so that a reload restores the draft. */
function writeDraftIdToUrl(kind: string, draft: string) {
  const { parts, query } = parseRoute(window.location.hash);
  if (parts[0] !== "form" || parts[1] !== kind || query.get("draft") === draft) return;
  replaceRoute(parts, { ...Object.fromEntries(query), draft });
}

/** Saves half a second after the last keystroke, and at once when the page is left. */
export function useDraft(
  kind: string,
  metadata: Omit<StoredDraft, "values">,
  initialId: string | null,
  values: FormValues,
  dirty: boolean,
) {
  const id = useRef<string | null>(initialId);
  const [saved, setSaved] = useState<string | null>(null);
  const [failed, setFailed] = useState<UserError | null>(null);
  const client = useQueryClient();
  const corrects = useReplaced()?.corrects;
  const latest = useRef({ values, dirty, rest: metadata });
  latest.current = { values, dirty, rest: { ...metadata, ...(corrects && { corrects }) } };
  const mounted = useRef(true);
  const openedAt = useRef(window.location.hash);
  const saveQueue = useRef<Promise<void>>(Promise.resolve());
  const closed = useRef(false);
  const savedInput = useRef<string | null>(null);
  const save = useCallback(() => {
    const input = JSON.stringify([latest.current.rest, latest.current.values]);
    if (closed.current || !latest.current.dirty || input === savedInput.current) return saveQueue.current;
    savedInput.current = input;
    // Saves run in sequence, because the first reply gives the id that the next one needs.
    saveQueue.current = saveQueue.current.then(async () => {
      try {
        const form = { ...latest.current.rest, values: latest.current.values } as JsonValue;
        const draft = await call({ call: "save-draft", id: id.current, form, kind });
        // An error has replaced the form before its first save, and trying again must find the draft.
        const isInterrupted = id.current === null && !closed.current && window.location.hash === openedAt.current;
        id.current = draft.id;
        if (mounted.current || isInterrupted) writeDraftIdToUrl(kind, draft.id);
        setSaved(draft.changed);
        setFailed(null);
        client.invalidateQueries({ queryKey: ["drafts"] });
        client.invalidateQueries({ queryKey: ["session"] });
      } catch (problem) {
        savedInput.current = null;
        setFailed(asUserError(problem));
      }
    });
    return saveQueue.current;
  }, [kind, client]);
  const [debounced] = useDebouncedValue(values, 500);
  useEffect(() => {
    if (debounced) save();
  }, [debounced, save]);
  useEffect(() => {
    mounted.current = true;
    // Values such as the proposed number still change after signing, and saving them would bring the draft back.
    const stopListening = onDraftSigned((signed) => {
      if (signed === id.current) closed.current = true;
    });
    return () => {
      stopListening();
      mounted.current = false;
      save();
    };
  }, [save]);
  /** Runs `remove` to delete the draft. Unless it fails, autosave stops, since saving would recreate the draft. */
  const close = async (remove: (id: string | null) => Promise<unknown>) => {
    closed.current = true;
    await saveQueue.current;
    await remove(id.current).catch((problem) => {
      closed.current = false;
      throw problem;
    });
  };
  return { id, saved, failed, save, close };
}

export type Draft = ReturnType<typeof useDraft>;
