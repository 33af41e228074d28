// Tests that the tour reaches its end whatever else happens, and signs each record once and as the right company.

import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { act, cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { PartyView, Payload, Session } from "../../../api/generated";
import { createQueryClient } from "../../../api/hooks";
import { setTransport } from "../../../api/host";
import { heldFile } from "../../../shared/files/heldFile";
import { navigate, parseRoute } from "../../../shared/navigation/route";
import { SessionProvider } from "../../../shared/session/session";
import { ENTRY, FIRST_RUN_SESSION, mockTransport, READY_SESSION } from "../../../test/mock-core";
import { axeViolations, renderApp } from "../../../test/render";
import { SampleBanner } from "./SampleBanner";
import { LAST_SCENE } from "./scenes";
import { startTour, storeScene } from "./useTour";

const shoes = ["jilin", "forwarder", "rail", "buyer", "inspector", "customs"].map(
  (party): PartyView => ({
    subject: `party:${party}:self`,
    party,
    profile: { name: { en: party }, country: "CN", identifiers: [], roles: [] },
    mandates: [],
  }),
);
const SAMPLE: Session = { ...READY_SESSION, sample: true, party: "jilin", shoes };
const SUBJECT_OF_KIND: Record<string, string> = {
  "supply-chain.processed.1": "lot:jilin:DC-1106",
  "logistics.arrived.1": "shipment:jilin:JL-0117",
};

/** A core that keeps what is signed. Each call first waits for `gate`. */
function sampleCore(gate: () => Promise<void> | void = () => undefined) {
  const transport = mockTransport(SAMPLE);
  const signed: Array<{ party: string | null; payload: Payload }> = [];
  transport.overrides = {
    "step-into": ({ party }) => {
      transport.session = { ...SAMPLE, party };
      return transport.session;
    },
    review: ({ payloads }) => ({ review: JSON.stringify(payloads[0]) }),
    sign: ({ review }) => signed.push({ party: transport.session.party, payload: JSON.parse(review) }),
    open: ({ subject }) => {
      // The other companies read neither the new lot nor, unless they carry it, the shipment.
      const readers = subject.startsWith("lot:") ? ["jilin"] : ["jilin", "rail"];
      if (!readers.includes(transport.session.party ?? "")) throw { code: "unknown-subject" };
      const own = signed.filter(({ payload }) => SUBJECT_OF_KIND[payload.kind] === subject);
      return { timeline: own.map(({ payload }) => ({ ...ENTRY, payload })) };
    },
    "passport-file": () => ({ name: "passport.html", content: btoa(JSON.stringify('{"origin":"CN"}')) }),
  };
  setTransport({
    listen: transport.listen,
    async send(request) {
      await gate();
      return transport.send(request);
    },
  });
  return { transport, signed };
}

/** Shows the banner afresh, without the pages below it. */
function reload() {
  cleanup();
  render(
    <QueryClientProvider client={createQueryClient()}>
      <MantineProvider env="test">
        <SessionProvider session={SAMPLE}>
          <SampleBanner />
        </SessionProvider>
      </MantineProvider>
    </QueryClientProvider>,
  );
}

function press(button: string) {
  const found = screen.queryByTestId(`tour-${button}`);
  if (found) fireEvent.click(found);
}

async function pressAndWait(button: string) {
  press(button);
  await waitFor(() => expect(screen.getByTestId("tour")).toHaveAttribute("aria-busy", "false"));
}

/** The Lehmer generator of Park and Miller. */
function seededRandom(seed: number) {
  let state = seed;
  return (below: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % below;
  };
}

async function shownPage(): Promise<string> {
  const { parts, query } = parseRoute(window.location.hash);
  const file = heldFile(query);
  return file ? new TextDecoder().decode(await file.arrayBuffer()) : parts.join("/");
}

it.each([1, 2, 3])("shows every scene after random presses, slow calls and failures (seed %i)", async (seed) => {
  const random = seededRandom(seed);
  let waiting: Array<{ resolve(): void; reject(error: unknown): void }> | null = [];
  const { transport, signed } = sampleCore(
    () => new Promise((resolve, reject) => (waiting ? waiting.push({ resolve, reject }) : resolve())),
  );
  const moves = [
    ...["start", "start", "next", "next", "next", "next", "back", "skip", "return"].map((name) => () => press(name)),
    () => navigate(["settings"]),
    () => waiting?.shift()?.reject({ code: "no-answer" }),
    () => {
      // A window that is reloaded never gets its replies.
      waiting = [];
      reload();
    },
  ];
  reload();
  for (let move = 0; move < 50; move += 1) {
    await act(async () => moves[random(moves.length)]?.());
    for (let replies = random(6); replies > 0; replies -= 1) await act(async () => waiting?.shift()?.resolve());
  }
  for (const reply of waiting) reply.resolve();
  waiting = null;
  press("skip");
  const shown: string[] = [];
  for (const button of ["start", ...Array<string>(9).fill("next")]) {
    await pressAndWait(button);
    expect(screen.getByTestId("tour")).not.toHaveTextContent(/tour\.\w/);
    shown.push(`${transport.session.party} ${await shownPage()}`);
  }
  expect(shown).toEqual([
    "jilin subject/lot:jilin:FB-0711",
    "jilin subject/lot:jilin:DC-1106",
    "rail subject/shipment:jilin:JL-0117",
    `jilin record/${ENTRY.id}`,
    "buyer market",
    "jilin credit",
    "customs customs/desk",
    `buyer ${JSON.stringify('{"origin":"CN"}')}`,
    `buyer ${JSON.stringify('{"origin":"IT"}')}`,
    "jilin ",
  ]);
  const records = signed.map(({ party, payload }) => `${party} ${payload.kind}`);
  expect(records.sort()).toEqual(["jilin supply-chain.processed.1", "rail logistics.arrived.1"]);
});

it("signs nothing twice when it goes back from a company that does not read the record", async () => {
  const { signed } = sampleCore();
  reload();
  for (const button of ["start", "next", "next", "back"]) await pressAndWait(button);
  expect(await shownPage()).toBe("subject/lot:jilin:DC-1106");
  expect(signed).toHaveLength(1);
});

it("shows an earlier lot if the new one is refused, also after a reload", async () => {
  const { transport } = sampleCore();
  transport.overrides.sign = () => Promise.reject({ code: "no-answer" });
  reload();
  await pressAndWait("start");
  await pressAndWait("next");
  reload();
  await screen.findByTestId("tour-refusal");
  expect(await shownPage()).toBe("subject/lot:jilin:DC-1101");
  expect(await axeViolations()).toEqual([]);
});

it("ends at the form that sets up a company", async () => {
  storeScene(SAMPLE, LAST_SCENE);
  renderApp(SAMPLE, "#/", { "leave-sample": () => FIRST_RUN_SESSION });
  await waitFor(() => expect(screen.getByTestId("tour-set-up")).toBeEnabled());
  press("set-up");
  expect(await screen.findByTestId("form-set-up")).toBeVisible();
});

it("starts although the sample was shown before its loading answered", async () => {
  sampleCore();
  reload();
  expect(screen.queryByTestId("tour")).toBeNull();
  act(() => startTour(SAMPLE));
  await waitFor(() => expect(screen.getByTestId("tour")).toHaveAttribute("aria-busy", "false"));
  expect(screen.getByTestId("tour")).toHaveAttribute("data-stop", "origin");
});
