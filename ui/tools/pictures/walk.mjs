// Carries out the steps of `steps.txt` in Chromium, on servers of its own, in one language.
// @ts-check

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";

/** @import { ChildProcess } from "node:child_process" */
/** @import { Browser, BrowserContextOptions, Page } from "playwright-core" */

/** @type {Record<string, string>} */
const LOCALES = { en: "en-GB", zh: "zh-CN", de: "de-DE" };
const WINDOW = { viewport: { width: 1180, height: 1100 } };
const PHONE = { viewport: { width: 390, height: 720 }, deviceScaleFactor: 1.5, isMobile: true };
/** Only ends a hang: an unoptimised program is slow to sign the sample. */
const TIMEOUT_MS = 120_000;
const MARGIN = 12;
const DAY_MS = 86_400_000;

/**
 * A word is a test id, in which `*` stands for any beginning or ending. Anything with a bracket or `css=` is CSS.
 * @param {string} target
 */
function selector(target) {
  if (/^css=|\[/.test(target)) return target;
  const [head, tail] = target.split("*");
  if (tail === undefined) return `[data-testid="${head}"]`;
  return (head ? `[data-testid^="${head}"]` : "") + (tail ? `[data-testid$="${tail}"]` : "");
}

export class Walk {
  folder = mkdtempSync(join(tmpdir(), "sealroad-pictures-"));
  /** @type {ChildProcess[]} */
  servers = [];
  /** @type {Map<string, Page>} */
  pages = new Map();
  current = "";

  /** @param {{ browser: Browser, program: string, language: string, out: string }} options */
  constructor({ browser, program, language, out }) {
    this.browser = browser;
    this.program = program;
    this.language = language;
    this.out = out;
  }

  get page() {
    const page = this.pages.get(this.current);
    if (!page) throw new Error("the first step must be `computer`");
    return page;
  }

  /** @param {string} line */
  async step(line) {
    const [verb = "", target, ...words] = this.expand(line).split(" ");
    await Reflect.apply(/** @type {() => unknown} */ (Reflect.get(this, verb)), this, [target, words.join(" ")]);
  }

  /**
   * `{+3}` is the day in three days, and `{lamp|灯|Lampe}` a text in English, Chinese and German.
   * @param {string} text
   */
  expand(text) {
    const index = Object.keys(LOCALES).indexOf(this.language);
    return text
      .replace(/\{([+-]\d+)\}/g, (_, days) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10))
      .replace(/\{([^{}]*\|[^{}]*)\}/g, (_, texts) => texts.split("|")[index]);
  }

  /** @param {string} target */
  find(target) {
    return this.page.locator(selector(target)).filter({ visible: true }).first();
  }

  /**
   * @param {string} name
   * @param {string} url
   * @param {BrowserContextOptions} device
   */
  async open(name, url, device) {
    const context = await this.browser.newContext({
      ...device,
      locale: LOCALES[this.language],
      reducedMotion: "reduce",
    });
    context.setDefaultTimeout(TIMEOUT_MS);
    const page = await context.newPage();
    this.pages.set(name, page);
    await page.goto(url);
  }

  /**
   * Changes to a computer, which starts with an empty data folder.
   * @param {string} name
   */
  async computer(name) {
    if (!this.pages.has(name)) {
      const data = join(this.folder, name);
      const env = { ...process.env, HOME: this.folder };
      const server = spawn(this.program, ["serve", "--data", data], { env, stdio: ["ignore", "pipe", "ignore"] });
      this.servers.push(server);
      const [line] = await once(createInterface(server.stdout), "line");
      const { url, token } = JSON.parse(line);
      await this.open(name, `${url}/#token=${token}`, WINDOW);
    }
    this.current = name;
  }

  /**
   * Opens a saved file on a phone.
   * @param {string} file
   */
  async phone(file) {
    await this.open(file, pathToFileURL(join(this.folder, file)).href, PHONE);
    this.current = file;
  }

  /**
   * Sets the window's height, for lists that fill it.
   * @param {string} pixels
   */
  async height(pixels) {
    await this.page.setViewportSize({ ...WINDOW.viewport, height: Number(pixels) });
  }

  /** @param {string} route */
  async go(route) {
    await this.page.evaluate((hash) => Object.assign(location, { hash }) && null, route);
  }

  /**
   * @param {string} target
   * @param {string} text
   */
  async see(target, text) {
    const found = this.page.locator(selector(target)).filter({ visible: true, hasText: text });
    await found.first().waitFor();
  }

  /** @param {string} target */
  async gone(target) {
    await this.find(target).waitFor({ state: "hidden" });
  }

  /** @param {string} target */
  async click(target) {
    await this.find(target).click();
  }

  /** @param {string} key */
  async press(key) {
    await this.page.keyboard.press(key);
  }

  /** Reviews and signs the open form. */
  async sign() {
    await this.click("review");
    await this.click("sign");
    await this.gone("review-screen");
  }

  /**
   * @param {string} target
   * @param {string} text
   */
  async fill(target, text) {
    await this.find(target).fill(text);
  }

  /**
   * Types into a combobox, and takes the option with the text after ` > `, or else with the typed text.
   * @param {string} target
   * @param {string} text
   */
  async pick(target, text) {
    const [typed = "", wanted = typed] = text.split(" > ");
    await this.click(target);
    await this.page.keyboard.press("ControlOrMeta+a");
    await this.page.keyboard.insertText(typed);
    await this.page.getByRole("option").filter({ hasText: wanted }).first().click();
  }

  /**
   * Drops a spreadsheet of this folder, or a file that `save` has kept.
   * @param {string} target
   * @param {string} name
   */
  async drop(target, name) {
    const bytes = name.endsWith(".csv")
      ? Buffer.from(this.expand(readFileSync(new URL(name, import.meta.url), "utf8")))
      : readFileSync(join(this.folder, name));
    await this.find(target).evaluate(
      (element, file) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([new Uint8Array(file.bytes)], file.name));
        element.dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer }));
      },
      { name, bytes: [...bytes] },
    );
  }

  /**
   * Gives a file that `save` has kept to the page's last file field.
   * @param {string} name
   */
  async upload(name) {
    await this.page.locator("input[type=file]").last().setInputFiles(join(this.folder, name));
  }

  /**
   * Clicks a button and keeps the file that it saves.
   * @param {string} target
   * @param {string} name
   */
  async save(target, name) {
    const [download] = await Promise.all([this.page.waitForEvent("download"), this.click(target)]);
    await download.saveAs(join(this.folder, name));
  }

  /** @param {string} target */
  async box(target) {
    const box = await this.find(target).boundingBox();
    if (!box) throw new Error(`${target} is not on the screen`);
    return box;
  }

  /**
   * The box of a first target with a margin, which ends below a second target or at a height in pixels.
   * @param {string} area
   */
  async clip(area) {
    const [target = "", end = target] = area.split(" ");
    const { x, y, width } = await this.box(target);
    const last = Number(end) ? { y, height: Number(end) } : await this.box(end);
    const margin = /main|body|dialog/.test(target) ? 0 : MARGIN;
    const bottom = last.y + last.height + (end === target ? margin : MARGIN);
    return { x: x - margin, y: y - margin, width: width + 2 * margin, height: bottom - y + margin };
  }

  /**
   * Saves a part of the page, once two screenshots in a row are the same.
   * @param {string} name
   * @param {string} area
   */
  async picture(name, area) {
    await this.page.mouse.move(0, 0);
    await this.find(area.split(" ")[0] ?? "").evaluate((element) => {
      element.style.scrollMargin = "60px";
      element.scrollIntoView({ block: "nearest" });
    });
    /** @type {Buffer} */
    let previous = Buffer.of(0);
    /** @type {Buffer} */
    let present = Buffer.of();
    while (!present.equals(previous)) {
      await this.page.waitForTimeout(700);
      previous = present;
      present = await this.page.screenshot({ clip: await this.clip(area), animations: "disabled" });
    }
    const reduce = "png:- +dither -colors 96 -strip -quality 90 png8:-".split(" ");
    mkdirSync(join(this.out, this.language), { recursive: true });
    writeFileSync(join(this.out, this.language, `${name}.png`), execFileSync("convert", reduce, { input: present }));
  }

  async close() {
    for (const page of this.pages.values()) await page.context().close();
    await Promise.all(this.servers.filter((server) => server.kill()).map((server) => once(server, "exit")));
    rmSync(this.folder, { recursive: true });
  }
}
