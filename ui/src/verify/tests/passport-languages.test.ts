// Tests the languages of the passport page.

import { expect, test } from "vitest";
import { hash, toHex, utf8 } from "../bytes";
import { toJson } from "../page/values";
import { MESSAGES, readersLanguage, Translator } from "../passport/translator";

const placeholders = (messages: Readonly<Record<string, string>>) =>
  Object.fromEntries(Object.entries(messages).map(([key, text]) => [key, (text.match(/\{\w+\}/g) ?? []).sort()]));

test.each(Object.entries(MESSAGES))("%s has every message with its placeholders", (_, messages) => {
  expect(placeholders(messages)).toEqual(placeholders(MESSAGES.en));
});

test("a reader gets the first of their languages that the page has", () => {
  expect(readersLanguage(["fil", "nl-BE", "en"])).toBe("nl");
  expect(readersLanguage(["constructor", "sv"])).toBe("en");
});

test("a firm's text that is not in the reader's language is shown in another", () => {
  const french = new Translator("fr");
  const text = { en: "Stop charging" };
  expect([french.own(text), french.local(text), french.decimal("1.5")]).toEqual([null, "Stop charging", "1,5"]);
});

test("a reader gets a translation in a language that the page lacks, until its source changes", () => {
  const id = toHex(hash(utf8("Stop charging"))).slice(0, 16);
  const translations = new Map([["sv", toJson({ [id]: "Sluta ladda" })]]);
  const swedish = new Translator("en", translations, ["sv-SE", "en"]);
  expect(["Stop charging", "Stop using it"].map((en) => swedish.local({ en }))).toEqual([
    "Sluta ladda",
    "Stop using it",
  ]);
  expect(new Translator("en", translations, ["en", "sv"]).local({ en: "Stop charging" })).toBe("Stop charging");
});
