// Checks that every page, form and type of subject belongs somewhere.

import { expect, it } from "vitest";
import { parseRoute } from "../shared/navigation/route";
import { whereaboutsOf } from "./breadcrumbs";
import { DETAIL_VIEWS, FORMS, NAV_ENTRIES, PAGES } from "./features";
import { i18next } from "./i18n";

const SUBJECTS = Object.keys(DETAIL_VIEWS).map((type) => `subject/${type}:firm:1`);
const FORM_PAGES = FORMS.map(({ kind }) => `form/${kind}`);
const ADDRESSES = [...SUBJECTS, ...FORM_PAGES, ...PAGES.keys(), "correct/1"];
/** These have a page of their own, and show the tabs of their neighbours. */
const TABS = /^(goods\/recalls|orders\/(contracts|disputes|supplier-invoices|balances|sales|price-lists))$/;

const at = (address: string) => whereaboutsOf(parseRoute(`#/${address}`));

it("marks an entry of the navigation on every page", () => {
  expect(ADDRESSES.filter((address) => !NAV_ENTRIES.some(({ name }) => name === at(address).entry))).toEqual([]);
});

it("gives a way back to every page that is no entry and no tab", () => {
  const isTop = (address: string) => at(address).entry === (address || "home") || TABS.test(address);
  expect(ADDRESSES.filter((address) => isTop(address) !== (at(address).crumbs.length === 0))).toEqual([]);
});

it("leads only to pages that exist, under a translated name", () => {
  const crumbs = ADDRESSES.flatMap((address) => at(address).crumbs);
  expect(crumbs.filter(({ href }) => href && !PAGES.has(parseRoute(href).parts[0] ?? ""))).toEqual([]);
  expect(crumbs.filter(({ labelKey }) => !i18next.exists(labelKey))).toEqual([]);
});

it.each([
  ["subject/invoice:firm:1", [undefined, "#/orders/invoices"]],
  ["subject/shipment:firm:1", ["#/shipments"]],
  ["subject/product:firm:1", [undefined, "#/goods/products"]],
  ["recall/1", [undefined, "#/goods/recalls"]],
  ["form/supply-chain.recalled", [undefined, "#/goods/recalls"]],
  ["record/1", ["#/settings", "#/ledger"]],
  ["scan?shipment=shipment:firm:1", ["#/shipments"]],
  ["subject/nonsense", []],
])("leads back from %s", (address, links) => {
  expect(at(address).crumbs.map(({ href }) => href)).toEqual(links);
});
