// Tests that pickers offer each firm once, and find a firm or lot among very many.

import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { render, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import type { ReactNode } from "react";
import { expect, it, vi } from "vitest";
import { createQueryClient } from "../../api/hooks";
import { setTransport } from "../../api/host";
import { lotRow, ME, type MockTransport, mockTransport, partyChoices, READY_SESSION } from "../../test/mock-core";
import { SearchMultiSelect, SearchSelect } from "../inputs/SearchSelect";
import { SessionProvider } from "../session/session";
import { PartyField } from "./PartyField";
import { type FieldControl, SubjectField } from "./pickers";

const partner = (number: string, en: string) => ({ id: `partner:${ME}:${number}`, number, name: { en } });
const MANY = Array.from({ length: 600 }, (_, n) => partner(`P-${n}`, `Autohaus ${n}`));
const options = () => screen.queryAllByRole("option").map((option) => option.textContent);

function show(field: (control: FieldControl) => ReactNode, overrides: MockTransport["overrides"] = {}) {
  setTransport(Object.assign(mockTransport(READY_SESSION), { overrides }));
  const set = vi.fn();
  render(
    <QueryClientProvider client={createQueryClient()}>
      <MantineProvider env="test">
        <SessionProvider session={READY_SESSION}>
          {field({ label: "Firm", path: "firm", required: true, error: undefined, value: undefined, set })}
        </SessionProvider>
      </MantineProvider>
    </QueryClientProvider>,
  );
  return { set, input: screen.getByTestId("field-firm") };
}

it.each(["one", "several"])("offers a repeated value once in a picker of %s", async (kind) => {
  const data = ["Rheinbett", "Rheinbett GmbH"].map((label) => ({ value: ME, label }));
  const props = { data, onChange() {}, "data-testid": "field-firm" };
  const { input } = show(() =>
    kind === "one" ? <SearchSelect {...props} value={null} /> : <SearchMultiSelect {...props} value={[]} />,
  );
  await userEvent.click(input);
  expect(options()).toEqual(["Rheinbett"]);
});

it("shows a partner that was linked since as its member, and leaves the value alone", async () => {
  const { input, set } = show((control) => <PartyField {...control} value={`partner:${ME}:K-1`} />, {
    "party-choices": () => partyChoices([{ id: "did:key:z6Mkrhein", name: { en: "Rheinbett" } }], ""),
  });
  await waitFor(() => expect(input).toHaveValue("Rheinbett"));
  await userEvent.click(input);
  expect(options()).toEqual(["Rheinbett"]);
  await userEvent.click(screen.getByRole("option"));
  expect(set).not.toHaveBeenCalled();
});

it("finds namesakes late in the alphabet, tells them apart and does not offer to add them", async () => {
  const firms = [...MANY, partner("K-1", "Zeller"), partner("K-2", "Zeller")];
  const { input, set } = show((control) => <PartyField {...control} />, {
    "party-choices": ({ text }) => partyChoices(firms, text),
  });
  await userEvent.type(input, "zeller");
  await waitFor(() => expect(options()).toEqual(["Zeller · K-1", "Zeller · K-2"]));
  await userEvent.click(screen.getByText("Zeller · K-2"));
  expect(set).toHaveBeenCalledExactlyOnceWith(`partner:${ME}:K-2`);
});

it("marks the chosen firm although its namesake is not listed", async () => {
  const chosen = { ...partner("Zeller-1a2b3c4d", "Zeller"), mark: "Ring 1" };
  const { input } = show((control) => <PartyField {...control} value={chosen.id} />, {
    "party-choices": ({ text }) => partyChoices([chosen], text),
  });
  await waitFor(() => expect(input).toHaveValue("Zeller · Ring 1"));
});

it("keeps the typed text when a namesake of the chosen firm turns up", async () => {
  const firms = [...MANY, partner("K-1", "Zeller"), partner("K-2", "Zeller")];
  const { input } = show((control) => <PartyField {...control} value={`partner:${ME}:K-1`} />, {
    "party-choices": ({ text }) => partyChoices(firms, text),
  });
  await waitFor(() => expect(input).toHaveValue("Zeller"));
  await userEvent.type(input, "{Backspace}");
  await screen.findByText("Zeller · K-2");
  expect(input).toHaveValue("Zelle");
});

it("reports a failed search instead of offering to add the firm", async () => {
  const { input } = show((control) => <PartyField {...control} />, {
    "party-choices": () => Promise.reject({ code: "node.io" }),
  });
  await userEvent.type(input, "zeller");
  expect(await screen.findByText("A file could not be read or written.")).toBeVisible();
  expect(options()).toEqual([]);
});

it("finds an old lot whose number is a part of many newer ones", async () => {
  const newer = Array.from({ length: 30 }, (_, n) => lotRow(100 + n));
  const { input, set } = show((control) => <SubjectField {...control} from={["lots"]} known={[]} />, {
    list: ({ filter }) =>
      filter?.numbers?.[0] === "L-1" ? { rows: [lotRow(1)], total: 1 } : { rows: newer, total: 111 },
  });
  await userEvent.type(input, "L-1{Tab}");
  await waitFor(() => expect(set).toHaveBeenCalledWith(lotRow(1).subject));
});
