// The state of a form that has a page of its own and sends a typed call: its values, their draft and the errors.

import { useRef, useState } from "react";
import { asUserError } from "../../api/errors";
import type { UserError } from "../../api/generated";
import { revealUnpicked } from "../inputs/SearchSelect";
import { type StoredDraft, useDraft } from "./draft";
import type { FormValues } from "./spec";

export function useCallForm<Values extends FormValues>(
  kind: string,
  context: Omit<StoredDraft, "values">,
  draftId: string | null,
  initial: Values | (() => Values),
) {
  const [values, setValues] = useState(initial);
  const [dirty, setDirty] = useState(false);
  const [submitted, setSubmitted] = useState(false);
  const [busy, setBusy] = useState(false);
  const [refused, setRefused] = useState<UserError[]>([]);
  const draft = useDraft(kind, context, draftId, values, dirty);
  // A ref, because state updates too late to block the second click of a double click.
  const running = useRef(false);
  const change = (next: Values | ((values: Values) => Values)) => {
    setValues(next);
    setDirty(true);
    setRefused([]);
  };
  /** Saves the draft and runs `send`, which returns or throws the reasons for a refusal. */
  const run = async (send: () => Promise<UserError[]>) => {
    if (running.current) return;
    running.current = true;
    setSubmitted(true);
    setBusy(true);
    await draft.save();
    setRefused(await send().catch((problem) => [asUserError(problem)]));
    running.current = false;
    setBusy(false);
  };
  const submit = async (send: () => Promise<UserError[]>) => (revealUnpicked() ? undefined : run(send));
  /** The errors to show: missing values count only once the form was submitted. */
  const shown = (problems: UserError[]) => [...problems.filter((p) => submitted || p.code !== "required"), ...refused];
  return { values, setValues, change, draft, busy, refused, run, submit, shown };
}
