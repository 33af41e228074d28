// Tests how a record body is displayed, and how the Verify page handles dropped files.

import { QueryClientProvider } from "@tanstack/react-query";
import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import { createQueryClient } from "../../api/hooks";
import { setTransport } from "../../api/host";
import { FORMS, PARTS } from "../../app/features";
import { mockTransport, READY_SESSION } from "../../test/mock-core";
import { renderPage, requestsOf } from "../../test/render";
import { PartsContext } from "../navigation/parts";
import { buildPayload } from "./payload";
import { FormsContext, RecordBody } from "./RecordBody";

describe("a record body", () => {
  it("is shown in form order with trade labels", () => {
    setTransport(mockTransport(READY_SESSION));
    const record = buildPayload("supply-chain.product-defined", {
      hs: "090210",
      name: { en: "Green tea" },
      number: "T-1",
      unit: "H87",
    });
    const page = render(
      <QueryClientProvider client={createQueryClient()}>
        <FormsContext.Provider value={FORMS}>
          <PartsContext value={PARTS}>
            <RecordBody payload={record} names={{}} />
          </PartsContext>
        </FormsContext.Provider>
      </QueryClientProvider>,
    );
    const texts = (tag: string) => [...page.container.querySelectorAll(tag)].map((e) => e.textContent);
    expect(texts("dt")).toEqual(["Number", "Name", "Unit", "HS code"]);
    expect(texts("dd")).toEqual(["T-1", "Green tea", "pcs", "0902 10"]);
  });
});

describe("a file dropped on Verify", () => {
  const drop = async (name: string, text: string) => {
    const input = (await screen.findByTestId("verify-drop")).querySelector('input[type="file"]') as HTMLInputElement;
    await userEvent.setup().upload(input, new File([text], name, { type: "application/json" }));
  };

  it("that is an anchor can be pinned", async () => {
    const transport = renderPage(READY_SESSION, "#/verify");
    await drop("anchor.json", '{"form":"sealroad-anchor.1","genesis":{}}');
    expect(await screen.findByTestId("verify-known-anchor")).toHaveTextContent("This is a network trust file");
    expect(requestsOf(transport, "verify")).toHaveLength(0);
    await userEvent.setup().click(screen.getByTestId("verify-pin"));
    expect(requestsOf(transport, "pin-network")).toHaveLength(1);
  });

  it("that holds EPCIS events is not verified as evidence", async () => {
    const transport = renderPage(READY_SESSION, "#/verify");
    await drop("events.json", '{"@context":[],"type":"EPCISDocument"}');
    expect(await screen.findByTestId("verify-known-epcis")).toBeVisible();
    expect(requestsOf(transport, "verify")).toHaveLength(0);
  });
});
