// Entry point of the UI: loads fonts and translations, then mounts the app.

import { createRoot } from "react-dom/client";
import { createQueryClient } from "./api/hooks";
import { App } from "./app/App";
import { loadFonts } from "./app/fonts";
import { languageFor, loadLanguage } from "./app/i18n";

async function bootstrap(root: HTMLElement): Promise<void> {
  await Promise.all([loadFonts(), loadLanguage(languageFor("system"))]);
  createRoot(root).render(<App client={createQueryClient()} />);
}

const root = document.getElementById("root");
if (root) bootstrap(root);
