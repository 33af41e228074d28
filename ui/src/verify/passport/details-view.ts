// Renders the sections below a passport's first screen: texts, materials, certificates, claims and contacts.

import type { Json } from "../canonical";
import { element } from "../page/dom";
import { ownerOf } from "../page/evidence-index";
import { asLocalText, asMoment, asText, valueAt } from "../page/values";
import { fileButton } from "./certificate-file";
import { listAt, lotNumber, ownNumber, textAt } from "./goods";
import { isMailAddress, mailView } from "./mail";
import { card, materialName, paragraph, row, rows, tag, type View } from "./parts";
import { joined } from "./translator";

const CONTACT_ROLES = ["maker", "responsible"];

/** The owner's paragraphs in the reader's language, or else translated from the first language that has any. */
function paragraphs({ translator, goods }: View, name: string): (HTMLElement | null)[] {
  const written = (language: string) => listAt(goods.content, name, language).map((text) => asText(text) ?? "");
  const source = ["en", "de", "zh"].find((language) => written(language).length > 0) ?? "en";
  const own = source === translator.language ? [] : written(translator.language);
  const texts = own.length > 0 ? own : written(source).map((text) => translator.local({ [source]: text }));
  return texts.map((text) => paragraph(text));
}

export const warningsView = (view: View) => card(view.translator, "warnings", ...paragraphs(view, "warnings"));

export function aboutView(view: View): HTMLElement | null {
  const { translator, goods } = view;
  const own = paragraphs(view, "about");
  // Without materials, the first screen has the description.
  const isLeft = own.length === 0 && listAt(goods.lot, "materials").length > 0;
  return card(
    translator,
    "about",
    ...own,
    paragraph(isLeft && translator.local(asLocalText(valueAt(goods.product, "description")))),
  );
}

export function materialsView(view: View): HTMLElement | null {
  const { translator, goods } = view;
  const distinct = new Map<string, HTMLElement>();
  for (const one of listAt(goods.lot, "materials")) {
    const name = materialName(view, one);
    const hs = textAt(one, "hs");
    const origin = translator.country(textAt(one, "origin"));
    distinct.set(joined(name, origin), row(name, hs && `HS ${hs}`, tag(origin)));
  }
  const isVoided = goods.notices.some((one) => textAt(one, "kind") === "voiding" && valueAt(one, "hidden") === true);
  return card(
    translator,
    "materials",
    rows([...distinct.values()]),
    paragraph(isVoided && translator.text("material.voided"), "bad"),
  );
}

export function correctionsView({ translator, goods }: View): HTMLElement | null {
  const texts = goods.notices.flatMap((notice) => {
    const isOrigin = textAt(notice, "corrects") === "origin";
    const isHidden = valueAt(notice, "hidden") === true;
    if (textAt(notice, "kind") !== "correction" || (isHidden && !isOrigin)) return [];
    const what = isOrigin ? (isHidden ? "origin-hidden" : "origin") : "details";
    return translator.text(`corrected.${what}`, { day: translator.day(textAt(notice, "since")) });
  });
  return card(translator, "corrections", ...[...new Set(texts)].map((text) => paragraph(text)));
}

function certificateRow({ translator }: View, terms: Json, source: string, isRevoked: boolean): HTMLElement {
  const from = textAt(terms, "valid_from");
  const until = textAt(terms, "valid_until");
  const today = new Date().toISOString();
  // A day is compared as a day, a time as a time.
  const isExpired = until !== null && until < today.slice(0, until.length);
  const status = isRevoked ? "revoked" : isExpired ? "expired" : from !== null && from > today ? "not-yet" : "valid";
  const detail = joined(source, until && translator.text("certificate.until", { day: translator.day(until) }));
  return row(
    textAt(terms, "standard") ?? "",
    detail,
    tag(translator.text(`certificate.${status}`), status === "valid" ? "" : "bad"),
  );
}

export function certificatesView(view: View): HTMLElement | null {
  const { translator, goods } = view;
  const firm = (party: string | null) => translator.local(goods.firmName(party)) ?? translator.text("unnamed");
  const attested = goods.all.flatMap((one) => listAt(one, "certificates"));
  const revoked = attested.filter((one) => valueAt(one, "revoked") === true);
  const scopeOf = (list: string, entry: Json) => {
    const covered = goods.all.find((one) => listAt(one, list).includes(entry)) ?? null;
    return translator.text(`certificate.for-${textAt(covered, "subject")?.split(":")[0]}`);
  };
  const signed = attested.map((one) => {
    const source = translator.text("certificate.signed", { issuer: firm(ownerOf(textAt(one, "subject") ?? "")) });
    return certificateRow(
      view,
      one,
      joined(ownNumber(one), scopeOf("certificates", one), source),
      revoked.includes(one),
    );
  });
  const stated = (terms: Json, source: string) => {
    const number = textAt(terms, "number");
    const isRevoked = revoked.some((one) => ownNumber(one) === number);
    return certificateRow(view, terms, joined(number, textAt(terms, "issuer"), source), isRevoked);
  };
  const files = goods.publishedByKey("certificate-file");
  const copies = [...goods.publishedByKey("certificate")].map(([key, terms]) => {
    const line = stated(terms, translator.text("certificate.copy"));
    line.firstElementChild?.append(fileButton(view, files.get(key) ?? null) ?? "");
    return line;
  });
  const inspections = goods.all
    .flatMap((one) => listAt(one, "inspections"))
    .map((one) => {
      const author = textAt(one, "author");
      const outcome = textAt(one, "outcome");
      const at = asMoment(valueAt(one, "at"));
      const source = joined(scopeOf("inspections", one), translator.text("inspection.by", { firm: firm(author) }));
      if (outcome === "passed" && valueAt(one, "certificate") !== null)
        return stated(valueAt(one, "certificate"), source);
      const result = tag(translator.text(`inspection.${outcome}`), outcome === "passed" ? "" : "bad");
      return row(
        textAt(one, "certificate", "standard") ?? translator.text("inspection"),
        joined(at && translator.day(at.time, at.offset), source),
        result,
      );
    });
  const ofInputs = goods.notices.filter(
    (one) => textAt(one, "kind") === "revocation" && valueAt(one, "hidden") === true,
  );
  const notes = ofInputs.map((one) =>
    paragraph(translator.text("certificate.of-material", { standard: textAt(one, "standard") ?? "" }), "bad"),
  );
  const lines = [...signed, ...copies, ...inspections];
  // Evidence does not say who vouches for a signer, so nothing here is green.
  const caveat = paragraph(lines.length > 0 && translator.text("certificate.unchecked"), "soft");
  return card(translator, "certificates", rows(lines), ...notes, caveat);
}

function claimText({ translator }: View, claim: Json): string {
  const kind = textAt(claim, "kind");
  if (kind === "plots") {
    const plots = translator.text("claim.plot-count", { count: String(valueAt(claim, "count")) });
    const isFree = valueAt(claim, "deforestation_free") === true;
    return joined(
      translator.country(textAt(claim, "country")),
      plots,
      isFree && translator.text("claim.deforestation-free"),
    );
  }
  if (kind === "emissions") {
    const figure = (name: string) =>
      textAt(claim, name) && translator.text(`claim.${name}`, { value: translator.decimal(textAt(claim, name)) });
    return joined(
      figure("direct"),
      figure("indirect"),
      valueAt(claim, "default_values") === true && translator.text("claim.default-values"),
    );
  }
  const parts = listAt(claim, "parts").map((part) => {
    const recycled = textAt(part, "recycled_percent");
    const share = recycled === null ? "" : translator.text("claim.recycled", { percent: translator.decimal(recycled) });
    return `${translator.text(`packaging.${textAt(part, "material")}`)} ${translator.decimal(textAt(part, "grams"))} g ${share}`.trim();
  });
  return joined(...parts);
}

export function claimsView(view: View): HTMLElement | null {
  const { translator, goods } = view;
  const lines = goods.publications("claim").flatMap((one) => {
    const claim = valueAt(one, "value");
    const material = valueAt(one, "material");
    const title = translator.text(`claim.${textAt(claim, "kind")}`);
    return title === ""
      ? []
      : row(joined(title, material !== null && materialName(view, material)), claimText(view, claim));
  });
  return card(
    translator,
    "claims",
    rows(lines),
    paragraph(lines.length > 0 && translator.text("claim.stated"), "soft"),
  );
}

/** Only a plain e-mail or web address becomes a link. */
export function linkTarget(text: string): string | null {
  if (isMailAddress(text)) return `mailto:${text}`;
  const [found, scheme] = /^(https?:\/\/)?[a-z\d-]+(?:\.[a-z\d-]+)+(?::\d+)?(?:\/[\w./%?=~-]*)?$/i.exec(text) ?? [];
  return found === undefined ? null : scheme ? text : `https://${text}`;
}

export function link(text: string): HTMLElement {
  const href = linkTarget(text);
  return href === null ? element("span", {}, text) : element("a", { href, rel: "noreferrer" }, text);
}

/** A mail about these goods to the maker, or else to the responsible person. */
function reportView({ translator, goods }: View, serial: string | null): HTMLElement | null {
  const number = (name: string, value?: string | null) => value && `${translator.text(`number.${name}`)} ${value}`;
  const subject = joined(
    translator.text("report.subject"),
    translator.local(goods.name),
    goods.lot === null ? number("article", ownNumber(goods.product)) : number("lot", lotNumber(goods.lot)),
    number("serial", serial?.slice(0, 40) ?? ownNumber(goods.item)),
  );
  const contacts = CONTACT_ROLES.map((role) => textAt(goods.content, role, "online"));
  return mailView(contacts, translator.text("report"), subject);
}

/** Anybody can sign evidence under the maker's name, so contacts are links only if the source is confirmed. */
export function contactsView(view: View, isConfirmed: boolean, serial: string | null): HTMLElement | null {
  const { translator, goods } = view;
  const contacts = CONTACT_ROLES.map((role) => {
    const [name, address, online] = ["name", "address", "online"].map((member) => textAt(goods.content, role, member));
    if (!name && !address && !online) return null;
    const lines = [element("small", {}, translator.text(`contact.${role}`)), element("strong", {}, name ?? null)];
    return element(
      "address",
      {},
      ...lines,
      paragraph(address),
      online && isConfirmed ? link(online) : paragraph(online),
    );
  });
  if (isConfirmed) return card(translator, "contacts", ...contacts, reportView(view, serial));
  const warning = paragraph(contacts.some(Boolean) && translator.text("contact.unconfirmed"), "soft");
  return card(translator, "contacts", ...contacts, warning);
}
