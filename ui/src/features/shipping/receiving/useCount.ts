// The state of a count. The core stores it; scans and changes reach it one after another, in the order they were made.

import { useQueryClient } from "@tanstack/react-query";
import { useRef, useState } from "react";
import type { CountChange, CountOf, CountSheet, ScanAnswer } from "../../../api/generated";
import { call } from "../../../api/host";
import { playScanSound } from "../../../components/scanSound";
import { navigate } from "../../../shared/navigation/route";
import type { ScanOutcome } from "./ScanField";

const OUTCOMES = { counted: "ok", moved: "ok", repeated: "double", foreign: "unknown" } as const;

export const outcomeOf = (answer: ScanAnswer): ScanOutcome =>
  answer.is_recalled ? "recalled" : OUTCOMES[answer.result];

export function useCount(of: CountOf, initial: CountSheet, sounds: boolean) {
  const client = useQueryClient();
  const field = useRef<HTMLInputElement>(null);
  const [sheet, setSheet] = useState(initial);
  const [latest, setLatest] = useState<ScanAnswer | null>(null);
  const [failure, setFailure] = useState<{ error: unknown; code?: string } | null>(null);
  const queue = useRef<Promise<unknown>>(Promise.resolve());
  const isClosed = useRef(false);
  /** Once the count is signed or discarded nothing more is sent, since that would start a new one. */
  const enqueue = (work: () => Promise<unknown>, onError = (error: unknown) => setFailure({ error })) => {
    queue.current = queue.current.then(() => (isClosed.current ? undefined : work())).catch(onError);
    return queue.current;
  };
  const scan = (code: string) =>
    enqueue(
      async () => {
        const answer = await call({ call: "count-scan", of, code });
        if (sounds) playScanSound(answer.is_recalled ? "unknown" : OUTCOMES[answer.result]);
        setSheet((before) => ({ ...before, progress: answer.progress }));
        setLatest(answer);
        setFailure(null);
      },
      (error) => {
        if (sounds) playScanSound("unknown");
        setFailure({ error, code });
      },
    );
  const change = (change: CountChange) => {
    if (change.change !== "form") field.current?.focus();
    return enqueue(async () => {
      const changed = await call({ call: "count-change", of, change });
      if (change.change === "form") return;
      setSheet(changed);
      setLatest(null);
      setFailure(null);
    });
  };
  /** Runs the call that ends the count, and opens the shipment. */
  const finish = (end: () => Promise<unknown>, onError?: (error: unknown) => void) =>
    enqueue(async () => {
      await end();
      isClosed.current = true;
      client.invalidateQueries();
      navigate(["subject", of.shipment]);
    }, onError);
  return { of, sheet, latest, failure, field, scan, change, finish };
}

export type Count = ReturnType<typeof useCount>;
