// Tests repairing a damaged ledger from the UI.

import { act, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import i18next from "i18next";
import { expect, it, onTestFinished } from "vitest";
import { FIRST_RUN_SESSION, READY_SESSION, REPAIR_RESULT } from "../../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../../test/render";

const DAMAGE_ERROR = {
  code: "node.damaged",
  field: null,
  values: { file: "ledger.db", reason: "block 7" },
  retry: false,
};

it("repairs a damaged ledger and shows progress and result", async () => {
  let repaired = false;
  let finish = () => {};
  const transport = renderApp(READY_SESSION, "#/", {
    session: () => {
      if (!repaired) throw DAMAGE_ERROR;
      return READY_SESSION;
    },
    repair: () =>
      new Promise((done) => {
        finish = () => {
          repaired = true;
          done(REPAIR_RESULT);
        };
      }),
  });
  await userEvent.click(await screen.findByTestId("repair"));
  expect(screen.getByTestId("repair-at")).toHaveTextContent("Checking for damage…");
  act(() => transport.emit({ event: "repair", height: 1200, of: 48_120 }));
  expect(screen.getByTestId("repair-at")).toHaveTextContent("Block 1,200 of 48,120");
  expect(await axeViolations()).toEqual([]);
  act(() => finish());
  const result = await screen.findByTestId("mended");
  expect(result).toHaveTextContent("The ledger has been repaired.2 blocks came from other validators.");
  await userEvent.click(screen.getByTestId("mended-on"));
  expect(await screen.findByTestId("search-field")).toBeVisible();
  expect(requestsOf(transport, "repair")).toHaveLength(1);
});

it("names a damaged attachment on Home, and gives it up only after a confirmation", async () => {
  const losses = { count: 1, first: [{ kind: "document" as const, name: "report.pdf" }] };
  const transport = renderPage(READY_SESSION, "#/", {
    "daily-backup": () => ({ folder: "/usb", written: null, failed: null, losses }),
    repair: () => ({ ...REPAIR_RESULT, clean: false, losses }),
  });
  expect(await screen.findByTestId("losses")).toHaveTextContent("report.pdf");
  await userEvent.click(screen.getByTestId("repair"));
  await userEvent.type(await screen.findByLabelText(/Another backup/), "/old");
  await userEvent.click(screen.getByTestId("repair-again"));
  await userEvent.click(screen.getByLabelText(/Continue without/));
  await userEvent.click(screen.getByTestId("repair-again"));
  expect(requestsOf(transport, "repair").slice(1)).toEqual([
    { call: "repair", backup: "/old", give_up: false },
    { call: "repair", backup: "/old", give_up: true },
  ]);
});

it("says what a backup lacks before restoring it", async () => {
  const transport = renderPage(FIRST_RUN_SESSION, "#/", {
    restore: () => {
      throw { code: "backup-incomplete", field: "folder", values: { total: "1", names: "desk.db" }, retry: false };
    },
  });
  await userEvent.click(await screen.findByTestId("first-run-restore"));
  await userEvent.type(await screen.findByTestId("field-folder"), "/usb{Enter}");
  expect(await screen.findByText(/incomplete.*desk\.db/)).toBeVisible();
  await userEvent.click(screen.getByTestId("restore-anyway"));
  expect(requestsOf(transport, "restore")).toMatchObject([{ only_whole: true }, { only_whole: false }]);
});

it("explains the findings of a check in the user's language", async () => {
  const fault = { file: "ledger.db", height: 7, record: null, what: "the block is missing" };
  renderPage(READY_SESSION, "#/settings/safety", {
    fsck: () => ({ clean: false, height: 9, root: "", faults: [fault] }),
  });
  await userEvent.click(await screen.findByTestId("fsck"));
  await act(() => i18next.changeLanguage("de"));
  onTestFinished(async () => void (await i18next.changeLanguage("en")));
  const findings = await screen.findByTestId("fsck-faults");
  expect(findings).toHaveTextContent("Block 7 fehlt oder ist beschädigt");
  expect(findings).not.toHaveTextContent(fault.what);
  await userEvent.click(screen.getByTestId("faults-log"));
  expect(findings).toHaveTextContent(fault.what);
});

it("offers on Home to restrict a data folder that other accounts can open", async () => {
  const transport = renderPage({ ...READY_SESSION, exposed_folder: "/srv/ledger" }, "#/", {
    "set-folder-access": () => READY_SESSION,
  });
  expect(await screen.findByTestId("exposed-folder")).toHaveTextContent("/srv/ledger");
  await userEvent.click(screen.getByRole("button", { name: "Restrict to my account" }));
  expect(requestsOf(transport, "set-folder-access")).toMatchObject([{ owner_only: true }]);
});
