// Renders how to withdraw and, on a served page, the form for a return request and its receipt.

import { element } from "../page/dom";
import { mailView } from "../passport/mail";
import { icon, paragraph, row, rows } from "../passport/parts";
import { joined } from "../passport/translator";
import { acknowledgement } from "./acknowledgement";
import type { Lot, ParcelData, Returns } from "./data";
import { contactView } from "./goods-view";
import type { Texts } from "./texts";

/** Directive 2011/83/EU, Article 9. A shop can only give more. */
const LEGAL_DAYS = 14;

/** Rejects unless the shop has stored the request. A preview has none. */
type Send = ((form: URLSearchParams) => Promise<void>) | undefined;

type Line = { index: number; title: string; left: number; isRecalled: boolean };

function formView({ text }: Texts, goods: Line[], returns: Returns, reasons: string[], send: Send): HTMLElement {
  const open = returns.is_open ? returns.requests.at(-1) : undefined;
  const options = reasons.map((value) => element("option", { value }, text(`reason.${value}`)));
  const reason = element("select", { "aria-label": text("form.reason") }, ...options);
  if (open && reasons.includes(open.reason)) reason.value = open.reason;
  const quantities = goods.map(({ index, title, left, isRecalled }) => {
    const input = element("input", { name: `${index}`, type: "number", min: "0", max: `${left}` });
    // A default leaves what was typed alone.
    const propose = () => {
      const usual = reason.value === "recall" && !isRecalled ? 0 : left;
      input.defaultValue = `${open ? Math.min(new Map(open.lines).get(index) ?? 0, left) : usual}`;
    };
    propose();
    reason.addEventListener("change", propose);
    return element("label", {}, element("span", {}, title), input);
  });
  const button = element("button", { class: "action" });
  const problem = element("p", { class: "bad", role: "alert" });
  const label = () => button.replaceChildren(text(reason.value === "withdrawal" ? "form.confirm" : "form.send"));
  label();
  reason.addEventListener("change", label);
  button.disabled = !send;
  const form = element("form", {}, ...quantities, reason, button, problem);
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const chosen = [...form.querySelectorAll("input")].filter((input) => input.valueAsNumber > 0);
    if (chosen.length === 0) return problem.replaceChildren(text("form.empty"));
    const lines = chosen.map((input) => [input.name, `${input.valueAsNumber}`]);
    button.disabled = true;
    const fail = () => problem.replaceChildren(text("form.failed"));
    await send?.(new URLSearchParams([["reason", reason.value], ...lines])).catch(fail);
    button.disabled = false;
  });
  return element(
    "details",
    {},
    element("summary", { class: "action" }, text(open ? "form.change" : "form.open")),
    form,
  );
}

function receiptView(texts: Texts, data: ParcelData, { requests, is_open }: Returns): HTMLElement | null {
  if (requests.length === 0) return null;
  const { text, time } = texts;
  const { parcel } = data;
  const title = (index: number) => parcel.lines.find((line) => line.index === index)?.title ?? "";
  const entries = requests.map(({ at, reason, lines }) => {
    const goods = lines.map(([index, quantity]) => `${quantity} × ${title(index)}`);
    return row(text("received", { time: time(at) }), joined(text(`reason.${reason}`), ...goods));
  });
  const state = paragraph(text(is_open ? "received.open" : "received.closed"));
  const { subject, body } = acknowledgement(texts, data, requests);
  const href = `data:text/plain;charset=utf-8,${encodeURIComponent(`\ufeff${body}`)}`;
  const save = element("a", { class: "action", href, download: `${subject}.txt` }, text("received.save"));
  return element("div", { id: "receipt", tabindex: "-1" }, state, rows(entries.reverse()), save);
}

export function returnsView(texts: Texts, data: ParcelData, lots: Lot[], send: Send): HTMLElement {
  const { text } = texts;
  const { parcel, returns } = data;
  const shop = data.parts?.[data.shop];
  const days = Math.max(shop?.withdrawal_days ?? 0, parcel.can_withdraw ? LEGAL_DAYS : 0);
  const goods = (data.returnable ?? [])
    .filter(({ left }) => left > 0)
    .map((line) => ({
      ...line,
      title: parcel.lines.find(({ index }) => index === line.index)?.title ?? "",
      isRecalled: lots.some((lot) => lot.isRecalled && line.lots.includes(lot.name)),
    }));
  const isRecalled = goods.some((line) => line.isRecalled);
  const reasons = [isRecalled ? "recall" : [], days > 0 ? "withdrawal" : [], "defect", "wrong", "description"].flat();
  const back = parcel.lines.flatMap(({ returned, title }) => (returned ? `${returned} × ${title}` : []));
  const isAllBack = back.length > 0 && parcel.lines.every(({ quantity, returned = 0 }) => returned >= quantity);
  const canReturn = !isAllBack && !["cancelled", "returned"].includes(parcel.stage);
  return element(
    "section",
    { class: "card", id: "returns" },
    element("h2", {}, icon("contacts"), text("returns")),
    paragraph(back.length > 0 && text("returned.goods", { goods: joined(...back) })),
    paragraph(parcel.has_refund === true && text("returned.refund")),
    paragraph(canReturn && days > 0 && text("withdraw.right", { days })),
    returns ? receiptView(texts, data, returns) : null,
    canReturn && returns?.takes_more && goods.length > 0
      ? formView(texts, goods, returns, reasons, send)
      : paragraph(canReturn && text("withdraw.write", { number: parcel.number })),
    paragraph(canReturn && parcel.can_withdraw && text("withdraw.refund"), "soft"),
    contactView(text("shop"), [shop?.name, null, shop?.contact]),
    canReturn ? contactView(text("return-address"), [null, shop?.return_address]) : null,
    mailView([shop?.contact], text("report"), joined(text("report.subject"), text("order", { number: parcel.number }))),
  );
}
