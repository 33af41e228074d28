// Tests scans on keyboards other than the scanner's, and double clicks.

import { Button, MantineProvider } from "@mantine/core";
import { fireEvent, render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { useState } from "react";
import { beforeEach, expect, test, vi } from "vitest";
import { SubmitForm } from "../components/Blocks";
import { ignoreSecondClicks } from "./doubleClick";
import { Scanner } from "./Scanner";

/** What a German keyboard makes of the characters of an American scanner. */
const GERMAN: Record<string, string> = { Y: "Z", Z: "Y", y: "z", z: "y", "-": "ß", "/": "-", ":": "Ö" };
const CODES: Record<string, string> = { "-": "Minus", "/": "Slash", ":": "Semicolon", ".": "Period" };
const german = (character: string) => GERMAN[character] ?? character;

function scan(target: Element, text: string, keyOf: (character: string) => string, enter = "Enter") {
  for (const character of text) {
    const code = CODES[character] ?? (/\d/.test(character) ? `Digit${character}` : `Key${character.toUpperCase()}`);
    fireEvent.keyDown(target, { key: keyOf(character), code, shiftKey: /[A-Z:]/.test(character) });
  }
  fireEvent.keyDown(target, { key: enter, code: "Enter" });
}

function Field({ onScan }: { onScan(text: string): void }) {
  const [text, setText] = useState("");
  return (
    <SubmitForm onSubmit={() => onScan(text)}>
      <input data-scan value={text} onChange={(event) => setText(event.currentTarget.value)} />
    </SubmitForm>
  );
}

function renderScanner() {
  const scans: string[] = [];
  const onScan = (text: string) => scans.push(text);
  render(
    <MantineProvider env="test">
      <Scanner onScan={onScan} active />
      <Field onScan={onScan} />
    </MantineProvider>,
  );
  return scans;
}

beforeEach(() => localStorage.clear());

test("a lot that reads in two ways is asked about once", async () => {
  const scans = renderScanner();
  scan(document.body, "LY26", german);
  expect(scans).toEqual([]);
  await userEvent.click(await screen.findByRole("button", { name: "LY26" }));
  scan(screen.getByRole("textbox"), "1Z999", german);
  expect(scans).toEqual(["LY26", "1Z999"]);
});

test("a label's address shows which keyboard the scanner types for", () => {
  const scans = renderScanner();
  const address = "https://brand.example/10/LY-26";
  scan(document.body, address, german);
  scan(document.body, "LY26", german);
  expect(scans).toEqual([address, "LY26"]);
});

test("an input method does not change a scan", () => {
  const scans = renderScanner();
  scan(screen.getByRole("textbox"), "LY-2612", () => "Process", "Process");
  expect(scans).toEqual(["LY-2612"]);
});

test("a double click is one click", async () => {
  const onClick = vi.fn();
  render(
    <MantineProvider env="test">
      <Button onClick={onClick}>Ship</Button>
    </MantineProvider>,
  );
  const stop = ignoreSecondClicks();
  await userEvent.dblClick(screen.getByRole("button"));
  await userEvent.click(screen.getByRole("button"));
  stop();
  expect(onClick).toHaveBeenCalledTimes(2);
});
