// Tests the passport page's form for the hidden code and its recall notice.

import { expect, test } from "vitest";
// @vitest-environment jsdom
import type { Json } from "../canonical";
import { codeView, recallViews, summaryView } from "../passport/answer-view";
import { certificatesView, contactsView } from "../passport/details-view";
import { VerifiedGoods } from "../passport/goods";
import { Translator } from "../passport/translator";
import { verdictHead } from "../passport/verdict-view";
import { readSample } from "./samples";

const translator = new Translator("en");

function codeForm(code_result: string | null): HTMLFormElement {
  const server = { is_copied: false, alarms: [], asks_code: true, code_result, first_day: null };
  return codeView(translator, server)?.querySelector("form") as HTMLFormElement;
}

test("a second buyer confirms with one tap, without typing the code again", () => {
  const first = codeForm(null);
  expect(new FormData(first).has("new")).toBe(false);
  (first.elements.namedItem("code") as HTMLInputElement).value = "7K2M-9QXD";
  first.dispatchEvent(new Event("submit"));
  expect(Object.fromEntries(new FormData(codeForm("again")))).toMatchObject({ code: "7K2M-9QXD", new: "1" });
  expect(new FormData(codeForm("wrong")).get("code")).toBe("");
});

test("the recall of a withheld material tells the reader what to do", () => {
  const goods = VerifiedGoods.verify(new TextDecoder().decode(readSample("piece-for-public.json")));
  if (goods === null) throw new Error("the evidence is refused");
  const notices = recallViews({ translator, goods, data: {} }, goods.recalls(null));
  expect(notices.map((one) => one.querySelector(".instruction")?.textContent)).toEqual([
    "Stop using it, and do not sell it. Contact the seller or the maker.",
  ]);
});

test("a recall in two records is one notice, with its remedies and its contact", () => {
  const goods = VerifiedGoods.verify(new TextDecoder().decode(readSample("piece-for-public.json")));
  if (goods === null) throw new Error("the evidence is refused");
  const recall = new Map(Object.entries({ hazard: "serious", remedies: ["repair", "refund"], contact: "0800 123" }));
  const [first, second] = recallViews({ translator, goods, data: {} }, [recall, new Map(recall)]);
  expect(second).toBeUndefined();
  const textContent = first?.textContent;
  expect(textContent).toContain("You are offered: Repair, Refund");
  expect(textContent).toContain("Contact: 0800 123");
});

test("a label whose code was used before is not called genuine", () => {
  const answer = { verdict: "genuine", why: "unit", goods: null, serial: "1", also: [] } as const;
  const titles = ["first", "again"].map((code_result) => {
    const server = { is_copied: false, alarms: [], asks_code: true, code_result, first_day: null };
    return verdictHead(translator, answer, { domain: "a.example", network: null }, { server }).title;
  });
  expect(titles).toEqual(["Genuine", "Code already used"]);
});

test("a renumbered lot shows both numbers and its expiry date", () => {
  const goods = VerifiedGoods.verify(new TextDecoder().decode(readSample("piece-for-public.json")));
  if (goods === null) throw new Error("the evidence is refused");
  const object = (members: Record<string, Json>) => new Map(Object.entries(members));
  (goods.lot as Map<string, Json>).set("publications", [
    object({ topic: "lot-number", value: object({ number: "L1X", former: ["L1"] }) }),
    object({ topic: "lot-number", material: object({}), value: object({ number: "YARN" }) }),
    object({ topic: "expiry", value: object({ day: "2028-03-01" }) }),
  ]);
  const answer = { verdict: "genuine", why: "lot", goods, serial: null, also: [] } as const;
  const card = summaryView({ translator, goods, data: {} }, answer);
  const texts = ["#lot b", "#former b", "#fact-expires"].map((part) => card.querySelector(part)?.textContent);
  expect(texts).toEqual(["L1X", "L1", "1 Mar 2028"]);
});

test("a passed inspection names its goods and is not green", () => {
  const goods = VerifiedGoods.verify(new TextDecoder().decode(readSample("piece-for-public.json")));
  if (goods === null) throw new Error("the evidence is refused");
  (goods.lot as Map<string, Json>).set("inspections", [new Map([["outcome", "passed"]])]);
  const card = certificatesView({ translator, goods, data: {} });
  expect(card?.textContent).toContain("for this lot · recorded by A company that is not named herePassed");
  expect(card?.textContent).toContain("cannot check whether those named are independent");
  expect(card?.querySelector(".good")).toBeNull();
});

function contactsOf(online: [string, string], isConfirmed: boolean, serial: string | null, reader = translator) {
  const goods = VerifiedGoods.verify(new TextDecoder().decode(readSample("piece-for-public.json")));
  if (goods === null) throw new Error("the evidence is refused");
  const object = (members: Record<string, Json>) => new Map(Object.entries(members));
  const content = object({ maker: object({ online: online[0] }), responsible: object({ online: online[1] }) });
  (goods.lot as Map<string, Json>).set("publications", [
    object({ topic: "lot-number", value: object({ number: "L1&cc=x@evil.example" }) }),
    object({ topic: "passport", value: content }),
  ]);
  return contactsView({ translator: reader, goods, data: {} }, isConfirmed, serial);
}

const mailOf = (card: HTMLElement | null) => card?.querySelector("a.mail")?.getAttribute("href") ?? null;

test("a mail names lot and serial number in the reader's language, and has one recipient and one header", () => {
  const serial = "7\r\nBcc: y@evil.example#<script>\ud83d";
  const card = contactsOf(["lamps.example", "eu@lamps.example"], true, serial, new Translator("de"));
  const mail = new URL(mailOf(card) ?? "");
  expect([mail.protocol, mail.pathname, mail.hash]).toEqual(["mailto:", "eu@lamps.example", ""]);
  expect([...mail.searchParams.keys()]).toEqual(["subject"]);
  expect(mail.searchParams.get("subject")).toMatch(/Charge L1&cc=x@evil.example · .* 7 Bcc: y@evil.example#<script>$/);
  expect(card?.querySelector("a.mail")?.textContent).toBe("Problem per E-Mail meldeneu@lamps.example");
});

test.each([
  "",
  "lamps.example",
  "a@lamps.example,b@evil.example",
  "a@lamps.example?bcc=b@evil.example",
  "a%0Abcc:b@evil.example",
  "a@lamps.example\nb@evil.example",
  "javascript:alert(1)//@evil.example",
])("the contact %j gets no mail", (online) => {
  expect(mailOf(contactsOf([online, ""], true, null))).toBeNull();
});

test("a passport of unconfirmed source links to no contact", () => {
  const card = contactsOf(["forger@evil.example", "evil.example"], false, null);
  expect(card?.querySelector("a")).toBeNull();
  expect(card?.textContent).toContain("may not be the maker’s");
});
