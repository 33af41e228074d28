// DOM helpers for the verifier page: elements and SVG icons.

type Child = Node | string | null;

/** Creates an element with attributes and children. Strings are inserted as text, never parsed as HTML. */
export function element<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  attributes: Readonly<Record<string, string>> = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[K] {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  for (const child of children) if (child !== null) node.append(child);
  return node;
}

/** Icon paths on a 24-unit grid (Tabler's shapes redrawn as strokes). */
const ICON_PATHS = {
  accepted: "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18M8 12l3 3 5-6",
  refused: "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18M9 9l6 6M15 9l-6 6",
  consistent: "M12 4 2.5 20h19zM12 10v4M12 17v.01",
  recalled: "M8.5 3h7L21 8.5v7L15.5 21h-7L3 15.5v-7zM12 8v4M12 16v.01",
  unreadable: "M6 3h8l4 4v14H6zM9 12l6 6M15 12l-6 6",
  "not-run": "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18M8 12h8",
} as const;
export type IconName = keyof typeof ICON_PATHS;

/** Creates an icon. It always accompanies a label, so it is hidden from screen readers. */
export function createIcon(name: IconName): SVGSVGElement {
  const namespace = "http://www.w3.org/2000/svg";
  const svg = document.createElementNS(namespace, "svg");
  svg.setAttribute("viewBox", "0 0 24 24");
  svg.setAttribute("class", `icon ${name}`);
  svg.setAttribute("aria-hidden", "true");
  const path = document.createElementNS(namespace, "path");
  path.setAttribute("d", ICON_PATHS[name]);
  svg.append(path);
  return svg;
}
