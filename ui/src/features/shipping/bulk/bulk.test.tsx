// Tests the trains above the board and the dialog of a bulk action.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { BulkDraft, BulkInput, BulkLine, Train } from "../../../api/generated";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import { assemble, initialValues } from "./actions";

const XIAN = { name: "Xi'an" };
const BORDER = { name: "Alashankou" };
const DUISBURG = { name: "Duisburg" };
const NUMBERS = ["S-1", "S-2", "S-3"];
const DRAFT: BulkDraft = {
  shipments: NUMBERS.map((number) => `shipment:${ME}:${number}`),
  departs_from: XIAN,
  destination: DUISBURG,
  conveyance: "X8153",
  stops: [BORDER],
};
const TRAIN: Train = {
  run: { conveyance: "X8153", day: "2026-12-18" },
  origin: XIAN,
  destinations: [DUISBURG, { name: "Hamburg" }],
  eta: "2099-01-05T22:59:59.999Z",
  stop: [{ en: "Alashankou" }, 2],
  shipments: 3,
  late: 1,
  held: 0,
  next: "depart",
};

function line(shipment: string): BulkLine {
  const isRefused = shipment.endsWith("3");
  return {
    shipment,
    number: shipment.slice(-3),
    container: null,
    consignee: { en: "Hansa" },
    changes: isRefused ? [] : [{ field: "departed", before: null, after: { places: [XIAN] } }],
    contracts_at_risk: [],
    passed_over: isRefused ? { code: "bulk.no-cargo", field: null, values: {}, retry: false } : null,
  };
}

const preview = ({ input }: { input: BulkInput }) => ({
  lines: input.shipments.map(line),
  fingerprint: `of ${input.shipments.length}`,
});

describe("a train", () => {
  it("departs with the previewed shipments, without one that is unticked", async () => {
    const core = renderPage(READY_SESSION, "#/shipments", {
      "train-page": () => ({ trains: [TRAIN], total: 1 }),
      "bulk-draft": () => DRAFT,
      "bulk-preview": preview,
      "bulk-sign": () => ({ changed: 1, records: [["ab", "confirmed"]], passed_over: [] }),
    });
    expect((await screen.findByTestId("train-X8153")).textContent).toMatch(
      /3 shipments · 2 at Alashankou 1 late.*Xi'an → Duisburg \/ Hamburg · ETA 5 Jan 2099/,
    );
    fireEvent.click(screen.getByTestId("train-depart"));
    expect((await screen.findByTestId("bulk-passed-over")).textContent).toContain("no cargo");
    expect(await axeViolations()).toEqual([]);
    fireEvent.click(screen.getByLabelText("S-2"));
    const confirm = screen.getByTestId<HTMLButtonElement>("bulk-confirm");
    await waitFor(() => expect([confirm.textContent, confirm.disabled]).toEqual(["Sign for 1 shipment", false]));
    fireEvent.click(confirm);
    expect((await screen.findByTestId("signing-signed")).textContent).toContain("Record departure · 1 shipment");
    const action = { depart: { place: XIAN, conveyance: "X8153" } };
    expect(requestsOf(core, "bulk-sign")).toMatchObject([
      { input: { shipments: [DRAFT.shipments[0], DRAFT.shipments[2]], action }, fingerprint: "of 2" },
    ]);
  });

  it("arrives by name if a container was rolled onto it", () => {
    const draft = { ...DRAFT, rolled_onto: ["X8155"] };
    expect(assemble("arrive", draft, initialValues("arrive", draft)).action).toBeUndefined();
    const values = { ...initialValues("arrive", draft), at_next_stop: true, conveyance: "X8155" };
    expect(assemble("arrive", draft, values).action).toMatchObject({
      arrive: { at_next_stop: true, conveyance: "X8155" },
    });
    const delay = { ...values, note: "Snow", rolled_onto: "X8155" };
    expect(assemble("delay", draft, delay).action).toMatchObject({ delay: { rolled_onto: "X8155" } });
  });

  it("is rerouted by overwriting, clearing and adding stops", () => {
    const start = initialValues("reroute", DRAFT);
    const via = { name: "Khorgos" };
    const action = (typed: object) => assemble("reroute", DRAFT, { ...start, ...typed }).action;
    expect(action({})).toBeUndefined();
    expect(action({ stop0: via })).toEqual({ reroute: { stops: [{ instead_of: BORDER, via }] } });
    expect(action({ stop0: undefined, stop1: via })).toEqual({ reroute: { stops: [{ instead_of: BORDER }, { via }] } });
  });
});
