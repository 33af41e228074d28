// Links that open an e-mail to a firm. The page sends nothing itself, and knows nothing of its reader.

import { element } from "../page/dom";

/** One address, without any character that has a meaning in a `mailto:` link. */
export const isMailAddress = (text: string): boolean => /^[\w.+-]+@[a-z\d-]+(\.[a-z\d-]+)+$/i.test(text);

/** A mail program may take an encoded line break for the start of another header, so none is left. */
const encodeLine = (text: string) => encodeURIComponent(text.replace(/[\p{C}\p{Zl}\p{Zp}]+/gu, " ").trim());

/** A button for the first of these contacts that is an e-mail address, which it also shows; null without one. */
export function mailView(contacts: readonly (string | null | undefined)[], label: string, subject: string) {
  const address = contacts.map((contact) => contact?.trim() ?? "").find(isMailAddress);
  if (address === undefined) return null;
  const href = `mailto:${address}?subject=${encodeLine(subject)}`;
  return element("a", { class: "action mail", href }, label, element("small", {}, address));
}
