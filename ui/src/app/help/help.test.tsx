// Tests that every screen has a page of the guide, that its links and pictures exist, and that reading loses no input.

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
const GUIDE_PAGES = readdirSync(join(SRC, "../../docs/guide"), { recursive: true, encoding: "utf8" })
  .map((name) => name.replaceAll("\\", "/"))
  .filter((name) => /^(reference\/)?[^/]+\.md$/.test(name))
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
      .flatMap((path) => captures(readFileSync(join(SRC, path), "utf8"), /<HelpTopic\spage(=.*?)\/>/g))
      .flatMap((value) => captures(value, /(?:^=|[?:] )"(.*?)"/g));
    expect(topics).toContain("origin");
    expect([...SCREEN_PAGES, ...topics].filter((page) => !GUIDE_PAGES.includes(page))).toEqual([]);
  });

  it.each([
    ["orders", "selling"],
    ["orders/supplier-invoices", "buying"],
    ["credit?open=loan:1", "reference/credit"],
    ["form/marketplace.invoice-answered", "credit"],
  ])("explains %s on the page %s", (route, page) => expect(pageOfRoute(parseRoute(route))).toBe(page));

  it.each(Object.keys(LANGUAGES))("lists every page and has no broken link or picture in %s", async (language) => {
    const index = guidePath(INDEX_PAGE, language);
    const listed = [index, ...linksOf(await renderDocument(index)).map((link) => link.path)];
    const faults: string[] = [];
    for (const from of GUIDE_PAGES.map((page) => guidePath(page, language))) {
      const html = await renderDocument(from);
      if (!listed.includes(from)) faults.push(`${from} is not listed`);
      const isJob = from !== index && !from.includes("/reference/");
      if (isJob && !/<img src=".+?" alt="[^"]/.test(html)) faults.push(`${from} has no picture with a description`);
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
    await findHeading("Show where goods come from");
    expect(await axeViolations()).toEqual([]);
    await user.click(screen.getByText("All tasks"));
    await user.click(await screen.findByText("Sell and get paid"));
    expect(await findHeading("Sell and get paid")).toHaveFocus();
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
    await findHeading("Ihr Unternehmen einrichten");
    await user.click(screen.getByText("Plattformen"));
    await findHeading("Platforms");
    expect(screen.getByText("Diese Referenz gibt es nur auf Englisch.")).toBeInTheDocument();
    expect(screen.getByTestId("help-page")).toHaveAttribute("lang", "en-GB");
  });
});
