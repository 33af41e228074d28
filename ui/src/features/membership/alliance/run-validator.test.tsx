// Tests opening a solo ledger to other firms, and running a validator as a member.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import { READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import { ALLIANCE_PAGE, SOLO_PAGE } from "./fixtures";

const PAGE_URL = "#/network";
const OPERATORS_URL = "#/network/operators";
const freshSession = { ...READY_SESSION, time: new Date().toISOString() };
const MEMBER_PAGE = { ...ALLIANCE_PAGE, operator: false, seated: false, listen: null };
const soloSession = { ...freshSession, validators: [1, 1] as [number, number], shared: false };

describe("solo ledger", () => {
  it("becomes an alliance after a warning and a valid address", async () => {
    const user = userEvent.setup();
    const transport = renderPage(soloSession, PAGE_URL, { network: () => SOLO_PAGE });
    await user.click(await screen.findByTestId("open-ledger"));
    const form = screen.getByTestId("open-form");
    expect(form).toHaveTextContent("Only companies that you admit can write.");
    expect(form).toHaveTextContent("This cannot be undone.");
    expect(screen.getByTestId("open-do")).toBeDisabled();
    expect(await axeViolations()).toEqual([]);
    transport.overrides["open-to-others"] = () => {
      throw { code: "bad-address", field: "address", values: { value: "here" }, retry: false };
    };
    await user.type(screen.getByTestId("field-address"), "here{Enter}");
    expect(await screen.findByText(/not an address like/)).toBeVisible();
    transport.overrides["open-to-others"] = () => {
      transport.session = freshSession;
      transport.overrides.network = () => ALLIANCE_PAGE;
      return ALLIANCE_PAGE;
    };
    await user.clear(screen.getByTestId("field-address"));
    await user.type(screen.getByTestId("field-address"), "ledger.example:4747{Enter}");
    expect(await screen.findByTestId("invite-open")).toBeVisible();
    expect(screen.queryByTestId("alone")).toBeNull();
    expect(requestsOf(transport, "open-to-others").map((call) => call.address)).toEqual([
      "here",
      "ledger.example:4747",
    ]);
  });

  it("cannot be opened to others while it is locked", async () => {
    renderPage({ ...soloSession, locked: true }, PAGE_URL, { network: () => SOLO_PAGE });
    expect(await screen.findByTestId("alone")).toBeVisible();
    expect(screen.queryByTestId("open-ledger")).toBeNull();
  });

  it("is shared by the companies of the sample, which cannot open it to others", async () => {
    renderPage({ ...soloSession, sample: true }, PAGE_URL, { network: () => SOLO_PAGE });
    expect(await screen.findByTestId("alone")).toHaveTextContent("companies share one ledger");
    expect(screen.getByTestId("network-page")).not.toHaveTextContent(/alone decide|company alone|Single-company/);
    expect(screen.queryByTestId("open-ledger")).toBeNull();
  });
});

describe("running a validator", () => {
  it("lets a member create a validator file", async () => {
    const user = userEvent.setup();
    const saved: string[] = [];
    URL.createObjectURL = () => "blob:seat";
    URL.revokeObjectURL = (address) => void saved.push(address);
    const transport = renderPage(freshSession, OPERATORS_URL, { network: () => MEMBER_PAGE });
    await user.click(await screen.findByTestId("keep-open"));
    await user.click(screen.getByTestId("keep-by-file"));
    expect(screen.getByTestId("field-name")).toHaveValue("Jilin Textiles");
    await user.type(screen.getByTestId("field-address"), "jilin.example:4747");
    expect(await axeViolations()).toEqual([]);
    await user.click(screen.getByTestId("keep-make"));
    await user.click(await screen.findByTestId("keep-save"));
    expect(saved).toEqual(["blob:seat"]);
    expect(requestsOf(transport, "seat-make")).toEqual([
      { call: "seat-make", name: "Jilin Textiles", address: "jilin.example:4747" },
    ]);
  });

  it("lets an unreachable validator enter another address", async () => {
    const user = userEvent.setup();
    const transport = renderPage(freshSession, OPERATORS_URL, { network: () => ({ ...ALLIANCE_PAGE, listen: null }) });
    expect(await screen.findByTestId("unreached")).toHaveTextContent("another program");
    expect(screen.queryByTestId("keep")).toBeNull();
    await user.click(screen.getByTestId("keep-open"));
    await user.type(screen.getByTestId("field-address"), "jilin.example:4748{Enter}");
    expect(await screen.findByText(/sealroad network know/)).toBeVisible();
    expect(requestsOf(transport, "seat-make")).toHaveLength(1);
  });

  it.each([
    ["a desktop that was stopped", { ...MEMBER_PAGE, halted: "halt.fork" }],
    ["the desktop of a firm that validates elsewhere", { ...ALLIANCE_PAGE, seated: false, listen: null }],
  ])("is not offered to %s", async (_, page) => {
    renderPage(freshSession, OPERATORS_URL, { network: () => page });
    expect(await screen.findByTestId("members")).toBeVisible();
    expect(screen.queryByTestId("keep-open")).toBeNull();
    expect(screen.queryByTestId("unreached")).toBeNull();
  });
});
