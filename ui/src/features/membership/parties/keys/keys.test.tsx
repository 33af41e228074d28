// Tests the keys page: mandates, root key replacement, the recovery kit and recovery.

import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it } from "vitest";
import type { KeysPage } from "../../../../api/generated";
import { countWords } from "../../../../shared/backup/RecoveryPhraseInput";
import { FIRST_RUN_SESSION, READY_SESSION } from "../../../../test/mock-core";
import { axeViolations, renderApp, renderPage, requestsOf } from "../../../../test/render";
import { INVITATION } from "../../alliance/fixtures";
import { CLERK_KEY, KEYS_PAGE, RECOVERY_KIT, ROOT_KEY } from "./fixtures";

const PAGE_URL = "#/keys";
const withKeys = (changed: Partial<KeysPage>) => ({ keys: () => ({ ...KEYS_PAGE, ...changed }) });
const refuseWith =
  (code: string, values: Record<string, string>, field: string | null = "words") =>
  () => {
    throw { code, field, values, retry: code === "keys.party-unseen" };
  };
const NEW_KIT = { ...RECOVERY_KIT, named: null, tried: null, file: "/media/a/Downloads/kit.html" };

describe("keys page", () => {
  it("shows each key's status and suspicion date", async () => {
    const keys = [
      { ...CLERK_KEY, label: "Ends", standing: "expiring" as const, until: new Date(Date.now() + 3e8).toISOString() },
      { ...CLERK_KEY, label: "Over", height: 13, standing: "expired" as const, until: "2026-11-10T08:00:00.000Z" },
      {
        ...CLERK_KEY,
        label: "Gone",
        height: 14,
        standing: "revoked" as const,
        revoked_height: 1_234,
        revoked: "2026-11-12T08:00:00.000Z",
        suspected_since: "2026-11-11T08:00:00.000Z",
      },
      { ...ROOT_KEY, height: 2, here: false, standing: "revoked" as const, revoked_height: 3 },
    ];
    renderPage(READY_SESSION, PAGE_URL, withKeys({ keys }));
    const lines = within(await screen.findByTestId("keys-list")).getAllByRole("listitem");
    expect(lines.map((line) => line.querySelector("strong")?.textContent)).toEqual([
      "Ends",
      "Over",
      "Gone",
      "Former root key",
    ]);
    expect(within(lines[0] as HTMLElement).getByTestId("state-expiring")).toHaveTextContent("Expires soon");
    expect(within(lines[1] as HTMLElement).getByTestId("state-expired")).toHaveTextContent("Expired");
    expect(lines[2]).toHaveTextContent("block 1,234");
    expect(lines[2]).toHaveTextContent("marked as suspect");
    expect(screen.getByTestId("key-ends")).toHaveTextContent("Nobody is locked out");
    expect(within(lines[3] as HTMLElement).queryByTestId("key-again")).toBeNull();
  });

  it("re-grants an expired key with its previous scope", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, PAGE_URL, withKeys({ keys: [{ ...CLERK_KEY, standing: "expired" }] }));
    await user.click(await screen.findByTestId("key-again"));
    await screen.findByTestId("form-parties.mandate-granted");
    await user.click(screen.getByTestId("review"));
    await screen.findByTestId("review-screen");
    expect(requestsOf(transport, "review")[0]?.payloads[0]).toMatchObject({
      kind: "parties.mandate-granted.1",
      body: { key: CLERK_KEY.key, label: "Clerk 2", kinds: ["logistics.*"] },
    });
  });

  it("flags mandates a thief may have granted and offers revocation", async () => {
    renderPage(
      READY_SESSION,
      PAGE_URL,
      withKeys({
        keys: [{ ...CLERK_KEY, height: 13, doubtful: true }, CLERK_KEY],
        kit: { ...RECOVERY_KIT, doubtful: true },
      }),
    );
    const lines = within(await screen.findByTestId("keys-list")).getAllByRole("listitem");
    expect(lines[0]).toHaveTextContent("revoke it if you do not know it");
    expect(within(lines[0] as HTMLElement).getByTestId("key-revoke")).toBeVisible();
    expect(screen.getAllByTestId("key-doubtful")).toHaveLength(1);
    expect(screen.getByTestId("kit-doubtful")).toHaveTextContent("make a new kit");
  });

  it("revokes a colleague by name", async () => {
    const transport = renderPage(READY_SESSION, PAGE_URL, withKeys({ keys: [{ ...CLERK_KEY, name: "Li Na" }] }));
    await userEvent.click(await screen.findByTestId("key-revoke"));
    await screen.findByDisplayValue(/^Li Na · Clerk 2/);
    await userEvent.type(screen.getByTestId("field-reason"), "left{Control>}{Enter}{/Control}");
    await screen.findByTestId("review-screen");
    expect(requestsOf(transport, "review")[0]?.payloads[0]?.body).toEqual({ key: CLERK_KEY.key, reason: "left" });
  });

  it("renews a mandate, changing only its expiry", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, PAGE_URL, withKeys({ keys: [{ ...CLERK_KEY, standing: "expiring" }] }));
    await user.click(await screen.findByTestId("key-renew"));
    await user.click(await screen.findByTestId("renew-review"));
    await screen.findByTestId("review-screen");
    expect(requestsOf(transport, "review")[0]?.payloads).toEqual([
      {
        kind: "parties.mandate-granted.1",
        body: { key: CLERK_KEY.key, label: "Clerk 2", holder: "clerk", kinds: ["logistics.*"] },
      },
    ]);
  });

  it("hides key management from an unauthorised key", async () => {
    const ours = { ...CLERK_KEY, standing: "granted" as const };
    renderPage({ ...READY_SESSION, key_standing: "granted" }, PAGE_URL, withKeys({ ours }));
    await screen.findByTestId("keys-list");
    for (const id of ["keys-advanced", "key-revoke", "replace-root", "kit-make", "kit-another", "own-key"])
      expect(screen.queryByTestId(id)).toBeNull();
    expect(screen.getByTestId("recover-open")).toBeVisible();
  });

  it("shows the key of a device that awaits a mandate", async () => {
    renderPage(READY_SESSION, PAGE_URL, withKeys({ ours: { ...CLERK_KEY, standing: "waiting" } }));
    const own = await screen.findByTestId("own-key");
    expect(own).toHaveTextContent(CLERK_KEY.fingerprint);
    expect(within(own).getByTestId("own-key-text")).toHaveTextContent(CLERK_KEY.key);
    expect(within(own).getByTestId("qr")).toBeVisible();
  });

  it("replaces the root key through a record form", async () => {
    const user = userEvent.setup();
    renderPage(READY_SESSION, PAGE_URL);
    await user.click(await screen.findByTestId("replace-root"));
    await screen.findByTestId("form-parties.root-replaced");
    expect(screen.getByTestId("field-key")).toHaveValue(CLERK_KEY.key);
  });
});

describe("the recovery kit", () => {
  it("is saved to the chosen folder", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, PAGE_URL, withKeys({ kit: null }));
    expect(await screen.findByTestId("kit-none")).toHaveTextContent("No recovery kit");
    const folder = screen.getByTestId("kit-folder");
    expect(folder).toHaveValue("/media/a/Downloads");
    await user.clear(folder);
    await user.type(folder, "/media/usb");
    await user.click(screen.getByTestId("kit-make"));
    await waitFor(() =>
      expect(requestsOf(transport, "kit-make")).toEqual([{ call: "kit-make", to: "/media/usb", language: "en" }]),
    );
  });

  it("reports an unknown word by position and preserves the input", async () => {
    const user = userEvent.setup();
    const wrong = refuseWith("keys.word-unknown", { position: "4", value: "duch" });
    const transport = renderPage(READY_SESSION, PAGE_URL, {
      ...withKeys({ kit: null, new_kit: NEW_KIT }),
      "kit-try": wrong,
    });
    const words = await screen.findByTestId("words");
    fireEvent.change(words, { target: { value: "1. hamster 2. diagram 3. private 4. duch" } });
    expect(screen.getByTestId("words-count")).toHaveTextContent("4 of 24 words");
    await user.click(screen.getByTestId("kit-try"));
    expect(await screen.findByText(/Word 4 is not in the word list: “duch”/)).toBeVisible();
    expect(screen.getByTestId("words")).toHaveValue("1. hamster 2. diagram 3. private 4. duch");
    expect(screen.queryByTestId("kit-name")).toBeNull();
    transport.overrides["kit-try"] = () => ({
      key: RECOVERY_KIT.key,
      fingerprint: RECOVERY_KIT.fingerprint,
      named: false,
    });
    transport.overrides.keys = () => ({ ...KEYS_PAGE, kit: null, new_kit: { ...NEW_KIT, tried: RECOVERY_KIT.tried } });
    await user.click(screen.getByTestId("kit-try"));
    await user.click(await screen.findByTestId("kit-name"));
    await screen.findByTestId("form-parties.recovery-named");
    expect(screen.getByTestId("field-key")).toHaveValue(RECOVERY_KIT.key);
  });

  it("warns that its file still exists and deletes it", async () => {
    const user = userEvent.setup();
    const transport = renderPage(
      READY_SESSION,
      PAGE_URL,
      withKeys({ kit: { ...RECOVERY_KIT, file: "/media/a/Downloads/kit.html" } }),
    );
    expect(await screen.findByTestId("kit-file")).toHaveTextContent("/media/a/Downloads/kit.html");
    await user.click(screen.getByTestId("kit-forget"));
    await waitFor(() => expect(requestsOf(transport, "kit-forget")).toHaveLength(1));
  });

  it("counts words, ignoring their numbering", () => {
    expect(countWords("1. one, 2) two\n3: three  ")).toBe(3);
    expect(countWords("")).toBe(0);
  });
});

describe("recovery with the kit", () => {
  const words = "abandon ".repeat(23).concat("art");

  it("reviews and signs, preserving the words after an error", async () => {
    const user = userEvent.setup();
    const transport = renderPage(READY_SESSION, `${PAGE_URL}/recover`, {
      recover: refuseWith("keys.party-unseen", {}, null),
    });
    fireEvent.change(await screen.findByTestId("words"), { target: { value: words } });
    await user.click(screen.getByTestId("recover-review"));
    expect(await screen.findByTestId("problem")).toHaveTextContent("your input is kept");
    expect(screen.getByTestId("words")).toHaveValue(words);
    transport.overrides.recover = () => ({
      review: "r9",
      records: [],
      fingerprint: "1732 37d6 17bc 0519",
      problems: [],
    });
    await user.click(screen.getByTestId("recover-review"));
    await user.click(await screen.findByTestId("sign"));
    await waitFor(() => expect(requestsOf(transport, "sign")).toEqual([{ call: "sign", review: "r9", draft: null }]));
    expect(requestsOf(transport, "recover")[0]).toEqual({
      call: "recover",
      words,
      reason: "Keys lost",
      suspected_since: null,
      passphrase: null,
    });
    expect(window.location.hash).toBe(PAGE_URL);
  });

  it("is offered at once to a locked member of a network, who receives nothing meanwhile", async () => {
    renderApp({ ...READY_SESSION, stage: "locked", locked: true, shared: true, key: null, key_standing: null }, "#/");
    expect(await screen.findByTestId("unlock-lost")).toBeInTheDocument();
    expect(screen.getByTestId("locked")).toHaveTextContent("nothing new arrives");
  });

  it("is offered when locked and requires a new passphrase", async () => {
    const user = userEvent.setup();
    const transport = renderApp(
      { ...READY_SESSION, stage: "locked", locked: true, key: null, key_standing: null },
      "#/",
    );
    await user.click(await screen.findByTestId("unlock-open"));
    await user.click(await screen.findByTestId("unlock-lost"));
    fireEvent.change(await screen.findByTestId("words"), { target: { value: words } });
    await user.click(screen.getByTestId("recover-review"));
    expect(requestsOf(transport, "recover")).toEqual([]);
    fireEvent.change(screen.getByTestId("field-passphrase"), { target: { value: "another horse" } });
    await user.click(screen.getByTestId("recover-review"));
    await waitFor(() => expect(requestsOf(transport, "recover")[0]?.passphrase).toBe("another horse"));
  });

  it("joins as an existing firm by did:key or kit code", async () => {
    const user = userEvent.setup();
    const transport = renderPage(FIRST_RUN_SESSION, "#/", { "join-firm": () => READY_SESSION });
    await user.click(await screen.findByTestId("first-run-join"));
    const input = (await screen.findByTestId("join-drop")).querySelector("input[type=file]") as HTMLInputElement;
    fireEvent.change(input, { target: { files: [new File([JSON.stringify(INVITATION)], "invitation.json")] } });
    await user.click(await screen.findByTestId("join-known"));
    const firm = await screen.findByTestId("field-party");
    fireEvent.change(firm, { target: { value: `sealroad-kit.1 ${"ab".repeat(32)} ${ROOT_KEY.key} ${words}` } });
    expect(firm).toHaveValue(ROOT_KEY.key);
    fireEvent.change(screen.getByTestId("field-passphrase"), { target: { value: "correct horse" } });
    expect(await axeViolations()).toEqual([]);
    await user.click(screen.getByTestId("known-do"));
    await waitFor(() => expect(requestsOf(transport, "join-firm")[0]?.party).toBe(ROOT_KEY.key));
    await waitFor(() => expect(window.location.hash).toBe(PAGE_URL));
  });

  it("restores a backup and shows errors at the field", async () => {
    const user = userEvent.setup();
    const transport = renderPage(FIRST_RUN_SESSION, "#/", {
      restore: refuseWith("keys.path-relative", { value: "here" }, "folder"),
    });
    await user.click(await screen.findByTestId("first-run-restore"));
    const folder = await screen.findByTestId("field-folder");
    fireEvent.change(folder, { target: { value: "here" } });
    await user.click(screen.getByTestId("restore-do"));
    expect(await screen.findByText(/here is a relative path/)).toBeVisible();
    expect(folder).toHaveValue("here");
    transport.overrides.restore = () => {
      transport.session = READY_SESSION;
      return READY_SESSION;
    };
    await user.click(screen.getByTestId("restore-do"));
    await waitFor(() => expect(screen.queryByTestId("form-restore")).toBeNull());
  });
});

describe("keys on Home", () => {
  it("links to the keys page", async () => {
    const entry = (code: string) => ({
      code,
      subject: null,
      row: null,
      draft: null,
      time: null,
      values: { label: "Clerk 2" },
      names: {},
    });
    const codes = ["key-expiring", "key-expired", "kit-missing", "kit-untried"];
    renderPage(READY_SESSION, "#/", {
      home: () => ({
        now: [entry("kit-file"), entry("key-waiting")],
        waiting: [],
        watch: codes.map(entry),
        thread: null,
      }),
    });
    expect(await screen.findByTestId("home-key-expiring")).toHaveTextContent("“Clerk 2” expires soon");
    for (const code of [...codes, "kit-file", "key-waiting"])
      expect(within(screen.getByTestId(`home-${code}`)).getByRole("link")).toHaveAttribute("href", PAGE_URL);
  });
});

describe("accessibility of the keys (axe)", () => {
  it.each([
    ["the page", PAGE_URL, "keys-list", {}],
    ["a new kit", PAGE_URL, "kit-new", withKeys({ kit: null, new_kit: NEW_KIT })],
    ["a key awaiting authorisation", PAGE_URL, "own-key", withKeys({ ours: { ...CLERK_KEY, standing: "waiting" } })],
    ["recovery", `${PAGE_URL}/recover`, "words", {}],
  ])("%s has no violations", async (_, hash, ready, own) => {
    renderPage(READY_SESSION, hash, own);
    await screen.findByTestId(ready);
    expect(await axeViolations()).toEqual([]);
  });
});
