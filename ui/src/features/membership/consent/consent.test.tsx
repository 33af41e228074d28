// Tests asking for consent from Correct, and answering a request.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { Payload, Review, VoidRequestPage } from "../../../api/generated";
import { subjectUrl } from "../../../shared/navigation/route";
import { ENTRY, lotRow, ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

const REQUEST = `consent:${ME}:${"a".repeat(64)}`;
const REVIEW: Review = { review: "1", records: [], fingerprint: "abcd", problems: [] };
const PAGE: VoidRequestPage = {
  is_ours: false,
  other: { en: "Rhine Home" },
  status: "asked",
  until: ENTRY.claimed,
  record: ENTRY.id,
  reason: "Booked on the wrong invoice",
  answer: null,
  records: [[ENTRY, lotRow(0)]],
  unknown: 0,
  penalties: [{ contract: "K1", clause: 1, we_owe: true, before: 0, after: 150 }],
};

describe("consent", () => {
  it("is asked for from Correct, with a reason", async () => {
    const user = userEvent.setup();
    const payload = { kind: "marketplace.credited.1", body: { invoice: `invoice:${ME}:R1`, number: "C1" } } as Payload;
    const problem = { code: "shared.void-consent", field: "consents", values: {}, retry: false };
    const transport = renderPage(READY_SESSION, `#/correct/${ENTRY.id}`, {
      correction: () => ({ entry: { ...ENTRY, payload }, about: lotRow(0), remedy: "void", problem }),
      "void-consents": () => [{ party: ME, name: PAGE.other, asked: null, declined: null }],
      "review-void-request": () => REVIEW,
    });
    expect(await screen.findByTestId("ask-consent")).toHaveTextContent("Rhine Home relies on");
    await user.click(screen.getByTestId("consent-ask"));
    await user.type(await screen.findByTestId("consent-reason"), "Typo{Enter}");
    await screen.findByTestId("review-screen");
    expect(requestsOf(transport, "review-void-request")).toMatchObject([{ record: ENTRY.id, reason: "Typo" }]);
  });

  it.each([
    ["consent-agree", true],
    ["consent-decline", false],
  ])("shows what we would lose before %s", async (button, agreed) => {
    const transport = renderPage(READY_SESSION, subjectUrl(REQUEST), {
      "void-request": () => PAGE,
      "review-void-answer": () => REVIEW,
    });
    expect(await screen.findByTestId("consent-page")).toHaveTextContent(/wrong invoice.*we would owe 1.5%/);
    expect(await axeViolations()).toEqual([]);
    await userEvent.setup().click(screen.getByTestId(button));
    await waitFor(() =>
      expect(requestsOf(transport, "review-void-answer")).toMatchObject([{ request: REQUEST, agreed }]),
    );
  });
});
