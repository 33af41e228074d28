// Tests the reading of a file, and changing a reading afterwards.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { ImportPreview, Reading } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const STATUS: Reading = {
  id: "parcel-status:back door",
  topic: "parcel-status",
  text: "back door",
  meaning: "returned",
  label: "Returned",
  choices: [["delivered", "Handed over"]],
  samples: [],
  rows: 60,
  is_decisive: true,
  is_new: true,
};

const column = (text: string, meaning: string, isNew: boolean): Reading => ({
  ...STATUS,
  id: `meaning:${text}`,
  topic: "column",
  text,
  meaning,
  label: meaning,
  choices: [["number", "Our number"]],
  samples: [`${text}-1`],
  is_decisive: false,
  is_new: isNew,
});

async function choose(text: string, label: string) {
  await userEvent.click(await screen.findByLabelText(`Meaning of ${text}`, { selector: "input" }, { timeout: 9000 }));
  await userEvent.click(await screen.findByText(label));
}

function renderPreview(columns: Reading[], statuses: Reading[]) {
  const totals = [{ name: "total", label: "Amount", value: "1200.5", unit: "EUR" }];
  const reading = { layout: "shipments/1", columns, statuses, totals, new: 2, unlisted: 0 };
  const report = { rows: 60, accepted: 60, refused: [], doubtful: [], already_imported: null, reading };
  const mapping = { columns: {}, defaults: {} };
  const preview: ImportPreview = { import: "i", as: "shipments", columns: [], fields: [], mapping, sample: [], report };
  return renderPage(READY_SESSION, "#/import?watched=a.csv", {
    "feed-file": () => ({ name: "a.csv", content: "YQ==", path: null, size: 1 }),
    "import-preview": () => preview,
  });
}

it("a later file shows what is new with its totals, and changes it in place", async () => {
  const columns = [column("HBL", "number", false), column("Job", "ignore", true)];
  const core = renderPreview(columns, [STATUS]);
  await choose("back door", "Handed over");
  expect(screen.getByTestId("import-totals")).toHaveTextContent("Amount EUR 1,200.50");
  expect(screen.queryByText("HBL-1")).toBeNull();
  await userEvent.click(screen.getByTestId("import-confirmed"));
  expect(screen.getByText("HBL-1")).toBeVisible();
  await choose("Job", "Our number");
  const answers = { [STATUS.id]: "delivered", "meaning:Job": "number", "meaning:HBL": "bill_of_lading" };
  await waitFor(() =>
    expect(requestsOf(core, "import-preview").at(-1)?.options).toMatchObject({ confirm: true, answers }),
  );
});

it("a changed reading offers all its parcels for correction, and names one that stays", async () => {
  let subjects: string[] = [];
  const core = renderPage(READY_SESSION, "#/import/readings?new=1", {
    "import-readings": () => ({
      readings: [{ reading: STATUS, source: "a.csv", is_answer: false, accepts_text: false }],
      total: 1,
    }),
    "import-readings-confirm": () => {
      subjects = Array.from({ length: 60 }, (_, n) => `order:us:${n}`);
      return {};
    },
    "import-misread": () => ({ subjects, statuses: [], imports: [] }),
    "import-misread-correct": (request) =>
      request.subjects.includes("order:us:7") ? [{ subject: "order:us:7", number: "#7", reason: "Refunded." }] : [],
    "status-problems": () => ({ total: 0, problems: [] }),
  });
  await choose("back door", "Handed over");
  await userEvent.click(await screen.findByTestId("misread-correct"));
  expect(await screen.findByTestId("misread-corrected")).toHaveTextContent("Corrected: 59 of 60#7 Refunded.");
  expect(requestsOf(core, "import-readings-confirm")[0]?.readings).toEqual([
    { id: STATUS.id, meaning: "delivered", shown: "returned" },
  ]);
  expect(requestsOf(core, "import-misread-correct").flatMap((request) => request.subjects)).toEqual(subjects);
});

it("every status that the button confirms is on the screen", async () => {
  const core = renderPreview(
    [],
    Array.from({ length: 121 }, (_, n) => ({ ...STATUS, id: `status:${n}` })),
  );
  const pickers = (await screen.findByTestId("import-statuses")).querySelectorAll("select");
  expect(pickers).toHaveLength(121);
  await userEvent.selectOptions(pickers.item(120), "delivered");
  expect(requestsOf(core, "import-preview").at(-1)?.options?.answers).toEqual({ "status:120": "delivered" });
});

it("the match of an article is typed over", async () => {
  const reading = { ...STATUS, id: "product:x-9", meaning: "007", label: "007", choices: [], is_new: false };
  const core = renderPage(READY_SESSION, "#/import/readings", {
    "import-readings": () => ({
      readings: [{ reading, source: "a.csv", is_answer: true, accepts_text: true }],
      total: 1,
    }),
    "import-readings-confirm": () => ({}),
    "import-misread": () => ({ subjects: [], statuses: [], imports: [] }),
  });
  await userEvent.type(await screen.findByLabelText(/Type another answer/), "L-2{Enter}");
  expect(requestsOf(core, "import-readings-confirm")[0]?.readings).toEqual([
    { id: reading.id, meaning: "L-2", shown: "007" },
  ]);
});

it("a guessed kind that leaves most columns unread is named, and can be changed", async () => {
  const core = renderPreview(
    [column("A", "number", true), column("B", "ignore", true), column("C", "ignore", true)],
    [],
  );
  await screen.findByTestId("import-start");
  const kind = screen.getByTestId("import-kind");
  expect(kind).toHaveValue("shipments");
  await userEvent.selectOptions(kind, "guess");
  expect(await screen.findByText(/2 of its 3 columns are not read/)).toBeVisible();
  await waitFor(() => expect(kind).toBeEnabled());
  await userEvent.selectOptions(kind, "lots");
  await waitFor(() => expect(requestsOf(core, "import-preview").at(-1)?.as).toBe("lots"));
});

it("an unsigned file waits aside when the user comes to import another kind", async () => {
  renderPreview([], [STATUS]);
  await screen.findByTestId("import-start");
  window.location.hash = "#/";
  await screen.findByTestId("home-now");
  window.location.hash = "#/import?as=products";
  await screen.findByTestId("import-drop");
  expect(screen.queryByTestId("import-start")).toBeNull();
  await userEvent.click(screen.getByText("Go on with a.csv"));
  expect(screen.getByTestId("import-start")).toBeVisible();
});
