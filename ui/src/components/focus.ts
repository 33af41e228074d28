// Focus management for keyboard and screen reader users when content appears or disappears.

import { type RefObject, useEffect, useRef, useState } from "react";
import { isTyping } from "./shortcuts";

/** Focus is moved only after something has had it; a newly opened window starts at its top. */
let hasHadFocus = false;
const markFocused = () => {
  hasHadFocus = true;
};
globalThis.addEventListener?.("focusin", markFocused, { once: true });

/** Whether no specific element has focus, as after the focused one was removed or a page was opened. */
export function isFocusFree(): boolean {
  const at = document.activeElement;
  return at === null || at === document.body || at.id === "page";
}

/** Moves focus to the page container, from where the page's content takes it over. */
export function focusPage(): void {
  const page = document.getElementById("page");
  if (hasHadFocus && !page?.contains(document.activeElement)) page?.focus({ preventScroll: true });
}

/** Focuses a page's heading on mount. A heading in a side panel does not take focus from the list. */
export function useHeadingFocus(): RefObject<HTMLHeadingElement | null> {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const { current } = heading;
    if (hasHadFocus && isFocusFree() && !current?.closest("aside")) current?.focus({ preventScroll: true });
  }, []);
  return heading;
}

const FIELD_SELECTOR = 'input:not([type="file"]):not([type="hidden"]):enabled, textarea:enabled';

const firstField = (box: Element | null | undefined) =>
  [...(box?.querySelectorAll<HTMLElement>(FIELD_SELECTOR) ?? [])].find((field) => !field.closest("[hidden]"));

/**
 * On each step of a multi-step view, focuses its first field or else its heading, unless the user is typing elsewhere.
 * Pass null when the step manages focus itself.
 */
export function useStepFocus(step: string | null): RefObject<HTMLDivElement | null> {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (step === null || isTyping(document.activeElement)) return;
    const field = firstField(box.current);
    const heading = hasHadFocus ? box.current?.querySelector("h1") : null;
    (field ?? heading)?.focus({ preventScroll: true });
  }, [step]);
  return box;
}

/** Focuses the first invalid field after the next render, or else shows the error of the whole form. */
export function focusFirstInvalid(box: HTMLElement | null): void {
  requestAnimationFrame(() => {
    const field = box?.querySelector<HTMLElement>('[aria-invalid="true"]');
    field?.focus({ preventScroll: true });
    const shown = field ?? box?.querySelector(".sr-banner.sr-tone-refused");
    // At the edge, where focusing alone leaves it, the bars above and below would hide it or its message.
    shown?.scrollIntoView({ block: "center", inline: "nearest" });
  });
}

/** For a list with an add button: focuses a newly added entry, or the button after the focused entry is removed. */
export function useListEntryFocus(count: number): RefObject<HTMLFieldSetElement | null> {
  const list = useRef<HTMLFieldSetElement>(null);
  const before = useRef(count);
  useEffect(() => {
    const add = list.current?.querySelector<HTMLElement>(":scope > button");
    const newest = [...(list.current?.querySelectorAll(":scope > .sr-list-entry") ?? [])].at(-1);
    if (count > before.current && document.activeElement === add) firstField(newest)?.focus();
    if (count < before.current && isFocusFree()) add?.focus();
    before.current = count;
  }, [count]);
  return list;
}

/** Mantine returns the focus when a dialog closes, but not when it is removed while open. */
export function useFocusReturnOnUnmount(isOpen: boolean): void {
  const [opener] = useState(isOpen ? document.activeElement : null);
  useEffect(
    () => () => {
      if (opener instanceof HTMLElement && document.activeElement === document.body)
        opener.focus({ preventScroll: true });
    },
    [opener],
  );
}
