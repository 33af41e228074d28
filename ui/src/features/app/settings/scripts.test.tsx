// Tests the setting that lets scripts work beside the window.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { ScriptAccess } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderApp, requestsOf } from "../../../test/render";

const OWN_FIRM = { ...READY_SESSION, sample: false };

it("shows the address once scripts are allowed", async () => {
  let access: ScriptAccess = { allowed: false, url: null, failed: null };
  const transport = renderApp(OWN_FIRM, "#/settings/computer", {
    "script-access": () => access,
    "set-script-access": () => {
      access = { allowed: true, url: "http://127.0.0.1:4711", failed: null };
      return access;
    },
  });
  const toggle = await screen.findByTestId("scripts-allowed");
  expect(toggle).not.toBeChecked();
  await userEvent.click(toggle);
  expect(await screen.findByTestId("scripts-address")).toHaveTextContent("http://127.0.0.1:4711");
  expect(requestsOf(transport, "set-script-access")).toMatchObject([{ allowed: true }]);
});

it("says why the endpoint has not started", async () => {
  const failed = { code: "no-port", field: null, values: { port: "0", what: "denied" }, retry: false };
  renderApp(OWN_FIRM, "#/settings/computer", { "script-access": () => ({ allowed: true, url: null, failed }) });
  expect(await screen.findByText(/cannot be used: denied/)).toBeVisible();
  expect(screen.queryByTestId("scripts-address")).toBeNull();
});
