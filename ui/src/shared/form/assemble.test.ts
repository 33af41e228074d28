// Tests the parsing of form input into record bodies, and the reverse conversion by `fill`.

import i18next from "i18next";
import { describe, expect, it } from "vitest";
import type { Body } from "../records/payload";
import { assembleBody, assemblePrivate, formatTimeInput, parseInstant } from "./assemble";
import { toFormValues } from "./fill";
import { decimalToInput, parseDecimal } from "./numbers";
import type { Field } from "./spec";

describe("decimal input", () => {
  it.each([
    ["1250.5", 12505, 1],
    ["1250,5", 12505, 1],
    ["1.250,50", 12505, 1],
    ["1,250.50", 12505, 1],
    ["1 250", 1250, 0],
    ["0.000001", 1, 6],
    ["007", 7, 0],
  ])("%s", (text, value, scale) => expect(parseDecimal(text)).toEqual({ value, scale }));

  it.each(["", "-1", "1e3", "1.2.3", "abc", "1.0000001", "99999999999999999"])("rejects %s", (text) =>
    expect(parseDecimal(text)).toBeNull(),
  );
});

describe("time input", () => {
  it("converts to UTC and back", () => {
    expect(parseInstant("2026-11-03 14:02", "+08:00")).toBe("2026-11-03T06:02:00.000Z");
    expect(formatTimeInput("2026-11-03T06:02:00.000Z", "+08:00")).toBe("2026-11-03 14:02");
  });
  it("round-trips in the German format", () => {
    const before = i18next.language;
    i18next.language = "de";
    try {
      const text = formatTimeInput("2026-11-03T06:02:00.000Z", "+08:00");
      expect([text, decimalToInput(120_550, 2)]).toEqual(["03.11.2026 14:02", "1205,50"]);
      expect(parseInstant(text, "+08:00")).toBe("2026-11-03T06:02:00.000Z");
      const half: Field[] = [{ path: "share", type: "share" }];
      expect(toFormValues(half, { share: 150 })).toEqual({ share: "1,5" });
    } finally {
      i18next.language = before;
    }
  });
  it.each([
    "2026-11-03 14:02",
    "2026/11/3 14:02",
    "2026年11月3日 14:02",
    "2026年11月3日14时02分",
    "03.11.2026 14:02",
    "3.11.2026, 14:02 Uhr",
    "3 Nov 2026 14:02",
    "3. November 2026 14:02",
    "Nov 3, 2026 14:02",
  ])("parses %s", (text) => expect(parseInstant(text, "+08:00")).toBe("2026-11-03T06:02:00.000Z"));
  it.each([
    "2026-02-31 10:00",
    "2026-13-01",
    "31.4.2026",
    "2026-11-03 25:00",
    "3/11/2026",
    "3 Nix 2026",
    "2026-11-034",
    "2026年13月3日",
  ])("rejects %s", (text) => expect(parseInstant(text, "+00:00")).toBeNull());
});

describe("assemble", () => {
  const fields: Field[] = [
    { path: "number", type: "text" },
    { path: "maker", type: "who", optional: true },
    { path: "net_grams", type: "grams", optional: true },
    { path: "roles", type: "many", options: ["manufacturer", "exporter"] },
    { path: "inputs", type: "list", minEntries: 1, fields: [{ path: "quantity", type: "quantity" }] },
  ];

  it("omits empty fields and sorts selections", () => {
    const result = assembleBody(fields, {
      number: " L-1 ",
      maker: "",
      net_grams: "0,25",
      roles: ["exporter", "manufacturer"],
      inputs: [{ quantity: { text: "2", unit: "H87" } }],
    });
    expect(result).toEqual({
      problems: [],
      body: {
        number: "L-1",
        net_grams: 250,
        roles: ["manufacturer", "exporter"],
        inputs: [{ quantity: { value: 2, scale: 0, unit: "H87" } }],
      },
    });
  });

  it("reports the path of every nested error", () => {
    const result = assembleBody(fields, {
      roles: ["exporter"],
      inputs: [{ quantity: { text: "many" } }],
      net_grams: "0.0001",
    });
    expect(result.problems.map((p) => `${p.field}: ${p.code}`)).toEqual([
      "number: required",
      "net_grams: not-a-mass",
      "inputs.0.quantity: not-a-number",
    ]);
  });

  it("normalises HS codes and passes other text through", () => {
    const hs = (text: string) => assembleBody([{ path: "hs", type: "hs", optional: true }], { hs: text }).body.hs;
    expect([hs("0902.10"), hs("6912 00"), hs(" 691200 "), hs("tea")]).toEqual(["090210", "691200", "691200", "tea"]);
  });

  it("builds connected legs from stops", () => {
    const [a, b, c] = ["A", "B", "C"].map((name) => ({ name }));
    const result = assembleBody([{ path: "legs", type: "flow" }], {
      legs: [{ place: a }, { place: b, mode: "rail" }, { place: c, mode: "truck" }],
    });
    expect(result.body.legs).toEqual([
      { from: a, to: b, mode: "rail" },
      { from: b, to: c, mode: "truck" },
    ]);
  });

  it("round-trips a prefilled body", () => {
    const testFields: Field[] = [
      { path: "to", type: "who" },
      { path: "at", type: "when" },
      { path: "packages", type: "count" },
    ];
    const body = {
      to: { party: "did:key:z6Mk" },
      at: { time: "2026-11-03T06:02:00.000Z", zone: "+08:00" },
      packages: 3,
    };
    expect(assembleBody(testFields, toFormValues(testFields, body)).body).toEqual(body);
  });

  it("round-trips every field type", () => {
    const place = { name: "Xi'an", country: "CN", locode: "CNSIA" };
    const testFields: Field[] = [
      { path: "due", type: "time" },
      { path: "from", type: "day" },
      { path: "valid_until", type: "day" },
      { path: "gross_grams", type: "grams" },
      { path: "quantity", type: "quantity" },
      { path: "seals", type: "texts" },
      { path: "about", type: "subjects" },
      { path: "record", type: "record" },
      { path: "legs", type: "flow" },
      {
        path: "packages",
        type: "list",
        fields: [
          { path: "mark", type: "text" },
          { path: "contents", type: "list", fields: [{ path: "quantity", type: "quantity" }] },
        ],
      },
      { path: "contact", type: "group", fields: [{ path: "name", type: "text" }] },
    ];
    const body = {
      due: "2026-11-03T06:02:00.000Z",
      from: "2026-11-03T00:00:00.000Z",
      valid_until: "2027-11-03T23:59:00.000Z",
      gross_grams: 12_050,
      quantity: { value: 1_205, scale: 3, unit: "KGM" },
      seals: ["HB 1", "HB 2"],
      about: ["lot:did:key:z6Mk:1", "lot:did:key:z6Mk:2"],
      record: "ab".repeat(32),
      legs: [
        { from: place, to: { name: "Małaszewicze" }, mode: "rail", departs: "2026-11-03T06:02:00.000Z" },
        {
          from: { name: "Małaszewicze" },
          to: { name: "Duisburg" },
          mode: "truck",
          arrives: "2026-11-19T06:02:00.000Z",
        },
      ],
      packages: [{ mark: "1", contents: [{ quantity: { value: 7, scale: 0, unit: "H87" } }] }],
      contact: { name: "Li Wei" },
    };
    expect(assembleBody(testFields, toFormValues(testFields, body as unknown as Body))).toEqual({ body, problems: [] });
  });

  it("fills a mass without ambiguous trailing zeros", () => {
    const testFields: Field[] = [{ path: "gross_grams", type: "grams" }];
    const filled = [253_000, 1_200_000, 7_250].map(
      (gross_grams) => toFormValues(testFields, { gross_grams }).gross_grams,
    );
    expect(filled).toEqual(["253", "1200", "7.25"]);
  });
});

describe("private fields", () => {
  const product = (name: string) => `product:did:key:z6Mk:${name}`;
  const bodyWithLines = (...lines: Array<[string, string, number]>) => ({
    lines: lines.map(([name, value, scale]) => ({
      product: product(name),
      quantity: { value: Number(value), scale, unit: "H87" },
    })),
  });
  const PRICES: Field[] = [{ path: "prices", type: "prices" }];
  const twoLines = bodyWithLines(["A", "1200", 0], ["B", "25", 1]);

  it.each([
    ["1250.5", "EUR", 125_050],
    ["1.250,50", "EUR", 125_050],
    ["1,250,000", "USD", 125_000_000],
    ["1250", "JPY", 1250],
    ["0.125", "KWD", 125],
    ["1,250", "EUR", 125_000],
    ["1,250", "KWD", "unclear-sum"],
    ["1250.5", "KRW", "too-fine"],
    ["1.005", "EUR", "unclear-sum"],
    ["0.005", "EUR", "too-fine"],
    ["many", "EUR", "not-money"],
  ])("parses %s %s as %s", (text, currency, expected) => {
    const result = assemblePrivate([{ path: "amount", type: "money" }], { amount: { text, currency } }, {});
    if (typeof expected === "number") expect(result.body).toEqual({ amount: { amount: expected, currency } });
    else expect(result.problems.map((p) => p.code)).toContain(expected);
  });

  it("derives line prices from unit prices or totals", () => {
    const lines = { [product("A")]: { each: "0.0235" }, [product("B")]: { whole: "99.90" } };
    const result = assemblePrivate(PRICES, { prices: { currency: "EUR", freight: "80", lines } }, twoLines);
    expect(result).toEqual({
      problems: [],
      body: { prices: { currency: "EUR", freight: 8_000, lines: [2_820, 9_990] } },
    });
    const refilled = toFormValues(PRICES, result.body, twoLines);
    expect(assemblePrivate(PRICES, refilled, twoLines)).toEqual(result);
  });

  it("keeps a price with its product when an earlier line is removed", () => {
    const prices = { currency: "EUR", lines: { [product("A")]: { whole: "1" }, [product("B")]: { whole: "2" } } };
    const result = assemblePrivate(PRICES, { prices }, bodyWithLines(["B", "1", 0]));
    expect(result.body).toEqual({ prices: { currency: "EUR", freight: 0, lines: [200] } });
  });

  it("requires a price per line, and none without lines", () => {
    const prices = { currency: "EUR", lines: { [product("A")]: { each: "1" } } };
    const fields = (result: { problems: Array<{ field: string | null }> }) => result.problems.map((p) => p.field);
    expect(fields(assemblePrivate(PRICES, { prices }, twoLines))).toEqual(["prices.lines.1"]);
    expect(fields(assemblePrivate(PRICES, {}, twoLines))).toEqual(["prices"]);
    expect(assemblePrivate(PRICES, {}, {})).toEqual({ problems: [], body: {} });
  });

  it("converts percent to basis points and back", () => {
    const share: Field[] = [{ path: "share", type: "share" }];
    for (const [text, points] of [
      ["12,5 %", 1_250],
      ["0.05", 5],
      ["100", 10_000],
    ] as const) {
      expect(assembleBody(share, { share: text }).body).toEqual({ share: points });
      expect(assembleBody(share, toFormValues(share, { share: points })).body).toEqual({ share: points });
    }
    expect(assembleBody(share, { share: "0.005" }).problems[0]?.code).toBe("not-a-share");
  });
});

it("joins the lines of a text unless its field keeps them", () => {
  const text = "Wet cartons \r\n\n\t3 of 40\n";
  const { body } = assembleBody(
    [
      { path: "note", type: "long" },
      { path: "reason", type: "local" },
      { path: "marks", type: "long", keepsLines: true },
    ],
    { note: text, reason: { en: text }, marks: "A\nB" },
  );
  expect(body).toEqual({ note: "Wet cartons 3 of 40", reason: { en: "Wet cartons 3 of 40" }, marks: "A\nB" });
});
