// Tests editing and publishing a passport from the page of a lot.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import type { PassportStatus, Payload } from "../../../api/generated";
import { kindKeys } from "../../../shared/records/payload";
import { findAction } from "../../../test/actions";
import { lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const TEXT = { en: [], zh: [], de: [] };
const CONTACT = { name: "", address: "", online: "" };
const LOT = lotRow(0).subject;
const STATUS: PassportStatus = {
  product: `product:${ME}:P`,
  content: { about: TEXT, warnings: TEXT, maker: CONTACT, responsible: CONTACT },
  is_saved: false,
  picture: "",
  base_url: "https://lamps.example",
  folder: "/site",
  published: { url: "https://lamps.example/l/A/", time: "2026-11-02T08:00:00.000Z", outdated: "recall" },
  shipments: [],
};
const EMPTY_SHEET = {
  product: STATUS.product,
  templates: [],
  own_rows: [],
  awaits_adoption: false,
  units: 0,
  omitted_units: 0,
  has_unlisted_units: false,
};

it("saves texts by language, and renews a site that lacks a recall", async () => {
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(LOT)}`, {
    passport: () => STATUS,
    "passport-save": () => ({ records: [] }),
    "passport-publish": () => ({ urls: [], files: 3, needs_error_page: false, archive: null }),
  });
  expect(await screen.findByTestId("passport")).toHaveTextContent("does not show the current recall status");
  expect(screen.getByTestId("passport")).toHaveTextContent("Customers cannot report a problem");
  await userEvent.click(await findAction("passport-edit"));
  await userEvent.click(await screen.findByLabelText("Deutsch"));
  await userEvent.type(screen.getByTestId("passport-warnings"), "Heiß{Enter}Innen");
  await userEvent.click(screen.getByTestId("passport-save"));
  expect(requestsOf(transport, "passport-save")[0]?.content.warnings).toEqual({ ...TEXT, de: ["Heiß", "Innen"] });
  await userEvent.click(screen.getByTestId("passport-publish-open"));
  await userEvent.click(await screen.findByTestId("passport-publish"));
  expect(await screen.findByTestId("passport-written")).toHaveTextContent("/site to https://lamps.example");
  expect(screen.getByText(/show 404.html for missing pages/)).toBeInTheDocument();
  expect(requestsOf(transport, "passport-publish")).toMatchObject([{ subject: LOT, outdated: true, out: "/site" }]);
});

it.each([
  [["passport-publish-open", "passport-publish"], /Unpack the ZIP/],
  [["passport-file"], /Open the file in a browser/],
])("after %s says what to do with the file only once it is saved", async (buttons, advice) => {
  const file = { name: "passport", path: null, content: "e30=", size: 2 };
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(LOT)}`, {
    passport: () => ({ ...STATUS, folder: null }),
    "passport-file": () => file,
    "passport-publish": () => ({ urls: [], files: 3, needs_error_page: false, archive: file }),
  });
  Object.assign(transport, { save: vi.fn().mockResolvedValue("/passport").mockRejectedValueOnce({ code: "node.io" }) });
  for (const button of buttons) await userEvent.click(await findAction(button));
  await screen.findByTestId("not-saved");
  expect(screen.queryByText(advice)).toBeNull();
  await userEvent.click(screen.getByText("Try again"));
  expect(await screen.findByText(advice)).toBeInTheDocument();
});

it("names what stays untranslated before publishing, and signs a translation", async () => {
  const text = { zh: "铝灯体" };
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(LOT)}`, {
    passport: () => STATUS,
    "passport-translations": () => ({
      phrases: [{ id: "ab", kind: "material", text, translations: {} }],
      untranslated: [{ languages: ["en", "nl"], texts: [text] }],
    }),
    "passport-translate": () => ({ records: [] }),
  });
  await userEvent.click(await screen.findByTestId("passport-publish-open"));
  expect(await screen.findByTestId("passport-untranslated")).toHaveTextContent("English and Dutch: 铝灯体");
  await userEvent.click(screen.getByText("Translate your texts", { selector: "summary" }));
  await userEvent.selectOptions(await screen.findByTestId("passport-translation-language"), "nl");
  await userEvent.type(screen.getByTestId("passport-translation-material"), "Lamphuis");
  await userEvent.click(screen.getByTestId("passport-translate"));
  expect(requestsOf(transport, "passport-translate")).toMatchObject([{ language: "nl", texts: { ab: "Lamphuis" } }]);
});

it("asks which column of a data sheet is meant, and says what was left out", async () => {
  const attribute = { key: "voltage", label: { en: "Voltage" }, type: "number" as const, unit: "V" };
  const lines = [{ attribute, value: "36", inherited: null, is_missing: false }];
  const values = { value: "Small, Large", choices: "Small\nLarge" };
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(LOT)}`, {
    "data-sheet": () => ({ ...EMPTY_SHEET, template: "battery", sections: [{ title: { en: "Power" }, lines }] }),
    "data-sheet-import": ({ choices }) =>
      choices?.column === "Large"
        ? { values: 1, goods: 1, notes: ["Small was left out."] }
        : Promise.reject({ code: "data-sheet.which-column", field: "column", values, retry: false }),
  });
  await userEvent.upload(await screen.findByLabelText("Import a spreadsheet"), new File(["a"], "a.csv"));
  await userEvent.click(await screen.findByRole("button", { name: "Large" }));
  expect(await screen.findByText("Small was left out.")).toBeVisible();
});

it("sends only the values of a data sheet that were typed", async () => {
  const line = (key: string, value: string | null) => ({
    attribute: { key, label: { en: key }, type: "number" as const, unit: "V" },
    value,
    inherited: null,
    is_missing: value === null,
  });
  const sections = [{ title: { en: "Performance" }, lines: [line("voltage", "36"), line("voltage_max", null)] }];
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(LOT)}`, {
    "data-sheet": () => ({ ...EMPTY_SHEET, template: "battery", sections }),
    "data-sheet-save": () => ({}),
  });
  expect(await screen.findByTestId("data-sheet")).toHaveTextContent(/36 V · Restricted.*lacks 1 required value/);
  await userEvent.click(screen.getByTestId("data-sheet-edit"));
  await userEvent.type(await screen.findByTestId("data-sheet-voltage_max"), "42");
  await userEvent.click(screen.getByTestId("data-sheet-save"));
  expect(requestsOf(transport, "data-sheet-save")[0]?.change).toEqual({ values: { voltage_max: "42" } });
});

it("names a publication by its topic", () => {
  const payload = { kind: "supply-chain.published.1", body: { topic: "claim/plots" } } as Payload;
  expect(kindKeys(payload)).toEqual(["kinds.supply-chain.published.claim", "kinds.supply-chain.published"]);
});
