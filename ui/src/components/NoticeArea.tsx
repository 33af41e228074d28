// The one place of a page for its notices. Components at any depth declare a banner, and it is drawn there.

import { createContext, type ReactNode, use, useCallback, useLayoutEffect, useMemo, useRef, useState } from "react";
import { createPortal } from "react-dom";
import "./noticeArea.css";

/** A banner in any other element, such as a section or a form, speaks of that and stays in it. */
const PAGE_PARTS = ".sr-detail, .sr-detail-top, .sr-action-bar";

interface Page {
  area: Element | null;
  findArea(): void;
}

const PageContext = createContext<Page | null>(null);

/** A subject's page, whose first `NoticeArea` collects its notices. */
export function NoticePage({ id, children }: { id: string; children: ReactNode }) {
  const frame = useRef<HTMLDivElement>(null);
  const [area, setArea] = useState<Element | null>(null);
  const [changes, setChanges] = useState(0);
  const findArea = useCallback(() => setChanges((count) => count + 1), []);
  useLayoutEffect(() => {
    if (changes > 0) setArea(frame.current?.querySelector(".sr-notices") ?? null);
  }, [changes]);
  const page = useMemo(() => ({ area, findArea }), [area, findArea]);
  return (
    <div ref={frame} className="sr-detail" data-testid={id}>
      <PageContext value={page}>{children}</PageContext>
    </div>
  );
}

/** Outside a subject's page, the notices are its children. */
export function NoticeArea({ children }: { children?: ReactNode }) {
  const findArea = use(PageContext)?.findArea;
  useLayoutEffect(() => {
    findArea?.();
    return findArea;
  }, [findArea]);
  return <div className="sr-notices">{children}</div>;
}

/** Draws a banner in the notice area if it stands in the page itself, its top or its action bar. */
export function PlacedNotice({ children }: { children: ReactNode }) {
  const page = use(PageContext);
  const marker = useRef<HTMLSpanElement>(null);
  const [isOfPage, setOfPage] = useState(page ? undefined : false);
  useLayoutEffect(() => {
    if (marker.current) setOfPage(marker.current.parentElement?.matches(PAGE_PARTS) ?? false);
  }, []);
  if (isOfPage === undefined) return <span hidden ref={marker} />;
  return isOfPage && page?.area ? createPortal(children, page.area) : children;
}
