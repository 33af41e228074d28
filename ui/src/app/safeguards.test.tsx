// Tests the last step of setting up, the questions for the passphrase, and what Home says of data that is not safe.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { Session } from "../api/generated";
import { KEYS_PAGE, RECOVERY_KIT } from "../features/membership/parties/keys/fixtures";
import { READY_SESSION } from "../test/mock-core";
import { renderApp, requestsOf } from "../test/render";

const OWN: Session = { ...READY_SESSION, sample: false };

const fill = (id: string, value: string) => fireEvent.change(screen.getByTestId(id), { target: { value } });

it("names the first kit in one step, and asks for the passphrase until it is right", async () => {
  const refuse = (code: string) => Promise.reject({ code, field: null, values: {}, retry: false });
  const transport = renderApp(OWN, "#/keys/safeguards", {
    keys: () => ({ ...KEYS_PAGE, kit: null, new_kit: { ...RECOVERY_KIT, tried: "2027-01-05T10:00:00.000Z" } }),
    review: () => ({ review: "r1", records: [], fingerprint: "", problems: [] }),
    sign: (request) => {
      if (!("unlock_with" in request)) return refuse("passphrase-needed");
      return request.unlock_with === "correct horse" ? { records: [] } : refuse("node.wrong-passphrase");
    },
  });
  fireEvent.click(await screen.findByTestId("kit-name"));
  expect(screen.getByTestId("safeguards-leave")).toHaveTextContent("Later");
  await screen.findByTestId("confirm-passphrase");
  fill("confirm-passphrase", "wrong horse");
  fireEvent.click(screen.getByTestId("confirm-passphrase-send"));
  await screen.findByText("This passphrase is wrong.");
  fill("confirm-passphrase", "correct horse");
  fireEvent.click(screen.getByTestId("confirm-passphrase-send"));
  await waitFor(() => expect(requestsOf(transport, "sign")).toHaveLength(3));
  expect(requestsOf(transport, "sign")[2]).toMatchObject({ review: "r1", unlock_with: "correct horse" });
});

it("asks a folder with a stored passphrase at once for a new one, twice", async () => {
  const earlier: Session = { ...OWN, stage: "locked", locked: true, unencrypted: true, key_store: "open-file" };
  const transport = renderApp(earlier, "#/", { unlock: () => OWN });
  await screen.findByTestId("passphrase-repeat");
  fill("field-passphrase", "correct horse");
  fill("passphrase-repeat", "correct hose");
  expect(screen.getByTestId("unlock")).toBeDisabled();
  fill("passphrase-repeat", "correct horse");
  fireEvent.click(screen.getByTestId("unlock"));
  await waitFor(() => expect(requestsOf(transport, "unlock")).toMatchObject([{ passphrase: "correct horse" }]));
});

it("says on Home that backups have no second place, and that the encryption has failed", async () => {
  renderApp({ ...OWN, height: 1, unencrypted: true }, "#/");
  expect(await screen.findByText(/has no backup outside its own folder/)).toBeVisible();
  expect(screen.getByText("A part of your data is not encrypted with its current key yet")).toBeVisible();
});

it("names the backups that a replaced passphrase or kit still opens, until that is closed", async () => {
  const backups = { folder: "/usb", written: null, failed: null, losses: { count: 0, first: [] } };
  const change = { time: "2027-01-05T10:00:00.000Z", earlier: ["/usb/monday.sealroad-backup"], earlier_count: 1 };
  let isClosed = false;
  renderApp({ ...OWN, height: 1 }, "#/", {
    "daily-backup": () => (isClosed ? backups : { ...backups, key_change: change }),
    "key-change-close": () => {
      isClosed = true;
      return backups;
    },
  });
  expect(await screen.findByText("/usb/monday.sealroad-backup")).toBeVisible();
  expect(screen.getByText("A new backup has been made.")).toBeVisible();
  fireEvent.click(screen.getByTestId("key-change-close"));
  await waitFor(() => expect(screen.queryByTestId("key-change-close")).toBeNull());
});
