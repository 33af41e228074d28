// All German translations, bundled as one chunk that is loaded on demand.

import type { MessageTree } from "../i18n";

export const files = import.meta.glob<MessageTree>(
  [
    "../../words/*.de.json",
    "../../shared/words.de.json",
    "../../features/*/words.de.json",
    "!../../words/verify.de.json",
  ],
  { eager: true, import: "default" },
);
