// Loads fonts on demand. The engine searches fallback families for a missing glyph and holds every font it opens for
// the lifetime of the window.

import anyOne from "@fontsource-variable/noto-sans-sc/files/noto-sans-sc-97-wght-normal.woff2?url";
import withArrow from "@fontsource-variable/noto-sans-sc/files/noto-sans-sc-109-wght-normal.woff2?url";

/** Adds a font face to a family that the theme names. */
function addFontFace(family: string, file: string, descriptors: FontFaceDescriptors = {}): FontFace {
  const fontFace = new FontFace(family, `url(${file})`, { weight: "100 900", display: "swap", ...descriptors });
  document.fonts.add(fontFace);
  return fontFace;
}

/**
 * Loads the bundled Chinese font only when a glyph is in no other bundled or system font. It has a hundred small files,
 * and its stylesheet is as large as all others together.
 */
function loadChineseOnDemand(): void {
  const loadStylesheet = () => import("@fontsource-variable/noto-sans-sc");
  // This sentinel is the theme's last family. Whether its own file loads does not matter.
  const sentinelRequested = addFontFace("Letters To Come", anyOne).loaded;
  // Without the stylesheet Chinese glyphs render as boxes; everything else stays readable.
  sentinelRequested.then(loadStylesheet, loadStylesheet).catch(() => undefined);
}

/**
 * Preloads the fonts of the first screen, to avoid a visible font swap and holding fallback fonts in memory.
 */
export async function loadFonts(): Promise<void> {
  loadChineseOnDemand();
  // The arrow between two places of a route is missing from Inter's files.
  const arrow = addFontFace("Arrow", withArrow, { unicodeRange: "U+2192" });
  // A font that fails to load must not block rendering.
  await Promise.allSettled([arrow.load(), document.fonts.load("14px 'Inter Variable'")]);
}
