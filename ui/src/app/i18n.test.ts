// Checks that the translations are complete and consistent across languages, and cover every code that the core emits.

import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import citations from "../features/customs/citations.json";
import { translateCitation } from "../features/customs/names";
import listed from "../words/same-in-all.json";
import { FORMS } from "./features";
import { i18next, type Language, loadLanguage, loadMessages } from "./i18n";

type Tree = { [key: string]: string | Tree };
const HERE = dirname(fileURLToPath(import.meta.url));
const ROOT = join(HERE, "../../..");

function flatten(tree: Tree, prefix = ""): Map<string, string> {
  const out = new Map<string, string>();
  for (const [key, value] of Object.entries(tree)) {
    if (typeof value === "string") out.set(prefix + key, value);
    else for (const [inner, text] of flatten(value, `${prefix}${key}.`)) out.set(inner, text);
  }
  return out;
}

/** Keys whose text is legitimately the same in English and another language. */
const same: string[] = listed;
/**
 * Kinds without a form: the first is signed at setup, the second comes from an imported file, and a double vote is
 * reported by the node that saw it.
 */
const KINDS_WITHOUT_FORM = ["parties.registered", "supply-chain.event-captured", "alliance.double-voted"];
const flatMessages: Record<Language, Map<string, string>> = {
  en: flatten(await loadMessages("en")),
  zh: flatten(await loadMessages("zh")),
  de: flatten(await loadMessages("de")),
};
/** Strips plural suffixes: Chinese has one form where English and German have two. */
const withoutPlurals = (keys: Iterable<string>) => new Set([...keys].map((key) => key.replace(/_(one|other)$/, "")));
const exists = (key: string) => i18next.exists(key) || i18next.exists(key, { count: 2 });

function listFiles(folder: string, ending: RegExp): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory())
      return ["generated", "verify"].includes(entry.name) && !path.includes("features") ? [] : listFiles(path, ending);
    return ending.test(entry.name) ? [path] : [];
  });
}

function readRustSource(path: string): string {
  return readFileSync(join(ROOT, "src-tauri", path), "utf8");
}

describe("translations", () => {
  it.each([
    ["en", "12,345 records unsent"],
    ["zh", "12,345条未发送"],
    ["de", "12.345 Einträge nicht gesendet"],
  ] as const)("format counts with digit separators in %s", async (language, expected) => {
    await loadLanguage(language);
    expect(i18next.getFixedT(language)("status.unsent", { count: 12_345 })).toBe(expected);
  });

  it.each(["zh", "de"] as const)("have exactly the English keys in %s", (language) => {
    const english = withoutPlurals(flatMessages.en.keys());
    const other = withoutPlurals(flatMessages[language].keys());
    expect([...english].filter((key) => !other.has(key))).toEqual([]);
    expect([...other].filter((key) => !english.has(key))).toEqual([]);
  });

  it.each(["zh", "de"] as const)("differ from English in %s unless allowlisted", (language) => {
    const alike = [...flatMessages[language]]
      .filter(([key, text]) => text === flatMessages.en.get(key) && /\p{L}/u.test(text))
      .map(([key]) => key);
    expect(alike.filter((key) => !same.includes(key))).toEqual([]);
  });

  it("have no stale allowlist entries", () => {
    const alike = (key: string) =>
      [flatMessages.zh.get(key), flatMessages.de.get(key)].includes(flatMessages.en.get(key));
    expect(same.filter((key) => !alike(key))).toEqual([]);
  });

  it.each(["zh", "de"] as const)("use the same placeholders in %s as in English", (language) => {
    const values = (text: string | undefined) =>
      [...(text ?? "").matchAll(/\{(\w+)\}/g)]
        .map((m) => m[1])
        .sort()
        .join();
    const wrong = [...flatMessages.en].filter(([key, text]) => {
      const twin = flatMessages[language].get(key);
      // A singular form may omit the number.
      return twin !== undefined && !key.endsWith("_one") && values(twin) !== values(text);
    });
    expect(wrong.map(([key]) => key)).toEqual([]);
  });

  it("cover exactly the rule codes", () => {
    const systemSources = listFiles(join(ROOT, "src-tauri/systems/src"), /\.rs$/).map((path) =>
      readFileSync(path, "utf8"),
    );
    const codes = systemSources.flatMap((text) =>
      [...text.matchAll(/\brule!\(\s*"([^"]+)"/g)].map((m) => `rules.${m[1]}`),
    );
    expect(codes.length).toBeGreaterThan(240);
    expect(codes.filter((code) => !flatMessages.en.has(code))).toEqual([]);
    expect([...flatMessages.en.keys()].filter((key) => key.startsWith("rules.") && !codes.includes(key))).toEqual([]);
  });

  it("cover every error, halt, consequence, Home entry and tour step", () => {
    // Errors that only the CLI emits are translated there.
    const sources = listFiles(join(ROOT, "src-tauri/app/src"), /\.rs$/).filter((path) => !path.includes("/terminal/"));
    const app = sources.map((path) => readFileSync(path, "utf8"));
    const found = (pattern: RegExp) => [
      ...new Set(app.flatMap((text) => [...text.matchAll(pattern)].map((m) => m[1] as string))),
    ];
    const errors = [
      ...found(/UserError::new\(\s*"([a-z.-]+)"/g),
      // Some codes are chosen before the error is constructed. `desk.db` and `keys.sealed` are file names.
      ...found(/"((?:desk|documents|exchange|keys|repair)\.(?!db"|sealed")[a-z-]+)"/g),
      ...[...readRustSource("app/src/error.rs").matchAll(/=> "([a-z-]+)"/g)].map((m) => m[1] as string),
      ...[...readRustSource("node/src/error.rs").matchAll(/"(node\.[a-z-]+)"/g)].map((m) => m[1] as string),
    ];
    const halts = [...readRustSource("node/src/error.rs").matchAll(/"(halt\.[a-z-]+)"/g)].map((m) => `halted.${m[1]}`);
    const home = [
      ...found(/(?<![.\w])(?:home::)?(?:entry|about)\(\s*"([a-z-]+)"/g),
      ...found(/\(\s*"([a-z-]+)",\s*Column::/g),
      ...[...readRustSource("app/src/home.rs").matchAll(/\("([a-z]+(?:-[a-z]+)+)"/g)].map((m) => m[1]),
      ...[...readRustSource("app/src/desks.rs").matchAll(/^ +\("([a-z-]+)", .*\),$/gm)].map((m) => m[1]),
    ].map((code) => `home.entries.${code}`);
    const steps = readdirSync(join(ROOT, "assets/sample"))
      .filter((n) => n.endsWith(".json"))
      .flatMap((n) =>
        [...readFileSync(join(ROOT, "assets/sample", n), "utf8").matchAll(/"code":\s*"(thread\.[a-z]+)"/g)].map(
          (m) => `home.entries.${m[1]}`,
        ),
      );
    const consequenceKeys = found(/"consequence\.([a-z-]+)"/g).map((code) => `consequences.${code}`);
    const errorKeys = errors.map((code) => (flatMessages.en.has(`rules.${code}`) ? `rules.${code}` : `errors.${code}`));
    const needed = [...errorKeys, ...halts, ...home, ...steps, ...consequenceKeys];
    for (const some of [errorKeys, home, consequenceKeys]) expect(some.length).toBeGreaterThan(17);
    expect(needed.filter((key) => !exists(key))).toEqual([]);
  });

  it("cover every network refusal", () => {
    const node = [
      "node/src/net",
      "node/src/network",
      "node/src/agreement",
      "node/src/light",
      "ledger/src/light",
    ].flatMap((folder) => listFiles(join(ROOT, "src-tauri", folder), /\.rs$/));
    const sources = node.filter((path) => !/tests?\b|_tests\.rs$/.test(path)).map((path) => readFileSync(path, "utf8"));
    const codes = new Set(
      sources.flatMap((text) => [...text.matchAll(/"((?:net|block|light)\.[a-z-]+)"/g)].map((m) => m[1] as string)),
    );
    expect(codes.size).toBeGreaterThan(30);
    expect([...codes].filter((code) => !flatMessages.en.has(`refusals.${code}`))).toEqual([]);
  });

  it("cover every record kind, form and field", () => {
    const kinds = [...readRustSource("systems/src/payload.rs").matchAll(/= "([a-z-]+\.[a-z-]+)\.1"/g)].map(
      (m) => m[1] as string,
    );
    expect(kinds.length).toBeGreaterThan(25);
    const needed = kinds.flatMap((kind) => [`kinds.${kind}`, `actions.${kind}`]);
    for (const form of FORMS) {
      for (const field of [...form.fields, ...(form.private ?? [])]) {
        for (const inner of [field, ...(field.fields ?? [])])
          needed.push(
            `fields.${inner.path}`,
            ...(inner.options ?? []).map((o) => `${inner.optionPrefix ?? `values.${inner.path}`}.${o}`),
          );
      }
    }
    expect(needed.filter((key) => !exists(key))).toEqual([]);
    const formless = kinds.filter(
      (kind) => !KINDS_WITHOUT_FORM.includes(kind) && !FORMS.some((form) => form.kind === kind),
    );
    expect(formless).toEqual([]);
  });

  it("cover every legal citation of the rule packs", () => {
    const pack = (name: string) => JSON.parse(readFileSync(join(ROOT, `assets/rules/${name}.json`), "utf8"));
    const { duties, vat_schemes, fees } = pack("eu-import");
    const rules: Array<{ source: string }> = [duties, vat_schemes, fees, pack("cn-export"), pack("decisions")].flat();
    expect(new Set(Object.keys(citations))).toEqual(new Set(rules.map((rule) => rule.source)));
    expect(translateCitation("Regulation (EU) No 952/2013, Article 188", "de")).toBe(
      "Verordnung (EU) Nr. 952/2013, Artikel 188",
    );
    expect(translateCitation("Article 5 of our own", "zh")).toBe("Article 5 of our own");
  });

  it("cover every key that the UI uses", () => {
    const missing = listFiles(join(HERE, ".."), /\.tsx?$/)
      .filter((path) => !/\.test\.tsx?$/.test(path))
      .flatMap((path) =>
        [...readFileSync(path, "utf8").matchAll(/\bt\(\s*"([a-z-]+\.[^"]+)"/g)].map((m) => m[1] as string),
      )
      .filter((key) => !exists(key));
    expect(missing).toEqual([]);
  });
});
