// The bar above every page: the way back, search, scan mode, preferences, the lock and help.

import { Button, Menu, Tooltip, useComputedColorScheme } from "@mantine/core";
import {
  IconArrowLeft,
  IconBarcode,
  IconCheck,
  IconKeyboard,
  IconLanguage,
  IconLock,
  IconMoon,
  IconSearch,
  IconSun,
} from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useRef } from "react";
import { useTranslation } from "react-i18next";
import type { Settings } from "../api/generated";
import { useCallMutation } from "../api/hooks";
import { IconButton } from "../components/Blocks";
import { useShortcuts } from "../components/shortcuts";
import { LANGUAGE_TAGS } from "../shared/inputs/LanguageChoice";
import { HelpButton } from "../shared/navigation/help";
import { routeUrl } from "../shared/navigation/route";
import { useSession } from "../shared/session/session";
import { useWhereabouts } from "./breadcrumbs";
import { usePreviousPage } from "./trail";

export interface Preferences {
  language: string;
  onLanguage(language: string): void;
  settings: Settings;
  onSettings(settings: Settings): void;
}

function Breadcrumbs() {
  const { t } = useTranslation();
  const { crumbs } = useWhereabouts();
  const previous = usePreviousPage();
  if (crumbs.length === 0) return null;
  return (
    <nav className="sr-crumbs" aria-label={t("nav.breadcrumbs")} data-testid="breadcrumbs">
      <a
        href={previous ?? crumbs.at(-1)?.href}
        aria-label={t("keys.back")}
        title={t("keys.back")}
        data-testid="way-back"
      >
        <IconArrowLeft size={18} aria-hidden="true" />
      </a>
      <ol>
        {crumbs.map(({ labelKey, href }) => (
          <li key={labelKey}>{href ? <a href={href}>{t(labelKey)}</a> : <span>{t(labelKey)}</span>}</li>
        ))}
      </ol>
    </nav>
  );
}

/** Its icon and the languages' own names need no knowledge of the current language. */
function PreferencesMenu(props: Preferences & { onShowShortcuts(): void }) {
  const { t } = useTranslation();
  const button = useRef<HTMLButtonElement>(null);
  const dark = useComputedColorScheme("light") === "dark";
  const showShortcuts = () => {
    // The dialog returns the focus to where it finds it, and the menu's items disappear.
    button.current?.focus();
    props.onShowShortcuts();
  };
  return (
    <Menu position="bottom-end" shadow="md" withInitialFocusPlaceholder={false}>
      <Menu.Target>
        <IconButton
          ref={button}
          aria-label={t("nav.preferences")}
          title={t("nav.preferences")}
          data-testid="language-switch"
        >
          <IconLanguage size={18} />
        </IconButton>
      </Menu.Target>
      <Menu.Dropdown miw={200}>
        {LANGUAGE_TAGS.map((tag) => (
          <Menu.Item
            key={tag}
            lang={tag}
            aria-current={tag === props.language}
            leftSection={<IconCheck size={16} opacity={tag === props.language ? 1 : 0} />}
            onClick={() => props.onLanguage(tag)}
            data-testid={`language-${tag}`}
          >
            {t(`languages.own.${tag}`)}
          </Menu.Item>
        ))}
        <Menu.Divider />
        <Menu.Item
          leftSection={dark ? <IconSun size={16} /> : <IconMoon size={16} />}
          onClick={() => props.onSettings({ ...props.settings, scheme: dark ? "light" : "dark" })}
          data-testid="scheme-switch"
        >
          {t(dark ? "settings.to-light" : "settings.to-dark")}
        </Menu.Item>
        <Menu.Item leftSection={<IconKeyboard size={16} />} onClick={showShortcuts} data-testid="keys">
          {t("keys.title")}
        </Menu.Item>
      </Menu.Dropdown>
    </Menu>
  );
}

/** Locks the window of a protected folder. */
function LockButton() {
  const { t } = useTranslation();
  const client = useQueryClient();
  const { protection } = useSession();
  const mutation = useCallMutation<"lock">((session) => client.setQueryData(["session", { call: "session" }], session));
  const lock = () => mutation.mutate({ call: "lock" });
  useShortcuts({ "ctrl+l": lock }, Boolean(protection));
  if (!protection) return null;
  return (
    <Tooltip label={t("protection.lock")}>
      <IconButton aria-label={t("protection.lock")} onClick={lock} data-testid="lock">
        <IconLock size={18} />
      </IconButton>
    </Tooltip>
  );
}

export function TopBar(props: Preferences & { onSearch(): void; onShowShortcuts(): void }) {
  const { t } = useTranslation();
  const { party } = useSession();
  return (
    <header className="sr-top">
      {/* Another company of the sample may not read the pages of the last one. */}
      <Breadcrumbs key={party} />
      <button type="button" className="sr-search-open" onClick={props.onSearch} data-testid="search-field">
        <IconSearch size={16} aria-hidden="true" />
        <span>{t("search.hint")}</span>
        <kbd>{t("keys.ctrl")} K</kbd>
      </button>
      <div className="sr-top-tools">
        <Button
          component="a"
          href={routeUrl(["scan"])}
          size="xs"
          variant="default"
          leftSection={<IconBarcode size={16} />}
          data-testid="scan-mode"
        >
          {t("scan.title")}
        </Button>
        <PreferencesMenu {...props} />
        <LockButton />
        <HelpButton />
      </div>
    </header>
  );
}
