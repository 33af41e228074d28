// Hides the window of a protected folder while it is locked. The pages stay mounted, so that no form loses its input.

import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useEffect, useLayoutEffect, useState } from "react";
import { createPortal } from "react-dom";
import type { Session } from "../api/generated";
import { call, resumeCalls } from "../api/host";
import { LockScreen } from "./LockScreen";
import "./lock.css";

const CONCEALED_CLASS = "sr-concealed";
const REPORT_INTERVAL_MS = 5_000;
const INPUT_EVENTS = ["keydown", "pointermove", "click", "input", "wheel"];

// Added before all other listeners: a shortcut or Escape would act on the hidden page.
window.addEventListener(
  "keydown",
  (event) => document.body.classList.contains(CONCEALED_CLASS) && event.stopImmediatePropagation(),
  true,
);

/** Tells the core whether somebody is at work. The core decides when to lock. */
function useActivityReports(concealed: boolean | undefined): void {
  const client = useQueryClient();
  useEffect(() => {
    if (concealed === undefined) return;
    let input = false;
    const note = () => {
      input = true;
    };
    const report = async () => {
      const reply = call({ call: "window-activity", input });
      input = false;
      const isLocked = await reply.catch(() => concealed);
      if (!isLocked) resumeCalls();
      if (isLocked !== concealed) client.invalidateQueries({ queryKey: ["session"] });
    };
    report();
    const timer = setInterval(report, REPORT_INTERVAL_MS);
    for (const name of INPUT_EVENTS) window.addEventListener(name, note, { capture: true, passive: true });
    return () => {
      clearInterval(timer);
      for (const name of INPUT_EVENTS) window.removeEventListener(name, note, true);
    };
  }, [client, concealed]);
}

/** Takes an element out of the document, where saving or inspecting the page would show it. Returns the way back. */
function detach(element: Element): () => void {
  const scrolled = [element, ...element.querySelectorAll("*")]
    .map((part) => ({ part, top: part.scrollTop, left: part.scrollLeft }))
    .filter(({ top, left }) => top || left);
  const placeholder = document.createElement("div");
  // The lock screen needs the theme.
  placeholder.append(...[...element.querySelectorAll("style")].map((style) => style.cloneNode(true)));
  element.replaceWith(placeholder);
  return () => {
    placeholder.replaceWith(element);
    for (const { part, top, left } of scrolled) part.scrollTo({ top, left });
  };
}

interface LockGateProps {
  session: Session;
  onLanguage(language: string): void;
  children(session: Session): ReactNode;
}

/** Shows the lock screen in place of everything else in the document, including dialogs. */
function Cover({ onLanguage }: Pick<LockGateProps, "onLanguage">) {
  const [focused] = useState(document.activeElement);
  useLayoutEffect(() => {
    const restorers = [...document.querySelectorAll("body > :not(.sr-lock)")].map(detach);
    document.body.classList.add(CONCEALED_CLASS);
    return () => {
      document.body.classList.remove(CONCEALED_CLASS);
      for (const restore of restorers) restore();
      if (focused instanceof HTMLElement) focused.focus();
    };
  }, [focused]);
  return createPortal(<LockScreen onLanguage={onLanguage} />, document.body);
}

/** Renders its children with the last session that was not concealed, if there was one. */
export function LockGate({ session, onLanguage, children }: LockGateProps) {
  const concealed = session.protection?.concealed;
  const [last, setLast] = useState<Session | null>(null);
  if (concealed === false && last !== session) setLast(session);
  useActivityReports(concealed);
  const shown = concealed ? last : session;
  return (
    <>
      {shown && children(shown)}
      {concealed && <Cover onLanguage={onLanguage} />}
    </>
  );
}
