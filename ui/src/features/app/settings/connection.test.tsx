// Tests the proxy setting and the connection test.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

it("saves the proxy, keeps its password and names what is in the way", async () => {
  const saved = { address: "proxy.example:8080", user: "clerk" };
  const transport = renderPage({ ...READY_SESSION, shared: true }, "#/settings/connections", {
    proxy: () => saved,
    "set-proxy": () => saved,
    "test-connection": () => [{ name: "Rail", addresses: ["rail.example:4747"], outcome: "proxy-refused" }],
  });
  await userEvent.click(await screen.findByTestId("test-connection"));
  expect(await screen.findByText(/port 443/)).toBeVisible();
  expect(requestsOf(transport, "set-proxy")).toEqual([{ call: "set-proxy", ...saved, password: null }]);
});
