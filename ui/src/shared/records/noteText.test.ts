// Tests that signed findings are read in the reader's language.

import { expect, it } from "vitest";
import { i18next, loadLanguage } from "../../app/i18n";
import { noteText } from "./noteText";

it.each([
  ["Missing at receipt: 2 of 90 packages.", "Beim Wareneingang fehlend: 2 von 90 Packstücken."],
  ["收货时短少：90 件中缺 2 件。", "Beim Wareneingang fehlend: 2 von 90 Packstücken."],
  ["Damaged at receipt: the lid.", "Damaged at receipt: the lid."],
])("shows %s in German", async (note, shown) => {
  await loadLanguage("de");
  expect(noteText(i18next.getFixedT("de"), note)).toBe(shown);
});
