// Renders a QR code (ISO/IEC 18004:2024) as a single SVG path, sharp at any size.

import { useMemo } from "react";
import { encode } from "uqr";
import { SoftParagraph } from "./Blocks";

/** Width of the quiet zone in modules, as the standard requires. */
const QUIET_ZONE = 4;

/** The SVG path of the dark modules and the size in modules; null if the text is too long for a QR code. */
export function qrPath(text: string): { path: string; size: number } | null {
  try {
    const { data, size } = encode(text, { ecc: "L", border: QUIET_ZONE });
    const runs = data.flatMap((row, y) => {
      const found: string[] = [];
      for (let x = 0; x < size; x += 1) {
        const from = x;
        while (x < size && row[x]) x += 1;
        if (x > from) found.push(`M${from} ${y}h${x - from}v1h-${x - from}z`);
      }
      return found;
    });
    return { path: runs.join(""), size };
  } catch {
    return null;
  }
}

/** Always dark on light, since some scanners cannot read inverted codes. */
export function QrCode({ text, fallback, label }: { text: string; label: string; fallback: string }) {
  const drawn = useMemo(() => qrPath(text), [text]);
  if (!drawn) return <SoftParagraph>{fallback}</SoftParagraph>;
  return (
    <svg
      viewBox={`0 0 ${drawn.size} ${drawn.size}`}
      className="sr-qr"
      role="img"
      aria-label={label}
      shapeRendering="crispEdges"
      data-testid="qr"
    >
      <rect width={drawn.size} height={drawn.size} fill="#fff" />
      <path d={drawn.path} fill="#000" />
    </svg>
  );
}
