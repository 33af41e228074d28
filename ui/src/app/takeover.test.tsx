// Tests the warning of a main computer without a backup place, and its replacement with the recovery kit.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { Session } from "../api/generated";
import { FIRST_RUN_SESSION, READY_SESSION } from "../test/mock-core";
import { renderApp, requestsOf } from "../test/render";

const MAIN: Session = { ...READY_SESSION, sample: false, shared: true, works_alone: true };

const fill = (id: string, value: string) => fireEvent.change(screen.getByTestId(id), { target: { value } });

it("warns on Home while the backups stay on the main computer", async () => {
  const losses = { count: 0, first: [] };
  const backup = { folder: "/home", written: null, failed: null, losses, on_same_drive: true };
  renderApp(MAIN, "#/", { "daily-backup": () => backup });
  expect(await screen.findByText("Your backups are on the same drive as your data.")).toBeVisible();
});

it("restores the main computer's backup, and replaces the root key only at the end", async () => {
  const transport = renderApp(FIRST_RUN_SESSION, "#/", {
    "backups-in": () => [
      { path: "/nas/colleague", encrypted: true, written: null, of_colleague: true },
      { path: "/nas/former", encrypted: true, written: null, superseded: true },
      { path: "/nas/main", encrypted: true, written: null },
    ],
    invite: () => ({ file: { name: "invitation.json", content: "", path: null, size: 0 } }),
    recover: () => ({ review: "r9", records: [], fingerprint: "", problems: [] }),
  });
  const enter = (change: Partial<Session>) => () => {
    transport.session = { ...MAIN, ...change };
    return transport.session;
  };
  transport.overrides.restore = enter({ stage: "locked", locked: true });
  transport.overrides["confirm-votes-lost"] = enter({ key_standing: "waiting", restore_notice: { returns: [] } });
  fireEvent.click(await screen.findByTestId("first-run-restore"));
  fill("field-folder", "/nas");
  await screen.findByTestId("field-backup");
  fill("words", "abandon art");
  fill("field-passphrase", "another horse");
  fireEvent.click(screen.getByTestId("restore-do"));
  const finish = await screen.findByTestId("takeover-finish");
  expect(requestsOf(transport, "restore")).toMatchObject([{ folder: "/nas/main", words: "abandon art" }]);
  expect(requestsOf(transport, "sign")).toEqual([]);
  fireEvent.click(screen.getByText("Enter this computer's address"));
  fill("main-address", "office.example:4747");
  fireEvent.click(screen.getByTestId("main-invite"));
  await waitFor(() => expect(requestsOf(transport, "invite")).toHaveLength(2));
  expect(requestsOf(transport, "seat-make")).toMatchObject([{ address: "office.example:4747" }]);
  fireEvent.click(finish);
  await screen.findByText("Finish anyway");
  expect(requestsOf(transport, "sign")).toEqual([]);
  await waitFor(() => expect(finish).toBeEnabled());
  fireEvent.click(finish);
  await waitFor(() => expect(requestsOf(transport, "sign")).toHaveLength(1));
  expect(requestsOf(transport, "recover").map(({ passphrase }) => passphrase)).toEqual(["another horse", null]);
});
