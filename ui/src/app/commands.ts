// The commands of the palette. Each is offered only where it is allowed, and is searchable in every language.

import type { Settings } from "../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../api/hooks";
import { exportFormats } from "../shared/files/ExportMenu";
import { useExport } from "../shared/files/useExport";
import { formPageUrl } from "../shared/form/open";
import { useLocale } from "../shared/format/format";
import type { PaletteLink } from "../shared/navigation/feature";
import { routeUrl, useRoute } from "../shared/navigation/route";
import { useSession } from "../shared/session/session";
import { FEATURES, FORMS, NAV_ENTRIES } from "./features";
import { i18next, LANGUAGES } from "./i18n";

export interface Command {
  key: string;
  title: string;
  page: boolean;
  /** i18n keys of the terms that the command is found by. */
  termKeys: string[];
  /** The link target. */
  href?: string;
  /** Runs the command in place; if `keepOpen` is set, the palette stays open to show the result. */
  run?: () => void;
  keepOpen?: boolean;
}

const IDEOGRAPH = /[\u3400-\u9fff]/;

/** The lower-cased translations of a key in every language. */
function translationsOf(key: string): string[] {
  return Object.keys(LANGUAGES).map((language) => i18next.getFixedT(language)(key, "").toLowerCase());
}

/** Whether each query word is a prefix of one of the command's terms. Chinese has no spaces, so it matches anywhere. */
export function matchesQuery(command: Pick<Command, "termKeys">, query: string): boolean {
  // The palette renders with every page, and an empty query needs no translations.
  if (query.trim() === "") return true;
  const texts = command.termKeys.flatMap(translationsOf);
  const terms = texts.flatMap((text) => text.split(/[\s,/()（），、]+/));
  return query
    .toLowerCase()
    .split(/\s+/)
    .filter(Boolean)
    .every((word) => terms.some((w) => w.startsWith(word)) || (IDEOGRAPH.test(word) && texts.join(" ").includes(word)));
}

/** Commands that switch to another language or colour scheme. */
function useAppearanceCommands(settings: Settings, language: string, change: (next: Settings) => void): Command[] {
  const { t, f } = useLocale();
  const languages = Object.keys(LANGUAGES).filter((name) => name !== language);
  const schemes = ["system", "light", "dark"].filter((name) => name !== settings.scheme);
  return [
    ...languages.map((name) => ({
      key: `language-${name}`,
      title: f.pair(t("settings.language"), t(`languages.own.${name}`)),
      page: false,
      termKeys: ["settings.language", `languages.${name}`, `languages.own.${name}`],
      run: () => change({ ...settings, language: name }),
    })),
    ...schemes.map((name) => ({
      key: `scheme-${name}`,
      title: f.pair(t("settings.scheme"), t(`settings.${name}`)),
      page: false,
      termKeys: ["settings.scheme", `settings.${name}`, "search.also.scheme"],
      run: () => change({ ...settings, scheme: name }),
    })),
  ];
}

/** Export commands for the open subject or record, and the backup command, with their result message. */
function useFileCommands() {
  const { t, f } = useLocale();
  const { parts, query } = useRoute();
  const backup = useCallMutation<"backup">();
  const subject = parts[0] === "subject" ? (parts[1] ?? null) : query.get("open");
  const record = parts[0] === "record" ? (parts[1] ?? null) : null;
  const file = useExport(record ? { record } : { subject });
  const type = record ? "record" : subject?.split(":")[0];
  const forms = type ? exportFormats(type) : [];
  const commands: Command[] = forms.map((as) => ({
    key: `export-${as}`,
    title: f.pair(t("common.export"), t(`exports.${as}`)),
    page: false,
    termKeys: ["common.export", `exports.${as}`, "search.also.export", ...(as === "evidence" ? ["exports.proof"] : [])],
    run: () => file.run(as),
    keepOpen: true,
  }));
  commands.push({
    key: "backup",
    title: t("settings.backup"),
    page: false,
    termKeys: ["settings.backup", "search.also.backup"],
    run: () => backup.mutate({ call: "backup", to_daily_folder: true }),
    keepOpen: true,
  });
  const message = backup.data
    ? t(backup.data.losses.count > 0 ? "backups.incomplete" : "settings.backed-up", {
        name: backup.data.path ?? backup.data.name,
        size: f.bytes(backup.data.size),
      })
    : null;
  const forget = () => {
    file.reset();
    backup.reset();
  };
  return { commands, message, error: backup.error ?? file.error, forget, file };
}

/** Links to the forms that need no subject. */
function formLinks(isOperator: boolean): PaletteLink[] {
  const forms = FORMS.filter(
    (form) => form.standalone === "everyone" || (form.standalone === "operators" && isOperator),
  );
  return forms.map(({ kind }) => ({
    key: `new-${kind}`,
    labelKey: `actions.${kind}`,
    href: formPageUrl(kind),
    synonymKeys: ["search.also.new"],
  }));
}

export interface CommandsProps {
  settings: Settings;
  language: string;
  onSettings(settings: Settings): void;
  /** Whether the palette is open. */
  open: boolean;
  /** Requests confirmation before the sample is deleted. */
  onLeave(): void;
}

/** Returns all pages and commands, their result, and the action that leaves the sample once confirmed. */
export function useCommands(props: CommandsProps) {
  const { t } = useLocale();
  const session = useSession();
  const route = useRoute();
  const files = useFileCommands();
  const appearance = useAppearanceCommands(props.settings, props.language, props.onSettings);
  const leaveSample = useRefreshingMutation<"leave-sample">();
  const network = useCall({ call: "network" }, { enabled: session.shared && props.open });
  const command = ({ key, labelKey, href, synonymKeys = [] }: PaletteLink): Command => {
    return { key, title: t(labelKey), page: false, termKeys: [labelKey, ...synonymKeys], href };
  };
  const page = (link: PaletteLink): Command => ({ ...command(link), page: true });
  const pages = NAV_ENTRIES.map(({ name, path }) => page({ key: name, labelKey: `nav.${name}`, href: routeUrl(path) }));
  const lists = FEATURES.flatMap((feature) => feature.tabs ?? []).map(page);
  const links = [
    ...(session.locked ? [] : formLinks(network.data?.operator ?? false)),
    ...FEATURES.flatMap((feature) => feature.commands?.(session, route) ?? []),
  ];
  const commands = [...links.map(command), ...files.commands, ...appearance];
  if (session.sample) {
    const leave = {
      key: "leave-sample",
      title: t("sample.leave"),
      page: false,
      termKeys: ["sample.leave"],
      keepOpen: true,
    };
    commands.push({ ...leave, run: props.onLeave });
  }
  return {
    all: [...pages, ...commands, ...lists],
    message: files.message,
    file: files.file,
    error: files.error ?? leaveSample.error,
    forget: files.forget,
    leave: () => leaveSample.mutate({ call: "leave-sample" }),
  };
}
