// Mantine's pickers, made safe for lists that come from data: the originals throw if two options have the same value.

import {
  type AutocompleteProps,
  Autocomplete as MantineAutocomplete,
  MultiSelect as MantineMultiSelect,
  Select as MantineSelect,
  type MultiSelectProps,
  type SelectProps,
} from "@mantine/core";

type Option = string | { value: string } | { items: readonly Option[] };

/** Keeps the first option of each value, also across groups. */
export function distinctOptions<O extends Option>(options: readonly O[] = [], seen = new Set<string>()): O[] {
  return options.flatMap((option: Option): Option[] => {
    if (typeof option !== "string" && "items" in option)
      return [{ ...option, items: distinctOptions(option.items, seen) }];
    const value = typeof option === "string" ? option : option.value;
    if (seen.has(value)) return [];
    seen.add(value);
    return [option];
  }) as O[];
}

export function Select(props: SelectProps) {
  return <MantineSelect {...props} data={distinctOptions(props.data)} />;
}

export function MultiSelect(props: MultiSelectProps) {
  return <MantineMultiSelect {...props} data={distinctOptions(props.data)} />;
}

export function Autocomplete(props: AutocompleteProps) {
  return <MantineAutocomplete {...props} data={distinctOptions(props.data)} />;
}
