// Shows a passport as the phone does. A shadow root keeps its style apart from the window's.

import { useComputedColorScheme } from "@mantine/core";
import { useLayoutEffect, useMemo, useRef } from "react";
import { useLocale } from "../../../shared/format/format";
import { element } from "../../../verify/page/dom";
import { preferredLanguage, Translator } from "../../../verify/page/i18n";
import passportStyle from "../../../verify/passport/passport.css?inline";
import { type Passport, showPassport } from "../../../verify/passport/view";
import panelStyle from "./panel.css?inline";

/** The passport's messages in the window's language. */
export function usePassportTranslator(): Translator {
  const { language } = useLocale().f;
  return useMemo(() => new Translator(preferredLanguage([language])), [language]);
}

/** `name` is that of the file, or the code. `verdict` is the core's, if it has checked evidence. */
export function PassportPanel({ passport, name, verdict }: { passport: Passport; name: string; verdict?: string }) {
  const scheme = useComputedColorScheme("light");
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (!host.current) return;
    const shadow = host.current.shadowRoot ?? host.current.attachShadow({ mode: "open" });
    const root = element("div", { id: "passport" });
    shadow.replaceChildren(element("style", {}, passportStyle, panelStyle), root);
    showPassport(root, passport, element("div", { class: "file" }, name));
    // A link would lead the window away from the application.
    for (const link of root.querySelectorAll("a")) link.removeAttribute("href");
  }, [passport, name]);
  return <div ref={host} data-testid="verify-verdict" data-verdict={verdict} data-scheme={scheme} />;
}
