// Passes a search text to a page by a key. A browser's history keeps URLs, and no erasure would reach a name in one.

const texts = new Map<string, string>();

/** The key that stands for the text in a URL until the window is reloaded. */
export function holdText(text: string): string {
  const key = `${Date.now().toString(36)}-${texts.size}`;
  texts.set(key, text);
  return key;
}

export const heldText = (query: URLSearchParams): string | undefined => texts.get(query.get("held") ?? "");

export const forgetHeldTexts = (): void => texts.clear();
