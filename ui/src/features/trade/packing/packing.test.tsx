// Tests pasted packing sheets and the form that ships an order.

import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { PackingDraft, PackingList } from "../../../api/generated";
import { resumeDraft } from "../../../shared/form/draft";
import { lotDetail, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import { rowsForOrders } from "./orders";
import { readSheet } from "./sheet";
import { assemble, initialValues, productFinder } from "./values";

const ORDER = `order:${ME}:SO-1`;
const product = (number: string) => `product:${ME}:${number}`;
const DRAFT: PackingDraft = {
  input: {
    subject: ORDER,
    number: "SH-1",
    legs: [],
    containers: [],
    rows: ["A-1", "B-2"].map((number) => ({ product: product(number), quantity: "1200" })),
  },
  from: { name: "Ningbo" },
  to: { name: "Hamburg" },
  mode: "vessel",
  consignee: { en: "Hansa" },
  orders: ["SO-1"],
  goods: ["A-1", "B-2"].map((number) => ({
    product: product(number),
    number,
    name: { zh: `台灯${number}` },
    unit: "H87",
    open: { value: 1200, scale: 0, unit: "H87" },
  })),
};
const SIZE = { length_mm: 600, width_mm: 400, height_mm: 355 };

function pasted(lines: string[]) {
  const rows = readSheet(lines.join("\r\n").replaceAll("|", "\t")) ?? [];
  const { input, problems } = assemble(ORDER, { ...initialValues(DRAFT), rows }, productFinder(DRAFT.goods));
  return { rows: JSON.parse(JSON.stringify(input.rows)), fields: problems.map((problem) => problem.field) };
}

describe("a pasted packing sheet", () => {
  it.each(["Lot No.", "Batch", "批号", "Chargen-Nr."])("takes the lot from the column %s", (heading) => {
    const { rows } = pasted([`C/No.|Item|Qty|${heading}`, "1-4|A-1|80|2026/11-A"]);
    expect(rows).toMatchObject([{ from: 1, to: 4, lot: "2026/11-A" }]);
  });

  it("is read with titles, two rows of headings, totals and a mixed carton", () => {
    const { rows, fields } = pasted([
      "PACKING LIST",
      "C/NO.|ITEM NO.|DESCRIPTION|PCS/CTN|CTNS|QTY|N.W./CTN|TOTAL N.W.|TOTAL G.W.|CARTON SIZE|||CBM",
      "箱号|货号|品名|每箱数量|箱数|数量|每箱净重|总净重|总毛重|L|W|H|体积",
      "1-59|a-1|Lamp|20|59|1,180|8.250|486.75|1,239.00|60|40|35.5|5.03",
      "60|A-1|Lamp|20|1|20|8.25|8.25|12|60|40|35.5|0.09",
      "|B-2|Lamp|5||5|2|||||",
      "TOTAL||||60|1205",
    ]);
    const carton = { product: product("A-1"), per_carton: "20", net_grams: 8250, size: SIZE };
    expect(fields).toEqual([]);
    expect(rows).toEqual([
      { ...carton, from: 1, to: 59, cartons: 59, quantity: "1180", gross_grams: 21_000 },
      { ...carton, from: 60, cartons: 1, quantity: "20", gross_grams: 12_000 },
      { product: product("B-2"), from: 60, quantity: "5", per_carton: "5", net_grams: 2000 },
    ]);
  });

  it("is read in German, and names the cells that it cannot read", () => {
    const { rows, fields } = pasted([
      "Von|Bis|Bezeichnung|Menge|Brutto kg|Maße (mm)|Palette",
      "1|4|台灯B-2|80|10,5|600 x 400 x 355|1",
      "5|6|Z-9|40|10|600x400x355|",
      "7|8|A-1|1.000|viel|600x400|2",
    ]);
    const first = { from: 1, to: 4, quantity: "80", gross_grams: 10_500, size: SIZE, pallet: 1 };
    expect(rows).toEqual([{ ...first, product: product("B-2") }]);
    expect(fields).toEqual(["rows.1.product", "rows.2.quantity", "rows.2.gross_grams", "rows.2.size"]);
  });

  it("keeps prefixes and exact totals, also when it is opened again, and converts inches and pounds", () => {
    const { rows } = pasted(["C/No.|Item|Qty|N.W./Ctn (lbs)|Total G.W.|Size (inch)", "B1-B3|A-1|60|44|100|24x16x12"]);
    const size = { length_mm: 610, width_mm: 406, height_mm: 305 };
    expect(rows).toMatchObject([
      { mark: "B1", net_grams: 19_958, gross_grams: 33_333, gross_total_grams: 100_000, size },
    ]);
    const opened = initialValues({ ...DRAFT, input: { ...DRAFT.input, rows } });
    expect(assemble(ORDER, opened, productFinder(DRAFT.goods)).input.rows).toEqual(rows);
  });

  it("is left to the grid without headings", () => {
    expect(readSheet("1-10\tA-1\t200\n11\tB-2\t5")).toBeNull();
  });
});

describe("shipping an order", () => {
  it("takes the proposed mode for a route that lacks an end", () => {
    expect(initialValues({ ...DRAFT, from: null, mode: "truck" }).mode).toBe("truck");
  });

  it("resumes a draft without undoing later edits of the shipment", () => {
    const stored = (more: object) => initialValues({ ...DRAFT, input: { ...DRAFT.input, marks: "OLD", ...more } });
    const saved = JSON.parse(JSON.stringify({ ...resumeDraft(undefined, stored({})), origin: "VN", marks: undefined }));
    const later = { bill_of_lading: "BL-7", containers: [{ number: "CSQU3054383" }] };
    const { input } = assemble(ORDER, resumeDraft(saved, stored(later)), productFinder(DRAFT.goods));
    expect(input).toMatchObject({ ...later, origin: "VN" });
    expect(input.marks).toBeUndefined();
  });

  it("fills all rows from one carton, and shows a refusal at its cell", async () => {
    const totals = { packages: 120, net_grams: 1_080_000, gross_grams: null, volume_mm3: 10_224_000_000 };
    const empty = { ranges: [], lines: [], pallets: [], containers: [], marks: null, cargo: null };
    const list: PackingList = { ...empty, totals, with_pallets: totals };
    const transport = renderPage(
      READY_SESSION,
      `#/form/logistics.shipment-planned?about=${encodeURIComponent(ORDER)}`,
      {
        "packing-draft": () => DRAFT,
        "packing-preview": () => ({ list, problems: [] }),
        "packing-review": () => {
          throw { code: "packing.recalled", field: "rows.0.product", values: { value: "B-2" } };
        },
      },
    );
    const type = async (path: string, value: string) =>
      fireEvent.change(await screen.findByTestId(`field-${path}`), { target: { value } });
    await type("carton.per_carton", "20");
    await type("carton.size", "60*40*35.5");
    await type("pallets.count", "6");
    for (const key of ["product", "quantity"]) await type(`rows.0.${key}`, "");
    expect(await screen.findByTestId("packing-totals")).toHaveTextContent("net 1,080.000 kg · gross – kg · 10.224 CBM");
    expect(await axeViolations()).toEqual([]);
    fireEvent.click(screen.getByTestId("review"));
    await waitFor(() => expect(screen.getByTestId("note-rows.1")).toHaveTextContent("B-2 is recalled"));
    expect(requestsOf(transport, "packing-review")[0]?.input).toMatchObject({
      legs: [{ from: DRAFT.from, to: DRAFT.to, mode: "vessel" }],
      pallets: { count: 6 },
      rows: [{ product: product("B-2"), quantity: "1200", per_carton: "20", size: SIZE }],
    });
  });
});

describe("correcting a packing while a colleague does", () => {
  const subject = `shipment:${ME}:SH-1`;
  const stored = (more: object, row: object = {}): PackingDraft => {
    const rows = [{ product: product("A-1"), from: 1, to: 2, per_carton: "5", ...row }];
    return { ...DRAFT, input: { ...DRAFT.input, subject, rows, ...more } };
  };

  it("takes in the other's fields, and leaves the review to show one that both changed", async () => {
    let draft = stored({});
    const totals = { packages: 2, net_grams: null, gross_grams: null, volume_mm3: null };
    const empty = { ranges: [], lines: [], pallets: [], containers: [], marks: null, cargo: null };
    const list: PackingList = { ...empty, totals, with_pallets: totals };
    const review = { review: "1", records: [], problems: [], names: {}, documents: [] } as never;
    const transport = renderPage(READY_SESSION, `#/form/logistics.packed?about=${encodeURIComponent(subject)}`, {
      "packing-draft": () => draft,
      "packing-preview": () => ({ list, problems: [] }),
      "packing-review": () => ({ review, shipment: subject, list, made: [] }),
    });
    fireEvent.change(await screen.findByTestId("field-rows.0.gross_grams"), { target: { value: "6" } });
    fireEvent.change(screen.getByTestId("field-marks"), { target: { value: "OURS" } });
    draft = stored({ bill_of_lading: "BL-7" }, { net_grams: 4000 });
    act(() => transport.emit({ event: "touched", subjects: [] }));
    await screen.findByDisplayValue("BL-7");
    fireEvent.click(screen.getByTestId("review"));
    await screen.findByTestId("sign");
    expect(requestsOf(transport, "packing-review")[0]?.input).toMatchObject({
      bill_of_lading: "BL-7",
      marks: "OURS",
      rows: [{ net_grams: 4000, gross_grams: 6000 }],
    });
    draft = { ...draft, input: { ...draft.input, marks: "THEIRS" } };
    act(() => transport.emit({ event: "touched", subjects: [] }));
    expect(await screen.findByTestId("changed-meanwhile")).toHaveTextContent(/Shipping marks.*THEIRS/);
  });
});

describe("several orders and missing stock", () => {
  const second = `order:${ME}:SO-2`;
  const row = { product: product("A-1"), quantity: "50", per_carton: "10" };
  const both: PackingDraft = {
    ...DRAFT,
    orders: ["SO-1", "SO-2"],
    input: {
      ...DRAFT.input,
      marks: "SO-1, SO-2",
      orders: [ORDER, second],
      rows: ["SO-1", "SO-2"].map((order) => ({ ...row, order })),
    },
  };

  it("moves packed cartons to another order as they are", () => {
    const packed = { ...DRAFT, packing: "1", input: { ...DRAFT.input, rows: [{ ...row, from: 1, to: 5 }] } };
    const values = initialValues(packed);
    const added = { ...values, rows: rowsForOrders(values, packed, both), rowOrders: both.orders };
    expect(added.rows.map(({ order }) => order)).toEqual(["SO-1", "SO-2"]);
    expect(rowsForOrders(added, packed, { ...DRAFT, orders: ["SO-2"] })).toEqual(values.rows);
  });

  it("adds the rows of a second order, and asks before it makes a lot", async () => {
    const totals = { packages: 2, net_grams: null, gross_grams: null, volume_mm3: null };
    const tea = { product: product("TEA"), number: "TEA", name: {}, origins: [] };
    const quantity = { value: 1025, scale: 0, unit: "KGM" as const };
    const list = {
      ranges: [],
      lines: [{ ...tea, quantity, totals: { ...totals, net_grams: 492_000 } }],
      pallets: [],
      containers: [],
      marks: null,
      cargo: null,
      totals,
      with_pallets: totals,
    };
    const review = { review: "1", records: [], problems: [], fingerprint: "" };
    const made = [
      { number: "SH-1-1", product: row.product, quantity: { value: 40, scale: 0, unit: "H87" as const }, origin: "CN" },
    ];
    const values = { ...resumeDraft(undefined, initialValues(DRAFT)), orders: [ORDER, second] };
    const transport = renderPage(READY_SESSION, "#/draft/1", {
      drafts: () => [
        { id: "1", kind: "logistics.shipment-planned", form: { about: ORDER, values } as never, changed: "" },
      ],
      "packing-draft": ({ orders }) => (orders ? both : DRAFT),
      "packing-preview": () => ({ list, problems: [] }),
      "packing-review": ({ input }) => {
        if (input.shortfall?.rest) return { review, shipment: `shipment:${ME}:SH-1`, list, made };
        const { product, quantity } = made[0] ?? {};
        const held = ["R-1", "R-2"].map((lot) => ({ lot, quantity, reason: "recalled" }));
        const goods = [{ product, quantity, held: held.slice(input.shortfall?.lots?.length), needs_origin: false }];
        throw { code: "stock.short-held", field: "shortfall", values: { shortfall: JSON.stringify({ goods }) } };
      },
    });
    await waitFor(() => expect(screen.getByTestId("field-rows.2.order")).toHaveValue("SO-2"));
    expect(await screen.findByTestId("net-differs")).toHaveTextContent(/TEA.*1,025.*492/);
    fireEvent.click(screen.getByTestId("review"));
    expect(await screen.findByTestId("shortfall")).toHaveTextContent(/A-1.*40.*R-1.*is recalled/);
    expect(screen.queryByTestId("sign")).toBeNull();
    expect(requestsOf(transport, "packing-review")[0]?.input).toMatchObject({
      orders: [ORDER, second],
      marks: "SO-1, SO-2",
      rows: [{ order: "SO-1", quantity: "1200" }, { order: "SO-1" }, { order: "SO-2", quantity: "50" }],
    });
    fireEvent.click(screen.getByTestId("from-lot-R-1"));
    fireEvent.click(await screen.findByTestId("make-missing"));
    await screen.findByTestId("sign");
    expect(requestsOf(transport, "packing-review").at(-1)?.input.shortfall).toMatchObject({
      lots: [
        { lot: "R-1", is_source: true },
        { lot: "R-2", is_source: false },
      ],
      rest: "new-lot",
    });
    expect(screen.getByTestId("net-differs")).toBeVisible();
  });

  it("names the forwarder among those who read the weights", async () => {
    const totals = { packages: 2, net_grams: null, gross_grams: null, volume_mm3: null };
    const parts = { ranges: [], lines: [], pallets: [], containers: [], marks: null, cargo: null };
    const list = { ...parts, totals, with_pallets: totals };
    const shipment = `shipment:${ME}:SH-1`;
    const forwarder = `partner:${ME}:SILK`;
    const annotation = {
      payload: { kind: "logistics.annotated.1", body: { about: shipment } },
      private: { fields: { packing: {} }, readers: [{ en: "Hansa" }], unknown: [] },
      subjects: [],
      consequences: [],
      documents: [],
      text: "",
    };
    const review = { review: "1", records: [annotation], problems: [], fingerprint: "" };
    const detail = lotDetail(forwarder);
    renderPage(READY_SESSION, `#/form/logistics.shipment-planned?about=${encodeURIComponent(ORDER)}`, {
      "packing-draft": () => ({ ...DRAFT, input: { ...DRAFT.input, forwarder: { partner: forwarder } } }),
      "packing-preview": () => ({ list, problems: [] }),
      "packing-review": () => ({ review, shipment, list, made: [] }) as never,
      open: () => ({ ...detail, row: { ...detail.row, name: { en: "Silk Cargo" } } }),
    });
    fireEvent.click(await screen.findByTestId("review"));
    expect(await screen.findByText(/Only Hansa, Silk Cargo,? and we can read them/)).toBeVisible();
  });
});
