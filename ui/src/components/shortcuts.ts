// Screen-wide keyboard shortcuts, suppressed while the user is typing or a scanner is sending input.

import { useEffect, useRef } from "react";
import { isCharacter, MAX_SCAN_GAP_MS, runUnlessScan, watchKeys } from "./scannerInput";

type ShortcutMap = Record<string, (event: KeyboardEvent) => void>;

export function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false;
  if (target.isContentEditable) return true;
  if (target instanceof HTMLInputElement)
    return !["checkbox", "radio", "button", "submit", "file"].includes(target.type);
  return target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement;
}

/** Navigation keys. */
const NAVIGATION_KEYS = /^(Arrow|Page|Home$|End$)/;

/**
 * Whether the focused element handles this key itself: menus and dialogs take all keys, buttons take Enter, and inputs
 * and side panels take navigation keys.
 */
function isHandledByTarget({ target, key }: KeyboardEvent, withModifier: boolean): boolean {
  if (!withModifier && isTyping(target)) return true;
  const enters = key === "Enter";
  const moves = NAVIGATION_KEYS.test(key);
  const selectors = [
    ...(enters && !withModifier ? ["a", "button", "summary", '[role="button"]'] : []),
    ...(moves ? ["aside"] : []),
    ...(withModifier ? [] : ['[role="dialog"]', '[role="menu"]', ...(enters || moves ? ["input"] : [])]),
  ];
  return selectors.length > 0 && target instanceof Element && target.closest(selectors.join()) !== null;
}

/**
 * Binds actions to keys (`j`, `Enter`, `ctrl+k`, `?`). Ctrl shortcuts also work while typing. A single character fires
 * after `wait` milliseconds, and only if it is not scanner input.
 */
export function useShortcuts(keys: ShortcutMap, active = true, wait = MAX_SCAN_GAP_MS): void {
  const latest = useRef(keys);
  latest.current = keys;
  useEffect(() => {
    if (!active) return;
    let mounted = true;
    const unwatch = watchKeys();
    let closesDialog = false;
    const press = (event: KeyboardEvent, early: boolean) => {
      const withModifier = event.ctrlKey || event.metaKey;
      // Noted early, while the dialog still exists. The focus may have left it with a button that vanished.
      if (early) closesDialog = event.key === "Escape" && document.querySelector('[aria-modal="true"]') !== null;
      // Handle Ctrl shortcuts in the capture phase, because a select field would open on Ctrl+Enter.
      if (withModifier !== early) return;
      if (event.altKey || event.defaultPrevented) return;
      if (closesDialog || isHandledByTarget(event, withModifier)) return;
      const name = withModifier ? `ctrl+${event.key.toLowerCase()}` : event.key;
      const act = latest.current[name];
      if (!act) return;
      event.preventDefault();
      if (withModifier) event.stopPropagation();
      if (!isCharacter(event)) act(event);
      else runUnlessScan(wait, () => mounted && latest.current[name]?.(event));
    };
    const early = (event: KeyboardEvent) => press(event, true);
    const late = (event: KeyboardEvent) => press(event, false);
    window.addEventListener("keydown", early, true);
    window.addEventListener("keydown", late);
    return () => {
      mounted = false;
      unwatch();
      window.removeEventListener("keydown", early, true);
      window.removeEventListener("keydown", late);
    };
  }, [active, wait]);
}
