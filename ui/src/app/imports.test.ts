// Enforces the UI's import rules of ARCHITECTURE.md: a layer imports only those below it, a feature only those before
// it, and the product never imports test code. Only api/tauri.ts imports @tauri-apps.

import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

const SRC = join(dirname(fileURLToPath(import.meta.url)), "..");

const ALLOWED_IMPORTS: Record<string, string[]> = {
  components: ["components"],
  verify: ["verify"],
  api: ["api"],
  shared: ["shared", "components", "api"],
  features: ["features", "shared", "components", "api", "verify"],
  app: ["app", "features", "shared", "components", "api"],
};

/** The order of the crates. A feature may import those of earlier lines, and none of its own line. */
const FEATURE_ORDER = [
  ["goods", "membership"],
  ["trade"],
  ["shipping", "customs", "finance", "recall"],
  ["parcels"],
  ["import"],
  ["app"],
];

/** None is about a line of business, whose code belongs to its feature however many others use it. */
const SHARED_FOLDERS = [
  "actions",
  "backup",
  "correction",
  "errors",
  "files",
  "form",
  "format",
  "grid",
  "inputs",
  "list",
  "navigation",
  "records",
  "session",
  "signing",
  "storage",
  "subject",
  "time",
];

const rankOf = (feature = "") => FEATURE_ORDER.findIndex((line) => line.includes(feature));

const isTestCode = (path: string) => /^test\/|\.test(\.tsx?)?$|[./]fixtures(\.ts)?$/.test(path);

function findViolations(path: string, text: string): string[] {
  const found: string[] = [];
  const [layer = "", feature] = path.split("/");
  for (const [, from = ""] of text.matchAll(/(?:from|import)\s*\(?\s*["']([^"']+)["']/g)) {
    if (from.startsWith("@tauri-apps") && path !== "api/tauri.ts") found.push(`${path}: ${from}`);
    if (!from.startsWith(".")) continue;
    const target = join(dirname(path), from);
    const [to = "", other] = target.split("/");
    if (path === "shared/format/places.ts" && from.endsWith(".tsv?raw")) continue;
    if (path === "app/help/documents.ts" && from.endsWith(".md?raw")) continue;
    if (path.startsWith("components/map/") && target.startsWith("../../assets/reference/")) continue;
    // The verifier page uses the same place names and tokens as the app; those modules import no code.
    if (path.startsWith("verify/page/") && /^shared\/format\/(places|sealed)$/.test(target)) continue;
    if (layer === "verify" && /^\.\.\/\.\.\/locales\/\w+\/goods\/(verifier|passport-page)\.json$/.test(target))
      continue;
    if (layer === "verify" && target === "../../assets/consumers/page.json") continue;
    if (layer === "verify" && target.startsWith("../../assets/consumers/passport/")) continue;
    // Tests render the whole app and share fixtures, but those of the verifier stand alone as it does.
    if (isTestCode(path) && layer !== "verify" && (layer === "test" || to === "app" || isTestCode(target))) continue;
    if (isTestCode(target) || !ALLOWED_IMPORTS[layer]?.includes(to)) found.push(`${path}: ${from}`);
    else if (layer === "features" && to === "features" && other !== feature && rankOf(other) >= rankOf(feature))
      found.push(`${path}: ${from}`);
  }
  return found;
}

function listSourceFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return listSourceFiles(path);
    return /\.tsx?$/.test(entry.name) ? [path] : [];
  });
}

function listFolders(layer: string): string[] {
  const entries = readdirSync(join(SRC, layer), { withFileTypes: true });
  return entries.flatMap((entry) => (entry.isDirectory() ? entry.name : [])).sort();
}

describe("imports", () => {
  it("follow the layering rules", () => {
    const all = listSourceFiles(SRC)
      .map((path) => relative(SRC, path))
      .filter((path) => path !== "main.tsx" && path !== "app/imports.test.ts");
    expect(all.length).toBeGreaterThan(50);
    expect(all.flatMap((path) => findViolations(path, readFileSync(join(SRC, path), "utf8")))).toEqual([]);
  });

  it("have a known folder to come from", () => {
    expect(listFolders("features")).toEqual(FEATURE_ORDER.flat().sort());
    expect(listFolders("shared")).toEqual(SHARED_FOLDERS);
  });

  it("between features run one way", () => {
    const isAllowed = (from: string, to: string) =>
      findViolations(`features/${from}/Page.tsx`, `import { x } from "../${to}/Page";`).length === 0;
    expect(isAllowed("finance", "trade")).toBe(true);
    expect(isAllowed("trade", "finance")).toBe(false);
    expect(isAllowed("shipping", "customs")).toBe(false);
    expect(isAllowed("customs", "shipping")).toBe(false);
    expect(findViolations("shared/list/List.tsx", 'import { x } from "../../features/goods/Page";')).toHaveLength(1);
  });

  it("that break the rules are detected", () => {
    expect(findViolations("features/goods/Page.tsx", 'import { x } from "../recall/Page";')).toHaveLength(1);
    expect(findViolations("components/Chip.tsx", 'import { x } from "../api/host";')).toHaveLength(1);
    expect(findViolations("shared/navigation/route.ts", 'import { invoke } from "@tauri-apps/api/core";')).toHaveLength(
      1,
    );
    expect(findViolations("features/goods/Page.tsx", "import { x } from '../../app/Pages';")).toHaveLength(1);
    expect(findViolations("features/goods/Page.tsx", 'import { x } from "./fixtures";')).toHaveLength(1);
    expect(findViolations("features/goods/a.test.tsx", 'import { x } from "../recall/Page";')).toHaveLength(1);
    expect(findViolations("features/goods/a.test.tsx", 'import { x } from "../../test/render";')).toHaveLength(0);
    expect(findViolations("app/App.tsx", 'const m = import("../features/goods/Page");')).toHaveLength(0);
  });
});
