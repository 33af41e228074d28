// Tests the import page: row counts, corrections of invalid cells, file detection and the preview.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { ImportOptions, ImportPreview, ImportValue, RowProblem } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";
import { affectedRows } from "./Problems";

const rowProblem = (row: number, field: string, code: string): RowProblem => ({
  row,
  id: `A-${row}`,
  field,
  value: "",
  code,
  reason: "from the core",
});

const PREVIEW: ImportPreview = {
  import: "i1",
  as: "products",
  columns: ["A", "B", "C"],
  fields: [
    ["number", true],
    ["gtin", false],
    ["name.zh", false],
  ],
  mapping: { columns: { A: "number", B: "gtin", C: "name.zh" }, defaults: {} },
  sample: [],
  report: {
    rows: 4,
    accepted: 1,
    refused: [
      rowProblem(3, "gtin", "supply-chain.gtin"),
      rowProblem(4, "number", "import.missing"),
      rowProblem(4, "gtin", "supply-chain.gtin"),
    ],
    doubtful: [],
    already_imported: null,
  },
};

async function uploadFile(hash: string, preview: ImportPreview) {
  const user = userEvent.setup();
  const transport = renderPage(READY_SESSION, hash, { "import-preview": () => preview });
  if (!hash.endsWith("import")) await user.click(await screen.findByTestId("import"));
  const box = await screen.findByTestId("import-drop");
  await user.upload(box.querySelector("input") as HTMLInputElement, new File(["a,b"], "p.csv"));
  await screen.findByTestId("import-start");
  return { user, transport };
}

async function correctCell(user: ReturnType<typeof userEvent.setup>, row: number, field: string) {
  await user.type(screen.getByTestId(`mend-${row}-${field}`), "1");
  await user.tab();
}

describe("an import", () => {
  it("excludes file-level problems from the row count", () => {
    expect([
      ...affectedRows([rowProblem(0, "/", "import.epcis.whole"), rowProblem(2, "/action", "import.epcis.action")]),
    ]).toEqual([2]);
  });

  it.each([
    [0, "import-drop"],
    [1, "import-start"],
  ])("with %i rows to sign reopens on %s", async (accepted, shown) => {
    await uploadFile("#/import", { ...PREVIEW, report: { ...PREVIEW.report, accepted, refused: [] } });
    location.hash = "#/";
    await waitFor(() => expect(screen.queryByTestId("import-start")).toBeNull());
    location.hash = "#/import";
    expect(await screen.findByTestId(shown)).toBeVisible();
  });

  it("counts a row as corrected once all its cells are", async () => {
    const { user } = await uploadFile("#/import", PREVIEW);
    const button = screen.getByTestId("import-start");
    expect(screen.getByTestId("import-counts")).toHaveTextContent("4 rows1 valid2 with errors");
    expect(button).toHaveTextContent("Sign and import 1 row");
    expect(screen.getByText("Number is missing.")).toBeVisible();
    expect(screen.getAllByText(/check digit/)).toHaveLength(2);
    await correctCell(user, 3, "gtin");
    expect(button).toHaveTextContent("Sign and import 2 rows");
    expect(screen.getByTestId("mended-3-gtin")).toHaveTextContent("checked again");
    expect(screen.getAllByText(/check digit/)).toHaveLength(1);
    await correctCell(user, 4, "gtin");
    expect(button).toHaveTextContent("Sign and import 2 rows");
    await correctCell(user, 4, "number");
    expect(button).toHaveTextContent("Sign and import 3 rows");
    expect(screen.getByTestId("import-counts")).toHaveTextContent("4 rows1 valid2 corrected");
  });

  it("detects the file type regardless of the opening page", async () => {
    const { transport } = await uploadFile("#/goods/lots", PREVIEW);
    expect(requestsOf(transport, "import-preview")[0]?.as).toBeNull();
  });

  it("lists unread sheets and reads the selected one", async () => {
    const notes = [{ code: "import.sheets-unread", value: "Towels", reason: "Not read: Towels." }];
    const sheets = ["Bedding", "Towels"].map((name) => ({ name, hidden: false }));
    const preview = { ...PREVIEW, sheets, sheet: "Bedding", header_row: 5, report: { ...PREVIEW.report, notes } };
    const { user, transport } = await uploadFile("#/import", preview);
    expect(screen.getByTestId("import-notes")).toHaveTextContent("Not read: Towels.");
    expect(screen.queryByLabelText("Encoding")).toBeNull();
    await user.selectOptions(screen.getByLabelText("Sheet"), "Towels");
    const again = requestsOf(transport, "import-preview")[1];
    expect([again?.options?.sheet, again?.options?.header_row, again?.mapping]).toEqual(["Towels", undefined, null]);
  });

  it("rereads a text file with another encoding and header row", async () => {
    const { user, transport } = await uploadFile("#/import", {
      ...PREVIEW,
      encoding: "windows-1252",
      header_row: 1,
    });
    await user.selectOptions(screen.getByLabelText("Encoding"), "Central European (windows-1250)");
    await screen.findByTestId("import-start");
    await user.clear(screen.getByLabelText("Header row"));
    await user.type(screen.getByLabelText("Header row"), "3{Enter}");
    expect(requestsOf(transport, "import-preview").at(-1)?.options).toMatchObject({
      encoding: "windows-1250",
      header_row: 3,
    });
  });

  it("creates goods from stored events, and asks for a missing lot number", async () => {
    const blank = { number: "", product: "Lamp", quantity: null, origin: null, code: null };
    const line = { ...blank, kind: "lot", state: "skipped", option: "lot.1", reason: "No lot number." } as const;
    const counts = { products: 1, lots: 0, serials: 0, changed: 0, matched: 0, skipped: 1, containers: 0 };
    const goods = { ...counts, lines: [line] };
    const report = { rows: 2, accepted: 0, refused: [], doubtful: [], already_imported: null, goods };
    const { user, transport } = await uploadFile("#/import", {
      ...PREVIEW,
      as: "epcis",
      columns: [],
      fields: [],
      report,
    });
    expect(screen.getByTestId("import-start")).toBeEnabled();
    expect(screen.getByText("No lot number.")).toBeVisible();
    await user.type(screen.getByTestId("option-lot.1"), "L7{Enter}");
    await user.click(screen.getByTestId("import-create-goods"));
    const options = { defaults: { "lot.1": "L7" }, events_only: true };
    await waitFor(() => expect(requestsOf(transport, "import-preview").at(-1)).toMatchObject({ options }));
  });

  it("labels EPCIS rows as events", async () => {
    const report = { rows: 2, accepted: 2, refused: [], doubtful: [], already_imported: null };
    await uploadFile("#/import", { ...PREVIEW, as: "epcis", columns: [], fields: [], report });
    expect(screen.getByTestId("import-start")).toHaveTextContent("Sign and import 2 events");
    expect(screen.getByTestId("import-counts")).toHaveTextContent("2 events");
  });
});

describe("import preview", () => {
  const day = (value: string): ImportValue => ({ type: "day", value });
  const text = (value: string): ImportValue => ({ type: "text", value });
  const report = { rows: 3, accepted: 2, refused: [], doubtful: [], already_imported: null };
  const preview = (options: ImportOptions = {}, asks = false): ImportPreview => ({
    ...PREVIEW,
    as: "shipments",
    fields: ["number", "weight", "eta"].map((field) => [field, false]),
    report,
    questions: asks
      ? [
          {
            field: "eta",
            column: "ETA",
            example: "3/4/2027",
            readings: [
              ["dmy", day("2027-04-03")],
              ["mdy", day("2027-03-04")],
            ],
            chosen: options.formats?.eta ?? null,
          },
        ]
      : [],
    values: {
      new: 1,
      changed: 1,
      unchanged: 1,
      conflicts: 1,
      partners: [
        [{ en: "Shop" }, "DE"],
        [{ en: "Maker" }, ""],
      ],
      rows: [
        { row: 2, id: "S-1", state: "new", values: { weight: { type: "mass", value: "18500.5" } }, changes: [] },
        {
          row: 3,
          id: "S-2",
          state: "changed",
          values: {},
          changes: [
            { field: "eta", old: day("2027-04-03"), new: day("2027-04-09"), conflict: false, applied: true },
            {
              field: "carrier",
              old: text("Rail Co"),
              new: text("Rial Co"),
              conflict: true,
              applied: !!options.overwrite?.length,
            },
          ],
        },
        { row: 4, id: "S-3", state: "unchanged", values: {}, changes: [] },
      ],
    },
  });

  async function open(asks: boolean, accepted = 2) {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, "#/import", {
      "import-preview": (request) => preview(request.options, asks),
      "import-start": () => ({ state: "done", done: 2, of: 2, report: { ...report, accepted }, error: null }),
    });
    const box = await screen.findByTestId("import-drop");
    await user.upload(box.querySelector("input") as HTMLInputElement, new File(["a,b"], "s.csv"));
    return { user, transport, button: await screen.findByTestId("import-start") };
  }

  it("shows new, changed and unchanged rows, then opens the list", async () => {
    const { user, transport, button } = await open(false);
    expect(requestsOf(transport, "import-preview")[0]?.options).toMatchObject({
      language: "en",
    });
    expect(screen.getByTestId("import-partners")).toHaveTextContent(/Shop \(Germany\) · Maker$/);
    expect(screen.getByTestId("import-new")).toHaveTextContent("18,500.5 kg");
    expect(screen.getByTestId("import-changed")).toHaveTextContent("ETA: 3 Apr 2027 → 9 Apr 2027");
    expect(screen.getByTestId("import-unchanged")).toHaveTextContent("S-3");
    expect(button).toHaveTextContent("Sign and import 2 rows");
    await user.click(button);
    await waitFor(() => expect(window.location.hash).toBe("#/shipments"));
    await user.click(await screen.findByTestId("import"));
    await screen.findByTestId("import-drop");
    expect(screen.queryByTestId("import-done")).toBeNull();
  });

  it("stays open when fewer rows were imported than confirmed", async () => {
    const { user, button } = await open(false, 1);
    await user.click(button);
    expect(await screen.findByTestId("import-done")).toHaveTextContent("1 of 2");
    expect(window.location.hash).toBe("#/import");
  });

  it("is disabled until an ambiguous column is resolved", async () => {
    const { user, button } = await open(true);
    expect(button).toBeDisabled();
    expect(screen.getByLabelText("3 Apr 2027 (day, month, year)")).not.toBeChecked();
    await user.click(screen.getByLabelText("4 Mar 2027 (month, day, year)"));
    await waitFor(() => expect(button).toBeEnabled());
  });

  it("keeps a manual edit unless the file's value is chosen", async () => {
    const { user, transport } = await open(false);
    expect(screen.getByLabelText("Rail Co")).toBeChecked();
    expect(screen.getByTestId("import-changed")).not.toHaveTextContent("Rial Co");
    await user.click(screen.getByLabelText("Rial Co"));
    await waitFor(() => expect(screen.getByTestId("import-changed")).toHaveTextContent("Rail Co → Rial Co"));
    expect(requestsOf(transport, "import-preview").at(-1)?.options?.overwrite).toEqual([[3, "carrier"]]);
  });
});
