// Entry point of a parcel's page: loads what it shares with other pages, verifies the lots and renders it.

import "../older-browsers";
import { element } from "../page/dom";
import type { FetchFile } from "../passport/data";
import { confirmingDomain } from "../passport/trust";
import { type ParcelData, type Parts, type Returns, verifyLots } from "./data";
import { chooseLanguage, textsIn } from "./texts";
import { showParcel } from "./view";

/** How long the page waits for a file that it can do without, in milliseconds. */
const PATIENCE = 3_000;

const readData = (page: Document): ParcelData | null =>
  JSON.parse(page.getElementById("parcel-data")?.textContent ?? "null");

const fetchFile: FetchFile = async (path) => {
  const reply = await fetch(path, { cache: "reload", signal: AbortSignal.timeout?.(PATIENCE) });
  return reply.ok ? reply.text() : null;
};

/** A browser may keep a static file for weeks, and so hide a recall. All are therefore requested anew. */
async function loadStatic(cached: ParcelData): Promise<ParcelData> {
  const text = await fetchFile(location.href).catch(() => null);
  const data = readData(new DOMParser().parseFromString(text ?? "", "text/html")) ?? cached;
  const parts: Parts = {};
  Object.assign(window, { sealroadParts: parts });
  const load = (name: string) =>
    new Promise((done) => {
      const script = element("script", { src: `${name}.js?${Date.now()}` });
      document.head.append(Object.assign(script, { onload: done, onerror: done }));
    });
  await Promise.all([data.shop, ...data.lots].map(load));
  return { ...data, parts };
}

async function send(body: URLSearchParams): Promise<Returns> {
  const reply = await fetch(location.href, { method: "POST", body });
  if (!reply.ok) throw new Error(`status ${reply.status}`);
  return reply.json();
}

async function start(embedded: ParcelData | null): Promise<void> {
  const data = embedded && !embedded.parts ? await loadStatic(embedded) : embedded;
  const checks = (data ? verifyLots(data) : []).map(async (lot) => ({
    ...lot,
    domain:
      lot.goods && (await confirmingDomain(lot.goods, lot.passport?.base_url ?? "", new URL(location.href), fetchFile)),
    passportUrl: embedded?.parts ? `?passport=${lot.name}` : `passport-${lot.name}.html`,
  }));
  const language = chooseLanguage([...navigator.languages, data?.parcel.language ?? "en"]);
  document.title = textsIn(language).text(data ? "order" : "unknown", { number: data?.parcel.number ?? "" });
  showParcel(document.body, { data, lots: await Promise.all(checks), language, send });
}

// Data of an unexpected shape must not leave a blank page.
Promise.resolve(document)
  .then(readData)
  .then(start)
  .catch(() => start(null));
