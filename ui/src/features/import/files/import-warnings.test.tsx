// Tests import warnings: rows without a transport mode raise one question, and identical warnings share one line.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { ImportOptions, ImportPreview, RowProblem } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const rowProblems = (rows: number[], field: string, value: string, code: string, reason = ""): RowProblem[] =>
  rows.map((row) => ({ row, id: `S-${row}`, field, value, code, reason }));

const importPreview = (options: ImportOptions = {}): ImportPreview => ({
  import: "i1",
  as: "shipments",
  columns: ["ETA"],
  fields: [["eta", false]],
  mapping: { columns: { ETA: "eta" }, defaults: {} },
  sample: [],
  questions: [
    {
      field: "mode",
      column: "",
      example: "",
      readings: [["rail", { type: "mode", value: "rail" }]],
      chosen: options.formats?.mode ?? null,
    },
  ],
  report: {
    rows: 4,
    accepted: 3,
    refused: rowProblems([5], "number", "S-2", "shared.already-exists", "Row 2 has this number too."),
    doubtful: [
      ...rowProblems([2, 3, 4], "eta", "soon", "import.not-a-date"),
      ...rowProblems([2, 3, 4], "mode", "", "import.mode-assumed"),
    ],
    already_imported: null,
  },
});

async function openPreview(report: Partial<ImportPreview["report"]> = {}) {
  const user = userEvent.setup();
  const transport = renderPage(READY_SESSION, "#/import", {
    "import-preview": (request) => {
      const preview = importPreview(request.options);
      return { ...preview, last_defaults: { consignor: "Qiaomu" }, report: { ...preview.report, ...report } };
    },
  });
  const box = await screen.findByTestId("import-drop");
  await user.upload(box.querySelector("input") as HTMLInputElement, new File(["a,b"], "s.csv"));
  return { user, transport, button: await screen.findByTestId("import-start") };
}

describe("a job sheet without shippers", () => {
  it("takes one shipper for all rows, and offers the last one", async () => {
    const { user, transport } = await openPreview();
    await user.click(screen.getByText("As last time: Qiaomu"));
    await waitFor(() => expect(screen.getByTestId("common-consignor")).toHaveValue("Qiaomu"));
    await user.clear(screen.getByTestId("common-consignor"));
    await user.type(screen.getByTestId("common-consignor"), "Lux{Enter}");
    await waitFor(() =>
      expect(requestsOf(transport, "import-preview").at(-1)?.options?.defaults).toEqual({ consignor: "Lux" }),
    );
  });
});

describe("import warnings", () => {
  it("become one question for rows without a mode", async () => {
    const { user, transport, button } = await openPreview();
    expect(button).toBeDisabled();
    expect(screen.queryByText(/road was assumed/)).toBeNull();
    await user.click(screen.getByLabelText("Rail"));
    await waitFor(() => expect(button).toBeEnabled());
    expect(requestsOf(transport, "import-preview").at(-1)?.options?.formats).toEqual({ mode: "rail" });
  });

  it("count the rows that a long report leaves out", async () => {
    const { transport } = await openPreview({
      unlisted_refused: [{ codes: ["shared.already-exists"], rows: 40 }],
      unlisted_doubtful: [
        { codes: ["import.mode-assumed"], rows: 500 },
        { codes: ["import.mode-assumed", "import.not-a-date"], rows: 70 },
      ],
    });
    expect(requestsOf(transport, "import-preview")[0]?.options?.max_problems).toBe(2000);
    const counts = [...screen.getByTestId("import-counts").querySelectorAll("strong")];
    expect(counts.map((count) => count.textContent)).toEqual(["4", "3", "41", "73"]);
    expect(screen.getByText("and 70 more")).toBeVisible();
  });

  it("are grouped when identical, editable and styled as warnings", async () => {
    const { user } = await openPreview();
    expect(screen.getByText(/^3 rows: "soon" is not a date/).closest("tr")).toHaveClass("sr-warning");
    expect(screen.getByText("Row 2 has this number too.").closest("tr")).toHaveClass("sr-bad");
    await user.click(screen.getByRole("button", { name: "Show each row" }));
    expect(screen.getAllByDisplayValue("soon")).toHaveLength(3);
    expect(screen.getByTestId("mend-3-eta")).toBeValid();
  });
});
