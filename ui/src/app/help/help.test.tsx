// Tests that every screen has a page of the guide, that its links lead somewhere, and that reading it loses no input.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import { parseRoute } from "../../shared/navigation/route";
import { FIRST_RUN_SESSION, READY_SESSION } from "../../test/mock-core";
import { axeViolations, renderApp } from "../../test/render";
import { DETAIL_VIEWS, FORMS, PAGES } from "../features";
import { LANGUAGES } from "../i18n";
import { guidePath, renderDocument, splitAddress } from "./documents";
import { INDEX_PAGE, pageOfRoute, SCREEN_PAGES } from "./topics";

const SRC = join(import.meta.dirname, "../..");
const GUIDE_PAGES = readdirSync(join(SRC, "../../docs/guide"))
  .filter((name) => name.endsWith(".md"))
  .map((name) => name.slice(0, -3));

const captures = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = ""]) => found);
const linksOf = (html: string) => captures(html, /data-address="(.*?)"/g).map(splitAddress);
const findHeading = async (name: string) =>
  within(await screen.findByTestId("help-page")).findByText(name, { selector: "h1, h2" });

describe("the guide", () => {
  it("has a page for every screen", () => {
    const routes = [
      ...PAGES.keys(),
      ...Object.keys(DETAIL_VIEWS).map((type) => `subject/${type}:1`),
      ...FORMS.map((form) => `form/${form.kind}`),
    ];
    expect(routes.filter((route) => !pageOfRoute(parseRoute(route)))).toEqual([]);
    expect(pageOfRoute(parseRoute("unknown"))).toBeUndefined();
    const topics = readdirSync(SRC, { recursive: true, encoding: "utf8" })
      .filter((path) => path.endsWith(".tsx"))
      .flatMap((path) => captures(readFileSync(join(SRC, path), "utf8"), /<HelpTopic\spage="(.*?)"/g));
    expect(topics).toContain("labels");
    expect([...SCREEN_PAGES, ...topics].filter((page) => !GUIDE_PAGES.includes(page))).toEqual([]);
  });

  it.each([
    ["orders", "sales"],
    ["orders/invoices", "invoices"],
    ["shipments?open=shipment:1", "logistics"],
    ["form/marketplace.invoice-answered", "invoices"],
  ])("explains %s on the page %s", (route, page) => expect(pageOfRoute(parseRoute(route))).toBe(page));

  it.each(Object.keys(LANGUAGES))("lists every page in its index and has no broken link in %s", async (language) => {
    const index = guidePath(INDEX_PAGE, language);
    const listed = [index, ...linksOf(await renderDocument(index)).map((link) => link.path)];
    const faults: string[] = [];
    for (const from of GUIDE_PAGES.map((page) => guidePath(page, language))) {
      const html = await renderDocument(from);
      if (!listed.includes(from)) faults.push(`${from} is not listed`);
      // Markdown takes no `**` between a Chinese full stop and a letter for the end of bold text.
      if (html.includes("**")) faults.push(`${from} shows asterisks`);
      faults.push(...captures(html, /data-outside>(?!https:)(.*?)</g).map((address) => `${from}: ${address}`));
      for (const { path, anchor } of linksOf(html)) {
        if (anchor && !(await renderDocument(path)).includes(`data-anchor="${anchor}"`))
          faults.push(`${from}: ${path}#${anchor}`);
      }
    }
    expect(faults).toEqual([]);
  });
});

describe("help", () => {
  it("follows links and leaves a half-filled form as it was", async () => {
    const user = userEvent.setup();
    renderApp(READY_SESSION, "#/form/supply-chain.product-defined");
    const field = await screen.findByTestId("field-number");
    await user.type(field, "L-7{F1}");
    await findHeading("Exporter");
    expect(await axeViolations()).toEqual([]);
    await user.click(screen.getByText("All tasks"));
    await user.click(await screen.findByText("Record a payment"));
    expect(await findHeading("Record a payment")).toHaveFocus();
    await user.click(within(screen.getByRole("dialog")).getByText("Back"));
    await findHeading("User guide");
    await user.keyboard("{Control>}s{/Control}{Escape}");
    await waitFor(() => expect(field).toHaveFocus());
    expect(screen.queryByTestId("help-page")).toBeNull();
    expect(field).toHaveValue("L-7");
    expect(document.querySelector('[aria-invalid="true"]')).toBeNull();
  });

  it("closes without the dialog below it", async () => {
    const user = userEvent.setup();
    renderApp(READY_SESSION);
    await user.click(await screen.findByTestId("language-switch"));
    await user.click(screen.getByTestId("keys"));
    await user.keyboard("{F1}");
    await findHeading("User guide");
    await user.keyboard("{Escape}");
    expect(screen.queryByTestId("help-page")).toBeNull();
    expect(screen.getByTestId("key-list")).toBeInTheDocument();
  });

  it("opens at the first run in the user's language, and marks an English reference", async () => {
    const user = userEvent.setup();
    renderApp(FIRST_RUN_SESSION, "#/", { settings: () => ({ language: "de", scheme: "system", sounds: true }) });
    await user.click(await screen.findByLabelText("Hilfe zu dieser Seite"));
    await findHeading("Erste Schritte");
    await user.click(screen.getByText("Grenzen"));
    await findHeading("Limits");
    expect(screen.getByText("Diese Referenz gibt es nur auf Englisch.")).toBeInTheDocument();
    expect(screen.getByTestId("help-page")).toHaveAttribute("lang", "en-GB");
  });
});
