// A searchable select for people who type and go on: text that names one option selects it, and other text is
// reported. A plain `Select` drops both.

import { Button, type MultiSelectProps, type SelectProps } from "@mantine/core";
import { type KeyboardEvent, useEffect, useState } from "react";
import { useTranslation } from "react-i18next";
import { distinctOptions, MultiSelect, Select } from "../../components/Select";

export interface Choice {
  value: string;
  label: string;
  /** Other names by which it is found. A function, since most lists are never searched. */
  aliases?(): string[];
}

/** Offers to add what was typed. */
export interface AddOption {
  label(text: string): string;
  start(text: string): void;
}

/** The value of the option that adds an entry; no code, party or subject looks like it. */
const ADD_OPTION = "+";

const fold = (text: string) => text.normalize("NFKC").trim().toLowerCase();
const only = (choices: Choice[]) => (choices.length === 1 ? choices[0] : undefined);

/** The choices whose code, label or a part of the label is the text. */
function exactChoices(choices: Choice[], text: string): Choice[] {
  const key = fold(text);
  const namesOf = ({ value, label, aliases }: Choice) => [
    value,
    label,
    ...label.split(/ · |[()]/),
    ...(aliases?.() ?? []),
  ];
  return choices.filter((choice) => namesOf(choice).some((name) => fold(name) === key));
}

/** The choices whose label contains a text, or else those with such an alias. */
function containing(choices: Choice[], text: string): Choice[] {
  const has = (name: string) => fold(name).includes(fold(text));
  const byLabel = choices.filter(({ label }) => has(label));
  return byLabel.length > 0 ? byLabel : choices.filter(({ aliases }) => aliases?.().some(has));
}

/** The one choice that a text names, in whole or in part. A number is never completed: L-1 is not L-12. */
export function typedChoice(choices: Choice[], text: string): Choice | undefined {
  const exact = exactChoices(choices, text);
  return only(exact.length > 0 || /\d/.test(fold(text)) ? exact : containing(choices, text));
}

/** Shows a select whose typed text is not its value, and returns whether there is one: its form must not be sent. */
export function revealUnpicked(form: ParentNode | null = document): boolean {
  const input = form?.querySelector<HTMLElement>("[data-unpicked]");
  // A shortcut sends the form without leaving the input.
  input?.blur();
  input?.scrollIntoView({ block: "center" });
  return Boolean(input);
}

/** As in a select that cannot be searched. */
function openOnEnter({ key, ctrlKey, currentTarget }: KeyboardEvent<HTMLInputElement>): void {
  if (key === "Enter" && !ctrlKey && currentTarget.getAttribute("aria-expanded") !== "true") currentTarget.click();
}

interface SearchSelectProps extends Omit<SelectProps, "data" | "value" | "onChange" | "onSearchChange"> {
  data: Array<Choice | string>;
  value: string | null;
  onChange(value: string | null): void;
  /** For a caller that searches itself: receives the typed text, and `data` is shown unfiltered. */
  onSearch?(text: string): void;
  /** `data` does not answer the typed text yet. */
  isSearching?: boolean;
  /** `data` lacks some matches, so a part of a name may fit others too. */
  hasMore?: boolean;
  add?: AddOption;
}

export function SearchSelect({ data, onChange, onSearch, isSearching, hasMore, add, ...props }: SearchSelectProps) {
  const { t } = useTranslation();
  const { value } = props;
  const [shown, setShown] = useState("");
  const [input, setInput] = useState({ text: "", over: value });
  const [hasLeft, setHasLeft] = useState(false);
  if (input.over !== value) setInput({ text: "", over: value });
  const typed = input.text.trim();
  const choices = distinctOptions(data).map((entry) =>
    typeof entry === "string" ? { value: entry, label: entry } : entry,
  );
  const isAnswered = typed !== "" && !isSearching;
  const exact = typed ? exactChoices(choices, typed) : [];
  const match = isAnswered && hasLeft ? typedChoice(hasMore ? exact : choices, typed) : undefined;
  const choose = (next: string | null) => {
    setInput({ text: "", over: value });
    if (next === ADD_OPTION) add?.start(typed);
    else if (next !== value) onChange(next);
  };
  useEffect(() => onSearch?.(typed), [onSearch, typed]);
  useEffect(() => match && choose(match.value));
  const adding = add && isAnswered && exact.length === 0 ? [{ value: ADD_OPTION, label: add.label(typed) }] : [];
  const isSearched = !typed || (onSearch && !isSearching);
  const found = [...new Set([...exact, ...(isSearched ? choices : containing(choices, typed))])];
  const unpicked = isAnswered && hasLeft && !match && (
    <>
      {t("forms.not-picked", { text: typed })}{" "}
      {adding[0] && (
        <Button variant="light" size="compact-xs" onClick={() => choose(ADD_OPTION)}>
          {adding[0].label}
        </Button>
      )}
    </>
  );
  // With a value, the input must show what will be saved once it is left. Until then no reply replaces the text.
  const keepsText = typed !== "" && (!hasLeft || value === null);
  return (
    <Select
      searchable
      {...props}
      // Whoever types the chosen option's name means to keep it.
      allowDeselect={!!props.allowDeselect && !typed}
      data={[...choices, ...adding]}
      filter={({ limit }) => [...found.slice(0, limit), ...adding]}
      error={unpicked || props.error}
      data-unpicked={typed ? true : undefined}
      searchValue={keepsText ? input.text : shown}
      onSearchChange={setShown}
      onInput={(event) => {
        setInput({ text: event.currentTarget.value, over: value });
        setHasLeft(false);
      }}
      onOptionSubmit={() => setInput({ text: "", over: value })}
      onChange={choose}
      onKeyDown={openOnEnter}
      onBlur={() => setHasLeft(true)}
      onFocus={(event) => {
        if (typed) setShown(typed);
        props.onFocus?.(event);
      }}
    />
  );
}

interface SearchMultiSelectProps extends MultiSelectProps {
  data: Choice[];
  value: string[];
  onChange(value: string[]): void;
}

/** Like `SearchSelect`, for several values. */
export function SearchMultiSelect(props: SearchMultiSelectProps) {
  const { t } = useTranslation();
  const [unpicked, setUnpicked] = useState("");
  const take = (text: string) => {
    const match = text ? typedChoice(distinctOptions(props.data), text) : undefined;
    if (match) props.onChange([...new Set([...props.value, match.value])]);
    else setUnpicked(text);
  };
  return (
    <MultiSelect
      searchable
      maxDropdownHeight={360}
      {...props}
      error={unpicked ? t("forms.not-picked", { text: unpicked }) : props.error}
      data-unpicked={unpicked ? true : undefined}
      onBlur={(event) => take(event.currentTarget.value.trim())}
      onFocus={() => setUnpicked("")}
    />
  );
}
