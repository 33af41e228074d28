// Tests the grouping of a package's contents.

import { describe, expect, it } from "vitest";
import type { Content } from "../../../api/generated";
import { groupContents } from "./Packages";

const singlePiece = (subject: string): Content => ({ subject, quantity: { value: 1, scale: 0, unit: "H87" } });

describe("groupContents", () => {
  it("groups by product name in packing order", () => {
    const contents = ["item:a:1", "lot:b:9", "item:a:2", "lot:a:3"].map(singlePiece);
    const groups = groupContents(contents, (subject) => subject.split(":")[1] ?? "");
    expect(groups.map((g) => [g.name, g.contents.map((c) => c.subject)])).toEqual([
      ["a", ["item:a:1", "item:a:2", "lot:a:3"]],
      ["b", ["lot:b:9"]],
    ]);
  });
});
