// The commands of the palette. Each is offered only where it is allowed, and is searchable in every language.

import { useQueryClient } from "@tanstack/react-query";
import { useTranslation } from "react-i18next";
import type { Call, Settings } from "../api/generated";
import { useCall, useCallMutation } from "../api/hooks";
import { exportFormats } from "../shared/Actions";
import { formPage } from "../shared/form/open";
import { useFormats } from "../shared/format";
import { routeUrl, useRoute } from "../shared/route";
import { useSession } from "../shared/session";
import { useExport } from "../shared/useExport";
import { i18next, LANGUAGES } from "./i18n";

export interface Command {
  key: string;
  title: string;
  page: boolean;
  /** i18n keys of the terms that the command is found by. */
  words: string[];
  /** The link target. */
  href?: string;
  /** Runs the command in place; if `stays` is set, the palette stays open to show the result. */
  run?: () => void;
  stays?: boolean;
}

const PAGES: Array<[string, string[]]> = [
  ["home", []],
  ["goods", ["goods", "lots"]],
  ["market", ["market"]],
  ["orders", ["orders"]],
  ["shipments", ["shipments"]],
  ["customs", ["customs"]],
  ["credit", ["credit"]],
  ["parties", ["parties"]],
  ["verify", ["verify"]],
  ["ledger", ["ledger"]],
  ["network", ["network"]],
  ["settings", ["settings"]],
];

/** Tabs that can be opened directly. */
const TABS: Array<[string, string, string[]]> = [
  ["certificates", "tables.certificates", ["market", "certificates"]],
  ["contracts", "tables.contracts", ["orders", "contracts"]],
  ["invoices", "tables.invoices", ["orders", "invoices"]],
  ["filings", "tables.filings", ["customs", "filings"]],
  ["inquiries", "tables.inquiries", ["credit", "inquiries"]],
  ["guarantees", "tables.guarantees", ["credit", "guarantees"]],
  ["finance", "tables.finance", ["credit", "finance"]],
  ["promise", "credit.tabs.promise", ["credit", "promise"]],
];

/** Forms that need no subject. */
const STANDALONE_FORMS = [
  "supply-chain.product-defined",
  "supply-chain.lot-made",
  "supply-chain.serial-made",
  "logistics.shipment-planned",
  "parties.partner-named",
  "supply-chain.processed",
  "supply-chain.inspected",
  "supply-chain.recalled",
  "marketplace.listed",
  "marketplace.certified",
  "marketplace.enquired",
  "marketplace.ordered",
  "credit.inquired",
  "credit.finance-asked",
];

/** Forms for validator operators only. */
const OPERATOR_FORMS = ["alliance.member-voted", "alliance.validators-proposed"];

const IDEOGRAPH = /[\u3400-\u9fff]/;

/** The lower-cased translations of a key in every language. */
function translationsOf(key: string): string[] {
  return Object.keys(LANGUAGES).map((language) => i18next.getFixedT(language)(key, "").toLowerCase());
}

/** Whether each query word is a prefix of one of the command's terms. Chinese has no spaces, so it matches anywhere. */
export function matchesQuery(command: Pick<Command, "words">, query: string): boolean {
  const texts = command.words.flatMap(translationsOf);
  const terms = texts.flatMap((text) => text.split(/[\s,/()（），、]+/));
  return query
    .toLowerCase()
    .split(/\s+/)
    .filter(Boolean)
    .every((word) => terms.some((w) => w.startsWith(word)) || (IDEOGRAPH.test(word) && texts.join(" ").includes(word)));
}

/** Commands that switch to another language or colour scheme. */
function useAppearanceCommands(settings: Settings, language: string, change: (next: Settings) => void): Command[] {
  const { t } = useTranslation();
  const f = useFormats();
  const languages = Object.keys(LANGUAGES).filter((name) => name !== language);
  const schemes = ["system", "light", "dark"].filter((name) => name !== settings.scheme);
  return [
    ...languages.map((name) => ({
      key: `language-${name}`,
      title: f.pair(t("settings.language"), t(`languages.own.${name}`)),
      page: false,
      words: ["settings.language", `languages.${name}`, `languages.own.${name}`],
      run: () => change({ ...settings, language: name }),
    })),
    ...schemes.map((name) => ({
      key: `scheme-${name}`,
      title: f.pair(t("settings.scheme"), t(`settings.${name}`)),
      page: false,
      words: ["settings.scheme", `settings.${name}`, "search.also.scheme"],
      run: () => change({ ...settings, scheme: name }),
    })),
  ];
}

/** Export commands for the open subject or record, and the backup command, with their result message. */
function useFileCommands() {
  const { t } = useTranslation();
  const f = useFormats();
  const { parts, query } = useRoute();
  const backup = useCallMutation<Call & { call: "backup" }>();
  const subject = parts[0] === "subject" ? (parts[1] ?? null) : query.get("open");
  const record = parts[0] === "record" ? (parts[1] ?? null) : null;
  const file = useExport(record ? { record } : { subject });
  const type = record ? "record" : subject?.split(":")[0];
  const forms = type ? exportFormats(type) : [];
  const commands: Command[] = forms.map((as) => ({
    key: `export-${as}`,
    title: f.pair(t("common.export"), t(`exports.${as}`)),
    page: false,
    words: ["common.export", `exports.${as}`, "search.also.export", ...(as === "evidence" ? ["exports.proof"] : [])],
    run: () => file.run(as),
    stays: true,
  }));
  commands.push({
    key: "backup",
    title: t("settings.backup"),
    page: false,
    words: ["settings.backup", "search.also.backup"],
    run: () => backup.mutate({ call: "backup" }),
    stays: true,
  });
  const message = backup.data
    ? t("settings.backed-up", { name: backup.data.path ?? backup.data.name, size: f.bytes(backup.data.size) })
    : file.saved && t("common.saved-as", { name: file.saved });
  const forget = () => {
    file.reset();
    backup.reset();
  };
  return { commands, said: message ?? null, error: backup.error ?? file.error, forget, file };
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
  const { t } = useTranslation();
  const client = useQueryClient();
  const session = useSession();
  const { parts } = useRoute();
  const files = useFileCommands();
  const appearance = useAppearanceCommands(props.settings, props.language, props.onSettings);
  const leaveSample = useCallMutation<{ call: "leave-sample" }>(() => client.invalidateQueries());
  const linkCommand = (key: string, labelKey: string, href: string, also: string[] = []): Command => {
    return { key, title: t(labelKey), page: false, words: [labelKey, ...also], href };
  };
  const pages = PAGES.map(([name, path]) => ({ ...linkCommand(name, `nav.${name}`, routeUrl(path)), page: true }));
  const lists = TABS.map(([name, labelKey, path]) => ({ ...linkCommand(name, labelKey, routeUrl(path)), page: true }));
  const { shared } = session;
  const network = useCall({ call: "network" }, { enabled: shared && props.open });
  const kinds = network.data?.operator ? [...STANDALONE_FORMS, ...OPERATOR_FORMS] : STANDALONE_FORMS;
  const forms = kinds.map((kind) => linkCommand(`new-${kind}`, `actions.${kind}`, formPage(kind), ["search.also.new"]));
  const here = parts[0] === "subject" && parts[1]?.startsWith("shipment:") ? parts[1] : null;
  const commands = [
    ...(session.locked
      ? []
      : [
          ...forms,
          linkCommand("declare", "actions.customs.filed", routeUrl(["customs", "declare"])),
          linkCommand("import", "search.import", routeUrl(["import"]), ["search.also.import"]),
        ]),
    ...(shared
      ? [
          linkCommand("invite", "network.invite", routeUrl(["network"], { invite: "1" }), ["search.also.invite"]),
          linkCommand("desks", "desks.title", routeUrl(["network", "desks"]), ["search.also.desks"]),
        ]
      : []),
    linkCommand("verify-file", "search.verify", routeUrl(["verify"]), ["search.also.verify"]),
    linkCommand("scan", "search.count", routeUrl(["scan"], { shipment: here }), ["scan.title"]),
    ...files.commands,
    ...appearance,
  ];
  if (session.sample) {
    const leave = { key: "leave-sample", title: t("sample.leave"), page: false, words: ["sample.leave"], stays: true };
    commands.push({ ...leave, run: props.onLeave });
  }
  return {
    all: [...pages, ...commands, ...lists],
    said: files.said,
    file: files.file,
    error: files.error ?? leaveSample.error,
    forget: files.forget,
    leave: () => leaveSample.mutate({ call: "leave-sample" }),
  };
}
