// All English translations, bundled as one chunk that is loaded on demand.

import type { MessageTree } from "../i18n";

export const files = import.meta.glob<MessageTree>(
  [
    "../../words/*.en.json",
    "../../shared/words.en.json",
    "../../features/*/words.en.json",
    "!../../words/verify.en.json",
  ],
  { eager: true, import: "default" },
);
