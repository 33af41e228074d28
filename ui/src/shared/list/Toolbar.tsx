// The one row above a list: its search, the filters that have rows, and its export. One button unfolds the rest.

import { Button, TextInput, type TextInputProps } from "@mantine/core";
import { IconFilter, IconSearch } from "@tabler/icons-react";
import { Fragment, type ReactNode, useRef, useState } from "react";
import { FilterChip } from "../../components/Chip";
import { useShortcuts } from "../../components/shortcuts";
import { useOneRow } from "../../components/useOneRow";
import { useLocale } from "../format/format";
import { FREIGHT_CHIPS } from "./freightNames";
import "./list.css";

export interface ListChip {
  id: string;
  label: string;
  /** Its rows, if they are counted. With none, it is shown only while it is pressed. */
  count?: number;
  pressed: boolean;
  /** Folded even if the row has room. */
  isRare?: boolean;
  /** It folds last. The chips of `WARNINGS` need not say so. */
  warns?: boolean;
  onClick(): void;
}

/** A filter with a control of its own, which is folded unless it is in use. */
export interface FurtherFilter {
  key: string;
  control: ReactNode;
  isInUse?: boolean;
}

interface ToolbarProps {
  search?: ReactNode;
  /** The most needed first, since the last ones fold when the row is full. */
  chips?: ListChip[];
  filters?: Array<FurtherFilter | false>;
  /** The buttons at the end of the row, such as the export. */
  children?: ReactNode;
}

const WARNINGS = [
  ...["late", "held", "recalled", "refused", "disputed", "claimed", "not-conforming"],
  ...["exception", "working-exception", "discrepancy", ...FREIGHT_CHIPS],
];

/** Warnings fold last, and before them the chip that leads to every row. */
function foldRank({ id, warns = WARNINGS.includes(id) }: ListChip): number {
  if (warns) return 0;
  return id === "all" ? 1 : 2;
}

export function SearchField({ onText, ...input }: TextInputProps & { onText(text: string): void }) {
  const { t } = useLocale();
  const field = useRef<HTMLInputElement>(null);
  useShortcuts({ "/": () => field.current?.focus() });
  return (
    <TextInput
      ref={field}
      size="xs"
      className="sr-list-search"
      leftSection={<IconSearch size={14} />}
      placeholder={t("lists.filter")}
      aria-label={t("lists.filter")}
      autoComplete="off"
      onChange={(event) => onText(event.currentTarget.value)}
      onKeyDown={(event) => event.key === "Escape" && event.currentTarget.blur()}
      data-testid="list-filter"
      {...input}
    />
  );
}

function Chips({ chips }: { chips: ListChip[] }) {
  const { f } = useLocale();
  return chips.map(({ id, label, count, pressed, onClick }) => (
    <FilterChip
      key={id}
      id={`chip-${id}`}
      {...{ label, pressed, onClick }}
      count={count === undefined ? undefined : f.number(count)}
    />
  ));
}

/** Divides the chips that have rows into those of the row and the folded ones. */
function useFoldedChips(all: ListChip[], isUnfolded: boolean) {
  const chips = all.filter((chip) => chip.pressed || chip.count !== 0);
  // While all are in view, a chip stays where it was pressed, and keeps the focus.
  const foldable = chips.filter((chip) => isUnfolded || !chip.pressed);
  const usual = foldable.filter((chip) => !chip.isRare);
  usual.sort((a, b) => foldRank(a) - foldRank(b));
  const content = JSON.stringify([chips.map(({ label, count }) => [label, count]), usual.map(({ id }) => id)]);
  const { bar, row, hidden } = useOneRow(content, usual.length);
  const fitting = usual.slice(0, usual.length - hidden);
  const folded = foldable.filter((chip) => !fitting.includes(chip));
  return { bar, row, folded, shown: chips.filter((chip) => !folded.includes(chip)) };
}

export function ListToolbar({ search, chips = [], filters = [], children }: ToolbarProps) {
  const { t } = useLocale();
  const [isUnfolded, setUnfolded] = useState(false);
  const { bar, row, shown, folded } = useFoldedChips(chips, isUnfolded);
  const further = filters.filter((filter) => filter !== false);
  const inView = further.filter((filter) => isUnfolded || filter.isInUse);
  const hasMore = folded.length + further.length > 0;
  return (
    <>
      <div className="sr-list-toolbar" ref={bar}>
        {search}
        <fieldset className="sr-chips" aria-label={t("lists.chips")} ref={row}>
          <Chips chips={shown} />
        </fieldset>
        <div className="sr-list-controls">
          {hasMore && (
            <Button
              size="xs"
              variant={isUnfolded ? "light" : "default"}
              leftSection={<IconFilter size={14} />}
              className="sr-collapsible"
              title={t("lists.more-filters")}
              aria-expanded={isUnfolded}
              onClick={() => setUnfolded(!isUnfolded)}
              data-testid="more-filters"
            >
              {t("lists.more-filters")}
            </Button>
          )}
          {children}
        </div>
      </div>
      <div className="sr-further-filters">
        {isUnfolded && <Chips chips={folded} />}
        {inView.map(({ key, control }) => (
          <Fragment key={key}>{control}</Fragment>
        ))}
      </div>
    </>
  );
}
