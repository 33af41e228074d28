// Tests label wrapping and arrow key navigation in the flow graph.

import { describe, expect, it } from "vitest";
import { nextNodeIndex, wrapTwoLines } from "./FlowGraph";

describe("a node's title", () => {
  it.each([
    ["Yarn", ["Yarn", ""]],
    ["Duvet cover 155 × 220 cm, cotton sateen", ["Duvet cover 155 ×", "220 cm, cotton sate…"]],
    ["贡缎被套 155 × 220 厘米", ["贡缎被套 155 × 220", "厘米"]],
    ["精梳棉纱四十支单纱环锭纺", ["精梳棉纱四十支单纱环", "锭纺"]],
    ["Baumwollspinnereierzeugnis", ["Baumwollspinnereier…", ""]],
  ])("%s wraps onto two lines", (name, lines) => {
    expect(wrapTwoLines(name, 20)).toEqual(lines);
  });
});

describe("the arrow keys in a graph", () => {
  // Two columns: one node next to three.
  const spots = [
    { x: 0, y: 100 },
    { x: 200, y: 0 },
    { x: 200, y: 90 },
    { x: 200, y: 180 },
  ];
  it.each([
    [0, "ArrowRight", 2],
    [2, "ArrowLeft", 0],
    [2, "ArrowDown", 3],
    [2, "ArrowUp", 1],
    [3, "ArrowDown", -1],
    [0, "ArrowUp", -1],
    [0, "j", -1],
  ])("move from node %i by %s to %i", (from, key, to) => {
    expect(nextNodeIndex(spots, spots[from] ?? { x: 0, y: 0 }, key)).toBe(to);
  });
});
