// Tests what the verifier page shows a buyer for sample evidence files.

// @vitest-environment jsdom
import { expect, test, vi } from "vitest";
import type { Disclosure } from "../disclosure";
import { verifyEvidence } from "../evidence";
import { summarizeAttested } from "../page/attested-summary";
import { momentText, placeText, quantityText } from "../page/format";
import { LANGUAGES, type Language, Translator } from "../page/i18n";
import { recallsView } from "../page/recalls-view";
import { resultView } from "../page/result-view";
import { atPlace } from "../page/zones";
import { readSample } from "./samples";

function renderResult(bytes: Uint8Array, language: Language): HTMLElement {
  const root = document.createElement("div");
  root.append(...resultView(new Translator(language), { name: "a.json", bytes, pdf: null }, verifyEvidence(bytes, {})));
  return root;
}

const textsMatching = (root: ParentNode, selector: string) =>
  [...root.querySelectorAll(selector)].map((one) => one.textContent);

test("shows a German summary with the factory's local date", () => {
  expect(textsMatching(renderResult(readSample("lot.json"), "de"), ".summary :is(h2, p, dd)").slice(0, 6)).toEqual([
    "LED-Schreibtischleuchte",
    "Charge 2026/03 · 1.200\u00a0Stück",
    "Kein Rückruf der Charge, Stand 26. Dezember 2026. Nummerierte Stücke können einzeln zurückgerufen sein.",
    "Ningbo Minghui Lighting Co., Ltd.",
    "Ningbo, China",
    "10. Oktober 2026",
  ]);
});

test("shows the product description when a lot has no inputs", () => {
  const root = renderResult(readSample("described-lot.json"), "en");
  expect(textsMatching(root, ".summary :is(dt, dd)").slice(-2)).toEqual(["Material and use", "铝+玻璃"]);
});

test("adds no second full stop after a name", () => {
  expect(new Translator("de").translate("verdict.accepted", { network: "Minghui Co., Ltd." })).toMatch(/Co\., Ltd\.$/);
});

test("shows an input's recall and instruction above the summary", () => {
  const root = renderResult(readSample("piece.json"), "en");
  expect(textsMatching(root, ".verdict + .recalls :is(h2, p)")).toEqual([
    "Made from recalled goods",
    "LED driver · Lot D-77",
    "Serious risk · The driver can overheat.",
    "Stop using it and return it to the seller.",
  ]);
  expect(root.querySelector(".no-recall")).toBeNull();
});

test("shows a hidden input's recall, the goods, and what is withheld", () => {
  const root = renderResult(readSample("piece-for-public.json"), "en");
  expect(textsMatching(root, ".verdict + .recalls :is(h2, p)")).toEqual([
    "Made from recalled goods",
    "Serious risk · LED driver · origin: Vietnam",
    "The details are withheld. Ask your supplier before you use or sell the goods.",
  ]);
  expect(textsMatching(root, ".summary :is(h2, p, dd)")).toEqual([
    "LED desk lamp",
    "Serial no. SN0001 · Lot L-3",
    "Ningbo Minghui Lighting Co., Ltd.",
    "Ningbo, China",
    "October 10, 2026",
    "China",
    "LED driver · origin: Vietnam",
    "Suppliers, customers and quantities. Recalls cannot be withheld.",
  ]);
  expect(textsMatching(root, ".story li small")).toEqual(["Oct 10, 2026, 06:30 UTC+8"]);
});

test("shows a buyer its shipment with the contents by lot", () => {
  const root = renderResult(readSample("shipment-for-buyer.json"), "en");
  const text = root.querySelector(".summary")?.textContent;
  for (const part of ["No recall as of", "ConsigneeRheinlicht GmbH", "Lot L-3 · 41\u00a0pieces", "Packed · Ningbo"])
    expect(text).toContain(part);
});

test("does not rule out a recall in facts of another form", () => {
  const { evidence } = verifyEvidence(readSample("shipment-for-buyer.json"), {});
  const disclosure = { ...(evidence?.disclosure as Disclosure), facts: new Map() };
  expect(summarizeAttested(disclosure).coverage).toBe("unknown");
});

test("gives a time the offset of its place, and leaves a whole day alone", () => {
  const duisburg = { name: "Duisburg", locode: null, country: "DE" };
  const offsets = ["2026-07-01T10:00:00.000Z", "2026-12-01T10:00:00.000Z", "2026-12-01T00:00:00.000Z"].map(
    (time) => atPlace({ time, offset: 0 }, duisburg).offset,
  );
  expect(offsets).toEqual([120, 60, 0]);
});

test("shows a recall as plain text in any available language", () => {
  const i18n = new Translator("zh");
  const recall = { hazard: null, reason: null, instruction: { en: "<b>Stop</b>" }, scope: "own", goods: [] } as const;
  const [view] = recallsView(i18n, [recall]);
  expect(textsMatching(view as HTMLElement, "h2, p")).toEqual([
    "已召回",
    "",
    `风险 · ${i18n.translate("recalls.unshown")}`,
    "<b>Stop</b>",
    "处理指示没有您所用语言的版本。使用或销售前请先询问供应商。",
  ]);
});

test.each(Object.keys(LANGUAGES) as Language[])(
  "shows no key, hash or missing message outside the details: %s",
  (language) => {
    for (const sample of ["piece.json", "piece-for-public.json", "shipment-for-buyer.json"] as const) {
      const root = renderResult(readSample(sample), language);
      expect(root.querySelector<HTMLDetailsElement>(".technical")?.open).toBe(false);
      root.querySelector(".technical")?.remove();
      expect(root.textContent).not.toMatch(
        /z6Mk|did:|[0-9a-f]{16}|[{}]|null|undefined|(summary|recalls|journey)\.[a-z]/,
      );
      expect(root.querySelector("#verdict")?.textContent).toBe(
        new Translator(language).translate("verdict.consistent"),
      );
    }
  },
);

test("shows none of a refused file's contents", () => {
  const changed = new TextDecoder().decode(readSample("piece.json")).replace("LED desk lamp", "LED desk lump");
  const root = renderResult(Uint8Array.from(Buffer.from(changed)), "en");
  expect(textsMatching(root, ".verdict .word")).toEqual(["Check failed"]);
  expect(root.textContent).not.toMatch(/LED|Ningbo|SN0001|D-77|[Rr]ecall(ed|\sas)/);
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
  await vi.waitFor(() => expect(textsMatching(document, ".summary h2")).toEqual(["Shipment NB-1"]), 20_000);
  expect(textsMatching(document, ".notice")).toContain(i18n.translate("pdf.found"));
  chooseFile(Uint8Array.from(Buffer.from("%PDF-1.7\n%%EOF")));
  await vi.waitFor(() => expect(textsMatching(document, "#verdict")).toEqual([i18n.translate("pdf.none")]), 20_000);
  expect(document.querySelector(".summary")).toBeNull();
}, 60_000);
