// Remembers the pages that led to the open one, for the back arrow. The browser's history cannot be read, and a
// finished form leaves its subject in it twice.

import { useEffect, useState } from "react";
import { parseRoute, replacedUrl } from "../shared/navigation/route";

const MAX_PAGES = 50;

const pathOf = (url: string) => parseRoute(url).parts.join("/");

/** Other filters or another side panel do not make another page. */
const isSamePage = (a: string | undefined, b: string | undefined) =>
  a !== undefined && b !== undefined && pathOf(a) === pathOf(b);

/** The trail ends with the open page. Going to the page before it shortens the trail. */
function extendTrail(trail: string[], url: string, replaced: string | undefined): string[] {
  const last = trail.at(-1);
  if (isSamePage(last, url)) return [...trail.slice(0, -1), url];
  const earlier = isSamePage(last, replaced) ? trail.slice(0, -1) : trail;
  const wentBack = [1, 2].find((steps) => isSamePage(earlier.at(-steps), url));
  return [...(wentBack ? earlier.slice(0, -wentBack) : earlier), url].slice(-MAX_PAGES);
}

/** The URL of the page that the user came from, as they left it. */
export function usePreviousPage(): string | undefined {
  const [trail, setTrail] = useState([window.location.hash]);
  useEffect(() => {
    const follow = (event: Event) => {
      const url = window.location.hash;
      setTrail((pages) => extendTrail(pages, url, replacedUrl(event)));
    };
    window.addEventListener("hashchange", follow);
    return () => window.removeEventListener("hashchange", follow);
  }, []);
  const previous = trail.at(-2);
  // A window opens on Home without a fragment.
  return previous === "" ? "#/" : previous;
}
