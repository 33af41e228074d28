// Tests the lock screen.

import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import { call } from "../api/host";
import { FIRST_RUN_SESSION, READY_SESSION } from "../test/mock-core";
import { renderApp, requestsOf } from "../test/render";

const OPEN = { ...READY_SESSION, protection: { concealed: false, idle_minutes: 15 } };
const CLOSED = {
  ...FIRST_RUN_SESSION,
  stage: "locked",
  locked: true,
  protection: { concealed: true, idle_minutes: 15 },
};

it("hides a half-filled form, and gives it back with the calls that waited", async () => {
  const user = userEvent.setup();
  const transport = renderApp(OPEN, "#/settings/safety");
  transport.overrides.lock = () => Object.assign(transport, { session: CLOSED }).session;
  transport.overrides.unlock = () => Object.assign(transport, { session: OPEN }).session;
  transport.overrides["window-activity"] = () => transport.session.locked;
  transport.overrides.drafts = () => (transport.session.locked ? Promise.reject({ code: "window-locked" }) : []);
  const field = await screen.findByTestId("backup-folder");
  await user.type(field, "half{Control>}l{/Control}");
  const cover = within(await screen.findByTestId("lock-screen"));
  expect(field).not.toBeInTheDocument();
  expect(cover.getByTestId("field-passphrase")).toHaveFocus();
  const waiting = call({ call: "drafts" });
  await user.keyboard("{Control>}k{/Control}secret{Enter}");
  await waitFor(() => expect(screen.queryByTestId("lock-screen")).toBeNull());
  expect(screen.queryByRole("dialog")).toBeNull();
  expect(screen.getByTestId("backup-folder")).toHaveValue("half");
  expect(field).toHaveFocus();
  expect(await waiting).toEqual([]);
});

it("changes its language until it is unlocked, and no setting", async () => {
  const transport = renderApp(CLOSED);
  transport.overrides.unlock = () => Object.assign(transport, { session: OPEN }).session;
  transport.overrides["window-activity"] = () => transport.session.locked;
  await userEvent.click(await screen.findByRole("button", { name: "Deutsch" }));
  await waitFor(() => expect(document.documentElement.lang).toBe("de-DE"));
  await userEvent.type(screen.getByTestId("field-passphrase"), "secret{Enter}");
  await waitFor(() => expect(document.documentElement.lang).toMatch(/^en/));
  expect(requestsOf(transport, "change-settings")).toEqual([]);
});

it("covers the window when the core finds it idle", async () => {
  const transport = renderApp(OPEN, "#/settings/safety");
  transport.overrides["window-activity"] = () => Object.assign(transport, { session: CLOSED }).session.locked;
  expect(await screen.findByTestId("lock-screen")).toBeVisible();
});

it("restores the newest backup of a drive", async () => {
  const user = userEvent.setup();
  const restore = vi.fn(() => Promise.reject({ code: "backup-choose", field: "folder", values: {} }));
  const holds = { last_entry: null, products: 1, lots: 2, orders: 3, shipments: 4, invoices: 5 };
  const found = ["/usb/new", "/usb/old"].map((path) => ({ path, encrypted: true, written: null, holds }));
  renderApp(FIRST_RUN_SESSION, "#/", { restore, "backups-in": () => found });
  await user.click(await screen.findByText("Restore my ledger from a backup"));
  await user.type(screen.getByTestId("field-folder"), "/usb{Enter}");
  await user.type(await screen.findByTestId("field-passphrase"), "secret{Enter}");
  expect(screen.getByText(/Orders: 3, invoices: 5, shipments: 4/)).toBeVisible();
  expect(restore).toHaveBeenLastCalledWith(expect.objectContaining({ folder: "/usb/new", passphrase: "secret" }));
});
