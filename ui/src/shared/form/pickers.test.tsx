// Tests picking a subject and typing multilingual text in a form.

import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { useState } from "react";
import { expect, it } from "vitest";
import { createQueryClient } from "../../api/hooks";
import { setTransport } from "../../api/host";
import { lotRow, mockTransport, READY_SESSION } from "../../test/mock-core";
import { SessionProvider } from "../session/session";
import { CountryField } from "./Fields";
import { LocalTextField, SubjectField } from "./pickers";

it("leaves out subjects of other fields that do not match the search", async () => {
  const transport = mockTransport(READY_SESSION);
  transport.overrides = { list: () => ({ rows: [lotRow(22)], total: 1 }) };
  setTransport(transport);
  const control = { label: "Lot", path: "lot", required: true, error: undefined, value: undefined, set: () => {} };
  render(
    <QueryClientProvider client={createQueryClient()}>
      <MantineProvider env="test">
        <SessionProvider session={READY_SESSION}>
          <SubjectField {...control} from={["lots"]} known={[lotRow(11)]} />
        </SessionProvider>
      </MantineProvider>
    </QueryClientProvider>,
  );
  await userEvent.click(screen.getByTestId("field-lot"));
  expect(await screen.findByText(/^L.11/)).toBeInTheDocument();
  await userEvent.type(screen.getByTestId("field-lot"), "22");
  expect(await screen.findByText(/^L.22/)).toBeInTheDocument();
  expect(screen.queryByText(/^L.11/)).toBeNull();
});

function Translated() {
  const [value, set] = useState<unknown>({ en: "Towel", de: "Handtuch" });
  return <LocalTextField label="Name" path="name" required error={undefined} value={value} set={set} />;
}

it("warns while a translation of a rewritten text is unchanged", async () => {
  render(
    <MantineProvider env="test">
      <Translated />
    </MantineProvider>,
  );
  await userEvent.type(screen.getByTestId("field-name"), " rail");
  expect(screen.getByText(/^Unchanged: German\./)).toBeInTheDocument();
  await userEvent.type(screen.getByTestId("field-name.de"), "halter");
  expect(screen.queryByText(/^Unchanged/)).toBeNull();
});

function Country() {
  const [value, set] = useState<unknown>();
  return <CountryField label="Country" path="country" required error={undefined} value={value} set={set} />;
}

it("takes a country that was typed in full but not picked", async () => {
  render(
    <MantineProvider env="test">
      <Country />
    </MantineProvider>,
  );
  await userEvent.type(screen.getByTestId("field-country"), "china{Tab}");
  expect(screen.getByTestId("field-country")).toHaveValue("China (CN)");
});
