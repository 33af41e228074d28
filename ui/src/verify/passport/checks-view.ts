// Explains what the page has checked, on what ground it trusts the source, and what remains somebody's word.

import { element } from "../page/dom";
import { link } from "./details-view";
import { foldedCard, paragraph, row, rows, type View } from "./parts";
import type { Trust } from "./trust";

/** A button with which the reader pins a network by its trust file. */
function anchorPicker({ translator }: View, pin: (file: File) => Promise<boolean>): HTMLElement {
  const input = element("input", { type: "file", hidden: "" });
  const button = element(
    "button",
    { type: "button", id: "add-anchor", class: "action quiet" },
    translator.text("checks.pin"),
  );
  const problem = element("small", { class: "bad", role: "alert" });
  button.addEventListener("click", () => input.click());
  input.addEventListener("change", async () => {
    const file = input.files?.[0];
    if (file && !(await pin(file))) problem.textContent = translator.text("checks.pin-failed");
  });
  return element("span", { class: "pin" }, button, input, problem);
}

export function checksView(view: View, trust: Trust, pin: (file: File) => Promise<boolean>): HTMLElement | null {
  const { translator, goods, data } = view;
  const line = (name: string, key: string, values = {}) =>
    row(translator.text(`checks.${name}`), translator.text(`checks.${key}`, values));
  const isAlone = goods.report.not_proved.includes("attested-by-one");
  const ground = trust.domain !== null ? "domain" : trust.network !== null ? "network" : "none";
  const lines = [
    line("intact", "intact-text"),
    line("source", `source-${ground}`, trust),
    line("witness", isAlone ? "witness-alone" : "witness-network"),
    line("age", data.server ? "age-served" : "age-copy", { time: translator.time(goods.evidence.head.time) }),
  ];
  const online = location.protocol !== "http:" && location.protocol !== "https:" && data.url;
  return foldedCard(
    "checks",
    translator.text("section.checks"),
    rows(lines),
    online ? element("p", { class: "soft" }, translator.text("checks.online"), " ", link(online)) : null,
    paragraph(translator.text("checks.withheld"), "soft"),
    trust.network === null ? anchorPicker(view, pin) : null,
  );
}
