// Tests that partners are sent sealed, and erasing a contact person from the preview to the receipts.

import { screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { Detail, ErasureLine, ErasurePreview, Payload } from "../../../api/generated";
import { subjectUrl } from "../../../shared/navigation/route";
import { ENTRY, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import { forms } from "../parties/forms";

const SUBJECT = `partner:${ME}:K-1`;
const ROW = { ...lotRow(0), subject: SUBJECT, type: "partner", number: "K-1", name: { en: "Weber" } };
const PROFILE = { name: ROW.name, country: "DE", identifiers: [], roles: ["buyer"] };
const first = { number: "K-1", profile: { ...PROFILE, contacts: [{ name: "Anna" }, { name: "Bo" }] } };
const details = { number: "K-1", profile: { ...PROFILE, contacts: [{ name: "Bo", phone: "0221 7" }] } };
const DETAIL = {
  row: ROW,
  view: { type: "partner", subject: SUBJECT, party: null, profile: details.profile, mandates: [] },
  names: {},
  timeline: [{ ...ENTRY, payload: { kind: "parties.partner-named.1", body: first } as Payload }],
  actions: [],
  inherited_recalls: [],
  amendment: {
    kind: "parties.partner-amended.1",
    body: { revision: 1, lifecycle: "active", former_codes: [], details },
  },
} as unknown as Detail;

const mention = (name: string, retained: boolean) => ({
  field: { name, record: ENTRY.id },
  row: lotRow(1),
  text: `${name} for Anna`,
  retained,
  readers: [],
});
const PREVIEW: ErasurePreview = {
  unfinished: { recall: ["R-7"] },
  name: { en: "Anna" },
  values: ["Anna"],
  versions: 1,
  mentions: [mention("note", false), mention("persons", true)],
  local_entries: 0,
  holders: [{ en: "Rail" }],
  in_clear: false,
  backups: 2,
  set_aside: ["set-aside-1"],
};
const LINE: ErasureLine = {
  id: ENTRY.id,
  row: ROW,
  contact: true,
  by: { en: "We" },
  time: ENTRY.claimed,
  fields: 2,
  holders: [
    { party: ME, name: { en: "We" }, receipts: [{ time: ENTRY.claimed, retained: 0, signed: {} }] },
    { party: "did:key:zRail", name: { en: "Rail" }, receipts: [] },
  ],
};

it("seals a partner even when it is only archived", () => {
  const form = forms.find((one) => one.kind === "parties.partner-amended");
  expect(form?.fixed?.({ detail: DETAIL, me: ME }, {})).toMatchObject({
    details: { number: "K-1", profile: { ...details.profile, visibility: "unlisted" } },
  });
});

it("erases a former contact with the notes that mention it, and shows whose receipt is missing", async () => {
  const replies = { open: () => DETAIL, "erase-preview": () => PREVIEW, erase: () => [LINE], erasures: () => [LINE] };
  const transport = renderPage(READY_SESSION, subjectUrl(SUBJECT), replies);
  expect((await screen.findByTestId("contacts")).textContent).toMatch(/Bo 0221 7.*Anna former contact/);
  await userEvent.click(screen.getByTestId("erase-contact-1"));
  const preview = await screen.findByTestId("erase-preview");
  expect(preview.textContent).toMatch(/Copies were sent to Rail.*backups: 2.*cannot know/);
  expect(preview).toHaveTextContent("open recall: R-7");
  expect(requestsOf(transport, "erase")).toEqual([]);
  await userEvent.click(within(preview).getByText("Erase Anna permanently"));
  expect((await screen.findByTestId("holder-awaited")).textContent).toBe("Railno receipt yet");
  expect(requestsOf(transport, "erase")).toEqual([
    {
      call: "erase",
      subject: SUBJECT,
      contact: "Anna",
      person: { name: "Anna" },
      mentions: [PREVIEW.mentions[0]?.field],
    },
  ]);
  expect(await axeViolations()).toEqual([]);
});

it("spares a sealed text in all its shipments together, and names the copies that lose their data", async () => {
  const street = mention(`sealed:${"a".repeat(40)}`, false);
  const mentions = [street, { ...street, field: { ...street.field, record: "b".repeat(64) } }];
  const replies = { open: () => DETAIL, "erase-preview": () => ({ ...PREVIEW, mentions }) };
  renderPage(READY_SESSION, subjectUrl(SUBJECT), replies);
  await userEvent.click(await screen.findByTestId("erase-contact-1"));
  const preview = await screen.findByTestId("erase-preview");
  expect(preview).toHaveTextContent("set-aside-1");
  const boxes = within(preview).getAllByRole<HTMLInputElement>("checkbox");
  expect(boxes.map((box) => box.checked)).toEqual([true, true]);
  await userEvent.click(boxes[0] as HTMLElement);
  expect(boxes.map((box) => box.checked)).toEqual([false, false]);
});

it("asks for the member to link with a picker", () => {
  const link = forms.find((form) => form.kind === "parties.partner-linked");
  expect(link?.fields).toEqual([{ path: "party", type: "party" }]);
});
