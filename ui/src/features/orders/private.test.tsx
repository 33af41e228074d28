// Tests forms with confidential fields: prices and notes.

import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { Payload } from "../../api/generated";
import { bodyOf } from "../../shared/payload";
import { ME, READY_SESSION } from "../../test/mock-core";
import { RECORDS } from "../../test/records";
import { axeViolations, renderApp, requestsOf } from "../../test/render";

const ENTERED_ORDER = RECORDS.find((record) => record.kind === "marketplace.order-entered.1") as Payload;
const BODY = { ...bodyOf(ENTERED_ORDER), seller: { party: ME } };
const PRICES = { currency: "EUR", freight: 0, lines: [120_500] };
const READERS = [{ en: "Nordhaus", de: "Nordhaus" }];

const formUrl = (privateFields: object) =>
  `#/form/marketplace.order-entered?said=${encodeURIComponent(JSON.stringify(BODY))}&confided=${encodeURIComponent(JSON.stringify(privateFields))}`;

describe("a form with prices", () => {
  it("sends them as private fields and saves them in the draft", async () => {
    const privateView = (fields: Record<string, unknown>) => ({ fields, readers: READERS, unknown: READERS });
    const transport = renderApp(READY_SESSION, formUrl({ prices: PRICES }), {
      check: ({ private: fields = {} }) => ({ problems: [], private: privateView(fields) }),
      review: ({ payloads, private: fields = [] }) => ({
        review: "r1",
        records: payloads.map((payload, n) => ({
          payload,
          text: "",
          subjects: [],
          consequences: [],
          documents: [],
          private: privateView(fields[n] ?? {}),
        })),
        fingerprint: "1732",
        problems: [],
      }),
    });
    const privateSection = await screen.findByTestId("private");
    await waitFor(() => expect(privateSection).toHaveTextContent("Only Nordhaus and we can read this"));
    expect(screen.getByTestId("prices-sum")).toHaveTextContent("EUR 1,205.00");

    const user = userEvent.setup();
    // 120.5 kg at 9.99: the unit price replaces the line total.
    await user.type(screen.getByTestId("field-prices.lines.0"), "9.99");
    expect(screen.getByTestId("prices-sum")).toHaveTextContent("EUR 1,203.80");
    expect(await axeViolations()).toEqual([]);
    await user.click(screen.getByTestId("review"));

    const review = await screen.findByTestId("review-private");
    expect(within(review).getByTestId("prices")).toHaveTextContent("EUR 1,203.80");
    expect(within(review).getByTestId("review-unknown")).toHaveTextContent("No computer of Nordhaus is known yet");
    expect(requestsOf(transport, "review")[0]?.private).toEqual([{ prices: { ...PRICES, lines: [120_380] } }]);
    expect(JSON.stringify(requestsOf(transport, "review")[0]?.payloads)).not.toContain("120380");
    const draft = requestsOf(transport, "save-draft").at(-1)?.form as { values: { prices: { lines: object } } };
    expect(Object.values(draft.values.prices.lines)).toEqual([{ each: "9.99" }]);
  });
});

describe("the notes of an order for a partner without a key", () => {
  it("are separate, and only the internal one is marked internal", async () => {
    const transport = renderApp(READY_SESSION, formUrl({ prices: PRICES }), {
      review: ({ payloads, private: [fields = {}] = [] }) => ({
        review: "r1",
        records: payloads.map((payload) => ({
          payload,
          text: "",
          subjects: [],
          consequences: [],
          documents: [],
          private: { fields, readers: [], unknown: [], internal: ["internal_note"] },
        })),
        fingerprint: "1732",
        problems: [],
      }),
    });
    const user = userEvent.setup();
    await user.type(await screen.findByLabelText(/^Note for the partner/), "Thanks");
    await user.type(within(screen.getByTestId("internal")).getByLabelText(/^Internal note/), "Slow");
    await user.click(screen.getByTestId("review"));
    expect(await screen.findByTestId("review-internal")).toHaveTextContent(
      /^Only we can read this.*Internal noteSlow$/,
    );
    const printed = screen.getByTestId("review-private");
    expect(printed).toHaveTextContent(/appear in the PDFs.*1,205\.00.*Note for the partnerThanks$/);
    expect(printed).not.toHaveTextContent("Only we");
    expect(requestsOf(transport, "review")[0]?.private).toEqual([
      { prices: PRICES, partner_note: "Thanks", internal_note: "Slow" },
    ]);
  });
});
