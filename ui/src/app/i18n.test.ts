// Checks that the catalogue covers the keys that the UI builds. Error codes, rules and kinds are checked against their
// tables in the core's `i18n.rs`, and the languages against each other in `tests/tidy/translations.rs`.

import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import citations from "../features/customs/cases/citations.json";
import { translateCitation } from "../features/customs/cases/names";
import { FORMS } from "./features";
import { i18next, loadLanguage, loadMessages } from "./i18n";

const ROOT = join(dirname(fileURLToPath(import.meta.url)), "../../..");

/**
 * Kinds without a form: the first is signed at setup, the second comes from an imported file, and a double vote is
 * reported by the node that saw it.
 */
const KINDS_WITHOUT_FORM = ["parties.registered", "supply-chain.event-captured", "alliance.double-voted"];
/** Kinds that are signed from a dialog. */
const DIALOG_KINDS = [
  "logistics.received",
  "supply-chain.series-made",
  "parties.account-stated",
  "parties.consent-asked",
  "parties.consent-answered",
];
const english = await loadMessages("en");
const missingKeys = (keys: string[]) => keys.filter((key) => !(key in english || `${key}_other` in english));

/** The texts of the files under a folder whose paths match, without tests. */
function readFiles(folder: string, pattern: RegExp): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => pattern.test(path) && !/(\b|_)test(s|ing)?\b/.test(path))
    .map((path) => readFileSync(join(ROOT, folder, path), "utf8"));
}

/** The distinct first groups of a pattern. */
function findCaptures(texts: string[], pattern: RegExp): string[] {
  return [...new Set(texts.flatMap((text) => [...text.matchAll(pattern)].map((match) => match[1] as string)))];
}

const rustSources = readFiles("src-tauri", /\/src\/.*\.rs$/);

describe("translations", () => {
  it.each([
    ["en", "12,345 records unsent"],
    ["zh", "12,345条未发送"],
    ["de", "12.345 Einträge nicht gesendet"],
  ] as const)("format counts with digit separators in %s", async (language, expected) => {
    await loadLanguage(language);
    expect(i18next.getFixedT(language)("status.unsent", { count: 12_345 })).toBe(expected);
  });

  it("end a sentence with one full stop after a name that has its own", async () => {
    await loadLanguage("en");
    const admitted = (name: string) => i18next.getFixedT("en")("joining.admitted", { name });
    expect(admitted("Lamp Co., Ltd.")).toBe("Your company is admitted to Lamp Co., Ltd.");
    expect(admitted("1..9 Lamps")).toBe("Your company is admitted to 1..9 Lamps.");
  });

  it("leave out the files that the window does not need", () => {
    expect(Object.keys(english).filter((key) => /^(cli|terminal|paper|kit|not-proved)\./.test(key))).toEqual([]);
  });

  it("cover every relayed error, halt, consequence and Home entry", () => {
    // Some of these prefixes also begin file names.
    const errors = findCaptures(
      rustSources,
      /"((?:desk|documents|exchange|keys|node|repair)\.(?!(?:db|sealed|part)")[a-z-]+)"/g,
    );
    const halts = findCaptures(rustSources, /"(halt\.[a-z-]+)"/g);
    const consequences = findCaptures(rustSources, /"consequence\.([a-z-]+)"/g);
    const homeSources = rustSources.filter((text) => /\bHomeEntry\b|\bhome::|fn action_counts\b/.test(text));
    const home = [
      ...findCaptures(homeSources, /(?<![.\w])(?:home::)?\w*entry\w*\(\s*"([a-z-]+)"/g),
      ...findCaptures(homeSources, /(?:=> |\| |Some)\("([a-z]+(?:-[a-z]+)+)"[,)]/g),
      ...findCaptures(homeSources, /^ +\("([a-z-]+)", .*\.(?:len|count)\(\)\),$/gm),
    ];
    for (const some of [errors, home, consequences]) expect(some.length).toBeGreaterThan(17);
    expect(halts.length).toBeGreaterThan(7);
    const needed = [
      ...errors.filter((code) => !(`refusals.${code}` in english)).map((code) => `errors.${code}`),
      ...halts.map((code) => `halted.${code}`),
      ...consequences.map((code) => `consequences.${code}`),
      ...home.map((code) => `home.entries.${code}`),
    ];
    expect(missingKeys(needed)).toEqual([]);
  });

  it("cover every network refusal", () => {
    const codes = findCaptures(rustSources, /"((?:net|block|light)\.(?!db")[a-z-]+)"/g);
    expect(codes.length).toBeGreaterThan(30);
    expect(missingKeys(codes.map((code) => `refusals.${code}`))).toEqual([]);
  });

  it("cover the form of every record kind", () => {
    const kinds = findCaptures(readFiles("ui/src/api/generated", /index\.ts$/), /"kind": "([a-z-]+\.[a-z-]+)\.1"/g);
    expect(kinds.length).toBeGreaterThan(25);
    const needed: string[] = [];
    for (const form of FORMS) {
      for (const field of [...form.fields, ...(form.private ?? [])]) {
        for (const inner of [field, ...(field.fields ?? [])])
          needed.push(
            inner.label ?? `fields.${inner.path}`,
            ...(inner.options ?? []).map((o) => `${inner.optionPrefix ?? `values.${inner.path}`}.${o}`),
          );
      }
    }
    expect(missingKeys(needed)).toEqual([]);
    const formless = kinds.filter(
      (kind) =>
        !KINDS_WITHOUT_FORM.includes(kind) &&
        !/\.(annotated|part|published|voided)$/.test(kind) &&
        !/^(logistics|supply-chain)\.(reserved|released)$/.test(kind) &&
        !FORMS.some((form) => form.kind === kind),
    );
    expect(formless.filter((kind) => !DIALOG_KINDS.includes(kind))).toEqual([]);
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
    const keys = findCaptures(readFiles("ui/src", /^(?!verify\/).*\.tsx?$/), /\bt\(\s*"([a-z-]+\.[^"]+)"/g);
    expect(keys.length).toBeGreaterThan(500);
    expect(missingKeys(keys)).toEqual([]);
  });
});
