// The rule that decides which actions of a page get a button and which go into a menu.

/** The main button and three beside it, of which More is one. The files menu comes on top. */
export const MAX_BUTTONS = 4;
/** The bar of ticked rows has no files menu, and so room for one more. */
export const MAX_SELECTION_BUTTONS = 5;

export interface Placement {
  /** The likely next step. If several actions claim this, the first is the main button. */
  isMain?: boolean;
  /** Keeps its button before earlier actions do. */
  isPinned?: boolean;
  /** The menu that holds the action even if there is room for a button, unless it is the main one. */
  place?: "more" | "files";
  /** The choices of a group. */
  items?: unknown;
}

/** `hidden` more buttons give way for lack of width, but never a pinned one or the only one. */
export function arrangeActions<A extends Placement>(actions: A[], maxButtons: number, hidden: number) {
  const main = actions.find((action) => action.isMain);
  const others = actions.filter((action) => action !== main);
  const candidates = others.filter((action) => !action.place);
  const room = maxButtons - (main ? 1 : 0);
  const hasMore = candidates.length > room || others.some((action) => action.place === "more");
  const byPriority = [...candidates.filter((one) => one.isPinned), ...candidates.filter((one) => !one.isPinned)];
  const allowed = byPriority.slice(0, hasMore ? room - 1 : room);
  const kept = Math.max(allowed.length - hidden, main ? 0 : 1);
  const shown = allowed.filter((action, index) => index < kept || action.isPinned);
  const beside = candidates.filter((action) => shown.includes(action));
  const more = others.filter((action) => action.place !== "files" && !shown.includes(action));
  // A single action takes the place of More, unless its label is the last thing that does not fit.
  const isSingle = more.length === 1 && !more[0]?.items && hidden < maxButtons;
  return {
    main,
    beside: isSingle ? [...beside, ...more] : beside,
    more: isSingle ? [] : more,
    files: others.filter((action) => action.place === "files"),
  };
}
