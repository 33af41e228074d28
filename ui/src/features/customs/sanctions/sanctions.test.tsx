// Tests that the page of sanctions screening explains a hit and clears it with a note.

import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { SanctionsHit, SanctionsList } from "../../../api/generated";
import { READY_SESSION } from "../../../test/mock-core";
import { renderPage, requestsOf } from "../../../test/render";

const LIST: SanctionsList = {
  ...{ name: "OFAC SDN", format: "ofac", date: "2020-01-02", outdated: true },
  ...{ entries: 2, aliases: 0, entries_before: 900 },
};
const HIT: SanctionsHit = {
  ...{ id: "ab", name: "Juri Subrilow", subject: null, list: LIST.name, reference: "37", score: 93, cleared: null },
  ...{ entry: "ZUBRILOV, Yuriy", listed: "ZUBRILOV, Yuriy", programme: "UKRAINE", details: "DOB 1961" },
  words: [["subrilow", "zubrilov"]],
};

it("warns of a doubtful list, explains a hit and clears it", async () => {
  const transport = renderPage(READY_SESSION, "#/parties/sanctions", {
    "sanctions-screen": () => ({ lists: [LIST], screened: 1, hits: [HIT] }),
    "sanctions-clear": () => ({}),
  });
  expect((await screen.findByTestId("sanctions-hit")).textContent).toMatch(/UKRAINE.*subrilow ≈ zubrilov.*DOB 1961/);
  expect((await screen.findByTestId("sanctions-list")).textContent).toMatch(/30 days old.*900 entries.*aliases/);
  fireEvent.click(screen.getByTestId("sanctions-clear"));
  fireEvent.change(screen.getByTestId("sanctions-note"), { target: { value: "Born 1990" } });
  fireEvent.click(screen.getByTestId("sanctions-clear-save"));
  const cleared = { call: "sanctions-clear", hit: "ab", note: "Born 1990" };
  await waitFor(() => expect(requestsOf(transport, "sanctions-clear")).toEqual([cleared]));
});
