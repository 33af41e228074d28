// Tests the warning of a duplicate partner, and merging from it.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { subjectUrl } from "../../../shared/navigation/route";
import { lotDetail, lotRow, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const partner = (number: string) => ({
  ...lotRow(1),
  type: "partner",
  subject: `partner:${READY_SESSION.party}:${number}`,
  number,
  name: { en: `Weber ${number}` },
});

it("merges a partner into the one that its page warns of", async () => {
  const row = partner("A");
  const survivor = partner("B");
  const profile = { name: row.name, country: "DE", identifiers: [], roles: [] };
  const view = { type: "partner", subject: row.subject, party: null, profile, mandates: [] };
  const transport = renderPage(READY_SESSION, subjectUrl(row.subject), {
    open: () => ({ ...lotDetail(row.subject), row, view, timeline: [], actions: [] }),
    "similar-partners": () => [{ row: survivor, same_identifier: true }],
  });
  expect(await screen.findByTestId("similar-partners")).toHaveTextContent(/Weber B.*same tax number/);
  await userEvent.click(screen.getByText("Merge into that one"));
  await screen.findByTestId("form-parties.partner-merged");
  await userEvent.keyboard("{Control>}{Enter}{/Control}");
  const payloads = [{ kind: "parties.partner-merged.1", body: { partner: row.subject, into: survivor.subject } }];
  await waitFor(() => expect(requestsOf(transport, "review")).toMatchObject([{ payloads }]));
});

it("leads with Edit, and keeps linking and merging under More", async () => {
  const row = partner("A");
  const profile = { name: row.name, country: "DE", identifiers: [], roles: [] };
  const view = { type: "partner", subject: row.subject, party: null, profile, mandates: [] };
  const actions = ["linked", "merged", "amended"].map((step) => ({ kind: `parties.partner-${step}`, refused: null }));
  const amendment = { kind: "parties.partner-amended.1", body: { partner: row.subject, profile } };
  const open = () => ({ ...lotDetail(row.subject), row, view, timeline: [], actions, amendment });
  renderPage(READY_SESSION, subjectUrl(row.subject), { open });
  await screen.findByTestId("action-more");
  const buttons = screen.getAllByTestId(/^action-/).map((button) => button.textContent);
  expect(buttons).toEqual(["Edit partner", "More"]);
});
