// Entry point of the standalone verifier page: holds its state, accepts evidence and anchor files, and renders the
// result.

import "../older-browsers";
import "../passport/passport.css";
import "./page.css";
import { verifyEvidence } from "../evidence";
import { icon, paragraph } from "../passport/parts";
import { Translator as PassportTranslator } from "../passport/translator";
import { languageSwitch, type Passport, showPassport } from "../passport/view";
import { hasCurrentNormalization } from "../unicode";
import { element } from "./dom";
import { type Language, preferredLanguage, Translator } from "./i18n";
import { type KnownNetwork, loadNetworks, readNetwork, saveNetworks } from "./networks";
import { evidenceInPdf, isPdf, MAX_PDF_BYTES, type PdfProblem } from "./pdf";
import { recordsView } from "./records-view";
import { resultOf } from "./result-view";

/** The file the reader chose. For a PDF, `bytes` is the embedded evidence, or empty if `pdf` names a problem. */
type ChosenFile = { readonly name: string; readonly bytes: Uint8Array; readonly pdf: PdfProblem | "found" | null };

let i18n = new Translator(preferredLanguage(navigator.languages));
let networks: readonly KnownNetwork[] = loadNetworks();
let requiredNetwork: string | null = null;
let chosenFile: ChosenFile | null = null;
/** Sequence number of the chosen file, so that a slow read never replaces a later one. */
let latestRequest = 0;
let anchorInvalid = false;

const root = document.body.appendChild(element("div", { id: "passport" }));
const dropSection = element("section", { class: "card drop" });
const networksSection = element("section", { class: "card networks" });

function render(): void {
  document.documentElement.lang = i18n.tag;
  document.title = `${i18n.translate("title")} · Sealroad`;
  renderDropSection();
  renderNetworks();
  renderResult();
}

function show(passport: Passport): void {
  const choose = (language: Language) => {
    i18n = new Translator(language);
    render();
  };
  const cards = [...passport.cards, dropSection, networksSection];
  showPassport(root, { ...passport, cards }, languageSwitch(new PassportTranslator(i18n.language), choose));
}

/** The page without a verdict. */
function showText(text: string): void {
  delete root.dataset.verdict;
  const head = { look: "checks", title: i18n.translate("title"), body: [paragraph(text, "why")] } as const;
  show({ kind: "Sealroad", head, cards: [], footer: [] });
}

/** A button that opens a file picker. The input itself is hidden from the keyboard and screen readers. */
function filePickerButton(id: string, text: string, onFile: (file: File) => void): HTMLElement {
  const input = element("input", { type: "file", hidden: "" });
  input.addEventListener("change", () => {
    const file = input.files?.[0];
    if (file) onFile(file);
    input.value = "";
  });
  const button = element("button", { type: "button", id, class: id === "choose" ? "action" : "action quiet" }, text);
  button.addEventListener("click", () => input.click());
  return element("span", {}, button, input);
}

function renderDropSection(): void {
  if (!hasCurrentNormalization()) {
    dropSection.replaceChildren(element("p", { role: "alert" }, i18n.translate("old")));
    return;
  }
  dropSection.replaceChildren(
    element("p", {}, i18n.translate("drop")),
    filePickerButton("choose", i18n.translate("choose"), openEvidenceFile),
  );
}

function renderNetworks(): void {
  const list = element("ul");
  for (const { genesis } of networks) {
    const button = element("button", { type: "button" }, i18n.translate("networks.remove", { name: genesis.name }));
    button.addEventListener("click", () => removeNetwork(genesis.network));
    const id = element("code", { title: genesis.network }, genesis.network.slice(0, 16));
    list.append(element("li", {}, element("strong", {}, genesis.name), " ", id, " ", button));
  }
  networksSection.replaceChildren(
    element("h2", {}, icon("genuine"), i18n.translate("networks")),
    element("p", { class: "soft" }, i18n.translate("networks.why")),
    networks.length === 0 ? element("p", {}, i18n.translate("networks.none")) : list,
    filePickerButton("add-anchor", i18n.translate("networks.add"), addAnchorFile),
  );
  if (anchorInvalid)
    networksSection.append(element("p", { class: "bad", role: "alert" }, i18n.translate("networks.bad")));
  if (networks.length > 0) networksSection.append(requiredNetworkSelect());
}

function requiredNetworkSelect(): HTMLElement {
  const select = element(
    "select",
    { id: "demanded" },
    element("option", { value: "" }, i18n.translate("networks.any")),
  );
  for (const { genesis } of networks) select.append(element("option", { value: genesis.network }, genesis.name));
  select.value = requiredNetwork ?? "";
  select.addEventListener("change", () => {
    requiredNetwork = select.value === "" ? null : select.value;
    renderResult();
    select.focus();
  });
  return element("label", {}, element("span", {}, i18n.translate("networks.expect")), select);
}

function removeNetwork(network: string): void {
  networks = networks.filter((one) => one.genesis.network !== network);
  if (requiredNetwork === network) requiredNetwork = null;
  saveNetworks(networks);
  renderNetworks();
  renderResult();
  document.getElementById("add-anchor")?.focus();
}

async function addAnchorFile(file: File): Promise<void> {
  const read = readNetwork(new Uint8Array(await file.arrayBuffer()));
  anchorInvalid = read === null;
  if (read !== null) {
    networks = [...networks.filter((one) => one.genesis.network !== read.genesis.network), read];
    saveNetworks(networks);
  }
  renderNetworks();
  renderResult();
  if (read !== null && chosenFile !== null) scrollToVerdict();
}

async function readChosenFile(file: File): Promise<ChosenFile> {
  // Reading one byte beyond the limit is enough to detect an oversized file.
  const bytes = new Uint8Array(await file.slice(0, MAX_PDF_BYTES + 1).arrayBuffer());
  if (!isPdf(bytes)) return { name: file.name, bytes, pdf: null };
  const found = await evidenceInPdf(bytes);
  if (typeof found === "string") return { name: file.name, bytes: new Uint8Array(), pdf: found };
  return { name: file.name, bytes: found, pdf: "found" };
}

async function openEvidenceFile(file: File): Promise<void> {
  const request = ++latestRequest;
  chosenFile = null;
  showText(i18n.translate("working", { file: file.name }));
  const read = await readChosenFile(file).catch(() => ({ name: file.name, bytes: new Uint8Array(), pdf: null }));
  if (request !== latestRequest) return;
  chosenFile = read;
  renderResult();
  scrollToVerdict();
}

/** Focuses the verdict and scrolls to the top, since the buttons are below the result. */
function scrollToVerdict(): void {
  document.getElementById("verdict")?.focus({ preventScroll: true });
  document.documentElement.scrollTop = 0;
}

function showResult({ name, bytes, pdf }: ChosenFile): void {
  const trusted = networks.map((one) => one.genesis);
  const result = verifyEvidence(bytes, { trusted, expected: trusted.find((one) => one.network === requiredNetwork) });
  const { evidence, report } = result;
  const passport = resultOf(i18n, { ...result, name, size: bytes.length }, { pdf });
  const records = evidence !== null && report.first_failed === null ? recordsView(i18n, evidence) : null;
  root.dataset.verdict = report.verdict;
  show({ ...passport, cards: [...passport.cards, records] });
}

function renderResult(): void {
  if (chosenFile === null) showText(i18n.translate("lead"));
  else showResult(chosenFile);
}

/** Treats a file dropped anywhere as evidence; otherwise the browser would navigate to it. */
function acceptDrops(): void {
  addEventListener("dragover", (event) => {
    event.preventDefault();
    dropSection.classList.add("over");
  });
  addEventListener("dragleave", () => dropSection.classList.remove("over"));
  addEventListener("drop", (event) => {
    event.preventDefault();
    dropSection.classList.remove("over");
    const file = event.dataTransfer?.files[0];
    if (file && hasCurrentNormalization()) void openEvidenceFile(file);
  });
}

acceptDrops();
render();
