// Explains what the page has checked, on what ground it trusts the source, and what remains somebody's word.

import { element } from "../page/dom";
import { link } from "./details-view";
import { card, paragraph, row, rows, type View } from "./parts";
import type { Trust } from "./trust";

/** A button with which the reader pins a network by its trust file. */
function anchorPicker({ words }: View, pin: (file: File) => Promise<boolean>): HTMLElement {
  const input = element("input", { type: "file", hidden: "" });
  const button = element("button", { type: "button", id: "add-anchor", class: "action quiet" }, words.text("checks.pin"));
  const problem = element("small", { class: "bad", role: "alert" });
  button.addEventListener("click", () => input.click());
  input.addEventListener("change", async () => {
    const file = input.files?.[0];
    if (file && !(await pin(file))) problem.textContent = words.text("checks.pin-failed");
  });
  return element("span", { class: "pin" }, button, input, problem);
}

export function checksView(view: View, trust: Trust, pin: (file: File) => Promise<boolean>): HTMLElement | null {
  const { words, goods, data } = view;
  const line = (name: string, key: string, values = {}) => row(words.text(`checks.${name}`), words.text(`checks.${key}`, values));
  const isAlone = goods.report.not_proved.includes("attested-by-one");
  const ground = trust.domain !== null ? "domain" : trust.network !== null ? "network" : "none";
  const lines = [
    line("intact", "intact-text"),
    line("source", `source-${ground}`, trust),
    line("witness", isAlone ? "witness-alone" : "witness-network"),
    line("age", data.server ? "age-served" : "age-copy", { day: words.day(goods.evidence.head.time) }),
  ];
  const online = location.protocol !== "http:" && location.protocol !== "https:" && data.url;
  return card(
    words,
    "checks",
    rows(lines),
    online ? element("p", { class: "soft" }, words.text("checks.online"), " ", link(online)) : null,
    paragraph(words.text("checks.withheld"), "soft"),
    trust.network === null ? anchorPicker(view, pin) : null,
  );
}
