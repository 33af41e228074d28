// Shows a page of the guide and follows its links, with a history of its own.

import "./help.css";
import { useQuery } from "@tanstack/react-query";
import { type MouseEvent, useLayoutEffect, useMemo, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import { SecondaryButton, Soft } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/errors/CallStatus";
import { LANGUAGES, languageFor } from "../i18n";
import { guidePath, renderDocument, splitAddress } from "./documents";
import { INDEX_PAGE } from "./topics";

interface Visit {
  address: string;
  previous?: Visit;
  /** Where the reader left the page. */
  scrollTop?: number;
}

export function Reader({ page }: { page: string }) {
  const { t, i18n } = useTranslation();
  const [visit, setVisit] = useState<Visit>({ address: guidePath(page, i18n.language) });
  const { path, anchor } = splitAddress(visit.address);
  const { data: html, error, refetch } = useQuery({ queryKey: ["guide", path], queryFn: () => renderDocument(path) });
  const content = useMemo(() => ({ __html: html ?? "" }), [html]);
  const article = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (!html || !article.current) return;
    const headings = [...article.current.querySelectorAll<HTMLElement>("[data-anchor]")];
    const target = headings.find((heading) => heading.dataset.anchor === anchor);
    (target ?? headings[0])?.focus({ preventScroll: true });
    article.current.scrollTop = visit.scrollTop ?? target?.offsetTop ?? 0;
  }, [html, anchor, visit]);
  const go = (address: string) => setVisit({ address, previous: { ...visit, scrollTop: article.current?.scrollTop } });
  const follow = (event: MouseEvent) => {
    const address = (event.target as Element).closest("a")?.dataset.address;
    if (!address) return;
    event.preventDefault();
    go(address);
  };
  return (
    <>
      <div className="sr-help-bar">
        <SecondaryButton size="xs" disabled={!visit.previous} onClick={() => setVisit(visit.previous ?? visit)}>
          {t("common.back")}
        </SecondaryButton>
        <SecondaryButton size="xs" onClick={() => go(guidePath(INDEX_PAGE, i18n.language))}>
          {t("help.index")}
        </SecondaryButton>
        {i18n.language !== "en" && !path.startsWith("docs/guide/") && <Soft>{t("help.english-only")}</Soft>}
      </div>
      <ErrorBanner error={error} onRetry={refetch} />
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: Enter on a link inside is a click. */}
      <article
        ref={article}
        className="sr-help"
        lang={LANGUAGES[languageFor(path.split("/")[2] ?? "", [])]}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
        tabIndex={0}
        onClick={follow}
        // biome-ignore lint/security/noDangerouslySetInnerHtml: bundled pages only, with their own HTML escaped.
        dangerouslySetInnerHTML={content}
        data-autofocus
        data-testid="help-page"
      />
    </>
  );
}
