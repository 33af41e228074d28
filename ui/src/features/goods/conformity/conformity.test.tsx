// Tests entering one certificate for several products.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { GoodsConformity } from "../../../api/generated";
import { ME, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderPage, requestsOf } from "../../../test/render";

function lamp(number: string): GoodsConformity {
  const subject = `product:${ME}:${number}`;
  const rule = { rule: "eu-lvd", name: { en: "LVD" }, standard: "LVD", day: null, reason: null };
  return {
    ...{ subject, number, product: subject, name: { en: "Lamp" }, hs: "940521", certificates: [] },
    markets: [{ market: "EU", status: "not-conforming", requirements: [{ ...rule, state: "missing" }] }],
  };
}

it("enters a certificate for the ticked products, once its fields can be read", async () => {
  const goods = [lamp("L1"), lamp("L2")];
  const transport = renderPage(READY_SESSION, "#/goods/conformity", {
    conformity: () => ({ day: "2026-11-20", edition: "2026-11-01", goods }),
    "conformity-change": () => ({ records: [] }),
  });
  expect((await screen.findByTestId(`row-product:${ME}:L1`)).textContent).toContain("No certificate: LVD");
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByTestId("tick-all"));
  await userEvent.click(screen.getByTestId("certificate-add"));
  const fill = async (path: string, text: string) => {
    await userEvent.clear(await screen.findByTestId(`field-${path}`));
    await userEvent.paste(text);
  };
  for (const path of ["standard", "number", "issuer"]) await fill(path, path);
  await fill("valid_until", "1/2/2027");
  await userEvent.click(screen.getByTestId("entry-save"));
  await screen.findByText(/Enter a date such as/);
  expect(requestsOf(transport, "conformity-change")).toEqual([]);
  await fill("valid_until", "2027年2月1日");
  await userEvent.click(screen.getByTestId("entry-save"));
  await waitFor(() => expect(requestsOf(transport, "conformity-change")).toHaveLength(1));
  expect(requestsOf(transport, "conformity-change")[0]?.input).toMatchObject({
    goods: goods.map((one) => one.subject),
    terms: { standard: "standard", valid_from: null, valid_until: "2027-02-01" },
  });
});
