// Signs a review, and confirms it in a bar on the page that opens next.

import { Button } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import i18next from "i18next";
import { createContext, type ReactNode, useContext, useEffect, useMemo, useState } from "react";
import { useTranslation } from "react-i18next";
import type { Review, SignResult } from "../../api/generated";
import { call } from "../../api/host";
import { Link } from "../../components/Blocks";
import { dismissSavedFiles, onSaveNotice } from "../files/saving";
import { parseRoute, recordUrl } from "../navigation/route";
import { voidedPayload } from "../records/payload";
import { isRecall, reviewConcerns } from "./concernWarnings";
import { FIRST_PAGES } from "./exchangePages";

/** Milliseconds without input required after a signing key, so that a slow scanner cannot trigger it. */
export const SIGN_KEY_QUIET_MS = 200;
/** How long the confirmation stays visible, in milliseconds. */
const CONFIRMATION_MS = 8_000;

/** The open sanctions hits of a review. A form that signs in one step shows the review if there are any. */
export function sanctionsWarnings(review: Review) {
  const effects = review.records.flatMap((record) => record.consequences);
  const hits = effects.filter((effect) => effect.code === "consequence.sanctions-hit");
  // Several records of one review may name the same firm.
  return [...new Map(hits.map((hit) => [JSON.stringify(hit), hit])).values()];
}

/** The shipments whose goods a review takes although they have not been received. */
export function awaitedShipments(review: Review) {
  const effects = review.records.flatMap((record) => record.consequences);
  const awaited = effects.filter(({ code }) => code === "consequence.stock-under-way");
  return [...new Set(awaited.map(({ values }) => values.number))];
}

const RECALL_WARNING = /^consequence\.(lot-recalled-already|recall-covers|recall-may-cover)$/;

export const isRecallWarning = ({ code }: { code: string }) => RECALL_WARNING.test(code);

/** What a review says of lots that a recall covers or may cover, each once. */
export function recallWarnings(review: Review) {
  const effects = [...(review.correction ?? []), ...review.records.flatMap((record) => record.consequences)];
  const recalled = reviewConcerns(review).found.filter(isRecall);
  const further = effects.filter(
    ({ code, values }) =>
      code !== "consequence.recall-covers" || recalled.every(({ number }) => number !== values.number),
  );
  return [...new Map(further.filter(isRecallWarning).map((effect) => [JSON.stringify(effect), effect])).values()];
}

/** The warnings of containers that are replaced, under way with another shipment, or not ready to be delivered. */
export function containerWarnings(review: Review) {
  const effects = review.records.flatMap((record) => record.consequences);
  return effects.filter(({ code }) => /^consequence\.(container-|job-repeated|delivers-)/.test(code));
}

/** The warnings of a sale that may be entered twice, or with the wrong Incoterm. */
export function saleWarnings(review: Review) {
  const effects = review.records.flatMap((record) => record.consequences);
  return effects.filter(({ code }) => /^consequence\.sale-(repeated|starts-abroad)$/.test(code));
}

/** The warnings of documents that customs do not get with a declaration. */
export function enclosureWarnings(review: Review) {
  const effects = review.records.flatMap((record) => record.consequences);
  return effects.filter(({ code }) => code === "consequence.not-enclosed");
}

/** What a review says of doubtful lots that it takes, and of stock that it leaves out. */
export function lotWarnings(review: Review) {
  const effects = review.records.flatMap((record) => record.consequences);
  return effects.filter(({ code }) => /^consequence\.stock-(expired|suspected|recalled|cargo|items|origin)/.test(code));
}

/** What a review says of goods that it takes although they have left with their lot unknown. */
export function unknownLotWarnings(review: Review) {
  const effects = review.records.flatMap((record) => record.consequences);
  return effects.filter(({ code }) => code === "consequence.stock-lot-unknown");
}

/** Whether an effect compares a supplier's invoice with order and receipt. */
export const isInvoiceDifference = ({ code }: { code: string }) => code.startsWith("consequence.match-");

const isAboutStock = ({ code }: { code: string }) => code.startsWith("consequence.stock-");

const WARNING_WORD = /^(Warning:|Achtung:|警告：|请?注意：)/;

/** The message decides, so that a new warning needs no entry in a list. */
export const isWordedAsWarning = ({ code }: { code: string }) =>
  WARNING_WORD.test(i18next.t(code.replace("consequence.", "consequences.")));

/** Whether a review says something that must be seen even where a form signs in one step. */
export function hasWarnings(review: Review): boolean {
  const effects = review.records.flatMap((record) => record.consequences);
  if ([...(review.correction ?? []), ...effects].some(isWordedAsWarning)) return true;
  if (reviewConcerns(review).found.length > 0 || saleWarnings(review).length > 0) return true;
  if (unknownLotWarnings(review).length > 0 || effects.some(isInvoiceDifference)) return true;
  if (review.records.some((record) => voidedPayload(record.payload))) return true;
  if (recallWarnings(review).length > 0 || enclosureWarnings(review).length > 0) return true;
  if (lotWarnings(review).length > 0 || review.correction?.some(isAboutStock)) return true;
  if (awaitedShipments(review).length > 0 || containerWarnings(review).length > 0) return true;
  return sanctionsWarnings(review).length > 0 || effects.some(({ code }) => code === "consequence.vat-doubtful");
}

interface SignRequest {
  review: string;
  draft: string | null;
  kind: string;
  count: number;
  /** The rejected record that this one resubmits. */
  resubmits?: string | null;
  /** Set if the user was shown the review's sanctions hits. */
  despiteSanctions?: true;
}

interface Confirmation {
  /** The kind of record, or a text for several records. */
  about: { kind: string } | { text: string };
  signed: SignResult;
}

interface SigningControls {
  /** Rejects on failure, so that the form can stay open. */
  sign(plan: SignRequest): Promise<void>;
  /** Confirms records that another call has signed. */
  announce(text: string, signed: SignResult): void;
  confirmation: Confirmation | null;
  dismiss(): void;
}

const draftListeners = new Set<(draft: string) => void>();

/** Reports each draft that is signed, until the returned function is called. */
export function onDraftSigned(listener: (draft: string) => void): () => void {
  draftListeners.add(listener);
  return () => {
    draftListeners.delete(listener);
  };
}

const SigningContext = createContext<SigningControls | null>(null);

const currentPage = () => parseRoute(window.location.hash).parts.join("/");

/** Calls the listener when the user opens another page. The page that signing opens by itself does not count. */
function onUserLeaves(listener: () => void): () => void {
  let page: string | undefined;
  const notePage = () => {
    page ??= currentPage();
  };
  const check = () => page !== undefined && page !== currentPage() && listener();
  const inputs = ["pointerdown", "keydown"];
  for (const type of inputs) window.addEventListener(type, notePage, true);
  window.addEventListener("hashchange", check);
  return () => {
    for (const type of inputs) window.removeEventListener(type, notePage, true);
    window.removeEventListener("hashchange", check);
  };
}

export function SigningProvider(props: { children: ReactNode }) {
  const client = useQueryClient();
  const [confirmation, setConfirmation] = useState<Confirmation | null>(null);
  useEffect(() => {
    if (!confirmation) return;
    const dismiss = () => setConfirmation(null);
    const timer = setTimeout(dismiss, CONFIRMATION_MS);
    const stops = [onUserLeaves(dismiss), onSaveNotice(dismiss)];
    return () => {
      clearTimeout(timer);
      for (const stop of stops) stop();
    };
  }, [confirmation]);
  const signing = useMemo<SigningControls>(
    () => ({
      confirmation,
      async sign(plan) {
        setConfirmation(null);
        const signed = await call({
          call: "sign",
          review: plan.review,
          draft: plan.draft,
          despite_sanctions: plan.despiteSanctions,
        });
        if (plan.draft) for (const listener of draftListeners) listener(plan.draft);
        // Signing succeeded, so ignore a failure here: the user can dismiss the rejected record by hand.
        if (plan.resubmits)
          await call({ call: "aside-done", pages: FIRST_PAGES, id: plan.resubmits }).catch(() => undefined);
        dismissSavedFiles();
        setConfirmation({ about: { kind: plan.kind }, signed });
        // The page that opens next must not show what was just changed.
        client.removeQueries({ predicate: (query) => query.getObserversCount() === 0 });
        client.invalidateQueries();
      },
      announce(text, signed) {
        dismissSavedFiles();
        setConfirmation({ about: { text }, signed });
      },
      dismiss: () => setConfirmation(null),
    }),
    [confirmation, client],
  );
  return <SigningContext.Provider value={signing}>{props.children}</SigningContext.Provider>;
}

export const useHasJustSigned = (): boolean => Boolean(useContext(SigningContext)?.confirmation);

export function useSigning(): SigningControls {
  const signing = useContext(SigningContext);
  if (!signing) throw new Error("no signing around this part of the screen");
  return signing;
}

/** The bar that confirms what was signed last. */
export function SigningStrip() {
  const { t } = useTranslation();
  const { confirmation, dismiss } = useSigning();
  if (!confirmation) return null;
  const { about, signed } = confirmation;
  const what = "kind" in about ? t(`kinds.${about.kind}`, about.kind) : about.text;
  const [record, status = "signed"] = signed.records[0] ?? [];
  return (
    <div className="sr-strip sr-strip-signed" role="status" data-testid="signing-signed">
      <span>{t("signing.signed", { what, state: t(`states.${status}`) })}</span>
      {record && "kind" in about && (
        <Link href={recordUrl(record)} data-testid="signed-record">
          {t("signing.see")}
        </Link>
      )}
      <Button size="xs" variant="subtle" onClick={dismiss}>
        {t("common.close")}
      </Button>
    </div>
  );
}
