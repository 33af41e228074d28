// Detects barcode scanner input: characters in quick succession, followed by Enter. It listens outside text fields, and
// in those that have the attribute `data-scan`.

import { useEffect, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import { ButtonRow, SecondaryButton } from "../components/Blocks";
import { GROUP_SEPARATOR, isSeparator, MAX_SCAN_GAP_MS } from "../components/scannerInput";
import { isTyping } from "../components/shortcuts";
import { Dialog } from "../shared/inputs/controls";
import { rememberLayout, type ScanReadings, scannedText, usCharacter } from "./scannerLayout";

/** Shorter input is not a label, but its Enter is still swallowed. */
const MIN_LABEL_LENGTH = 4;
/** A busy computer or a radio link can stall a scan for this many milliseconds. */
const MAX_STALL_MS = 400;
const EMPTY: ScanReadings = { system: "", us: "" };
const LAYOUTS = ["us", "system"] as const;

/** A scan that reads in two ways, and what to do with the right one. */
interface Doubt {
  readings: ScanReadings;
  deliver(text: string): void;
}

/** The readings with one more key; null for a key that types nothing, such as Shift. */
function withKey({ system, us }: ScanReadings, event: KeyboardEvent): ScanReadings | null {
  const isSeparated = isSeparator(event);
  const character = isSeparated ? GROUP_SEPARATOR : usCharacter(event);
  const isShortcut = !isSeparated && (event.ctrlKey || event.metaKey || event.altKey);
  if (character === undefined || isShortcut || event.repeat) return null;
  const typed = isSeparated ? GROUP_SEPARATOR : event.key;
  const isTyped = isSeparated || event.key.length === 1;
  return { system: system !== null && isTyped ? system + typed : null, us: us + character };
}

/** Submits a field with this text in place of what the system has typed into it. */
function submitAs(field: HTMLInputElement, text: string): void {
  // Leaving the field ends what an input method is composing.
  field.blur();
  // React ignores a value that is set on the element itself.
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value")?.set?.call(field, text);
  field.dispatchEvent(new Event("input", { bubbles: true }));
  field.focus();
  field.form?.requestSubmit();
}

function useScans(onScan: (text: string) => void, onDoubt: (doubt: Doubt) => void, active: boolean): void {
  const latest = useRef(onScan);
  latest.current = onScan;
  useEffect(() => {
    if (!active) return;
    let readings = EMPTY;
    let quickKeys = 0;
    let last = Number.NEGATIVE_INFINITY;
    const press = (event: KeyboardEvent) => {
      const { target } = event;
      const field = target instanceof HTMLInputElement && "scan" in target.dataset ? target : null;
      const isEnter = (event.key === "Enter" || event.code === "Enter") && !event.repeat;
      const gap = event.timeStamp - last;
      const before = gap > MAX_STALL_MS ? EMPTY : readings;
      const next = isEnter ? EMPTY : withKey(before, event);
      if (next === null || (isTyping(target) && !field)) return;
      last = event.timeStamp;
      readings = next;
      if (before.us === "") quickKeys = 0;
      else if (gap <= MAX_SCAN_GAP_MS) quickKeys += 1;
      const isScan = 2 * quickKeys > before.us.length;
      // A space inside a label must not activate the focused button.
      if (isScan && !isEnter && !field) event.preventDefault();
      if (!isEnter || !isScan || before.us.length < 2) return;
      const text = scannedText(before);
      if (field && text === before.system && text !== null) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      const deliver = (label: string) => (field ? submitAs(field, label) : latest.current(label));
      if (!field && before.us.length < MIN_LABEL_LENGTH) return;
      if (text === null) onDoubt({ readings: before, deliver });
      else deliver(text);
    };
    window.addEventListener("keydown", press, true);
    return () => window.removeEventListener("keydown", press, true);
  }, [active, onDoubt]);
}

/** Passes scans on, and asks once which keyboard the scanner types for. */
export function Scanner({ onScan, active }: { onScan(text: string): void; active: boolean }) {
  const { t } = useTranslation();
  const [doubt, setDoubt] = useState<Doubt | null>(null);
  useScans(onScan, setDoubt, active);
  if (!doubt) return null;
  const choose = (layout: (typeof LAYOUTS)[number]) => {
    rememberLayout(layout);
    setDoubt(null);
    doubt.deliver(doubt.readings[layout] ?? "");
  };
  return (
    <Dialog opened onClose={() => setDoubt(null)} title={t("scan.layout")}>
      <p>{t("scan.layout-why")}</p>
      <ButtonRow>
        {LAYOUTS.map((layout) => (
          <SecondaryButton key={layout} onClick={() => choose(layout)}>
            {doubt.readings[layout]}
          </SecondaryButton>
        ))}
      </ButtonRow>
    </Dialog>
  );
}
