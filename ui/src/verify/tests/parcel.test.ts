// Tests the page of a parcel: its languages, what it trusts, and its return form.

// @vitest-environment jsdom
import { expect, test, vi } from "vitest";
import { type Lot, type ParcelData, verifyLots } from "../parcel/data";
import { lotView } from "../parcel/goods-view";
import { chooseLanguage, MESSAGES, textsIn } from "../parcel/texts";
import { showParcel } from "../parcel/view";
import { VerifiedGoods } from "../passport/goods";
import { readSample } from "./samples";

const time = "2027-03-01T12:00:00.000Z";
const recalled = new TextDecoder().decode(readSample("piece-for-public.json"));

function show(evidence: string, language: string, send = vi.fn(), edit = (_: ParcelData) => {}): HTMLElement {
  const lines = [{ index: 1, title: "<b>Lamp</b>", quantity: 2 }];
  const events = [{ at: time, status: "at-pickup-point", country: "DE", zone: "+01:00" }];
  const data: ParcelData = {
    parcel: {
      number: "#1",
      language: "de",
      can_withdraw: true,
      stage: "shipped",
      shipped_at: time,
      carrier: null,
      events,
      lines,
    },
    time,
    shop: "s",
    lots: ["l"],
    parts: { s: { withdrawal_days: 7 }, l: { passport: { evidence } } },
    returnable: [{ index: 1, left: 2, lots: ["l"] }],
    returns: { requests: [], is_open: false, takes_more: true },
  };
  edit(data);
  const root = document.createElement("div");
  showParcel(root, { data, lots: verifyLots(data), language, send });
  return root;
}

test("all eight languages have the same messages and placeholders", () => {
  const shapes = Object.values(MESSAGES).map((all) =>
    Object.entries(all).map(([key, text]) => [key, text.match(/\{\w+\}/g)]),
  );
  expect(shapes).toEqual(Array(8).fill(shapes[0]));
  expect(chooseLanguage(["sv-SE", "nl-BE", "de"])).toBe("nl");
});

test("a recall in the evidence comes first, and altered evidence proves nothing", () => {
  expect(show(recalled, "fr").querySelector("h1")?.textContent).toBe("Un produit de ce colis est rappelé");
  const { textContent } = show(recalled.replaceAll("recall", "rebate"), "en");
  for (const text of ["Ready for pickup · Germany", "could not be checked", "<b>Lamp</b>", "withdraw within 14 days"])
    expect(textContent).toContain(text);
  expect(textContent).not.toContain("UTC+01:00");
  expect(textContent).not.toContain("No recall");
});

test("the absence of a recall is stated with the time of day, since one may follow on the same day", () => {
  const root = lotView(textsIn("en"), { name: "l", goods: VerifiedGoods.verify(recalled), isRecalled: false } as Lot);
  expect(root.querySelector(".tag.good")?.textContent).toMatch(/^No recall known as of .* 2026, \d\d:\d\d UTC$/);
});

test("returned goods and a refund are named, and only what is left can be returned", () => {
  const after = (returned: number) =>
    show("", "en", vi.fn(), ({ parcel }) => {
      parcel.lines = [{ index: 1, title: "Lamp", quantity: 2, returned }];
      parcel.has_refund = true;
    }).textContent;
  for (const text of ["Back at the shop: 1 × Lamp", "recorded a refund", "You can withdraw"])
    expect(after(1)).toContain(text);
  expect(after(2)).not.toMatch(/You can withdraw|To return goods/);
});

test("a request has a receipt only once the shop has stored it", async () => {
  const stored = { requests: [{ at: time, reason: "withdrawal", lines: [[1, 2]] }], is_open: true, takes_more: true };
  const send = vi.fn().mockRejectedValueOnce(new Error("429")).mockResolvedValue(stored);
  const root = show("", "en", send);
  const submit = () => root.querySelector("form")?.dispatchEvent(new Event("submit"));
  submit();
  await expect.poll(() => root.textContent).toContain("has not confirmed");
  expect(root.querySelector("#receipt")).toBeNull();
  submit();
  await expect.poll(() => root.querySelector("#receipt")?.textContent).toContain("2 × <b>Lamp</b>");
  expect(String(send.mock.lastCall)).toBe("reason=withdrawal&1=2");
  const file = decodeURIComponent(root.querySelector<HTMLAnchorElement>("#receipt a[download]")?.href ?? "");
  for (const text of ["Order #1", "1 March 2027", "12:00:00 UTC", "Withdrawal", "2 × <b>Lamp</b>"])
    expect(file).toContain(text);
});

test("a recall proposes only the recalled goods that are not back", () => {
  const root = show(recalled, "en", vi.fn(), (data) => {
    data.returnable = [
      { index: 0, left: 0, lots: ["l"] },
      { index: 1, left: 1, lots: ["l"] },
      { index: 2, left: 3, lots: [] },
    ];
  });
  expect([...root.querySelectorAll("input")].map(({ value, max }) => `${value}/${max}`)).toEqual(["1/1", "0/3"]);
});

test("a parcel without lots does not look free of recalls", () => {
  const elsewhere = (data: ParcelData) => {
    data.lots = [];
    data.parcel.stage = "shipped-elsewhere";
  };
  expect(show("", "en", vi.fn(), elsewhere).textContent).toContain("could not be checked");
});

test("a mail to the shop names only the order, and needs an e-mail address", () => {
  const mailTo = (contact: string | null) => {
    const root = show("", "fr", vi.fn(), (data) => {
      data.parcel.number = "#1&bcc=x@evil.example\nCc: y";
      data.parts = { s: { contact } };
    });
    return root.querySelector("a.mail")?.getAttribute("href");
  };
  const mail = new URL(mailTo("care@lamps.example") ?? "");
  expect([mail.pathname, ...mail.searchParams]).toEqual([
    "care@lamps.example",
    ["subject", "Problème · Commande #1&bcc=x@evil.example Cc: y"],
  ]);
  for (const contact of [null, "lamps.example", "a@lamps.example?cc=b@evil.example"])
    expect(mailTo(contact)).toBeUndefined();
});
