// Tests the transport documents of a shipment's page, and the status report.

import { screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, it } from "vitest";
import type { Detail } from "../../../api/generated";
import { subjectUrl } from "../../../shared/navigation/route";
import { lotDetail, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const SUBJECT = `shipment:${ME}:S-1`;
const FILE = { name: "made.pdf", content: btoa("%PDF"), path: null, size: 4 };

function shipment(): Detail {
  const we = { party: ME };
  const legs = [{ from: { name: "Xi'an" }, to: { name: "Duisburg" }, mode: "rail" as const }];
  const plan = { subject: SUBJECT, owner: ME, number: "S-1", consignor: we, consignee: we, holder: we, legs };
  const empty = { movements: [], custody: [], packages: [], filings: [], exceptions: [], offer: null };
  const unknown = { container: null, tracking: null, due: null, expected: null };
  return {
    ...lotDetail(SUBJECT),
    row: { ...lotRow(0), subject: SUBJECT, type: "shipment", status: "packed", due: null },
    view: { type: "shipment", stage: "packed", ...plan, ...empty, ...unknown },
    timeline: [],
    actions: [],
  };
}

const PAGE = { open: shipment, "transport-options": () => ({ papers: ["cmr", "labels"], customers: ["Weber"] }) };

async function choose(item: string) {
  await userEvent.click(await screen.findByTestId("export"));
  await userEvent.click(await screen.findByTestId(item));
}

beforeEach(() => {
  URL.createObjectURL = () => "blob:x";
  URL.revokeObjectURL = () => undefined;
});

it("asks for the GS1 prefix at the first labels, and then prints them", async () => {
  let hasPrefix = false;
  const transport = renderPage(READY_SESSION, subjectUrl(SUBJECT), {
    ...PAGE,
    "transport-paper": () => {
      if (!hasPrefix) throw { code: "labels.no-prefix", values: {} };
      return FILE;
    },
    "sscc-save": () => {
      hasPrefix = true;
      return { prefix: "0614141", extension: 0, next: 1 };
    },
  });
  await choose("transport-labels");
  await userEvent.type(await screen.findByTestId("sscc-prefix"), "0614141{Enter}");
  expect(await screen.findByTestId("exported")).toHaveTextContent(FILE.name);
  expect(requestsOf(transport, "sscc-save")).toMatchObject([{ settings: { prefix: "0614141" }, take_over: false }]);
  expect(requestsOf(transport, "transport-paper").at(-1)).toMatchObject({ paper: "labels", shipments: [SUBJECT] });
});

it("names the boxes that a CMR leaves blank", async () => {
  renderPage(READY_SESSION, subjectUrl(SUBJECT), {
    ...PAGE,
    "transport-paper": () => ({ ...FILE, incomplete_boxes: [4, 6] }),
  });
  await choose("transport-cmr");
  expect(await screen.findByTestId("transport-made")).toHaveTextContent("delivery (box 4) and the carrier (box 6)");
});

it("signs a scanned waybill as soon as it is chosen", async () => {
  const transport = renderPage(READY_SESSION, subjectUrl(SUBJECT), {
    ...PAGE,
    "document-attach": () => ({ id: "a1", name: "scan.pdf", media_type: "application/pdf", size: 4 }),
    "note-add": () => ({ records: [] }),
  });
  await choose("attach-waybill");
  await userEvent.upload(screen.getByTestId("waybill-file"), new File(["%PDF"], "scan.pdf"));
  expect(await screen.findByTestId("waybill-attached")).toHaveTextContent("scan.pdf");
  expect(requestsOf(transport, "note-add")).toMatchObject([{ subject: SUBJECT, attached: ["a1"], shared: false }]);
});

it("proposes the shipment's customer for a status report", async () => {
  const transport = renderPage(READY_SESSION, subjectUrl(SUBJECT), {
    ...PAGE,
    "report-customers": () => ["Becker", "Weber"],
    "status-report": () => FILE,
  });
  await choose("transport-report");
  await userEvent.click(await screen.findByTestId("report-html"));
  await screen.findByTestId("exported");
  expect(requestsOf(transport, "status-report")).toEqual([
    { call: "status-report", customer: "Weber", language: "en", format: "html" },
  ]);
});
