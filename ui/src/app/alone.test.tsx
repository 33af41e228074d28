// Sweeps the main pages of a firm that works alone for words of the network.

import { act, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { subjectUrl } from "../shared/navigation/route";
import { lotRow, READY_SESSION } from "../test/mock-core";
import { renderApp } from "../test/render";

const NETWORK_WORDS = /\bkeys?\b|validator|rule set|\bblocks?\b|one-sided|one party|fingerprint/i;
const FORMS = ["parties.partner-named", "supply-chain.lot-made", "logistics.shipment-planned"];

/** Each page with the test id that appears once it has loaded. */
const PAGES: Array<[string, string]> = [
  ["#/", "home-recent"],
  ["#/orders", "table-orders"],
  ["#/shipments", "table-shipments"],
  ["#/goods/products", "table-products"],
  ["#/goods/lots", "table-lots"],
  ["#/parties", "table-parties"],
  [subjectUrl(lotRow(1).subject), "timeline"],
  ...FORMS.map((kind): [string, string] => [`#/form/${kind}`, `form-${kind}`]),
];

/** One row of each kind that carries such a badge in a network. */
const rows = [lotRow(1), { ...lotRow(3), type: "order", status: "agreed" }, { ...lotRow(2), type: "partner" }];
const list = () => ({ rows, total: rows.length, chips: { all: rows.length, "single-sourced": 2 } });

/** The texts and tooltips outside History that speak of the network. */
function networkTexts(): string[] {
  const elements = [...screen.getByTestId("app").querySelectorAll("*:not([data-testid=timeline] *)")];
  const texts = elements.flatMap((element) => [
    element.getAttribute("title"),
    ...[...element.childNodes].map((node) => node.nodeValue),
  ]);
  return texts.filter((text): text is string => NETWORK_WORDS.test(text ?? ""));
}

it("shows a firm that works alone no keys, validators, blocks or one-sidedness", async () => {
  renderApp({ ...READY_SESSION, works_alone: true }, "#/", { list });
  for (const [hash, ready] of PAGES) {
    act(() => window.location.assign(hash));
    await screen.findByTestId(ready);
    if (ready.startsWith("table-"))
      await waitFor(() => expect(screen.getByTestId(ready)).toHaveTextContent(/L-1|Yarn 1/));
    expect.soft(networkTexts(), hash).toEqual([]);
  }
});

it("shows them beside other firms", async () => {
  renderApp(READY_SESSION, "#/", { list });
  await screen.findByTestId("home-recent");
  expect(networkTexts()).toEqual(expect.arrayContaining(["One-sided", "Key: Jilin Textiles"]));
});
