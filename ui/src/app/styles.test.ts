// Checks that `mantine.css` imports exactly the Mantine stylesheets in use; the full bundle is three times as large.
// The required sheets are derived from Mantine's modules, each of which imports its own.

import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

const SRC = join(dirname(fileURLToPath(import.meta.url)), "..");
const MANTINE_DIR = join(SRC, "../node_modules/@mantine/core");
const readText = (path: string) => readFileSync(path, "utf8");

function listSourceFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return listSourceFiles(path);
    return /\.tsx?$/.test(entry.name) && !/\.test\.tsx?$/.test(entry.name) ? [path] : [];
  });
}

/** Splits an import list into names. */
const splitNames = (list: string) => list.split(",").map((name) => name.trim().replace(/ as \w+$/, ""));

/** The components that a source file imports from Mantine. */
function mantineImports(text: string): string[] {
  return [...text.matchAll(/import \{([^}]*)\} from "@mantine\/core"/g)].flatMap(([, list = ""]) =>
    splitNames(list).filter((name) => name !== "" && !name.startsWith("type ")),
  );
}

/** The stylesheets that components need, transitively. */
function requiredSheets(components: Iterable<string>): Set<string> {
  const home = new Map(
    [...readText(join(MANTINE_DIR, "esm/index.mjs")).matchAll(/import \{([^}]*)\} from "(\.[^"]+)"/g)].flatMap(
      ([, list = "", from = ""]) => splitNames(list).map((name) => [name, join(MANTINE_DIR, "esm", from)] as const),
    ),
  );
  const found = new Set<string>();
  const seen = new Set<string>();
  const walk = (path: string) => {
    if (seen.has(path)) return;
    seen.add(path);
    for (const [, from = ""] of readText(path).matchAll(/(?:from|import) "(\.[^"]+)"/g)) {
      if (from.endsWith(".module.mjs")) found.add(basename(from, ".module.mjs"));
      walk(join(dirname(path), from));
    }
  };
  for (const name of components) {
    const path = home.get(name);
    if (!path) throw new Error(`Mantine has no ${name}`);
    walk(path);
  }
  return found;
}

describe("Mantine stylesheets", () => {
  const listed = [
    ...readText(join(SRC, "app/mantine.css")).matchAll(/@import "@mantine\/core\/styles\/([\w-]+)\.css";/g),
  ];
  const parts = listed.map(([, part = ""]) => part);
  const BASE = ["baseline", "default-css-variables", "global"];

  it("match the components in use", () => {
    const used = new Set(listSourceFiles(SRC).flatMap((path) => mantineImports(readText(path))));
    expect(used.size).toBeGreaterThan(15);
    expect([...parts].sort()).toEqual([...BASE, ...requiredSheets(used)].sort());
  });

  it("keep the order of the full bundle", () => {
    const whole = readText(join(MANTINE_DIR, "styles.css"));
    const at = parts.map((part) => whole.indexOf(readText(join(MANTINE_DIR, `styles/${part}.css`)).trim()));
    expect(at.filter((place) => place < 0)).toEqual([]);
    expect(at).toEqual([...at].sort((a, b) => a - b));
  });

  it("that are missing would be detected", () => {
    expect(mantineImports('import { Button, type ButtonProps } from "@mantine/core";')).toEqual(["Button"]);
    expect(requiredSheets(["Slider"])).toContain("Slider");
    expect(parts).not.toContain("Slider");
  });
});
