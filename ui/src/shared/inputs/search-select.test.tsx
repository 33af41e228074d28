// Tests what a searchable select does with text that is typed but not picked.

import { MantineProvider } from "@mantine/core";
import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { useState } from "react";
import { expect, it, vi } from "vitest";
import { SearchMultiSelect, SearchSelect, typedChoice } from "./SearchSelect";

const LABELS = ["L-12 · Desk lamp", "L-120 · Wall lamp", "K-77 · 台灯", "Niger (NE)", "Nigeria (NG)"];
const CHOICES = LABELS.map((label) => ({ value: label, label }));

it.each([
  ["l-12", "L-12 · Desk lamp"],
  ["Ｋ－７７", "K-77 · 台灯"],
  ["wall", "L-120 · Wall lamp"],
  ["niger", "Niger (NE)"],
  ["ng", "Nigeria (NG)"],
  ["lamp", undefined],
  ["K-7", undefined],
])("reads %s as %s", (text, label) => {
  expect(typedChoice(CHOICES, text)?.label).toBe(label);
});

function Field({ isSearching }: { isSearching?: boolean }) {
  const [value, setValue] = useState<string | null>(null);
  return (
    <MantineProvider env="test">
      <SearchSelect data={CHOICES} value={value} onChange={setValue} isSearching={isSearching} data-testid="field" />
      <output>{value}</output>
    </MantineProvider>
  );
}

it("selects once the search has answered, though the field was left before", async () => {
  const { rerender } = render(<Field isSearching />);
  await userEvent.type(screen.getByTestId("field"), "k-77{Tab}");
  expect(screen.getByRole("status")).toBeEmptyDOMElement();
  rerender(<Field />);
  expect(screen.getByRole("status")).toHaveTextContent("K-77");
  expect(screen.getByTestId("field")).toHaveValue("K-77 · 台灯");
});

it("keeps unclear text in an empty field, and the earlier choice in a filled one", async () => {
  render(<Field />);
  const field = screen.getByTestId("field");
  await userEvent.type(field, "L-1{Tab}");
  expect(field).toHaveValue("L-1");
  expect(field).toHaveAccessibleDescription(/“L-1” matches no entry/);
  await userEvent.type(field, "2{Tab}");
  expect(field).not.toHaveAccessibleDescription();
  await userEvent.clear(field);
  await userEvent.type(field, "sofa{Tab}");
  expect(field).toHaveValue("L-12 · Desk lamp");
  expect(field).toHaveAccessibleDescription(/“sofa” matches no entry/);
});

it("adds a typed entry to several", async () => {
  const onChange = vi.fn();
  render(
    <MantineProvider env="test">
      <SearchMultiSelect data={CHOICES} value={["Niger (NE)"]} onChange={onChange} data-testid="field" />
    </MantineProvider>,
  );
  await userEvent.type(screen.getByTestId("field"), "wall{Tab}");
  expect(onChange).toHaveBeenCalledWith(["Niger (NE)", "L-120 · Wall lamp"]);
});
