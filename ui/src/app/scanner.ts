// Detects barcode scanner input outside text fields: characters in quick succession, followed by Enter.

import { useEffect, useRef } from "react";
import { GROUP_SEPARATOR, isCharacter, isSeparator, MAX_SCAN_GAP_MS } from "../components/scannerInput";
import { isTyping } from "../components/shortcuts";

/** Shorter input is not a label, but its Enter is still swallowed. */
const MIN_LABEL_LENGTH = 4;

export function useScanner(onScan: (text: string) => void, active: boolean): void {
  const latest = useRef(onScan);
  latest.current = onScan;
  useEffect(() => {
    if (!active) return;
    let text = "";
    let last = Number.NEGATIVE_INFINITY;
    const press = (event: KeyboardEvent) => {
      const enter = event.key === "Enter" && !event.repeat;
      // Ignore keys such as Shift, which occur between the characters of a label.
      if (isTyping(event.target) || !(enter || isCharacter(event) || isSeparator(event))) return;
      if (event.timeStamp - last > MAX_SCAN_GAP_MS) text = "";
      last = event.timeStamp;
      if (enter) {
        if (text.length < 2) return;
        event.preventDefault();
        event.stopImmediatePropagation();
        if (text.length >= MIN_LABEL_LENGTH) latest.current(text);
        text = "";
        return;
      }
      text += isSeparator(event) ? GROUP_SEPARATOR : event.key;
      // A space inside a label must not activate the focused button.
      if (text.length > 1) event.preventDefault();
    };
    window.addEventListener("keydown", press, true);
    return () => window.removeEventListener("keydown", press, true);
  }, [active]);
}
