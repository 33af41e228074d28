// Tests entering a status and splitting off a rolled container on a shipment's page.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { ContainerProgress, Detail, RowTransport, ShipmentProgress } from "../../../api/generated";
import { findAction } from "../../../test/actions";
import { ENTRY, lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const SUBJECT = `shipment:${ME}:S-1`;
const row = (own: Partial<ContainerProgress>) => ({ holds: [], legs: [], history: [], ...own }) as ContainerProgress;
const rolled = { at: { time: "2025-03-06T02:00:00.000Z", zone: "+08:00" }, from: "ONE", to: "TWO", is_open: true };
const containers = [row({ container: "A", status: "in-transit" }), row({ container: "B", status: "rolled", rolled })];

function shipmentDetail(): Detail {
  const we = { party: ME };
  const legs = [{ from: { name: "Ningbo" }, to: { name: "Bremen" }, mode: "vessel" as const }];
  const parties = { owner: ME, holder: we, consignor: we, consignee: we };
  const empty = { movements: [], custody: [], packages: [], filings: [], exceptions: [], offer: null };
  const unknown = { container: null, tracking: null, due: null, expected: null };
  const lot = lotDetail(SUBJECT);
  return {
    ...lot,
    row: { ...lotRow(0), subject: SUBJECT, type: "shipment", status: "packed" },
    view: {
      type: "shipment",
      subject: SUBJECT,
      number: "S-1",
      stage: "packed",
      legs,
      ...parties,
      ...empty,
      ...unknown,
    },
    timeline: [],
    actions: [],
  };
}

it("takes the first ETA where the page says that there is none", async () => {
  const core = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: shipmentDetail,
    "shipment-progress": () => ({ containers: containers.slice(0, 1), split_into: [] }),
    "review-status": () => ({ review: "r", records: [], fingerprint: "f", problems: [] }),
    sign: () => ({ records: [] }),
  });
  await userEvent.click(await screen.findByTestId("eta-enter", {}, { timeout: 9000 }));
  await userEvent.type(await screen.findByTestId("status-eta"), "2027-02-10{Enter}");
  await waitFor(() => expect(requestsOf(core, "sign")).toHaveLength(1));
  expect(requestsOf(core, "review-status")[0]?.entry).toMatchObject({ containers: [], kind: null, eta: "2027-02-10" });
});

it("signs a departure with the first ETA", async () => {
  const detail = shipmentDetail();
  const body = { shipment: SUBJECT, revision: 1, details: { carrier: "ONE" } };
  Object.assign(detail, {
    amendment: { kind: "logistics.shipment-amended.1", body },
    actions: [{ kind: "logistics.shipment-amended", refused: null }],
  });
  const url = `#/form/logistics.departed?about=${encodeURIComponent(SUBJECT)}`;
  const core = renderPage(READY_SESSION, url, { open: () => detail });
  await userEvent.type(await screen.findByTestId("field-eta", {}, { timeout: 9000 }), "2027-02-10");
  await userEvent.click(screen.getByTestId("review"));
  await waitFor(() => expect(requestsOf(core, "review")).toHaveLength(1));
  const [departure, amendment] = requestsOf(core, "review")[0]?.payloads ?? [];
  expect(JSON.stringify(departure)).not.toContain('"eta"');
  expect(amendment?.body).toEqual({ ...body, details: { carrier: "ONE", eta: expect.stringMatching(/^2027-02-10/) } });
});

it("stops at Save to say that a replaced container leaves its statuses behind", async () => {
  const detail = shipmentDetail();
  const we = { party: ME };
  const legs = [{ from: { name: "Ningbo" }, to: { name: "Bremen" }, mode: "vessel" }];
  const details = { number: "S-1", consignor: we, consignee: we, legs };
  const amendment = { kind: "logistics.shipment-amended.1", body: { shipment: SUBJECT, revision: 1, details } };
  const warning = { code: "consequence.container-replaced", values: { old: "A", new: "B" }, names: {} };
  const record = { payload: amendment, text: "", subjects: [], consequences: [warning], documents: [] };
  const core = renderPage(READY_SESSION, `#/form/logistics.shipment-amended?about=${encodeURIComponent(SUBJECT)}`, {
    open: () => ({ ...detail, amendment }),
    review: () => ({ review: "r", records: [record], fingerprint: "f", problems: [] }),
  });
  await userEvent.type(await screen.findByTestId("field-details.container", {}, { timeout: 9000 }), "CSQU3054383");
  await userEvent.click(screen.getByTestId("save"));
  expect((await screen.findAllByText(/The statuses of A stay with this shipment/))[0]).toBeVisible();
  expect(requestsOf(core, "sign")).toEqual([]);
});

it("enters a discharge in three actions, and offers the rolled container for a split", async () => {
  const review = () => ({ review: "r", records: [], fingerprint: "f", problems: [] });
  const core = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: shipmentDetail,
    "shipment-progress": () => ({ containers, split_into: ["S-0"] }) as ShipmentProgress,
    "review-status": review,
    "review-split": review,
    sign: () => ({ records: [] }),
  });
  expect((await screen.findByTestId("rollover-banner", {}, { timeout: 9000 })).textContent).toContain("ONE → TWO");
  await userEvent.click(screen.getAllByTestId("status-enter")[0] as HTMLElement);
  await userEvent.selectOptions(await screen.findByTestId("status-kind"), "discharged");
  await userEvent.click(screen.getByTestId("status-save"));
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  expect(requestsOf(core, "review-status")[0]?.entry).toMatchObject({ containers: ["A"], kind: "discharged" });
  await userEvent.click(await findAction("split"));
  for (const id of ["split-review", "sign"]) await userEvent.click(await screen.findByTestId(id));
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  expect(requestsOf(core, "review-split")[0]?.input.containers).toEqual(["B"]);
  expect(requestsOf(core, "sign")).toHaveLength(2);
});

it("states a loss with its day after showing its effects", async () => {
  const consequences = [{ code: "consequence.cargo-lost", values: { number: "S-1", day: "2025-03-07" }, names: {} }];
  const payload = { kind: "logistics.annotated.1" as const, body: { about: SUBJECT } };
  const record = { payload, text: "t", subjects: [], documents: [], consequences };
  const core = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: shipmentDetail,
    "cargo-loss": () => null,
    "review-cargo-loss": () => ({ review: "r", records: [record], fingerprint: "f", problems: [] }),
    sign: () => ({ records: [] }),
  });
  fireEvent.click(await findAction("action-cargo-loss"));
  fireEvent.change(await screen.findByTestId("loss-day"), { target: { value: "2025-03-07" } });
  await userEvent.type(screen.getByTestId("loss-reason"), "Fire");
  await userEvent.click(screen.getByTestId("loss-review"));
  expect(await screen.findByTestId("consequences")).toHaveTextContent("count the goods of S-1 as lost");
  expect(requestsOf(core, "review-cargo-loss")).toMatchObject([{ day: "2025-03-07", reason: "Fire" }]);
  await userEvent.click(screen.getByTestId("sign"));
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
});

it("credits an imported movement to its source, as far as that is known", async () => {
  const body = { shipment: SUBJECT, place: { name: "Ningbo" }, at: rolled.at, mode: "vessel" as const, seals: [] };
  const departure = { ...ENTRY, party_name: { en: "Lane" }, payload: { kind: "logistics.departed.1" as const, body } };
  const timeline = [
    { ...departure, id: "typed" },
    { ...departure, id: "stored", committed: { status_origin: "h" } },
    { ...departure, id: "named", private: { status_source: "maersk.csv" } },
  ];
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: () => ({ ...shipmentDetail(), timeline }),
  });
  const [named, stored, typed] = await screen.findAllByTestId("entry-logistics.departed");
  expect(named).toHaveTextContent("Reported by maersk.csv, recorded by Lane");
  expect(stored).toHaveTextContent("From a status report, recorded by Lane");
  expect(typed).not.toHaveTextContent("recorded by");
});

it("heads the page with the working status and the slip of the ETA", async () => {
  const eta_slip = { first: "2027-01-26", current: "2027-02-20", days: 25, is_open: true };
  const working = { code: "rolled", label: "containers.status.rolled", count: 1, total: 2, lateness: null, eta_slip };
  const detail = shipmentDetail();
  detail.row.transport = { working } as RowTransport;
  const core = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: () => detail,
    "shipment-progress": () =>
      ({ containers, split_into: ["S-0"], eta: rolled.at, mistaken_etas: ["2027-01-02"] }) as ShipmentProgress,
    "eta-slip-reopen": () => ({ records: [] }),
    "eta-slip-settle": () => ({ records: [] }),
  });
  expect(await screen.findByTestId("state-rolled")).toHaveTextContent("Rolled 1/2");
  expect(screen.queryByTestId("state-packed")).toBeNull();
  expect(screen.getByTestId("eta-slip-banner")).toHaveTextContent("25 days after the first ETA");
  expect(document.body.textContent?.match(/25 d/g)).toHaveLength(1);
  await userEvent.click(screen.getByText("The first ETA was a typing error"));
  expect(requestsOf(core, "eta-slip-settle")).toMatchObject([{ shipment: SUBJECT, is_mistake: true }]);
  await userEvent.click(await screen.findByText("Undo"));
  expect(requestsOf(core, "eta-slip-reopen")).toMatchObject([{ shipment: SUBJECT, day: "2027-01-02" }]);
});

it("shows each event of a container in the time of its place", async () => {
  const at = { time: "2025-03-06T00:05:00.000Z", zone: "+00:00" };
  const event = { kind: "departed", at, place: { name: "Ningbo" }, container: "A" };
  const container = row({ container: "A", status: "in-transit", history: [event as never] });
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: shipmentDetail,
    "shipment-progress": () => ({ containers: [container], split_into: [] }),
    locate: ({ places }) => places.map(() => ({ point: null, zone: "Asia/Shanghai" })),
  });
  await waitFor(() => expect(screen.getByTestId("container-history")).toHaveTextContent("08:05 (+08:00)"));
});

it("offers no entry of a status or ETA on the copy of a replaced forwarder", async () => {
  renderPage(READY_SESSION, `#/subject/${encodeURIComponent(SUBJECT)}`, {
    open: () => ({ ...shipmentDetail(), withheld: true, forwarded: true }),
    "shipment-progress": () => ({ containers: containers.slice(0, 1), split_into: [] }),
  });
  await screen.findByTestId("shipment-arrival", {}, { timeout: 9000 });
  await screen.findByTestId("containers");
  expect(screen.queryByText("Enter status")).toBeNull();
  expect(screen.queryByTestId("eta-enter")).toBeNull();
});
