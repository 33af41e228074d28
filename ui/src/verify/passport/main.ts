// Entry point of the passport page: verifies the embedded evidence, answers the label and renders the result.

import "../older-browsers";
import "./passport.css";
import { element } from "../page/dom";
import { loadNetworks, readNetwork, saveNetworks } from "../page/networks";
import { type Answer, answerLabel } from "./answer";
import { codeView, timeZone } from "./answer-view";
import { checksView } from "./checks-view";
import { type FetchFile, type Names, readPageData } from "./data";
import { contactsView } from "./details-view";
import { type Card, type Online, paragraph } from "./parts";
import { fetchUnitSheets } from "./sheet-view";
import { type PageLanguage, readersLanguage, Translator } from "./translator";
import { confirmingDomain, isConfirmed, pathOf, type Trust } from "./trust";
import { asksIfCovered, verdictHead } from "./verdict-view";
import { goodsCards, languageSwitch, moreLanguages, showPassport } from "./view";

/** Declared by a script of its own, which the browser runs only if it has the hash in the page's policy. */
declare const PASSPORT_NAMES: Names;

/** How long the first rendering waits for the DID document, in milliseconds. */
const DOMAIN_WAIT = 700;
/** The same for the values of a unit, which must not keep a recall from being shown. */
const SHEET_WAIT = 3000;
/** A trust file is a few kilobytes. */
const MAX_ANCHOR_BYTES = 1_048_576;

const dataText = document.getElementById("passport-data")?.textContent ?? "{}";
const address = new URL(location.href);
const isHosted = address.protocol.startsWith("http");
// In a file, a server's report would pass for today's.
let data = isHosted ? readPageData(dataText) : { ...readPageData(dataText), server: null };
const names = typeof PASSPORT_NAMES === "undefined" ? {} : PASSPORT_NAMES;
const root = document.body.appendChild(element("div", { id: "passport" }));
let preferences = navigator.languages;
let translator = new Translator(readersLanguage(preferences));
let networks = loadNetworks();
let domain: string | null = null;

/** Some hosts serve a directory's page without the closing slash. */
const fetchFile: FetchFile = async (path) => {
  const directory = `${address.origin}${address.pathname.replace(/\/(index\.html)?$/, "")}/`;
  const reply = await fetch(new URL(path, directory), { cache: "reload" });
  // Object stores answer 403 for a file that they do not have.
  if (reply.status === 404 || reply.status === 403) return null;
  if (!reply.ok) throw new Error(`status ${reply.status}`);
  return reply.text();
};

const online: Online = {
  // A server finds a file through the label's address.
  siteFile: isHosted ? (path) => fetchFile(data.server ? path : `${pathOf(data.base_url ?? "")}/${path}`) : null,
  websiteAnswers: new Map(),
};

function sections(answer: Answer, trust: Trust): Card[] {
  const { goods, verdict, serial } = answer;
  if (goods === null) {
    const label = paragraph(serial && `${translator.text("number.serial")} ${serial.slice(0, 40)}`, "soft");
    return [
      element(
        "section",
        { class: "card" },
        element("h2", {}, translator.text("advice")),
        paragraph(translator.text(`advice.${answer.why}`)),
        label,
      ),
    ];
  }
  const view = { translator, goods, data, names, online, isConfirmed: isConfirmed(trust) };
  const pin = async (file: File) => {
    const read = readNetwork(new Uint8Array(await file.slice(0, MAX_ANCHOR_BYTES).arrayBuffer()));
    if (read?.genesis.network !== goods.evidence.head.network) return false;
    networks = [...networks, read];
    saveNetworks(networks);
    render(answer);
    scrollTo(0, 0);
    return true;
  };
  const code = verdict === "unknown" && answer.why !== "wrong-code" ? null : codeView(translator, data.server);
  return [
    ...goodsCards(view, answer, asksIfCovered(data.server) ? { before: code } : { after: code }),
    contactsView(view, isConfirmed(trust), serial),
    checksView(view, trust, pin),
  ];
}

function render(answer: Answer): void {
  translator = new Translator(readersLanguage(preferences), answer.goods?.publishedByKey("translations"), preferences);
  const pinned = networks.find((one) => one.genesis.network === answer.goods?.evidence.head.network);
  const trust = { domain, network: pinned?.genesis.name ?? null };
  document.documentElement.lang = translator.tag;
  document.title = [translator.local(answer.goods?.name), translator.text("title")].filter(Boolean).join(" · ");
  Object.assign(root.dataset, { verdict: answer.verdict, why: answer.why, confirmed: isConfirmed(trust) });
  const passport = {
    kind: translator.text("title"),
    head: verdictHead(translator, answer, trust, { server: data.server }),
    cards: sections(answer, trust),
    footer: [paragraph(data.server && translator.text("counted")), translator.text("footer")],
  };
  const choose = (language: PageLanguage) => {
    preferences = [language];
    render(answer);
  };
  showPassport(root, passport, languageSwitch(translator, choose, moreLanguages(translator, choose)));
  document.getElementById("unchecked")?.remove();
}

/** A browser may show a static page from its cache for weeks, and so hide a recall. */
async function reloadIfRenewed(): Promise<void> {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (data.server || !isHosted || navigation?.type === "reload") return;
  // Not a conditional request: a host answers that by the file's date, which an upload may not have advanced.
  const reply = await fetch(address, { cache: "reload" });
  if (reply.ok && !(await reply.text()).includes(dataText)) location.reload();
}

const timeout = (milliseconds: number) => new Promise<null>((done) => setTimeout(done, milliseconds, null));

async function start(): Promise<void> {
  // A host's error page is this page without evidence. The lot's own page may know the serial number.
  const [, lot, serial] = /^(.*\/01\/\d{14}\/10\/[^/]+)\/21\/([^/]+)/.exec(address.pathname) ?? [];
  if (lot && !data.evidence && !data.server && address.protocol !== "file:")
    return location.replace(`${address.origin}${lot}/?s=${serial}`);
  if (data.server && !data.server.code_result) {
    // The time zone gives the sighting its country. The answer does not depend on it.
    const query = `${address.search}${address.search ? "&" : "?"}zone=${encodeURIComponent(timeZone())}`;
    fetch(address.origin + address.pathname + query).catch(() => undefined);
  }
  const answer = await answerLabel(data, address, fetchFile);
  const confirming = answer.goods && confirmingDomain(answer.goods, data.base_url ?? "", address, fetchFile);
  if (answer.goods && answer.serial !== null && !data.unit_sheets)
    data = {
      ...data,
      unit_sheets: await Promise.race([fetchUnitSheets(answer.goods, answer.serial, fetchFile), timeout(SHEET_WAIT)]),
    };
  domain = await Promise.race([confirming, timeout(DOMAIN_WAIT)]);
  render(answer);
  performance.mark("answered");
  reloadIfRenewed().catch(() => undefined);
  if (domain === (await confirming)) return;
  domain = await confirming;
  render(answer);
}

// Only a failed check means that the page is altered. After any other error, the page's own text says that it is unchecked.
void start();
