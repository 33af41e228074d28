// Hook that keeps a time field in its place's time zone, including daylight saving, until the user chooses an offset.

import { useEffect, useState } from "react";
import { currentTime } from "../time/clock";
import { useTimeZone } from "../time/LocalTime";
import { offsetAtWallTime, utcOffset } from "../time/zones";
import { formatTimeInput, parseInstant } from "./assemble";
import { dateText, parseDate } from "./dates";
import type { FieldControl } from "./pickers";

interface TimeInputState {
  text: string;
  zone: string;
  setText(text: string): void;
  setZone(zone: string): void;
  setNow(): void;
}

export function useLocalClock(c: FieldControl): TimeInputState {
  const input = (c.value ?? {}) as { text?: string; zone?: string };
  const timeZone = useTimeZone(c.place);
  const [mode, setMode] = useState<"untouched" | "typed" | "chosen">("untouched");
  const zoneFor = (text: string) => {
    const date = parseDate(text);
    return date ? offsetAtWallTime(`${date.day}T${date.clock ?? "23:59"}`, timeZone) : utcOffset(new Date(), timeZone);
  };
  let text = input.text ?? "";
  let zone = (text || mode === "chosen" ? input.zone : undefined) ?? zoneFor(text);
  // Show a prefilled time as the same instant in the place's zone.
  const moment = mode === "untouched" && timeZone && parseDate(text)?.clock && parseInstant(text, zone);
  if (moment) {
    zone = utcOffset(new Date(moment), timeZone);
    text = formatTimeInput(moment, zone);
  }
  // An event is signed with its offset, from which documents take its day, so it must be the one that is shown.
  // biome-ignore lint/correctness/useExhaustiveDependencies: `c` is new in every render
  useEffect(() => {
    if (c.signsOffset && moment && zone !== input.zone) c.set({ text, zone });
  }, [moment, zone, input.zone]);
  // The place may be chosen after the time was typed.
  // biome-ignore lint/correctness/useExhaustiveDependencies: only another zone moves what was typed
  useEffect(() => {
    if (mode === "typed" && timeZone && text && zoneFor(text) !== zone) c.set({ text, zone: zoneFor(text) });
  }, [timeZone]);
  // An offset that differs from this machine's was intentional, so it stays unless the place has a time zone.
  const keepsOffset = mode === "chosen" || (mode === "untouched" && !timeZone && zone !== zoneFor(text));
  return {
    text,
    zone: parseDate(text)?.zone ?? zone,
    setText(next) {
      setMode(keepsOffset ? "chosen" : "typed");
      c.set({ text: next, zone: keepsOffset ? zone : zoneFor(next) });
    },
    setNow() {
      const currentZone = utcOffset(currentTime(), timeZone);
      setMode("untouched");
      c.set({ text: formatTimeInput(currentTime().toISOString(), currentZone), zone: currentZone });
    },
    setZone(next) {
      setMode("chosen");
      const date = parseDate(text);
      c.set({ text: date?.zone ? dateText({ ...date, zone: undefined }) : text, zone: next });
    },
  };
}
