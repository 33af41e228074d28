// Tests the main flows of the app: first run, status line, tables, signing, verification, scanning and accessibility.

import { act, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import { FIRST_RUN_SESSION, lotRow, READY_SESSION } from "../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../test/render";

describe("first run", () => {
  it("opens the sample at the start of the tour", async () => {
    const transport = renderApp(FIRST_RUN_SESSION);
    transport.overrides["load-sample"] = () => {
      transport.session = { ...READY_SESSION, sample: true };
      return transport.session;
    };
    await userEvent.click(await screen.findByTestId("first-run-sample"));
    expect(await screen.findByTestId("app")).toBeVisible();
    expect(screen.getByTestId("tour")).toHaveAttribute("data-stop", "origin");
  });

  it("validates required fields and submits the setup form", async () => {
    const user = userEvent.setup();
    const transport = renderApp(FIRST_RUN_SESSION);
    transport.overrides["set-up"] = () => {
      transport.session = READY_SESSION;
      return READY_SESSION;
    };
    await user.click(await screen.findByTestId("first-run-setup"));
    await user.click(screen.getByTestId("set-up"));
    expect(requestsOf(transport, "set-up")).toHaveLength(0);
    expect(screen.getAllByText("Please fill this in.").length).toBeGreaterThan(1);
    await user.type(screen.getByTestId("field-name"), "Jilin Textiles");
    await user.type(screen.getByTestId("field-country"), "China (CN)");
    await user.click(await screen.findByRole("option", { name: "China (CN)" }));
    await user.type(screen.getByTestId("field-passphrase"), "long enough");
    await user.click(screen.getByTestId("set-up"));
    await screen.findByTestId("app");
    expect(requestsOf(transport, "set-up")[0]).toMatchObject({
      passphrase: "long enough",
      profile: { name: { en: "Jilin Textiles" }, country: "CN", roles: ["exporter"] },
    });
  });
});

describe("status line", () => {
  it("shows the signing key, latest block and unsent count", async () => {
    renderApp(READY_SESSION);
    expect(await screen.findByTestId("status-key")).toHaveTextContent("Key: Jilin Textiles");
    expect(screen.getByTestId("status-asof")).toHaveTextContent("48,120");
    expect(screen.getByTestId("status-asof")).toHaveTextContent("3 of 4 validators");
    expect(screen.getByTestId("status-unsent")).toHaveTextContent("4 records unsent");
  });

  it("says only that the ledger is up to date, with block and validators on hover", async () => {
    renderApp({ ...READY_SESSION, time: new Date().toISOString() });
    const status = await screen.findByTestId("status-asof");
    expect(status).toHaveTextContent(/^Up to date, \d\d:\d\d$/);
    expect(status.title).toMatch(/^As of block 48,120, .* · 3 of 4 validators$/);
  });

  it("does not call a locked member up to date", async () => {
    renderApp({ ...READY_SESSION, shared: true, locked: true, time: new Date().toISOString() });
    const status = await screen.findByTestId("status-asof");
    expect(status).toHaveTextContent(/^As of block .* unlock to receive updates/);
  });

  it("refreshes on a core event", async () => {
    const transport = renderApp(READY_SESSION);
    await screen.findByTestId("status-key");
    transport.session = { ...READY_SESSION, unsent: 0 };
    act(() => transport.emit({ event: "touched", subjects: [] }));
    await waitFor(() => expect(screen.getByTestId("status-unsent")).toHaveTextContent("All sent"));
  });
});

describe("table", () => {
  it("navigates with j, k and Enter and virtualises rows", async () => {
    const user = userEvent.setup();
    renderApp(READY_SESSION, "#/goods/lots");
    await screen.findByTestId(`row-${lotRow(0).subject}`);
    expect(document.querySelectorAll('[data-testid^="row-"]').length).toBeLessThan(60);
    const chosen = (n: number) =>
      waitFor(() => expect(screen.getByTestId(`row-${lotRow(n).subject}`)).toHaveAttribute("aria-selected", "true"));
    for (const [key, n] of [
      ["j", 0],
      ["j", 1],
      ["k", 0],
      ["j", 1],
    ] as const) {
      await user.keyboard(key);
      await chosen(n);
    }
    expect(await screen.findByTestId("beside")).toBeVisible();
    await user.keyboard("{Enter}");
    expect(window.location.hash).toContain(encodeURIComponent(lotRow(1).subject));
  });

  it("previews on Enter and opens on second Enter or Ctrl+Enter", async () => {
    const user = userEvent.setup();
    renderApp(READY_SESSION, "#/goods/lots");
    await screen.findByTestId(`row-${lotRow(0).subject}`);
    await user.keyboard("{Enter}");
    expect(await screen.findByTestId("beside")).toBeVisible();
    expect(window.location.hash).toMatch(/^#\/goods/);
    await user.keyboard("{Enter}");
    expect(window.location.hash).toMatch(/^#\/subject\//);
    window.location.hash = "#/goods/lots";
    await screen.findByTestId(`row-${lotRow(0).subject}`);
    await user.keyboard("{Control>}{Enter}{/Control}");
    expect(window.location.hash).toMatch(/^#\/subject\//);
  });

  it("ignores row shortcuts while typing in the filter", async () => {
    const user = userEvent.setup();
    const transport = renderApp(READY_SESSION, "#/goods/lots");
    await user.type(await screen.findByTestId("list-filter"), "jk");
    await waitFor(() => expect(requestsOf(transport, "list").at(-1)?.text).toBe("jk"));
    expect(screen.queryByTestId("beside")).toBeNull();
  });

  it("lists a refused action with its reason only if it can be unblocked", async () => {
    const user = userEvent.setup();
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(lotRow(0).subject)}`);
    expect(await screen.findByTestId("action-supply-chain.processed")).toBeEnabled();
    await user.click(screen.getByTestId("action-more"));
    expect(await screen.findByText(/This needs a newer rule set/)).toBeVisible();
    expect(screen.queryByText("This recall is not active for these goods.")).toBeNull();
    expect(screen.queryByTestId("action-supply-chain.recall-ended")).toBeNull();
  });
});

describe("draft, review, sign", () => {
  const inspect = `#/form/supply-chain.inspected?about=${encodeURIComponent(lotRow(0).subject)}`;

  async function toReview(user: ReturnType<typeof userEvent.setup>) {
    await user.type(await screen.findByTestId("field-note"), "all good");
    await user.click(screen.getByTestId("field-outcome"));
    await user.click(await screen.findByRole("option", { name: "Passed" }));
    await user.click(screen.getByTestId("review"));
    return screen.findByTestId("review-screen");
  }

  it("autosaves the draft, shows the review and signs on demand", async () => {
    const user = userEvent.setup();
    const transport = renderApp(READY_SESSION, inspect);
    const page = await toReview(user);
    expect(requestsOf(transport, "save-draft").at(-1)).toMatchObject({
      kind: "supply-chain.inspected",
      form: { values: { note: "all good" } },
    });
    expect(window.location.hash).toContain("draft=d1");
    expect(within(page).getByText("all good")).toBeVisible();
    expect(screen.getByTestId("fingerprint")).toHaveTextContent("1732 37d6 17bc 0519");
    expect(screen.getByTestId("consequences")).toHaveTextContent("is permanent");
    await user.keyboard("s");
    expect(await screen.findByTestId("signing-signed")).toBeVisible();
    expect(requestsOf(transport, "sign")).toEqual([{ call: "sign", review: "r1", draft: "d1" }]);
    await screen.findByTestId("timeline");
    const calls = transport.requests.map((request) => request.call);
    expect(calls.lastIndexOf("save-draft")).toBeLessThan(calls.indexOf("sign"));
  });

  it("restores the draft in the URL after a reload", async () => {
    const values = { note: "all good" };
    renderPage(READY_SESSION, `${inspect}&draft=d1`, {
      drafts: () => [{ id: "d1", kind: "supply-chain.inspected", form: { about: null, values }, changed: "" }],
    });
    expect(await screen.findByTestId("field-note")).toHaveValue("all good");
  });

  it("signs a double click once, and stays on the review if signing fails", async () => {
    const user = userEvent.setup();
    const sign = () => {
      throw { code: "review-gone", field: null, values: {}, retry: false };
    };
    const transport = renderPage(READY_SESSION, inspect, { sign });
    await toReview(user);
    await user.dblClick(screen.getByTestId("sign"));
    expect(await screen.findByTestId("signing-failed")).toBeVisible();
    expect(screen.queryByTestId("signing-signed")).toBeNull();
    expect(requestsOf(transport, "sign")).toHaveLength(1);
    await user.click(screen.getByTestId("edit"));
    expect(await screen.findByTestId("field-note")).toHaveValue("all good");
  });

  it("signs the same review again after a full disk", async () => {
    const user = userEvent.setup();
    const sign = () => Promise.reject({ code: "node.disk-full", field: null, values: {}, retry: true });
    const transport = renderPage(READY_SESSION, inspect, { sign });
    await toReview(user);
    await user.click(screen.getByTestId("sign"));
    expect(await screen.findByTestId("signing-failed")).toHaveTextContent("was not saved");
    await user.click(screen.getByTestId("sign"));
    expect(requestsOf(transport, "sign")).toHaveLength(2);
  });

  it("says what to do if a trade moves on during the review, and then signs a new one", async () => {
    const user = userEvent.setup();
    const sign = () => Promise.reject({ code: "shared.hearers", field: "subjects", values: {}, retry: false });
    const transport = renderPage(READY_SESSION, inspect, { sign });
    await toReview(user);
    await user.click(screen.getByTestId("sign"));
    expect(await screen.findByTestId("signing-failed")).toHaveTextContent("edit it and sign again");
    await user.click(screen.getByTestId("edit"));
    await user.click(await screen.findByTestId("review"));
    expect(await screen.findByTestId("sign")).toBeEnabled();
    expect(requestsOf(transport, "review")).toHaveLength(2);
  });

  it("shows a rule violation at its field while typing", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, inspect);
    transport.overrides.check = () => ({
      problems: [{ code: "supply-chain.condition-missing", field: "note", values: {}, retry: false }],
    });
    await user.click(await screen.findByTestId("field-outcome"));
    await user.click(await screen.findByRole("option", { name: "Passed under conditions" }));
    expect(await screen.findByText("State the conditions in the note.")).toBeVisible();
  });
});

describe("barcode scanner", () => {
  it("is detected by typing speed and opens scan mode", async () => {
    const transport = renderApp(READY_SESSION);
    transport.overrides.search = () => ({ rows: [lotRow(0)], read_as: "words", exact: lotRow(0).subject });
    await screen.findByTestId("app");
    for (const key of [..."395060000011800018", "Enter"]) {
      act(() => void window.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true })));
    }
    expect(await screen.findByTestId("scan-ok")).toHaveTextContent("Yarn 0");
    expect(requestsOf(transport, "search").at(-1)?.text).toBe("395060000011800018");
  });
});

describe("accessibility (axe)", () => {
  const pages: Array<[string, string, string]> = [
    ["home", "#/", "home-now"],
    ["lots", "#/goods/lots", "table-lots"],
    ["a lot", `#/subject/${encodeURIComponent(lotRow(0).subject)}`, "timeline"],
    ["a form", "#/form/logistics.shipment-planned", "form-logistics.shipment-planned"],
    ["verify", "#/verify", "verify-drop"],
    ["ledger", "#/ledger", "records"],
    ["a record", `#/record/${"ab".repeat(32)}`, "proof"],
    ["settings", "#/settings/computer", "settings-language"],
    ["import", "#/import", "import-drop"],
    ["scan", "#/scan", "scan-field"],
  ];
  it.each(pages)("%s has no violations", async (_, hash, ready) => {
    renderApp(READY_SESSION, hash);
    await screen.findByTestId(ready);
    expect(await axeViolations()).toEqual([]);
  });

  it("first run has no violations", async () => {
    renderApp(FIRST_RUN_SESSION);
    await screen.findByTestId("first-run");
    expect(await axeViolations()).toEqual([]);
  });
});
