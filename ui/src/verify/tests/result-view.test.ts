// Tests the passport that a file of evidence gets, in the standalone verifier and in the window.

// @vitest-environment jsdom
import { expect, test, vi } from "vitest";
import type { Disclosure } from "../disclosure";
import { verifyEvidence } from "../evidence";
import type { Evidence } from "../evidence-parser";
import { momentText, placeText, quantityText } from "../page/format";
import { LANGUAGES, Translator } from "../page/i18n";
import { resultOf } from "../page/result-view";
import { toJson } from "../page/values";
import { atPlace } from "../page/zones";
import { renderFile, textsOf } from "./render";
import { readSample } from "./samples";

const LOT = readSample("lot.json");
const headOf = (root: HTMLElement) => [root.dataset.look, ...textsOf(root, "#verdict, #as-of")];

test("a genuine lot has a short verdict and the time up to which no recall is known, and its checks are folded", () => {
  const root = renderFile(LOT, { isTrusted: true });
  expect(headOf(root)).toEqual(["genuine", "Genuine", "No recall known as of 26 Dec 2026, 01:01 UTC (9 days ago)"]);
  expect(root.querySelector("header")?.textContent).not.toMatch(/block|not recalled/);
  expect(textsOf(root, "#checks:not([open]) [data-state=passed]").length).toBeGreaterThan(8);
});

test("an unconfirmed source is named in the head", () => {
  const root = renderFile(LOT);
  expect(root.dataset.look).toBe("unconfirmed");
  expect(textsOf(root, "header #trust")).toEqual(["Source not confirmed: anyone could have made this"]);
});

test("a year-old file is told apart, unless its records were read just now", () => {
  const now = Date.now();
  const DateNow = Date;
  vi.stubGlobal(
    "Date",
    new Proxy(DateNow, {
      get: (date, name) => (name === "now" ? () => now + 365 * 86_400_000 : Reflect.get(date, name)),
    }),
  );
  const heads = [{ isTrusted: true }, {}, { isTrusted: true, isLive: true }].map((options) =>
    headOf(renderFile(LOT, options)),
  );
  vi.unstubAllGlobals();
  expect(heads).toEqual([
    ["old", "Genuine, as of 12 months ago", "No recall known as of 26 Dec 2026, 01:01 UTC (12 months ago)"],
    ["old", "Unconfirmed, as of 12 months ago", "No recall known as of 26 Dec 2026, 01:01 UTC (12 months ago)"],
    ["genuine", "Genuine", "No recall known as of 26 Dec 2026, 01:01 UTC (read just now)"],
  ]);
});

test("shows the product description when a lot has no inputs", () => {
  expect(textsOf(renderFile(readSample("described-lot.json")), "#fact-description")).toEqual(["铝+玻璃"]);
});

test("adds no second full stop after a name", () => {
  const values = { lot: "1", day: "", country: "U.S." };
  expect(new Translator("en").translate("corrected.origin", values)).toMatch(/now U\.S\.$/);
});

test("shows a hidden input's recall as one notice above the goods, and what is withheld", () => {
  const root = renderFile(readSample("piece-for-public.json"));
  expect(headOf(root)).toEqual(["recalled", "Recalled", expect.stringMatching(/^As of /)]);
  expect(textsOf(root, "header .why")).toEqual([]);
  expect(textsOf(root, ".recall:first-child p")).toEqual([
    "Stop using it, and do not sell it. Contact the seller or the maker.",
    "It was made with a recalled material: LED driver",
  ]);
  expect(textsOf(root, ".summary :is(h2, #lot, #serial, dd)")).toEqual([
    "LED desk lamp",
    "Lot L-3",
    "Serial no. SN0001",
    "Ningbo Minghui Lighting Co., Ltd.",
    "Ningbo, China",
    "LED driver",
    "10 Oct 2026",
  ]);
  expect(root.querySelector("#checks")?.textContent).toContain("suppliers, other customers and volumes are withheld");
});

test("shows a buyer its shipment with the contents by lot", () => {
  const root = renderFile(readSample("shipment-for-buyer.json"), { isTrusted: true });
  expect(headOf(root)).toEqual(["genuine", "Unaltered", expect.stringContaining("No recall known as of")]);
  const text = root.querySelector(".summary")?.textContent;
  for (const part of ["ConsigneeRheinlicht GmbH", "Lot L-3", "41\u00a0pieces", "Packed · Ningbo"])
    expect(text).toContain(part);
});

test("does not rule out a recall in facts of another form", () => {
  const result = verifyEvidence(readSample("shipment-for-buyer.json"), {});
  const disclosure = { ...(result.evidence?.disclosure as Disclosure), facts: new Map() };
  const evidence = { ...(result.evidence as Evidence), disclosure };
  const { head } = resultOf(new Translator("en"), { ...result, evidence, name: "a.json", size: 1 });
  const text = head.body.map((part) => part?.textContent).join();
  expect(head.look).toBe("unknown");
  expect(text).toContain("cannot tell whether the goods are recalled");
  expect(text).not.toContain("No recall");
});

test.each([
  ["genuine", false, "Genuine"],
  ["copied", false, "Copied label"],
  ["unknown", false, "Unknown label"],
  ["copied", true, "Recalled"],
  ["unknown", true, "Unknown label"],
] as const)("a label that the core calls %s, recalled since: %s", (state, isRecalledSince, title) => {
  const label = { state, also: [], serial: "SN7", is_undecided: false };
  const recalls = isRecalledSince ? [toJson({ kind: "recall" })] : [];
  const root = renderFile(LOT, { isTrusted: true, ledger: { label, recalls, isRecalledSince } });
  expect(textsOf(root, "#verdict, #serial b")).toEqual([title, "SN7"]);
  expect(textsOf(root, ".recall")).toHaveLength(recalls.length);
  expect(root.querySelector("header")?.textContent.includes("more than one label")).toBe(state === "copied");
});

test("gives a time the offset of its place, and leaves a whole day alone", () => {
  const duisburg = { name: "Duisburg", locode: null, country: "DE" };
  const offsets = ["2026-07-01T10:00:00.000Z", "2026-12-01T10:00:00.000Z", "2026-12-01T00:00:00.000Z"].map(
    (time) => atPlace({ time, offset: 0 }, duisburg).offset,
  );
  expect(offsets).toEqual([120, 60, 0]);
});

test("shows a recall as plain text in any available language", () => {
  const recalls = [toJson({ kind: "recall", instruction: { en: "<b>Stop</b>" } })];
  const root = renderFile(LOT, { language: "zh", ledger: { recalls, isRecalledSince: false } });
  expect(textsOf(root, ".recall p")).toEqual(["<b>Stop</b>", expect.stringContaining("中文")]);
});

test.each(LANGUAGES)("shows no key, hash or missing message outside the checks: %s", (language) => {
  for (const sample of ["lot", "piece", "piece-for-public", "shipment-for-buyer", "corrected"] as const) {
    const root = renderFile(readSample(`${sample}.json`), { language });
    expect(root.querySelector("#checks")?.textContent).not.toMatch(/[{}]|(check|count|not-proved)\.[a-z]/);
    root.querySelector("#checks")?.remove();
    expect(root.textContent).not.toMatch(/z6Mk|did:|[0-9a-f]{16}|[{}]|null|undefined|(summary|notice|journey)\.[a-z]/);
    expect(textsOf(root, "h1, h2, dt")).not.toContain("");
  }
});

test("an altered file gets its failed check first, no ticks and none of its contents", () => {
  const changed = new TextDecoder().decode(readSample("piece.json")).replace("LED desk lamp", "LED desk lump");
  const root = renderFile(Uint8Array.from(Buffer.from(changed)));
  expect(headOf(root)).toEqual(["altered", "Altered or damaged"]);
  expect(textsOf(root, ".card h2")).toEqual(["Failed check: Signatures"]);
  expect(textsOf(root, "[data-state=passed]")).toEqual([]);
  expect(root.textContent).not.toMatch(/LED|Ningbo|SN0001|D-77|[Rr]ecall(ed|\sknown)/);
});

test("formats places, times and quantities exactly and localised", () => {
  const en = new Translator("en");
  const de = new Translator("de");
  for (const name of ["China", "中国", "CN"])
    expect(placeText(en, { name, locode: null, country: "CN" })).toBe("China");
  expect(placeText(en, { name: "Yiwu, China", locode: null, country: "CN" })).toBe("Yiwu, China");
  expect(placeText(en, { name: "三号仓库", locode: "CNNBO", country: "CN" })).toBe("三号仓库, Ningbo, China");
  expect(placeText(de, { name: "Hof 3", locode: null, country: null })).toBe("Hof 3");
  expect(momentText(de, { time: "2026-10-01T00:00:00.000Z", offset: -210 })).toBe("30.09.2026, 20:30 UTC−3:30");
  expect(quantityText(de, { millionths: 9_007_199_254_740_991n, unit: "KGM" })).toBe("9.007.199.254,740991\u00a0kg");
});

test("opens a PDF and reports one without evidence", async () => {
  await import("../page/page");
  const chooseFile = (bytes: Uint8Array) => {
    const input = document.querySelector("#choose + input") as HTMLInputElement;
    // jsdom's File objects cannot be read.
    const file = { name: "a.pdf", slice: () => ({ arrayBuffer: async () => bytes }) };
    Object.defineProperty(input, "files", { configurable: true, value: [file] });
    input.dispatchEvent(new Event("change"));
  };
  const i18n = new Translator("en");
  chooseFile(readSample("packing-list.pdf"));
  await vi.waitFor(() => expect(textsOf(document, ".summary h2")).toEqual(["Shipment NB-1"]), 20_000);
  expect(textsOf(document, "header .why")).toContain(i18n.translate("pdf.found"));
  chooseFile(Uint8Array.from(Buffer.from("%PDF-1.7\n%%EOF")));
  await vi.waitFor(() => expect(textsOf(document, "header .why")).toEqual([i18n.translate("pdf.none")]), 20_000);
  expect(document.querySelector(".summary")).toBeNull();
}, 60_000);
