// Tests the questions of a preview and the page of remembered answers.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { ImportPreview, ValueQuestion } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const question = (n: number): ValueQuestion => ({
  id: `unit:u${n}`,
  topic: "unit",
  value: `u${n}`,
  column: "Unit",
  text: `What is u${n}?`,
  rows: 2,
  first_rows: [n + 2],
  meanwhile: "They wait.",
  choices: [["H87", "Pieces"]],
  accepts_text: true,
  answer: n ? null : "H87",
  is_remembered: true,
  was_remembered: n === 0,
  invalid: n === 1 ? "xyz" : null,
  ...(n > 7 && { suggestion: "H87" }),
});

it("a watched file's questions are paged, and answered singly or together", async () => {
  const questions = Array.from({ length: 2000 }, (_, n) => question(n));
  const tally = { imported: 2, waiting: 3998 };
  const report = { rows: 4000, accepted: 2, refused: [], doubtful: [], already_imported: null, questions, tally };
  const mapping = { columns: {}, defaults: {} };
  const preview: ImportPreview = { import: "i", as: "products", columns: [], fields: [], mapping, sample: [], report };
  const transport = renderPage(READY_SESSION, "#/import?watched=a.csv", {
    "feed-file": () => ({ name: "a.csv", content: "YQ==", path: null, size: 1 }),
    "import-preview": () => preview,
  });
  const sent = () => requestsOf(transport, "import-preview").at(-1)?.options?.answers ?? {};
  await userEvent.click(await screen.findByTestId("import-confirmed"));
  expect(screen.getByText(/Answered in an earlier import/)).toBeVisible();
  expect(screen.getByText(/“xyz” is not understood/)).toBeVisible();
  expect(screen.getByText(/4,000 \(waiting for an answer: 3,998/)).toBeVisible();
  const inputs = screen.getAllByPlaceholderText("Type what it means");
  expect(inputs).toHaveLength(10);
  await userEvent.type(inputs[2] as HTMLElement, "kg{Enter}");
  await waitFor(() => expect(sent()).toEqual({ "unit:u2": "kg" }));
  expect(screen.getAllByText("Suggested: Pieces")).toHaveLength(2);
  await userEvent.click(screen.getByText(/Accept the suggestions/));
  await waitFor(() => expect(sent()).toEqual({ "unit:u2": "kg", "unit:u8": "H87", "unit:u9": "H87" }));
  await userEvent.click(screen.getByText(/Same answer/));
  await waitFor(() => expect(Object.keys(sent())).toHaveLength(1999));
  expect(sent()).toMatchObject({ "unit:u2": "kg", "unit:u1999": "H87" });
});

it("a remembered answer is forgotten by one click", async () => {
  const answer = { id: "unit:u1", topic: "unit", text: "What is u1?", meaning: "H87", label: "Pieces", choices: [] };
  const answers = [
    {
      reading: { ...answer, samples: [], rows: 0, is_decisive: false, is_new: false },
      source: "a.csv",
      is_answer: true,
      accepts_text: false,
    },
  ];
  renderPage(READY_SESSION, "#/import/readings", {
    "import-misread": () => ({ subjects: [], statuses: [], imports: [] }),
    "import-readings": () => ({ readings: [...answers], total: answers.length }),
    "import-answer-forget": () => {
      answers.pop();
      return {};
    },
  });
  await userEvent.click(await screen.findByText("Forget"));
  expect(await screen.findByText("No mappings found.")).toBeVisible();
});

it("a shop's export shows its total, and can be given to another shop", async () => {
  const notes = [{ code: "import.shop.summary", value: "", reason: "Total: EUR 65.55" }];
  const report = { rows: 4, accepted: 3, refused: [], doubtful: [], already_imported: null, notes };
  const mapping = { columns: {}, defaults: {} };
  const preview: ImportPreview = { import: "i", as: "orders", columns: [], fields: [], mapping, sample: [], report };
  const transport = renderPage(READY_SESSION, "#/import?watched=b.csv", {
    "feed-file": () => ({ name: "b.csv", content: "YQ==", path: null, size: 1 }),
    "import-preview": () => ({ ...preview, platform: "Shopify" }),
  });
  expect(await screen.findByText("Total: EUR 65.55")).toBeVisible();
  expect(screen.getByText("Sign and import 3 orders")).toBeVisible();
  await userEvent.type(screen.getByLabelText(/another shop/), "Outlet{Enter}");
  const sent = () => requestsOf(transport, "import-preview").at(-1);
  await waitFor(() => expect(sent()).toMatchObject({ mapping: null, options: { defaults: { shop: "Outlet" } } }));
});
