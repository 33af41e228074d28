// Decodes the percent escapes of ids and links.

/** The text that `encoded` stands for. One with a broken escape, such as a link that was cut off, stays as it is. */
export function decodeEscapes(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    return encoded;
  }
}
