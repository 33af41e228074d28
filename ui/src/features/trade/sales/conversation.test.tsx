// Tests the messages on an order's page.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import { READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";
import * as M from "./fixtures";

const OTHER = { party: M.SELLER, name: { en: "Rhine Home" } };
const RECEIVED = { id: M.recordId(1), other: OTHER, mine: false, sent: "2026-11-02T08:00:00.000Z", unsent: false };
const conversation = {
  parties: [OTHER],
  messages: [
    { ...RECEIVED, id: M.recordId(2), mine: true, text: "When?", unsent: true, unread: false },
    { ...RECEIVED, text: "<b>In May</b>", unread: true },
  ],
};

describe("conversation", () => {
  it("shows messages as text, marks them as read and sends an answer", async () => {
    const transport = renderPage(READY_SESSION, `#/subject/${encodeURIComponent(M.ORDER)}`, {
      open: () => M.orderDetail({}, { conversation }),
      "messages-read": () => ({}),
      "message-send": () => ({}),
    });
    const [ours, theirs] = await screen.findAllByTestId("message");
    expect(ours).toHaveTextContent(/To Rhine Home.*not sent yet/);
    expect(theirs).toHaveTextContent("<b>In May</b>");
    await waitFor(() => expect(requestsOf(transport, "messages-read")[0]?.ids).toEqual([RECEIVED.id]));
    expect(await axeViolations()).toEqual([]);
    const user = userEvent.setup();
    await user.type(screen.getByTestId("message-text"), "Fine");
    await user.click(screen.getByTestId("message-send"));
    await waitFor(() => expect(screen.getByTestId("message-text")).toHaveValue(""));
    expect(requestsOf(transport, "message-send")).toEqual([
      { call: "message-send", subject: M.ORDER, to: M.SELLER, text: "Fine" },
    ]);
  });
});
