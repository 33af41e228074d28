// Tests the page of the export declaration: the grid, when errors show, and that input survives leaving.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { DeclarationDraft } from "../../../api/generated";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { SHIPMENT } from "../cases/fixtures";

const product = (n: number) => `product:${ME}:MH-${n}`;

const DRAFT: DeclarationDraft = {
  regime: "cn0110",
  modes: [],
  amends: null,
  authorities: [],
  asked: [["exit-office", "required"]],
  columns: ["code", "name", "elements", "first-unit", "second-unit"],
  rows: ["940521", "940521", "940511"].map((code, n) => ({
    product: product(n),
    number: `MH-${n}`,
    quantity: { value: 100, scale: 0, unit: "H87" },
    cells: { code, name: "台灯" },
  })),
  units: [],
  valuation: null,
  form: { number: "S-7-0110", boxes: {}, items: [], currency: "USD", total: null, fob: null },
  problems: [{ code: "declaration.missing", field: "boxes.exit-office", values: {}, retry: false }],
  warnings: [],
  findings: [],
  agreed: [],
  body: {},
  private: {},
};

const open = (drafts: unknown[] = [], draft: Partial<DeclarationDraft> = {}) =>
  renderPage(READY_SESSION, `#/customs/declare?shipment=${encodeURIComponent(SHIPMENT)}`, {
    drafts: () => drafts,
    "declaration-draft": () => ({ ...DRAFT, ...draft }),
    "declaration-review": () => Promise.reject(DRAFT.problems[0]),
  } as never);

describe("the export declaration", () => {
  it("takes a block by article number, copies down within an HS code, and sends only what was entered", async () => {
    const transport = open();
    const block = "货号\t编号\nOTHER\t1\nmh-0\t9405210000\t\t室内照明|铝|型号MH-0\t台/千克";
    fireEvent.paste(await screen.findByTestId("field-goods.2.code"), { clipboardData: { getData: () => block } });
    expect(screen.getByText("1 of 3 products found by article number.")).toBeTruthy();
    fireEvent.click(screen.getByTestId("fill-down"));
    expect(screen.queryByText("Customs require this. Fill it in."), "nothing was tried yet").toBeNull();
    fireEvent.click(screen.getByTestId("review"));
    expect(await screen.findByText("Customs require this. Fill it in.")).toBeTruthy();
    await waitFor(() => expect(requestsOf(transport, "declaration-review")).toHaveLength(1));
    const cells = { code: "9405210000", elements: "室内照明|铝|型号MH-0", "first-unit": "台/千克" };
    expect(requestsOf(transport, "declaration-review")[0]?.input?.goods).toEqual({
      [product(0)]: cells,
      [product(1)]: { ...cells, elements: "室内照明|铝|型号MH-1", "second-unit": "" },
    });
  });

  it("lists what is missing in amber, apart from what is wrong", async () => {
    const at = (code: string, field: string) => ({
      code: `declaration.${code}`,
      field,
      values: { value: "94" },
      retry: false,
    });
    const problems = [
      ...DRAFT.problems,
      at("missing", "goods.0.elements"),
      at("missing", "goods.2.elements"),
      at("code", "goods.1.code"),
    ];
    open([], { problems, warnings: [at("for-messages", "boxes.platform")], asked: [["bill", "useful"]] });
    const missing = await screen.findByTestId("check-missing");
    expect(missing.className).toContain("sr-tone-late");
    expect([...missing.querySelectorAll("strong, li")].map((line) => line.textContent)).toEqual([
      "Still missing: 5",
      "Customs office of exit",
      "Declaration elements (MH-0, MH-2)",
      "Platform or overseas warehouse",
      "Can be added after signing: B/L or waybill number",
    ]);
    expect(screen.getByTestId("check-wrong").textContent).toMatch(/^To correct: 1Commodity code · “94”.*\(MH-1\)$/);
    expect(screen.queryByText("No findings.")).toBeNull();
  });

  it("finds nothing only in a complete form, and shows a parcel's mode by its code", async () => {
    const form = { ...DRAFT.form, boxes: { transport: "邮件运输(6)" } };
    open([], { problems: [], asked: [["transport", "required"]], form });
    expect(await screen.findByText("No findings.")).toBeTruthy();
    expect(screen.queryByTestId("check-missing")).toBeNull();
    expect(screen.getByTestId("field-boxes.transport")).toHaveProperty("value", "6 Post");
  });

  it("asks for the quantities of an unpacked shipment", async () => {
    const goods = (value: number) => [{ product: product(0), quantity: { value, scale: 0, unit: "H87" as const } }];
    const transport = open([], { assumed: goods(900) });
    fireEvent.change(await screen.findByDisplayValue("900"), { target: { value: "400" } });
    fireEvent.click(screen.getByTestId("review"));
    await waitFor(() => expect(requestsOf(transport, "declaration-review")).toHaveLength(1));
    expect(requestsOf(transport, "declaration-review")[0]?.input).toEqual({
      boxes: {},
      goods: {},
      costs: {},
      quantities: goods(400),
    });
  });

  it("folds the optional boxes, except those with a value", async () => {
    const form = { about: SHIPMENT, values: { boxes: { remarks: "样品" } } };
    const asked: DeclarationDraft["asked"] = [...DRAFT.asked, ["bill", "useful"], ["remarks", "rare"]];
    open([{ id: "d1", kind: "customs.export", form, changed: "2026-11-20T03:01:00.000Z" }], { asked });
    expect(await screen.findByTestId("field-boxes.remarks")).toBeVisible();
    expect(screen.getByTestId("field-boxes.exit-office")).toBeVisible();
    expect(screen.getByTestId("field-boxes.bill")).not.toBeVisible();
    fireEvent.click(screen.getByRole("button", { name: /More fields.*B\/L or waybill number/ }));
    expect(screen.getByTestId("field-boxes.bill")).toBeVisible();
  });

  it("continues the shipment's draft", async () => {
    const form = { about: SHIPMENT, values: { boxes: { "exit-office": "北仑海关" } } };
    open([{ id: "d1", kind: "customs.export", form, changed: "2026-11-20T03:01:00.000Z" }]);
    expect(await screen.findByTestId("field-boxes.exit-office")).toHaveProperty("value", "北仑海关");
  });
});
