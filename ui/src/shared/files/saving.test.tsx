// Tests that the user is told where a file is, or that it was not saved.

import { act, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import type { Transport } from "../../api/host";
import { READY_SESSION } from "../../test/mock-core";
import { renderPage, requestsOf } from "../../test/render";
import { saveFiles } from "./saving";

const FILE = { name: "anchor.json", path: null, content: "e30=", size: 2 };

const savedAs = (name: string) => ({ path: `/downloads/${name}`, can_open: name.endsWith(".pdf") });

async function exportAnchor(save: Transport["save"]) {
  Object.assign(URL, { createObjectURL: () => "blob:x", revokeObjectURL: () => undefined });
  const download = vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(() => undefined);
  const transport = Object.assign(renderPage(READY_SESSION, "#/settings/safety", { export: () => FILE }), { save });
  await userEvent.click(await screen.findByTestId("save-anchor"));
  return { transport, download };
}

it("names the place of a file that the window has saved", async () => {
  const { download } = await exportAnchor(async () => savedAs("anchor (2).json"));
  expect(await screen.findByTestId("exported")).toHaveTextContent("Saved as /downloads/anchor (2).json");
  expect(download).not.toHaveBeenCalled();
  expect(screen.queryByTestId("open-saved")).toBeNull();
});

it("opens a saved document or its folder, and says if it is gone", async () => {
  const { transport } = await exportAnchor(async () => savedAs("a.pdf"));
  const show = vi.fn();
  transport.show = show;
  await userEvent.click(await screen.findByTestId("open-saved"));
  expect(show).toHaveBeenLastCalledWith("/downloads/a.pdf", false);
  show.mockRejectedValue({ code: "file-not-found", values: { path: "/downloads/a.pdf" } });
  await userEvent.click(screen.getByTestId("reveal-saved"));
  expect(show).toHaveBeenLastCalledWith("/downloads/a.pdf", true);
  expect(await screen.findByText("File not found: /downloads/a.pdf")).toBeVisible();
});

it("reports a failed save, and saves the same file at the next attempt", async () => {
  const save = vi.fn().mockResolvedValue(savedAs("anchor.json"));
  save.mockRejectedValueOnce({ code: "file-forbidden", values: { path: "/downloads/anchor.json" } });
  const { transport } = await exportAnchor(save);
  expect(await screen.findByTestId("not-saved")).toHaveTextContent("anchor.json was not saved. No permission");
  expect(screen.queryByTestId("exported")).toBeNull();
  await userEvent.click(screen.getByText("Try again"));
  expect(await screen.findByTestId("exported")).toHaveTextContent("Saved as /downloads/anchor.json");
  expect(screen.queryByTestId("not-saved")).toBeNull();
  expect(save).toHaveBeenLastCalledWith(FILE.name, FILE.content);
  expect(requestsOf(transport, "export")).toHaveLength(1);
});

it("does not claim that a browser has saved a file", async () => {
  const { download } = await exportAnchor(undefined);
  expect(await screen.findByTestId("exported")).toHaveTextContent("anchor.json was passed to your browser");
  await userEvent.click(screen.getByText("Download again"));
  expect(download).toHaveBeenCalledTimes(2);
});

it("saves the other files of a set if one fails, and accounts for each", async () => {
  await exportAnchor(async (name) => (name === "b.xml" ? Promise.reject({ code: "node.io" }) : savedAs(name)));
  await screen.findByTestId("exported");
  await act(async () => saveFiles(["a.xml", "b.xml", "c.xml"].map((name) => ({ name, content: btoa(name) }))));
  await screen.findByText("Saved as /downloads/c.xml");
  const saved = screen.getAllByTestId("exported").map((line) => line.firstChild?.textContent);
  expect(saved).toEqual(["Saved as /downloads/a.xml", "Saved as /downloads/c.xml"]);
  expect(screen.getByTestId("not-saved")).toHaveTextContent("b.xml was not saved");
});
