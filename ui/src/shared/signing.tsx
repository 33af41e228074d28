// Delays signing by ten seconds so that it can be undone, which leaves the draft. Routine records are signed at once.

import { Button } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { createContext, type ReactNode, useCallback, useContext, useEffect, useMemo, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import { asUserError, errorMessage } from "../api/errors";
import type { SignResult, UserError } from "../api/generated";
import { call } from "../api/host";
import { Link, SecondaryButton } from "../components/Blocks";
import { useShortcuts } from "../components/shortcuts";
import { navigate, recordUrl } from "./route";

/** Milliseconds without input required after a signing key, so that a slow scanner cannot trigger it. */
export const SIGN_KEY_QUIET_MS = 200;
const UNDO_SECONDS = 10;
/** How long the confirmation stays visible, in milliseconds. */
const CONFIRMATION_MS = 8_000;

export interface SignRequest {
  review: string;
  draft: string | null;
  kind: string;
  count: number;
  /** The rejected record that this one resubmits. */
  resubmits?: string | null;
}

/** Session storage key of a pending signature, so that after a reload the page can report that it was not signed. */
const PENDING_STORAGE_KEY = "sealroad-unsigned";

type PendingSignature = Pick<SignRequest, "kind" | "draft">;

function storePending(plan: PendingSignature | null) {
  if (plan) sessionStorage.setItem(PENDING_STORAGE_KEY, JSON.stringify({ kind: plan.kind, draft: plan.draft }));
  else sessionStorage.removeItem(PENDING_STORAGE_KEY);
}

/** Takes the signature that was pending when the page was reloaded. */
function takePending(): PendingSignature | null {
  const text = sessionStorage.getItem(PENDING_STORAGE_KEY);
  storePending(null);
  return text ? (JSON.parse(text) as PendingSignature) : null;
}

type SigningState =
  | { phase: "unsigned"; plan: PendingSignature }
  | { phase: "waiting"; plan: SignRequest; secondsLeft: number }
  | { phase: "signing"; plan: SignRequest }
  | { phase: "signed"; plan: SignRequest; signed: SignResult }
  | { phase: "failed"; plan: SignRequest; error: UserError };

interface SigningControls {
  schedule(plan: SignRequest): void;
  /** Signs without the delay. Rejects on failure, so that the form can stay open. */
  sign(plan: SignRequest): Promise<void>;
  state: SigningState | null;
  signNow(): void;
  undo(): void;
  dismiss(): void;
}

const SigningContext = createContext<SigningControls | null>(null);

async function submit(plan: SignRequest): Promise<SignResult> {
  const signed = await call({ call: "sign", review: plan.review, draft: plan.draft });
  // Signing succeeded, so ignore a failure here: the user can dismiss the rejected record by hand.
  if (plan.resubmits) await call({ call: "aside-done", id: plan.resubmits }).catch(() => undefined);
  return signed;
}

/**
 * The signing bar's state. It starts with any signature that a reload interrupted, and clears a confirmation after a
 * while.
 */
function useSigningState() {
  const [state, setState] = useState<SigningState | null>(null);
  useEffect(() => {
    const plan = takePending();
    if (!plan) return;
    setState({ phase: "unsigned", plan });
    if (plan.draft) navigate(["draft", plan.draft]);
  }, []);
  useEffect(() => {
    if (state?.phase !== "signed") return;
    const timer = setTimeout(() => setState(null), CONFIRMATION_MS);
    return () => clearTimeout(timer);
  }, [state]);
  return [state, setState] as const;
}

export function SigningProvider(props: { children: ReactNode }) {
  const client = useQueryClient();
  const [state, setState] = useSigningState();
  const current = useRef<SigningState | null>(null);
  current.current = state;

  const send = useCallback(
    async (plan: SignRequest) => {
      storePending(null);
      setState({ phase: "signing", plan });
      try {
        setState({ phase: "signed", plan, signed: await submit(plan) });
      } catch (problem) {
        setState({ phase: "failed", plan, error: asUserError(problem) });
      }
      client.invalidateQueries();
    },
    [client, setState],
  );
  useEffect(() => {
    if (state?.phase !== "waiting") return;
    const timer = setTimeout(
      () => (state.secondsLeft > 1 ? setState({ ...state, secondsLeft: state.secondsLeft - 1 }) : send(state.plan)),
      1000,
    );
    return () => clearTimeout(timer);
  }, [state, send, setState]);

  const signing = useMemo<SigningControls>(
    () => ({
      state,
      schedule(plan) {
        // A second request within the delay signs the first one immediately.
        const previous = current.current;
        if (previous?.phase === "waiting") send(previous.plan);
        storePending(plan);
        setState({ phase: "waiting", plan, secondsLeft: UNDO_SECONDS });
      },
      async sign(plan) {
        // A record still in its delay keeps the bar, so that it can still be undone.
        const signed = await submit(plan);
        setState((shown) => (shown?.phase === "waiting" ? shown : { phase: "signed", plan, signed }));
        client.invalidateQueries();
      },
      signNow() {
        if (state?.phase === "waiting") send(state.plan);
      },
      undo() {
        if (state?.phase !== "waiting") return;
        storePending(null);
        setState(null);
        if (state.plan.draft) navigate(["draft", state.plan.draft]);
      },
      dismiss: () => setState(null),
    }),
    [state, send, client, setState],
  );
  return <SigningContext.Provider value={signing}>{props.children}</SigningContext.Provider>;
}

export function useSigning(): SigningControls {
  const signing = useContext(SigningContext);
  if (!signing) throw new Error("no signing around this part of the screen");
  return signing;
}

/** The bar that shows the record about to be signed, with an undo button. */
export function SigningStrip() {
  const { t } = useTranslation();
  const { state, signNow, undo, dismiss } = useSigning();
  useShortcuts({ n: signNow, u: undo }, state?.phase === "waiting", SIGN_KEY_QUIET_MS);
  if (!state) return null;
  const kindLabel = t(`kinds.${state.plan.kind}`, state.plan.kind);
  return (
    <div className={`sr-strip sr-strip-${state.phase}`} role="status" data-testid={`signing-${state.phase}`}>
      {state.phase === "waiting" && (
        <>
          <span>{t("signing.waiting", { what: kindLabel, count: state.secondsLeft })}</span>
          <SecondaryButton size="xs" onClick={undo} rightSection={<kbd>U</kbd>} data-testid="undo">
            {t("signing.undo")}
          </SecondaryButton>
          <Button size="xs" onClick={signNow} rightSection={<kbd>N</kbd>} data-testid="sign-now">
            {t("signing.now")}
          </Button>
        </>
      )}
      {state.phase === "unsigned" && (
        <>
          <span>{t("signing.unsigned", { what: kindLabel })}</span>
          <Button size="xs" variant="subtle" onClick={dismiss}>
            {t("common.close")}
          </Button>
        </>
      )}
      {state.phase === "signing" && <span>{t("signing.signing", { what: kindLabel })}</span>}
      {state.phase === "signed" && (
        <>
          <span>
            {t("signing.signed", { what: kindLabel, state: t(`states.${state.signed.records[0]?.[1] ?? "signed"}`) })}
          </span>
          {state.signed.records[0] && (
            <Link href={recordUrl(state.signed.records[0][0])} data-testid="signed-record">
              {t("signing.see")}
            </Link>
          )}
          <Button size="xs" variant="subtle" onClick={dismiss}>
            {t("common.close")}
          </Button>
        </>
      )}
      {state.phase === "failed" && (
        <>
          <span>{errorMessage(t, state.error)}</span>
          {state.plan.draft && (
            <SecondaryButton size="xs" onClick={() => state.plan.draft && navigate(["draft", state.plan.draft])}>
              {t("signing.back")}
            </SecondaryButton>
          )}
          <Button size="xs" variant="subtle" onClick={dismiss}>
            {t("common.close")}
          </Button>
        </>
      )}
    </div>
  );
}
