// Tests that the window draws the core's verdict on a file or a code as a passport.

import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { LabelAnswer, RecallView } from "../../../api/generated";
import { FIRST_RUN_SESSION, lotDetail, lotRow, READY_SESSION, VERDICT } from "../../../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../../../test/render";
import { readSample } from "../../../verify/tests/samples";

const LOT = new TextDecoder().decode(readSample("lot.json"));
const PIECE = new TextDecoder().decode(readSample("piece-for-public.json"));
const base64 = (text: string) => Buffer.from(text).toString("base64");
const checks = VERDICT.report.checks.filter((check) => check.passed);
const ACCEPTED = {
  ...VERDICT,
  about: lotRow(0).subject,
  report: { ...VERDICT.report, verdict: "accepted", network: "Minghui", first_failed: null, checks },
};
const LABEL: LabelAnswer = {
  state: "genuine",
  also: [],
  serial: "SN9",
  is_own: true,
  is_undecided: false,
  alarms: [],
  sold: null,
};
const RECALL: RecallView = {
  record: "ab".repeat(32),
  hazard: "serious",
  reason: { en: "Dye" },
  instruction: {},
  since: "",
};

const drop = async (text: string, id = "verify-drop-file") =>
  userEvent.upload(await screen.findByTestId(id), new File([text], "e.json", { type: "application/json" }));
const scan = async () => userEvent.type(await screen.findByTestId("verify-code"), "L-1{Enter}");

const textsOf = (selector: string) =>
  [...(screen.getByTestId("verify-verdict").shadowRoot?.querySelectorAll(selector) ?? [])].map(
    (one) => one.textContent,
  );
const expectTitle = (title: string) => waitFor(() => expect(textsOf("#verdict")).toEqual([title]));

it("shows genuine goods with their checks folded", async () => {
  const transport = renderPage(READY_SESSION, "#/verify", { verify: () => ACCEPTED });
  await drop(LOT);
  await expectTitle("Genuine");
  expect(requestsOf(transport, "verify")).toMatchObject([{ file: base64(LOT) }]);
  expect(textsOf("#name, #trust")).toEqual(["Source: Minghui, which you trust", "LED desk lamp"]);
  expect(textsOf("#checks:not([open]) [data-state=passed]")).toHaveLength(checks.length);
  expect(await axeViolations()).toEqual([]);
});

it("verifies a file without a company, and does not call a stranger's goods genuine", async () => {
  const report = { ...ACCEPTED.report, verdict: "consistent", network: null };
  renderApp(FIRST_RUN_SESSION, "#/", { verify: () => ({ ...ACCEPTED, report, label: LABEL }) });
  await drop(LOT, "first-run-drop-file");
  await expectTitle("Genuine, if you trust the source");
  expect(textsOf("#trust")).toEqual(["Source not confirmed: anyone could have made this"]);
  expect(screen.queryByTestId("verify-code")).toBeNull();
});

it("shows of a refused file only the failed check, its reason and the record concerned", async () => {
  const named = ["supply-chain.lot-made", "2026-11-03T08:00:00.000Z"];
  renderPage(READY_SESSION, "#/verify", { verify: () => ({ ...VERDICT, named }) });
  await drop(LOT);
  await expectTitle("Altered or damaged");
  expect(textsOf(".card")).toEqual([expect.stringMatching(/^Failed check: Completeness.*Lot created.*subjects\/0$/)]);
});

it("refuses an edited passport without speaking of a label, and still shows its recall", async () => {
  const report = { ...VERDICT.report, first_failed: "page" };
  renderPage(READY_SESSION, "#/verify", { verify: () => ({ ...VERDICT, report, page: "edited", recalls: [RECALL] }) });
  await drop(LOT);
  await expectTitle("Changed or unknown passport");
  expect(textsOf(".why")).toEqual([expect.stringContaining("Update Sealroad")]);
  expect(textsOf("#passport")).toEqual([expect.stringContaining("Dye")]);
  expect(textsOf("#passport")[0]).not.toMatch(/label|Genuine|No recall/i);
});

it("names the address that an earlier release did not sign", async () => {
  const verdict = { ...ACCEPTED, page: "other-program", unsigned_url: "https://lamps.example/l/1/" };
  renderPage(READY_SESSION, "#/verify", { verify: () => verdict });
  await drop(LOT);
  await expectTitle("Genuine");
  expect(textsOf(".why")).toContainEqual(expect.stringMatching(/did not sign.*lamps\.example/));
});

it("reads only what is signed in a passport's file, and gives its recall one notice", async () => {
  renderPage(READY_SESSION, "#/verify", { verify: () => ({ ...ACCEPTED, recalls: [{ ...RECALL, record: "" }] }) });
  const data = { evidence: PIECE, places: { CNNBO: { name: { en: "Milan" } } } };
  await drop(`<!doctype html><script id="passport-data">${JSON.stringify(data)}</script>`);
  await expectTitle("Recalled");
  expect(textsOf("#serial b, .recall p:last-child")).toEqual([
    "It was made with a recalled material: LED driver",
    "SN0001",
  ]);
  expect(textsOf("#fact-place")).toEqual(["Ningbo, China"]);
  expect(screen.queryByTestId("recall-banner")).toBeNull();
});

it.each(["our ledger", "a notice"])("warns of a recall in %s that is newer than the file", async (source) => {
  renderPage(READY_SESSION, "#/verify", {
    verify: () => ({ ...ACCEPTED, recalled_since: source === "a notice" || undefined }),
    open: () => ({ ...lotDetail(ACCEPTED.about), row: { ...lotRow(0), recalled: source === "our ledger" } }),
  });
  await drop(LOT);
  await expectTitle("Recalled");
  expect(textsOf(".why")).toEqual(["These goods are under recall now; the file is older."]);
  expect(textsOf("header")[0]).not.toContain("No recall");
});

it("rules out no recall if the core cannot read the facts", async () => {
  renderPage(READY_SESSION, "#/verify", { verify: () => ({ ...ACCEPTED, attested: { readable: false } }) });
  await drop(LOT);
  await expectTitle("Contents not shown");
  expect(textsOf(".why, #as-of")).toEqual([expect.stringContaining("cannot tell whether the goods are recalled")]);
});

it.each([
  [{ label: LABEL }, "Genuine", "read just now"],
  [{ label: { ...LABEL, alarms: ["second-claim"] } }, "Label in doubt", "Two buyers"],
  [{ recalls: [RECALL] }, "Recalled", "Dye"],
])("shows a code's goods with what our ledger knows: %#", async (known, title, text) => {
  renderPage(READY_SESSION, "#/verify", {
    "verify-code": () => ({ ...ACCEPTED, ...known }),
    export: () => ({ name: "lot.json", content: base64(LOT) }),
  });
  await scan();
  await expectTitle(title);
  expect(textsOf("#name")).toEqual(["LED desk lamp"]);
  expect(textsOf("#passport")[0]).toContain(text);
});

it("still shows a code's recall if its evidence cannot be exported", async () => {
  renderPage(READY_SESSION, "#/verify", {
    "verify-code": () => ({ ...ACCEPTED, recalls: [RECALL] }),
    export: () => Promise.reject({ code: "program-fault", values: {} }),
  });
  await scan();
  await expectTitle("Recalled");
  expect(textsOf(".recall")).toEqual([expect.stringContaining("Dye")]);
});

it("calls a serial number that was never issued unknown, above its lot's recall", async () => {
  renderPage(READY_SESSION, "#/verify", {
    "verify-code": () => Promise.reject({ code: "unknown-serial", values: {} }),
    search: () => ({ rows: [], label: { ...LABEL, state: "unknown" }, recalls: [RECALL] }),
  });
  await scan();
  await expectTitle("Unknown label");
  expect(textsOf(".why, .recall")).toEqual([expect.stringContaining("counterfeit"), expect.stringContaining("Dye")]);
});
