// Entry point of the UI: loads fonts and translations, then mounts the app.

import { createRoot } from "react-dom/client";
import { createQueryClient } from "./api/hooks";
import { App } from "./app/App";
import { languageFor, loadLanguage } from "./app/i18n";
import { loadFonts } from "./app/letters";

async function bootstrap(root: HTMLElement): Promise<void> {
  await Promise.all([loadFonts(), loadLanguage(languageFor("system"))]);
  createRoot(root).render(<App client={createQueryClient()} />);
}

const root = document.getElementById("root");
if (root) bootstrap(root);
