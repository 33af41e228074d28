// Reads the mark that says which of a lot's day and place are those of a count, and not of its making (protocol,
// section 34).

import type { Json } from "../canonical";
import { valueAt } from "./values";

export type Stocktaking = { readonly day: boolean; readonly place: boolean };

/** From a lot's entries in a statement, or from the bodies of its publications. */
export function stocktakingOf(publications: readonly Json[]): Stocktaking {
  const isOwn = (one: Json) => valueAt(one, "topic") === "stocktaking" && valueAt(one, "material") === null;
  const mark = valueAt(publications.findLast(isOwn), "value");
  return { day: valueAt(mark, "day") === true, place: valueAt(mark, "place") === true };
}

/** The event that created a lot, without what nobody has stated of its making. */
export function asStated<Event extends { readonly what: string; readonly place: unknown }>(
  event: Event,
  { day, place }: Stocktaking,
): Event {
  return day || place ? { ...event, what: day ? "counted" : event.what, place: null } : event;
}
