// Tests that the confirmation of a signature gives way to the next page and to a later notice.

import { act, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import i18next from "i18next";
import { expect, it } from "vitest";
import type { Payload, Review } from "../../api/generated";
import { lotRow, READY_SESSION } from "../../test/mock-core";
import { renderPage } from "../../test/render";
import { saveFile } from "../files/saving";
import { navigate } from "../navigation/route";
import { hasWarnings } from "./signing";

const save = async (name: string) => ({ path: `/downloads/${name}`, can_open: false });

async function openReview(overrides = {}) {
  const url = `#/form/supply-chain.inspected?about=${encodeURIComponent(lotRow(0).subject)}`;
  Object.assign(renderPage(READY_SESSION, url, overrides), { save });
  await userEvent.type(await screen.findByTestId("field-note"), "all good");
  await userEvent.click(screen.getByTestId("field-outcome"));
  await userEvent.click(await screen.findByRole("option", { name: "Passed" }));
  await userEvent.click(screen.getByTestId("review"));
  await screen.findByTestId("review-screen");
}

async function sign() {
  await userEvent.click(screen.getByTestId("sign"));
  await screen.findByTestId("timeline");
  expect(screen.getByTestId("signing-signed")).toBeVisible();
}

it("stays on the page that signing opens, and goes when the user leaves that", async () => {
  await openReview();
  await sign();
  await userEvent.click(document.body);
  expect(screen.getByTestId("signing-signed")).toBeVisible();
  navigate(["goods", "lots"]);
  await waitFor(() => expect(screen.queryByTestId("signing-signed")).toBeNull(), { timeout: 2000 });
});

it("shows only the later of a signature and a saved file", async () => {
  await openReview();
  await sign();
  await act(async () => saveFile("a.pdf", "e30="));
  await screen.findByTestId("exported");
  expect(screen.queryByTestId("signing-signed")).toBeNull();
});

it.each(["en", "zh", "de"])("stops signing in one step at every warning, in %s", async (language) => {
  const stops = (key: string) => {
    const effect = { code: key.replace("consequences.", "consequence."), values: {}, names: {} };
    const payload = { kind: "marketplace.paid.1", body: {} };
    return hasWarnings({ records: [{ payload, consequences: [effect] }] } as unknown as Review);
  };
  const english = Object.entries<string>(i18next.getResourceBundle("en", "translation"));
  const warnings = english.filter(([key, text]) => key.startsWith("consequences.") && text.startsWith("Warning:"));
  expect(warnings.length).toBeGreaterThan(30);
  await i18next.changeLanguage(language);
  expect(warnings.map(([key]) => key).filter((key) => !stops(key))).toEqual([]);
  expect(stops("consequences.match-above-received")).toBe(true);
  expect(stops("consequences.guarantee-called")).toBe(false);
});

it("names a connected partner even if the record that says so is folded away", async () => {
  const notice = { code: "consequence.goes-to-connected", values: {}, names: { party: { en: "Weber" } } };
  const record = (payload: unknown, consequences: unknown[]) => ({
    payload,
    text: JSON.stringify(payload),
    subjects: [],
    consequences,
    documents: [],
  });
  const review = ({ payloads }: { payloads: Payload[] }) => ({
    review: "r1",
    records: [record(payloads[0], []), record({ kind: "supply-chain.annotated.1", body: {} }, [notice])],
    fingerprint: "",
    problems: [],
  });
  await openReview({ review });
  expect(screen.getByTestId("review-screen")).toHaveTextContent("Weber is connected");
});
