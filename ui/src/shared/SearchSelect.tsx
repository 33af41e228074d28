// A searchable select for people who type and go on: text that names one option selects it, and other text is
// reported. A plain `Select` drops both.

import { Select, type SelectProps } from "@mantine/core";
import { useEffect, useState } from "react";
import { useTranslation } from "react-i18next";

export interface Choice {
  value: string;
  label: string;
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
  const namesOf = ({ value, label }: Choice) => [value, label, ...label.split(/ · |[()]/)];
  return choices.filter((choice) => namesOf(choice).some((name) => fold(name) === key));
}

/** The one choice that a text names, in whole or in part. A number is never completed: L-1 is not L-12. */
export function typedChoice(choices: Choice[], text: string): Choice | undefined {
  const [exact, key] = [exactChoices(choices, text), fold(text)];
  if (exact.length > 0 || /\d/.test(key)) return only(exact);
  return only(choices.filter(({ label }) => fold(label).includes(key)));
}

interface SearchSelectProps extends Omit<SelectProps, "data" | "value" | "onChange" | "onSearchChange"> {
  data: Array<Choice | string>;
  value: string | null;
  onChange(value: string | null): void;
  /** For a caller that searches itself: receives the typed text, and `data` is shown unfiltered. */
  onSearch?(text: string): void;
  /** `data` does not answer the typed text yet. */
  isSearching?: boolean;
  add?: AddOption;
}

export function SearchSelect({ data, onChange, onSearch, isSearching, add, ...props }: SearchSelectProps) {
  const { t } = useTranslation();
  const { value } = props;
  const [shown, setShown] = useState("");
  const [input, setInput] = useState({ text: "", over: value });
  const [hasLeft, setHasLeft] = useState(false);
  if (input.over !== value) setInput({ text: "", over: value });
  const typed = input.text.trim();
  const choices = data.map((one) => (typeof one === "string" ? { value: one, label: one } : one));
  const isAnswered = typed !== "" && !isSearching;
  const match = isAnswered && hasLeft ? typedChoice(choices, typed) : undefined;
  const choose = (next: string | null) => {
    setInput({ text: "", over: value });
    if (next === ADD_OPTION) add?.start(typed);
    else if (next !== value) onChange(next);
  };
  useEffect(() => onSearch?.(typed), [onSearch, typed]);
  useEffect(() => match && choose(match.value));
  const offersAdd = add && isAnswered && exactChoices(choices, typed).length === 0;
  // With a value, the input must show what will be saved.
  const keepsText = hasLeft && typed !== "" && value === null;
  return (
    <Select
      searchable
      allowDeselect={false}
      filter={onSearch && (({ options }) => options)}
      {...props}
      data={offersAdd ? [...choices, { value: ADD_OPTION, label: add.label(typed) }] : choices}
      error={isAnswered && hasLeft && !match ? t("forms.not-picked", { text: typed }) : props.error}
      searchValue={keepsText ? typed : shown}
      onSearchChange={setShown}
      onInput={(event) => setInput({ text: event.currentTarget.value, over: value })}
      onOptionSubmit={() => setInput({ text: "", over: value })}
      onChange={choose}
      onBlur={() => setHasLeft(true)}
      onFocus={(event) => {
        if (keepsText) setShown(typed);
        else setInput({ text: "", over: value });
        setHasLeft(false);
        props.onFocus?.(event);
      }}
    />
  );
}
