// Tests the page of a delivered shipment, viewed from a time zone other than the destination's.

import { screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { Detail, MovementView, Payload, ShipmentView, TimelineEntry } from "../../../api/generated";
import { findAction } from "../../../test/actions";
import { lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage } from "../../../test/render";
import * as M from "../../trade/sales/fixtures";

const SUBJECT = `shipment:${ME}:S-1`;
const PLACE = { name: "Duisburg", country: "DE", locode: "DEDUI" };
const EVENT_TIME = { time: "2026-11-15T11:00:00.000Z", zone: "+01:00" };
const DESTINATION_TIME = /15 Nov.*12:00 \(\+01:00\)/;

function shipmentDetail(): Detail {
  const lot = lotDetail(SUBJECT);
  const [firstEntry] = lot.timeline as [TimelineEntry];
  const body = { shipment: SUBJECT, place: PLACE, at: EVENT_TIME, packages: 1 };
  const move: MovementView = {
    record: firstEntry.id,
    event: "delivered",
    place: PLACE,
    at: EVENT_TIME,
    mode: null,
    conveyance: null,
    author: ME,
    corrected: false,
  };
  const we = { party: ME };
  return {
    ...lot,
    row: { ...lotRow(0), subject: SUBJECT, type: "shipment", status: "delivered", recalled: true },
    view: {
      type: "shipment",
      subject: SUBJECT,
      number: "S-1",
      owner: ME,
      consignor: we,
      consignee: we,
      holder: we,
      stage: "delivered",
      legs: [{ from: { name: "Changchun", country: "CN", locode: "CNCGC" }, to: PLACE, mode: "rail" }],
      container: null,
      tracking: null,
      due: "2026-11-18T11:30:00.000Z",
      expected: null,
      movements: [move],
      custody: [],
      offer: null,
      packages: [],
      filings: [],
      exceptions: [{ record: "cd".repeat(32), code: "delay", packages: [], note: "snow", at: EVENT_TIME, author: ME }],
    },
    timeline: [{ ...firstEntry, payload: { kind: "logistics.delivered.1", body } }],
    actions: [],
  };
}

it.each([
  [false, 1],
  [true, 0],
])("offers to receive a shipment unless our copy is withheld: %s", async (withheld, buttons) => {
  const page = shipmentDetail();
  const open = () => ({ ...page, withheld, view: { ...page.view, stage: "packed" } });
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open });
  await screen.findByRole("button", { name: "Documents" });
  expect(screen.queryAllByTestId("count-packages")).toHaveLength(buttons);
});

it("warns a forwarder of a recall of the cargo, and offers it no file that names lots", async () => {
  const recall = {
    kind: "recall",
    subject: SUBJECT,
    number: "S-1",
    hazard: "serious",
    what: {},
    by: null,
    since: null,
  };
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: () => ({ ...shipmentDetail(), forwarded: true }),
    concerns: () => ({ found: [recall], unknown: [], clear: [] }),
  });
  expect(await screen.findByTestId("concern-recall")).toHaveTextContent("S-1");
  await userEvent.click(screen.getByRole("button", { name: "Documents" }));
  expect(await screen.findByTestId("export-dcsa")).toBeInTheDocument();
  expect(screen.queryByTestId("export-evidence")).toBeNull();
});

it("expects no arrival and offers no goods receipt for cargo that is lost", async () => {
  const page = shipmentDetail();
  const view = page.view as ShipmentView;
  const legs = view.legs.map((leg) => ({ ...leg, arrives: EVENT_TIME.time }));
  Object.assign(page.row, { transport: { working: { code: "lost", label: "containers.status.lost" } } });
  const open = () => ({ ...page, view: { ...view, stage: "packed", movements: [], legs } });
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open });
  await screen.findByRole("button", { name: "Documents" });
  expect(screen.getByTestId("route-strip")).not.toHaveTextContent("15 Nov");
  expect(screen.queryByTestId("count-packages")).toBeNull();
});

it("does not call a statement of loss final, since the next one replaces it", async () => {
  const page = shipmentDetail();
  const consequences = ["final", "cargo-found"].map((code) => ({ code: `consequence.${code}`, values: {}, names: {} }));
  const payload = { kind: "logistics.annotated.1", body: { about: SUBJECT } };
  const sealed = { fields: { cargo_loss: { reason: "" } }, readers: [], unknown: [] };
  const record = { payload, text: "t", subjects: [], documents: [], consequences, private: sealed };
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: () => ({ ...page, view: { ...page.view, stage: "under-way", movements: [] } }),
    "cargo-loss": () => ({ day: "2026-11-14", reason: "Fire" }),
    "review-cargo-loss": () => ({ review: "r", records: [record], fingerprint: "f", problems: [] }),
  });
  await userEvent.click(await findAction("action-cargo-loss"));
  await userEvent.click(await screen.findByTestId("loss-review"));
  expect(await screen.findByTestId("consequences")).toHaveTextContent("in transit again");
  expect(screen.getByTestId("consequences")).not.toHaveTextContent("cannot be corrected");
});

/** The page as the core gives it once events have overtaken the delay. */
function withOvertakenDelay(page = shipmentDetail(), open = 0) {
  const exceptions = { open, overtaken: ["cd".repeat(32)] };
  const working = { code: page.row.status, label: `states.${page.row.status}`, count: 1, total: 1, exceptions };
  Object.assign(page.row, { transport: { working } });
  return page;
}

it.each([
  [true, "exception-overtaken", 0],
  [false, "exception-banner", 1],
])("warns of a delay only until the core says that it is over: %s", async (isOver, id, chips) => {
  const page = shipmentDetail();
  Object.assign(page.row, { status: "under-way", exceptions: 1 });
  Object.assign(page.view, { stage: "under-way", movements: [] });
  const open = () => (isOver ? withOvertakenDelay(page) : page);
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open });
  const shown = await screen.findAllByTestId(/^exception-/);
  expect(shown.map((one) => one.dataset.testid)).toEqual([id]);
  expect(shown[0]).toHaveTextContent("snow");
  expect(screen.queryAllByTestId("state-exception")).toHaveLength(chips);
});

describe("a shipment for a consignee without the app", () => {
  async function buttonsAt(place: MovementView["place"], code?: string) {
    const page = shipmentDetail();
    if (code) Object.assign(page.row, { transport: { working: { code, label: `containers.status.${code}` } } });
    const view = page.view as ShipmentView & { type: "shipment" };
    const movements = view.movements.map((move) => ({ ...move, event: "arrived" as const, place }));
    const consignee = { partner: `partner:${ME}:K` };
    const kinds = ["departed", "delivered", "handover-offered", "exception-raised"];
    const actions = kinds.map((kind) => ({ kind: `logistics.${kind}`, refused: null }));
    const open = () => ({ ...page, actions, view: { ...view, stage: "at-place", movements, consignee } });
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open });
    return (await screen.findAllByTestId(/^action-logistics/)).map((button) => button.dataset.testid);
  }

  it("offers delivery first at the destination", async () => {
    expect(await buttonsAt(PLACE)).toEqual(["action-logistics.delivered", "action-logistics.exception-raised"]);
    expect(screen.queryByTestId("count-packages")).toBeNull();
  });

  it("does not suggest delivering what was returned", async () => {
    expect(await buttonsAt(PLACE, "returned")).toEqual(["action-logistics.exception-raised"]);
  });

  it("offers departure but not delivery en route", async () => {
    const buttons = await buttonsAt({ name: "Dostyk" });
    expect(buttons[0]).toBe("action-logistics.departed");
    expect(buttons).not.toContain("action-logistics.delivered");
  });

  it.each([
    ["planned", 1],
    ["under-way", 0],
    ["at-place", 0],
    ["delivered", 0],
  ])("names the shipper as holder only before it leaves: %s", async (stage, holderRows) => {
    const page = shipmentDetail();
    const view = { ...page.view, stage, consignee: { partner: `partner:${ME}:K` } };
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open: () => ({ ...page, view }) });
    await screen.findByTestId("route-strip");
    expect(screen.queryAllByText("In the custody of")).toHaveLength(holderRows);
  });
});

describe("a delivered shipment", () => {
  it("shows the delivery in local time without warnings", async () => {
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open: () => withOvertakenDelay() });
    const line = await screen.findByTestId("delivered-line");
    expect(line).toHaveTextContent(/Delivered 15 Nov.*12:00 \(\+01:00\) in Duisburg · 3 days early/);
    expect(screen.getByTestId("route-strip")).toHaveTextContent(DESTINATION_TIME);
    const entry = screen.getByTestId("entry-logistics.delivered");
    expect(entry).toHaveTextContent(DESTINATION_TIME);
    expect(entry).toHaveTextContent(/\(\+01:00\) · your time: /);
    // The firm's own record on its own shipment needs no second source.
    expect(within(entry).queryByTestId("state-single-sourced")).toBeNull();
    expect(screen.getByTestId("exception-overtaken")).toHaveTextContent("Earlier delay");
    expect(screen.queryByTestId("exception-banner")).toBeNull();
    expect(screen.queryByTestId("state-exception")).toBeNull();
    expect(screen.getByTestId("state-recalled")).toBeVisible();
    expect(screen.queryByTestId("clock-gap")).toBeNull();
  });

  const open = (change: (shown: Detail, view: ShipmentView) => void) => {
    const shown = shipmentDetail();
    shown.row.recalled = false;
    if (shown.view.type === "shipment") change(shown, shown.view);
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open: () => shown });
  };

  it("leaves a parcel's delivery to its order", async () => {
    open(({ row }, view) => {
      view.consignee = { partner: `partner:${ME}:webshop.A` };
      Object.assign(row, { transport: { orders: [`order:${ME}:A-1`] } });
    });
    await screen.findByTestId("entry-logistics.delivered");
    expect(screen.queryByTestId("delivered-line")).toBeNull();
    expect(screen.getByTestId("open-parcel").getAttribute("href")).toContain("A-1");
  });

  it("is not green when packages are missing or damage is reported", async () => {
    open((page, view) => {
      const { row } = withOvertakenDelay(page, 1);
      row.quantity = { value: 40, scale: 0, unit: "H87" };
      row.discrepancy = { missing: 2, shortage: true, damage: true };
      row.exceptions = 1;
      view.exceptions.push({
        record: "ef".repeat(32),
        code: "damage",
        packages: [],
        note: "wet",
        at: EVENT_TIME,
        author: ME,
      });
    });
    expect(await screen.findByTestId("shortage-banner")).toHaveTextContent("Only 38 of 40 packages");
    expect(screen.getByTestId("exception-banner")).toHaveTextContent("wet");
    expect(screen.getByTestId("state-delivered")).not.toHaveClass("sr-tone-confirmed");
    expect(screen.getByTestId("state-missing")).toHaveTextContent("2 short");
    expect(screen.getByTestId("state-damage")).toBeVisible();
  });

  it("shows a corrected arrival next to the delivery", async () => {
    open((_, view) => {
      const at = { time: "2026-11-14T19:30:00.000Z", zone: "+01:00" };
      view.movements.unshift({ ...(view.movements[0] as MovementView), event: "arrived", at, corrected: true });
    });
    const route = await screen.findByTestId("route-strip");
    expect(route).toHaveTextContent(/arr\. 14 Nov.*20:30 \(\+01:00\) \(corrected\)/);
    expect(route).toHaveTextContent(/delivered 15 Nov/);
  });

  it("flags a large gap between claimed and witnessed time", async () => {
    const far = (): Detail => {
      const shown = shipmentDetail();
      const [firstEntry] = shown.timeline as [TimelineEntry];
      return {
        ...shown,
        timeline: [{ ...firstEntry, claimed: "2026-11-10T11:00:00.000Z", witnessed: "2026-11-15T12:00:00.000Z" }],
      };
    };
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, { open: far });
    const entry = await screen.findByTestId("entry-logistics.delivered");
    expect(within(entry).getByTestId("clock-gap")).toHaveTextContent("signed 5 days before the validators recorded it");
  });
});

describe("the packages of a shipment", () => {
  it("are prefilled with the order's unshipped quantities", async () => {
    const shown = shipmentDetail();
    const [firstEntry] = shown.timeline as [TimelineEntry];
    const planned = { kind: "logistics.shipment-planned.1", body: { number: "S-1", orders: [M.ORDER] } } as Payload;
    const shipment = { ...shown, timeline: [{ ...firstEntry, payload: planned }] };
    const sold = M.orderDetail({ buyer: { party: M.SELLER }, seller: { party: ME } });
    renderPage(READY_SESSION, `#/form/logistics.packed?about=${encodeURIComponent(SUBJECT)}`, {
      open: ({ subject }) => (subject === M.ORDER ? sold : shipment),
    });
    // All covers are received or in transit, and 96 of 100 towels.
    expect(await screen.findByTestId("field-packages.0.contents.0.quantity")).toHaveValue("4");
    expect(screen.getByTestId("field-packages.0.contents.0.subject")).toHaveAttribute("placeholder", "Bath towel");
    expect(screen.queryByTestId("field-packages.0.contents.1.quantity")).toBeNull();
  });
});

describe("repeated timeline entries", () => {
  it("collapse into one expandable line", async () => {
    const shown = shipmentDetail();
    const [firstEntry] = shown.timeline as [TimelineEntry];
    const many = ["1", "2", "3", "4"].map((id) => ({ ...firstEntry, id: id.repeat(64) }));
    renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
      open: () => ({ ...shown, timeline: many }),
    });
    const line = await screen.findByTestId("alike-logistics.delivered");
    expect(line).toHaveTextContent("Delivered × 4");
    expect(screen.queryAllByTestId("entry-logistics.delivered")).toEqual([]);
    await userEvent.setup().click(within(line).getByRole("button"));
    expect(screen.getAllByTestId("entry-logistics.delivered")).toHaveLength(4);
  });
});
