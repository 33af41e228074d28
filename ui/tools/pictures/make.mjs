// Writes docs/pictures/{en,zh,de}. `cargo xtask pictures` runs it as `node make.mjs PROGRAM [LANGUAGE…]`.
// @ts-check

import { existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { Walk } from "./walk.mjs";

const [program = "sealroad", ...languages] = process.argv.slice(2);
const out = fileURLToPath(new URL("../../../docs/pictures", import.meta.url));
const steps = readFileSync(new URL("steps.txt", import.meta.url), "utf8").split("\n");
const executablePath = (process.env.PATH ?? "")
  .split(delimiter)
  .flatMap((folder) => [join(folder, "chromium"), join(folder, "chromium-browser")])
  .find(existsSync);
const browser = await chromium.launch({ executablePath, args: ["--disable-gpu", "--disable-lcd-text"] });

/** @param {string} language */
async function makePictures(language) {
  const walk = new Walk({ browser, program, language, out });
  for (const [index, step] of steps.entries()) {
    try {
      if (step && !step.startsWith("#")) await walk.step(step);
    } catch (error) {
      console.error(`steps.txt:${index + 1} (${language}): ${step}\n${error}`);
      process.exitCode = 1;
      break;
    }
  }
  await walk.close();
}

await Promise.all((languages.length > 0 ? languages : ["en", "zh", "de"]).map(makePictures));
await browser.close();
