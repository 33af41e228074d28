// Tests the date field: typing, its calendar, and the time zone that only a time of day has.

import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { render, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import i18next from "i18next";
import { useState } from "react";
import { expect, it, vi } from "vitest";
import { createQueryClient } from "../../api/hooks";
import { axeViolations } from "../../test/render";
import { Dialog } from "../inputs/controls";
import { assembleBody } from "./assemble";
import { Fields } from "./Fields";
import type { Field, FormValues } from "./spec";

const FIELDS: Field[] = [
  { path: "eta", type: "time", endOfDay: true },
  { path: "number", type: "text" },
  { path: "at", type: "when" },
];
let entered: FormValues = {};

function Form({ onClose }: { onClose(): void }) {
  const [values, set] = useState<FormValues>({});
  entered = values;
  return (
    <Dialog opened title="Shipment" onClose={onClose}>
      <Fields kind="" fields={FIELDS} problems={[]} detail={null} me="" {...{ values, set }} />
    </Dialog>
  );
}

async function renderForm() {
  const onClose = vi.fn();
  render(
    <QueryClientProvider client={createQueryClient()}>
      <MantineProvider env="test">
        <Form onClose={onClose} />
      </MantineProvider>
    </QueryClientProvider>,
  );
  await waitFor(() => expect(document.body).not.toHaveFocus());
  return { eta: screen.getByTestId("field-eta"), onClose };
}

it("shows the year that it takes, and Tab leads to the next field without a calendar", async () => {
  const { eta } = await renderForm();
  await userEvent.type(eta, "24 Jan");
  expect(screen.getByTestId("date-reading")).toHaveTextContent("24 Jan 2027");
  expect(screen.queryByRole("table")).toBeNull();
  await userEvent.tab();
  expect(screen.getByTestId("field-number")).toHaveFocus();
  expect(eta).toHaveValue("2027-01-24");
});

it("names both readings of an ambiguous date and takes neither", async () => {
  const { eta } = await renderForm();
  await userEvent.type(eta, "03/04/2027");
  expect(eta).toHaveAccessibleDescription(/3 Apr 2027 or 4 Mar 2027\?/);
  expect(assembleBody(FIELDS, entered).body).toEqual({});
});

it("picks a day by keyboard and keeps the time of day", async () => {
  const { eta } = await renderForm();
  await userEvent.type(eta, "2027-03-10 14:30{ArrowDown}");
  await waitFor(() => expect(screen.getByRole("button", { name: "10 Mar 2027" })).toHaveFocus());
  expect(await axeViolations()).toEqual([]);
  await userEvent.keyboard("{ArrowDown}{ArrowRight}{Enter}");
  expect(eta).toHaveValue("2027-03-18 14:30");
  expect(eta).toHaveFocus();
});

it("closes only the calendar on Escape", async () => {
  const { eta, onClose } = await renderForm();
  await userEvent.type(eta, "{ArrowDown}");
  await waitFor(() => expect(screen.getByRole("button", { name: "4 Jan 2027" })).toHaveFocus());
  await userEvent.keyboard("{Escape}");
  expect(eta).toHaveFocus();
  expect(screen.queryByRole("table")).toBeNull();
  expect(onClose).not.toHaveBeenCalled();
});

it.each([
  ["de", "Kalender", "Januar 2027", "24. Jan. 2027", "24.01.2027"],
  ["zh", "日历", "2027年1月", "2027年1月24日", "2027-01-24"],
])("has a calendar in %s", async (language, button, month, day, text) => {
  await i18next.changeLanguage(language);
  const { eta } = await renderForm();
  await userEvent.click(screen.getAllByRole("button", { name: button })[0] as HTMLElement);
  expect(await screen.findByText(month)).toBeVisible();
  await userEvent.click(screen.getByRole("button", { name: day }));
  expect(eta).toHaveValue(text);
});

it("shows a time zone only with a time of day, and takes the one that the text states", async () => {
  const { eta } = await renderForm();
  await userEvent.type(eta, "24 Jan 2027");
  expect(screen.queryByTestId("zone-eta")).toBeNull();
  await userEvent.type(screen.getByTestId("field-at"), "3 Jan, 14:05 (+08:00)");
  expect(screen.getByTestId("zone-at")).toHaveValue("+08:00");
  expect(assembleBody(FIELDS, entered).body.at).toEqual({ time: "2027-01-03T06:05:00.000Z", zone: "+08:00" });
});
