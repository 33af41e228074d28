// The navigation rail: Home, the main pages of the firm's roles, the others under More, and Settings.

import { IconDots } from "@tabler/icons-react";
import { useState } from "react";
import { useMainPages } from "../features/customs/worklist/authority";
import { useLocale } from "../shared/format/format";
import type { NavEntry } from "../shared/navigation/feature";
import { routeUrl } from "../shared/navigation/route";
import { useHasShops } from "../shared/session/shops";
import { hasParent, useWhereabouts } from "./breadcrumbs";
import { NAV_ENTRIES } from "./features";

/** Number of rail entries with a digit shortcut, which is their position. */
const SHORTCUT_COUNT = 9;

const named = (names: string[]) => names.flatMap((name) => NAV_ENTRIES.filter((entry) => entry.name === name));

/** The entries above More, which have digit shortcuts. */
export function useMainEntries(): NavEntry[] {
  const parcels = useHasShops() ? ["parcels"] : [];
  return named(["home", ...parcels, ...useMainPages()]).slice(0, SHORTCUT_COUNT);
}

function NavLink({ entry, current, shortcut }: { entry: NavEntry; current?: string; shortcut?: number }) {
  const { t } = useLocale();
  return (
    <a
      href={routeUrl(entry.path)}
      aria-current={entry.name === current ? "page" : undefined}
      aria-keyshortcuts={shortcut?.toString()}
      data-testid={`nav-${entry.name}`}
    >
      <entry.icon size={20} stroke={1.7} aria-hidden="true" />
      <span>{t(`nav.${entry.name}`)}</span>
    </a>
  );
}

export function NavRail() {
  const { t } = useLocale();
  const current = useWhereabouts().entry;
  const [expanded, setExpanded] = useState(false);
  const main = useMainEntries();
  const settings = named(["settings"]);
  const others = NAV_ENTRIES.filter((entry) => ![...main, ...settings].includes(entry) && !hasParent(entry.name));
  const hasMore = others.length > 1;
  const shown = others.filter((entry) => !hasMore || expanded || entry.name === current);
  return (
    <nav className="sr-rail" aria-label={t("nav.label")}>
      <svg viewBox="0 0 32 32" width="30" height="30" className="sr-logo" role="img" aria-label="Sealroad">
        <circle cx="16" cy="16" r="13" />
        <path d="M9 20c4 0 3-8 7-8s3 8 7 8" />
      </svg>
      {main.map((entry, n) => (
        <NavLink key={entry.name} entry={entry} current={current} shortcut={n + 1} />
      ))}
      {hasMore && (
        <button type="button" aria-expanded={expanded} onClick={() => setExpanded(!expanded)} data-testid="nav-more">
          <IconDots size={20} stroke={1.7} aria-hidden="true" />
          <span>{t("nav.more")}</span>
        </button>
      )}
      {[...shown, ...settings].map((entry) => (
        <NavLink key={entry.name} entry={entry} current={current} />
      ))}
    </nav>
  );
}
