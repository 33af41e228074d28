// The filters of a list by text, pasted numbers and customer, and the line that shows and removes those in force.

import { Button, CloseButton, Popover, Textarea } from "@mantine/core";
import { IconClipboardList } from "@tabler/icons-react";
import { type ClipboardEvent, useState } from "react";
import { usePartySearch } from "../form/partySearch";
import { joinParts, useLocale } from "../format/format";
import { CopyTextButton } from "../inputs/controls";
import { SearchSelect } from "../inputs/SearchSelect";
import type { ListChoices } from "./choices";
import { SearchField } from "./Toolbar";

/** Shorter words are parts of one number, as in `TBJU 347514 0`. */
const MIN_NUMBER_LENGTH = 5;
/** Of the numbers not found; all can be copied. */
const MAX_NAMED = 12;

/** The distinct numbers in a column or row copied from a sheet, or in a line of a mail. */
export function parseNumbers(text: string): string[] {
  const entries = text.split(/[\r\n\t,;，；、]/).flatMap((entry) => {
    const words = entry.trim().split(/\s+/);
    return words.every((word) => word.length >= MIN_NUMBER_LENGTH && /\d/.test(word)) ? words : [words.join(" ")];
  });
  return [...new Set(entries.filter(Boolean))];
}

/** The full-text filter. Several lines or cells pasted into it become a list of numbers. */
export function TextFilter({ choices }: { choices: ListChoices }) {
  const { t } = useLocale();
  const { text, setText, setNumbers, query } = choices;
  const paste = (event: ClipboardEvent) => {
    const pasted = event.clipboardData.getData("text").trim();
    if (!/[\n\t]/.test(pasted)) return;
    event.preventDefault();
    setText("");
    setNumbers(parseNumbers(pasted));
  };
  return (
    <SearchField
      placeholder={t([`lists.filter-${query.table}`, "lists.filter"])}
      value={text}
      onText={setText}
      onPaste={paste}
    />
  );
}

export function NumbersFilter({ choices }: { choices: ListChoices }) {
  const { t } = useLocale();
  const [text, setText] = useState<string | null>(null);
  const apply = () => {
    choices.setNumbers(parseNumbers(text ?? ""));
    setText(null);
  };
  return (
    <Popover opened={text !== null} onDismiss={() => setText(null)} withArrow shadow="md" trapFocus returnFocus>
      <Popover.Target>
        <Button
          size="xs"
          variant="default"
          leftSection={<IconClipboardList size={14} />}
          onClick={() => setText(text === null ? choices.numbers.join("\n") : null)}
          data-testid="numbers"
        >
          {t("lists.numbers.title")}
        </Button>
      </Popover.Target>
      <Popover.Dropdown>
        <div className="sr-stack">
          <Textarea
            size="xs"
            rows={8}
            w={260}
            label={t("lists.numbers.title")}
            description={t([`lists.numbers.hint-${choices.query.table}`, "lists.numbers.hint"])}
            value={text ?? ""}
            onChange={(e) => setText(e.currentTarget.value)}
            data-testid="numbers-text"
          />
          <Button size="xs" onClick={apply} data-testid="numbers-apply">
            {t("lists.numbers.apply")}
          </Button>
        </div>
      </Popover.Dropdown>
    </Popover>
  );
}

/** Chooses a shipper or consignee. The firms are loaded only once they are needed. */
export function PartyFilter({ choices }: { choices: ListChoices }) {
  const { t } = useLocale();
  const [wanted, setWanted] = useState(false);
  const party = choices.query.filter?.party;
  const { select } = usePartySearch(party ?? null, { enabled: wanted });
  return (
    <SearchSelect
      {...select}
      size="xs"
      w={170}
      clearable
      clearButtonProps={{ "aria-label": t("lists.remove-filter") }}
      comboboxProps={{ width: 300, position: "bottom-start" }}
      placeholder={t("lists.party")}
      aria-label={t("lists.party")}
      onFocus={() => setWanted(true)}
      onChange={(chosen) =>
        choices.show({ party: chosen?.startsWith("did:key:") ? `party:${chosen}:self` : (chosen ?? undefined) })
      }
      data-testid="filter-party"
    />
  );
}

function FilterInForce(props: { id: string; label: string; remove(): void }) {
  const { t } = useLocale();
  return (
    <span className="sr-in-force" data-testid={props.id}>
      {props.label}
      <CloseButton size="xs" aria-label={`${t("lists.remove-filter")}: ${props.label}`} onClick={props.remove} />
    </span>
  );
}

/** The filters that have no control of their own to show them, and the pasted numbers that no row has. */
export function FiltersInForce({ choices, notFound = [] }: { choices: ListChoices; notFound?: string[] }) {
  const { t, f } = useLocale();
  const { conveyance, run, numbers } = choices.query.filter ?? {};
  if (!conveyance && !numbers) return null;
  const named = notFound.slice(0, MAX_NAMED).join(", ") + (notFound.length > MAX_NAMED ? ", …" : "");
  return (
    <div className="sr-in-force-line">
      {conveyance && (
        <FilterInForce
          id="in-force-conveyance"
          label={joinParts(conveyance, run && f.date(run))}
          remove={() => choices.show({ conveyance: undefined, run: undefined })}
        />
      )}
      {numbers && (
        <FilterInForce
          id="in-force-numbers"
          label={t("lists.numbers.count", { count: numbers.length })}
          remove={() => choices.setNumbers([])}
        />
      )}
      {numbers && notFound.length > 0 && (
        <>
          <span role="status" className="sr-warn" data-testid="not-found">
            {t("lists.numbers.not-found", { count: notFound.length, numbers: named })}
          </span>
          <CopyTextButton
            size="compact-xs"
            variant="subtle"
            text={notFound.join("\n")}
            label={t("lists.numbers.copy")}
          />
        </>
      )}
    </div>
  );
}
