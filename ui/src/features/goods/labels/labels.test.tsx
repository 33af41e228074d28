// Tests the labels dialog.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import type { Detail, SerialsPage } from "../../../api/generated";
import { lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

const SUBJECT = `product:${ME}:A-1`;
const RECORD = "1".repeat(64);
const name = { en: "Lamp" };
const DETAIL = {
  row: { ...lotRow(0), subject: SUBJECT, type: "product", number: "A-1", name },
  view: {
    type: "product",
    subject: SUBJECT,
    owner: ME,
    name,
    unit: "H87",
    net_grams: null,
    inspections: [],
    recalls: [],
  },
  names: {},
  timeline: [],
  actions: [],
  inherited_recalls: [],
} as unknown as Detail;
const PAGE: SerialsPage = {
  subject: `lot:${ME}:L-7`,
  gtin: null,
  is_digital_link: false,
  base_url: null,
  series: [],
  serials: 0,
  free: 500,
  hidden_codes: false,
  can_issue: true,
  next: "SN000001",
};

it("issues serial numbers once, though printing them fails and is repeated", async () => {
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: () => DETAIL,
    serials: () => PAGE,
    "label-preview": () => ({ size: [70, 37], bars: [], lines: [], content: "https://example.com" }),
    "serials-issue": () => ({ record: RECORD, count: 500, first: "SN000001", last: "SN000500", can_withdraw: true }),
    labels: () => Promise.reject({ code: "labels.start", field: "start", values: { most: "24" }, retry: false }),
  });
  await userEvent.click(await screen.findByTestId("labels"));
  await userEvent.click(await screen.findByTestId("labels-save"));
  expect(screen.getByTestId("labels-base-url")).toHaveAccessibleDescription(/Enter the address of your website/);
  expect(requestsOf(transport, "serials-issue")).toEqual([]);
  await userEvent.type(screen.getByTestId("labels-base-url"), "a.example");
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByTestId("labels-save"));
  await screen.findByText(/from 1 to 24/);
  await userEvent.click(screen.getByTestId("labels-save"));
  await expect.poll(() => requestsOf(transport, "labels").length).toBe(2);
  expect(requestsOf(transport, "serials-issue").map((one) => one.source)).toEqual([
    { range: { first: "SN000001", count: 500 } },
  ]);
  expect(requestsOf(transport, "labels")[1]?.request).toMatchObject({ series: RECORD, base_url: "a.example" });
});

it("warns of a name that an English label would print in Chinese", async () => {
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: () => ({ ...DETAIL, row: { ...DETAIL.row, name: { zh: "LED台灯" } } }),
    serials: () => PAGE,
    "label-preview": () => ({ size: [70, 37], bars: [], lines: [], content: "https://example.com" }),
  });
  await userEvent.click(await screen.findByTestId("labels"));
  expect(await screen.findByTestId("chinese-names")).toHaveTextContent("in Chinese: LED台灯.");
});

it("moves on to the next serial numbers only when the file is saved", async () => {
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: () => DETAIL,
    serials: () => ({ ...PAGE, base_url: "https://a.example" }),
    "label-preview": () => ({ size: [70, 37], bars: [], lines: [], content: "https://example.com" }),
    "serials-issue": () => ({ record: RECORD, count: 500, first: "SN000001", last: "SN000500", can_withdraw: true }),
    labels: () => ({
      file: { name: "labels.pdf", path: null, content: "e30=", size: 2 },
      count: 100,
      next: "SN000101",
    }),
  });
  Object.assign(transport, {
    save: vi.fn().mockResolvedValue("/labels.pdf").mockRejectedValueOnce({ code: "node.io" }),
  });
  await userEvent.click(await screen.findByTestId("labels"));
  for (const outcome of ["not-saved", "labels-saved", "labels-saved"]) {
    await userEvent.click(await screen.findByTestId("labels-save"));
    await screen.findByTestId(outcome);
    await userEvent.click(screen.getByTestId("labels-back"));
  }
  expect(requestsOf(transport, "labels").map(({ request }) => request.from)).toEqual(["", "", "SN000101"]);
});

it("warns of a material with only a Chinese name before it leads on to publishing", async () => {
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(lotRow(0).subject)}`, {
    "passport-translations": () => ({
      phrases: [],
      untranslated: [{ languages: ["en", "de"], texts: [{ zh: "铝灯体" }] }],
    }),
    serials: () => ({ ...PAGE, base_url: "https://a.example" }),
    "label-preview": () => ({ size: [70, 37], bars: [], lines: [], content: "https://example.com" }),
    "serials-issue": () => ({ record: RECORD, count: 500, first: "SN000001", last: "SN000500", can_withdraw: true }),
    labels: () => ({ file: { name: "labels.pdf", path: null, content: "e30=", size: 2 }, count: 500, next: null }),
    passport: () => ({
      base_url: null,
      folder: null,
      published: null,
      shipments: [],
      content: { maker: {}, responsible: {} },
    }),
  });
  for (const id of ["labels", "labels-save"]) await userEvent.click(await screen.findByTestId(id));
  expect(await screen.findByTestId("passport-untranslated")).toHaveTextContent("铝灯体");
});
