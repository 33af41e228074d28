// Tests exporting the network anchor.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, it, vi } from "vitest";
import { lotRow, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const LOT = lotRow(0).subject;
const EXPORT_ANCHOR_CALL = { call: "export", subject: null, record: null, as: "anchor" };
const overrides = {
  export: ({ as }: { as: string }) => ({ name: `${as}.json`, path: null, content: "e30=", size: 1 }),
};

beforeEach(() => {
  Object.assign(URL, { createObjectURL: () => "blob:x", revokeObjectURL: () => undefined });
  vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(() => undefined);
});

it("exports the anchor without a subject and evidence with one", async () => {
  const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(LOT)}`, overrides);
  for (const as of ["anchor", "evidence"]) {
    await userEvent.click(await screen.findByTestId("export"));
    if (as === "anchor") await userEvent.click(await screen.findByTestId("export-other-formats"));
    await userEvent.click(await screen.findByTestId(`export-${as}`));
    if (as === "evidence") await userEvent.click(await screen.findByTestId("export-confirm"));
    expect(await screen.findByText(new RegExp(`${as}\\.json`))).toBeVisible();
  }
  expect(requestsOf(transport, "export")).toEqual([
    EXPORT_ANCHOR_CALL,
    { ...EXPORT_ANCHOR_CALL, subject: LOT, as: "evidence", for: "public" },
  ]);
});

it("exports the anchor from Settings", async () => {
  const transport = renderPage(READY_SESSION, "#/settings/safety", overrides);
  await userEvent.click(await screen.findByTestId("save-anchor"));
  expect(await screen.findByTestId("exported")).toHaveTextContent("anchor.json");
  expect(requestsOf(transport, "export")).toEqual([EXPORT_ANCHOR_CALL]);
});
