// Renders a lot of the parcel: its recall, and what its verified evidence says.

import { element } from "../page/dom";
import { link } from "../passport/details-view";
import { lotNumber, textAt, type VerifiedGoods } from "../passport/goods";
import { icon, paragraph } from "../passport/parts";
import { joined } from "../passport/translator";
import type { Lot } from "./data";
import type { Texts } from "./texts";

type Contact = readonly (string | null | undefined)[];

/** Only a contact from a confirmed source becomes a link. */
export function contactView(role: string, [name, address, online]: Contact, isConfirmed = true) {
  if (!name && !address && !online) return null;
  const head = [element("small", {}, role), element("strong", {}, name ?? null)];
  return element("address", {}, ...head, paragraph(address), online && isConfirmed ? link(online) : paragraph(online));
}

/** A list begins on its own line, and a contact after its heading becomes a link. */
function noticeParagraph(text: string): HTMLElement | null {
  const [, heading, contact] = /^(.*:\s)(\S+)$/.exec(text) ?? [];
  return heading && contact ? element("p", {}, heading, link(contact)) : paragraph(text.replace(": •", ":\n•"));
}

export function recallView({ text, local, language }: Texts, { notices, goods }: Lot): HTMLElement {
  const { title, paragraphs } = notices?.[language] ?? {
    title: text("reason.recall"),
    paragraphs: [text("recall.stop")],
  };
  const heading = element("h2", {}, icon("recalled"), title);
  const product = paragraph(
    goods && joined(local(goods.name), `${text("lot")} ${lotNumber(goods.lot)}`),
    "instruction",
  );
  return element("section", { class: "card recall" }, heading, product, ...paragraphs.map(noticeParagraph));
}

function factsView({ text, local, country, day }: Texts, goods: VerifiedGoods): HTMLElement {
  const { at } = goods.making;
  const facts = Object.entries({
    origin: country(textAt(goods.lot, "origin")) ?? text("not-stated"),
    lot: joined(lotNumber(goods.lot), at && day(at.time, at.offset)),
    signer: local(goods.firmName(goods.owner)),
  });
  const rows = facts.flatMap(([name, value]) =>
    value ? [element("dt", {}, text(name)), element("dd", {}, value)] : [],
  );
  return element("dl", {}, ...rows);
}

export function lotView(texts: Texts, lot: Lot): HTMLElement {
  const { text, local, time } = texts;
  const { goods, domain } = lot;
  if (goods === null || goods.isVoid) return element("section", { class: "card" }, paragraph(text("unchecked"), "bad"));
  const picture = goods.pictureUrl(lot.passport?.picture);
  const contacts = ["maker", "responsible"].map((role) =>
    contactView(
      text(role),
      ["name", "address", "online"].map((member) => textAt(goods.content, role, member)),
      Boolean(domain),
    ),
  );
  return element(
    "section",
    { class: "card lot" },
    element("h2", {}, picture ? element("img", { src: picture, alt: "" }) : icon("materials"), local(goods.name)),
    lot.isRecalled
      ? paragraph(text("recall.stop"), "tag bad")
      : paragraph(text("recall.none", { time: time(goods.evidence.head.time) }), "tag good"),
    factsView(texts, goods),
    element(
      "p",
      { class: "source" },
      icon(domain ? "genuine" : "unconfirmed"),
      domain ? text("source.domain", { domain }) : text("source.none"),
    ),
    paragraph(text("checked"), "soft"),
    ...contacts,
    lot.passportUrl ? element("a", { href: lot.passportUrl }, text("passport")) : null,
  );
}
