// Tests that forms fold what is empty and optional, and never a value or an error.

import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { READY_SESSION } from "../../test/mock-core";
import { axeViolations, renderPage } from "../../test/render";
import { routeUrl } from "../navigation/route";

const PRODUCT = "supply-chain.product-defined";
const field = (path: string) => screen.getByTestId(`field-${path}`);

async function openForm(kind: string, body?: object, overrides?: Parameters<typeof renderPage>[2]) {
  renderPage(READY_SESSION, routeUrl(["form", kind], { said: body && JSON.stringify(body) }), overrides);
  await screen.findByTestId(`form-${kind}`);
}

it("names the folded fields on one button, which shows them and moves to the first", async () => {
  await openForm(PRODUCT);
  expect(field("name")).toBeVisible();
  expect(field("gtin")).not.toBeVisible();
  expect(await axeViolations()).toEqual([]);
  await userEvent.click(screen.getByRole("button", { name: /^More fields.*Net weight.*GTIN/ }));
  expect(field("gtin")).toBeVisible();
  expect(field("net_grams")).toHaveFocus();
  expect(screen.queryByTestId("more-fields")).toBeNull();
});

it("shows a field that has a value, and keeps it when it is cleared", async () => {
  await openForm(PRODUCT, { gtin: "4006381333931" });
  expect(field("gtin")).toBeVisible();
  await userEvent.clear(field("gtin"));
  expect(field("gtin")).toBeVisible();
  expect(field("net_grams")).not.toBeVisible();
});

it("shows an empty field that a rule asks for", async () => {
  const problems = [{ code: "required", field: "gtin", values: {}, retry: false }];
  await openForm(PRODUCT, { number: "P-1", name: { en: "Cup" }, unit: "H87" }, { check: () => ({ problems }) });
  await waitFor(() => expect(field("gtin")).toBeVisible());
  expect(field("net_grams")).not.toBeVisible();
});

it("asks for the reason of a weight gain only once the core has found one", async () => {
  const lot = {
    number: "L-1",
    product: `product:${READY_SESSION.party}:P-1`,
    quantity: { value: 5, scale: 0, unit: "KGM" },
    place: { name: "Ningbo", country: "CN" },
    origin: "CN",
  };
  const problems = [{ code: "supply-chain.mass", field: "difference", values: {}, retry: false }];
  await openForm("supply-chain.lot-made", lot, { "review-lot": () => ({ review: "r", records: [], problems }) });
  await userEvent.click(screen.getByRole("button", { name: "Add a material" }));
  for (const path of ["number", "quantity", "supplier", "origin"]) expect(field(`materials.0.${path}`)).toBeVisible();
  expect(field("materials.0.received")).not.toBeVisible();
  await userEvent.type(field("materials.0.material"), "Steel");
  expect(screen.queryByTestId("field-difference")).toBeNull();
  await userEvent.click(screen.getByTestId("save"));
  await userEvent.type(await screen.findByTestId("field-difference"), "Water");
  expect(field("difference")).toHaveValue("Water");
});

it("shows a blank order's usual inputs only, and proposes no fee", async () => {
  await openForm("marketplace.order-entered");
  for (const path of ["buyer", "delivery.place", "delivery.by", "lines.0.price"]) expect(field(path)).toBeVisible();
  for (const path of ["lines.0.discount", "vat", "fees.0.kind", "freight", "partner_note"])
    expect(field(path)).not.toBeVisible();
  await userEvent.click(screen.getByRole("button", { name: /^More fields.*Fees/ }));
  expect(field("lines.0.discount")).toBeVisible();
  expect(field("fees.0.kind")).toHaveDisplayValue("");
  await userEvent.type(field("fees.0.amount"), "80");
  await userEvent.click(screen.getByTestId("review"));
  await waitFor(() => expect(field("fees.0.kind")).toBeInvalid());
});

it("keeps the fields of a dialog apart from those of the form that opened it", async () => {
  await openForm("supply-chain.lot-made");
  await userEvent.type(field("product"), "Teapot");
  await userEvent.click(await screen.findByRole("option", { name: /as a product/ }));
  const dialog = within(await screen.findByTestId("new-product"));
  await userEvent.click(dialog.getByTestId("more-fields"));
  expect(dialog.getByTestId("field-gtin")).toBeVisible();
  expect(field("maker")).not.toBeVisible();
});
