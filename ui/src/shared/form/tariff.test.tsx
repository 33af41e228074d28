// Tests the tariff code field and its display.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import i18next from "i18next";
import { describe, expect, it } from "vitest";
import { lotDetail, ME, READY_SESSION } from "../../test/mock-core";
import { axeViolations, renderPage } from "../../test/render";
import { formatTariffCode } from "../format/Tariff";

const FORM_URL = "#/form/supply-chain.product-defined";
const germanSettings = { settings: () => ({ language: "de", scheme: "light", sounds: false }) };

describe("tariff code", () => {
  it.each(["6302", "6302 21", "6302 31 00 90"])("is formatted in pairs: %s", (text) => {
    expect(formatTariffCode(text.replaceAll(" ", ""))).toBe(text);
  });

  it("is found by description using the keyboard", async () => {
    renderPage({ ...READY_SESSION, language: "de" }, FORM_URL, germanSettings);
    const user = userEvent.setup();
    const field = await screen.findByTestId("field-hs");
    await waitFor(() => expect(i18next.language).toBe("de"));
    await user.type(field, "linen");
    const first = await screen.findByRole("option", { name: /6302 21/ });
    // The four-digit heading is not offered: goods need six digits.
    expect(screen.getAllByRole("option")).toHaveLength(2);
    expect(first).toHaveTextContent("Bed linen; of cotton, printed");
    expect(first).toHaveTextContent("Andere Textilwaren");
    await user.keyboard("{ArrowDown}{Enter}");
    expect(field).toHaveValue("6302 21");
    expect(await screen.findByText(/^Bettwäsche, Tischwäsche\. /)).toBeVisible();
    expect(screen.getByTestId("form-supply-chain.product-defined")).toBeVisible();
  });

  it("has no violations while suggesting (axe)", async () => {
    renderPage(READY_SESSION, FORM_URL);
    await userEvent.type(await screen.findByTestId("field-hs"), "6302");
    await screen.findByRole("option", { name: /6302 21/ });
    expect(await axeViolations()).toEqual([]);
  });

  it("can be typed even if not in the list", async () => {
    renderPage(READY_SESSION, FORM_URL);
    const user = userEvent.setup();
    const field = await screen.findByTestId("field-hs");
    await user.type(field, "0902.10");
    await user.tab();
    expect(field).toHaveValue("0902.10");
  });

  it("follows its description on the product page", async () => {
    const subject = `product:${ME}:COVER`;
    const lot = lotDetail(subject);
    const view = {
      type: "product" as const,
      subject,
      number: "COVER",
      name: { en: "Cover" },
      description: null,
      gtin: null,
      unit: "H87" as const,
      net_grams: null,
      hs: "630221",
      owner: ME,
    };
    renderPage({ ...READY_SESSION, language: "de" }, `#/subject/${encodeURIComponent(subject)}`, {
      ...germanSettings,
      open: () => ({ ...lot, view: { ...view, recalls: [], inspections: [] }, row: { ...lot.row, type: "product" } }),
    });
    expect(await screen.findByText("(6302 21)")).toBeVisible();
    expect(screen.getByText("Bed linen; of cotton, printed")).toHaveAttribute("lang", "en");
  });
});
