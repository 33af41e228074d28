// All Chinese translations, bundled as one chunk that is loaded on demand.

import type { MessageTree } from "../i18n";

export const files = import.meta.glob<MessageTree>(
  [
    "../../words/*.zh.json",
    "../../shared/words.zh.json",
    "../../features/*/words.zh.json",
    "!../../words/verify.zh.json",
  ],
  { eager: true, import: "default" },
);
