// The command palette: searches subjects by number, name or scanned code, along with pages and available commands.

import { Modal, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { type KeyboardEvent, useEffect, useState } from "react";
import type { Row } from "../api/generated";
import { useCall } from "../api/hooks";
import { Soft } from "../components/Blocks";
import { GROUP_SEPARATOR, isSeparator } from "../components/scannerInput";
import { useMatchingCases } from "../features/customs/worklist/authority";
import { ScanWarnings } from "../features/goods/sightings/ScanWarnings";
import { connectUrl, hasPartnerLink } from "../features/membership/parties/connections/link";
import { ErrorBanner, LoadingSkeleton } from "../shared/errors/CallStatus";
import { ErrorBoundary } from "../shared/errors/ErrorBoundary";
import { ExportDialog } from "../shared/files/ExportDialog";
import { SaveNotice } from "../shared/files/saving";
import { displayNumber, joinParts, useLocale } from "../shared/format/format";
import { recordUrl, routeUrl, subjectUrl } from "../shared/navigation/route";
import { RowStates, StateChip } from "../shared/subject/State";
import { type Command, type CommandsProps, matchesQuery, useCommands } from "./commands";
import { loadAllLanguages } from "./i18n";
import { useParcelHits } from "./parcelHits";
import { HIT_DEFAULTS, type SearchHit } from "./searchHit";
import { UpdatingBanner } from "./Updating";

/** Ranks commands that match by name above those that match only by synonym. */
function nameMatchRank(command: Command, text: string): number {
  return Number(matchesQuery({ termKeys: command.termKeys.filter((word) => !word.startsWith("search.also.")) }, text));
}

/** An authority's matching cases, apart from the rows that are `listed` already. */
function useCaseHits(text: string, listed: Row[]) {
  const { t } = useLocale();
  const { cases, isPending } = useMatchingCases(text);
  const others = cases.filter((one) => !listed.some((row) => row.subject === one.id));
  const hits = others.map(
    (one): SearchHit => ({
      key: one.id,
      href: one.row ? subjectUrl(one.id) : routeUrl(["customs", "case"], { id: one.id }),
      kind: t("types.filing"),
      title: one.firm,
      number: one.number,
      details: joinParts(one.mrn !== one.number && one.mrn, one.eori, one.goods),
      row: one.row,
    }),
  );
  return { hits, isPending };
}

/** Recalls and suppliers' notices by their number, which is sealed and so not in the search index. */
function useRecallHits(text: string) {
  const { t, f } = useLocale();
  const enabled = text.length > 1 && /\d|^rc/i.test(text);
  const { data, isLoading, error } = useCall({ call: "recall-cases" }, { enabled });
  const matching = (data ?? []).filter(({ number }) => enabled && number.toLowerCase().includes(text.toLowerCase()));
  const hits = matching.map(
    ({ id, number, status, supplier, terms }): SearchHit => ({
      ...HIT_DEFAULTS,
      key: `recall-${id}`,
      href: routeUrl(["recall", id]),
      kind: t("recall.title"),
      title: number,
      details: joinParts(t(`recall.status.${status}`), f.local(supplier?.name), f.local(terms.reason)),
    }),
  );
  return { hits, isLoading, error: enabled ? error : null };
}

function useHits(text: string, commands: Command[]) {
  const { t, f } = useLocale();
  const [debouncedText] = useDebouncedValue(text.trim(), 80);
  const found = useCall(
    { call: "search", text: debouncedText, limit: 20 },
    { enabled: debouncedText.length > 0, keepPrevious: true },
  );
  const matching = commands
    .filter((command) => matchesQuery(command, text))
    .sort((a, b) => nameMatchRank(b, text) - nameMatchRank(a, text));
  const commandHits = matching.map(
    (c): SearchHit => ({ ...HIT_DEFAULTS, ...c, kind: t(c.page ? "search.page" : "search.command") }),
  );
  const rows = debouncedText ? (found.data?.rows ?? []) : [];
  const hits = rows.map(
    (row, at): SearchHit => ({
      key: row.subject,
      href: subjectUrl(row.subject),
      kind: t(`types.${row.type}`, row.type),
      title: joinParts(f.local(row.name) || row.number, !displayNumber(row) && found.data?.marks?.[at]?.name),
      number: displayNumber(row),
      details: joinParts(
        row.code,
        row.bill_of_lading,
        row.reference && f.local({ en: row.reference }),
        f.localPart(f.local(row.place)),
        row.country && f.country(row.country),
      ),
      row,
    }),
  );
  // A consolidation is moved on the board.
  if (/\d/.test(debouncedText) && rows.length > 1 && rows.every((row) => row.type === "shipment")) {
    const href = routeUrl(["shipments"], { text: debouncedText });
    const title = t("freight.on-board", { text: debouncedText });
    const isNamed = rows[0]?.number.toLowerCase() === debouncedText.toLowerCase();
    hits.splice(Number(isNamed), 0, { ...HIT_DEFAULTS, key: "board", href, kind: t("search.page"), title });
  }
  const cases = useCaseHits(text, rows);
  const recalls = useRecallHits(debouncedText);
  const parcels = useParcelHits(debouncedText);
  const exact = found.data?.exact;
  if (debouncedText && found.data?.read_as === "record" && exact)
    hits.unshift({
      ...HIT_DEFAULTS,
      key: exact,
      href: recordUrl(exact),
      kind: t("types.record"),
      title: exact.slice(0, 16),
    });
  // Commands come first, so that late search results do not move the entry about to be chosen.
  const all = [...commandHits, ...parcels.addTo([...hits, ...recalls.hits, ...cases.hits])];
  const error = found.error ?? parcels.error ?? (all.length === 0 ? recalls.error : null);
  return {
    hits: all,
    found,
    error,
    debouncedText,
    isPending: cases.isPending || recalls.isLoading || parcels.isLoading,
  };
}

/** The only entry for a text that has a partner's link. */
function useLinkHits(text: string): SearchHit[] | null {
  const { t } = useLocale();
  if (!hasPartnerLink(text)) return null;
  const run = () => {
    window.location.hash = connectUrl(text);
  };
  return [{ ...HIT_DEFAULTS, key: "connect", kind: t("search.command"), title: t("connections.connect"), run }];
}

/** Confirmation entries for deleting the sample; the safe choice comes first. */
function useLeaveConfirmation(leave: () => void, stay: () => void): SearchHit[] {
  const { t } = useLocale();
  const kind = t("search.command");
  return [
    { ...HIT_DEFAULTS, key: "stay", kind, title: t("search.stay"), run: stay, keepOpen: true },
    { ...HIT_DEFAULTS, key: "leave-sure", kind, title: t("sample.leave-sure"), run: leave },
  ];
}

function HitList(props: { hits: SearchHit[]; at: number; onEnter(hit: SearchHit): void }) {
  const { t } = useLocale();
  return (
    <div id="palette-hits" role="listbox" aria-label={t("search.hits")} className="sr-hits">
      {props.hits.map((hit, n) => (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the search field handles the keyboard
        <div
          key={hit.key}
          id={`hit-${n}`}
          role="option"
          aria-selected={n === props.at}
          className="sr-hit"
          onClick={() => props.onEnter(hit)}
          data-testid={`hit-${hit.key}`}
        >
          <Soft>{hit.kind}</Soft>
          <span className="sr-hit-text">
            <strong>{hit.title}</strong> <span className="sr-unbroken">{hit.number}</span>
            {hit.details && <small className="sr-soft sr-hit-more">{hit.details}</small>}
          </span>
          <span className="sr-hit-states">
            {hit.row && <RowStates row={hit.row} />}
            {hit.state && <StateChip state={hit.state} />}
          </span>
        </div>
      ))}
    </div>
  );
}

type SearchFieldProps = {
  text: string;
  active: string | undefined;
  onPress(event: KeyboardEvent): void;
  onText(text: string): void;
};

function SearchField({ text, onText, onPress, active }: SearchFieldProps) {
  const { t } = useLocale();
  return (
    <TextInput
      data-autofocus
      size="lg"
      variant="unstyled"
      px={16}
      placeholder={t("search.hint")}
      aria-label={t("search.hint")}
      value={text}
      onKeyDown={(e) => (isSeparator(e) ? onText(text + GROUP_SEPARATOR) : onPress(e))}
      data-testid="palette-field"
      autoComplete="off"
      role="combobox"
      aria-expanded
      aria-controls="palette-hits"
      aria-activedescendant={active}
      onChange={(e) => onText(e.currentTarget.value)}
    />
  );
}

/** Shows a command's result or error, and how the search text was interpreted. */
function PaletteFeedback({ commands, readAs }: { commands: ReturnType<typeof useCommands>; readAs: string }) {
  const { t } = useLocale();
  return (
    <>
      <ExportDialog exporter={commands.file} />
      <ErrorBanner error={commands.error} />
      <SaveNotice />
      {commands.message && (
        <p role="status" className="sr-read-as" data-testid="palette-said">
          {commands.message}
        </p>
      )}
      {readAs !== "words" && <p className="sr-soft sr-read-as">{t(`search.read-as.${readAs}`, "")}</p>}
    </>
  );
}

/** How each arrow key moves the highlight. */
const ARROW_STEPS: Record<string, number> = { ArrowDown: 1, ArrowUp: -1 };

type PaletteProps = Omit<CommandsProps, "onLeave"> & { open: boolean; onClose(): void };

export function Palette(props: PaletteProps) {
  const { t } = useLocale();
  const [text, setText] = useState("");
  // The highlighted entry is tracked by key, so that Enter still selects it if late results move it.
  const [highlighted, setHighlighted] = useState<string | null>(null);
  const [leaving, setLeaving] = useState(false);
  const reset = (nextText: string, asksToLeave = false) => {
    setText(nextText);
    setHighlighted(null);
    setLeaving(asksToLeave);
  };
  const commands = useCommands({ ...props, onLeave: () => reset("", true) });
  const linkHits = useLinkHits(text);
  const search = useHits(props.open && !linkHits ? text : "", commands.all);
  const confirmationHits = useLeaveConfirmation(commands.leave, () => reset(""));
  const hits = leaving ? confirmationHits : (linkHits ?? search.hits);
  const { found, debouncedText } = search;
  const highlightedAt = hits.findIndex((hit) => hit.key === highlighted);
  const at = Math.max(0, highlightedAt);
  // biome-ignore lint/correctness/useExhaustiveDependencies: reset only when the palette opens
  useEffect(() => {
    if (props.open) {
      // Commands are searchable in every language.
      loadAllLanguages();
      reset("");
      commands.forget();
    }
  }, [props.open]);
  useEffect(() => document.getElementById(`hit-${at}`)?.scrollIntoView?.({ block: "nearest" }), [at]);
  const enter = (hit: SearchHit | undefined) => {
    if (!hit) return;
    commands.forget();
    if (hit.href) window.location.hash = hit.href;
    if (!hit.keepOpen) props.onClose();
    hit.run?.();
  };
  const press = (event: KeyboardEvent) => {
    const step = ARROW_STEPS[event.key];
    if (step) setHighlighted(hits[Math.max(0, Math.min(hits.length - 1, at + step))]?.key ?? null);
    else if (event.key === "Enter") enter(hits[at]);
    else return;
    event.preventDefault();
  };
  const nothing = debouncedText && found.data && !search.isPending && hits.length === 0;
  return (
    <Modal
      opened={props.open}
      onClose={props.onClose}
      withCloseButton={false}
      size="lg"
      padding={0}
      yOffset="10vh"
      attributes={{ content: { "aria-label": t("search.hint") } }}
    >
      <SearchField text={text} active={hits[at] ? `hit-${at}` : undefined} onPress={press} onText={reset} />
      <ErrorBanner error={search.error} />
      <UpdatingBanner />
      <ErrorBoundary resetKey={debouncedText}>
        {debouncedText && <ScanWarnings found={found.data} />}
        <PaletteFeedback commands={commands} readAs={debouncedText && found.data ? found.data.read_as : "words"} />
        {nothing && <p className="sr-soft sr-read-as">{t("search.nothing", { text: debouncedText })}</p>}
        <HitList hits={hits} at={at} onEnter={enter} />
      </ErrorBoundary>
      {search.isPending && <LoadingSkeleton lines={1} />}
    </Modal>
  );
}
