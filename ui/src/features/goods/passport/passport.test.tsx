// Tests editing and publishing a passport from the page of a lot.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import type { PassportStatus, Payload } from "../../../api/generated";
import { kindKeys } from "../../../shared/records/payload";
import { findAction } from "../../../test/actions";
import { lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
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

it("warns before publishing a material that has only a Chinese name", async () => {
  const detail = lotDetail(LOT);
  const material = { ...lotRow(1), name: { zh: "铝灯体" } };
  if (detail.view.type === "lot")
    detail.view.inputs = [{ subject: material.subject, quantity: detail.view.made, record: "" }];
  detail.names = { ...detail.names, [material.subject]: material };
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(LOT)}`, { passport: () => STATUS, open: () => detail });
  await userEvent.click(await screen.findByTestId("passport-publish-open"));
  expect(await screen.findByTestId("chinese-names")).toHaveTextContent("铝灯体");
});

it("names a publication by its topic", () => {
  const payload = { kind: "supply-chain.published.1", body: { topic: "claim/plots" } } as Payload;
  expect(kindKeys(payload)).toEqual(["kinds.supply-chain.published.claim", "kinds.supply-chain.published"]);
});
