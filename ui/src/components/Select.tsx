// Mantine's pickers, made safe for lists that come from data: the originals throw if two options have the same value.

import {
  type AutocompleteProps,
  Autocomplete as MantineAutocomplete,
  MultiSelect as MantineMultiSelect,
  Select as MantineSelect,
  type MultiSelectProps,
  type SelectProps,
} from "@mantine/core";
import { type FocusEvent, type KeyboardEvent, useState } from "react";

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

/**
 * Renders all options only while the field is in use. Otherwise each keystroke in a form would render those of all its
 * pickers. The list itself stays, since the field's ARIA attributes need it from the start.
 */
function useOptionsOnDemand(props: Pick<SelectProps, "onFocus" | "onBlur" | "onDropdownOpen" | "onDropdownClose">) {
  const [hasFocus, setHasFocus] = useState(false);
  const [isOpen, setIsOpen] = useState(false);
  return {
    ...(hasFocus || isOpen ? {} : { limit: 1, withScrollArea: false }),
    onFocus(event: FocusEvent<HTMLInputElement>) {
      setHasFocus(true);
      props.onFocus?.(event);
    },
    onBlur(event: FocusEvent<HTMLInputElement>) {
      setHasFocus(false);
      props.onBlur?.(event);
    },
    onDropdownOpen() {
      setIsOpen(true);
      props.onDropdownOpen?.();
    },
    onDropdownClose() {
      setIsOpen(false);
      props.onDropdownClose?.();
    },
  };
}

/** Mantine's Enter takes only an option that the arrow keys have marked. */
function takeOnlyOption({ key, currentTarget, nativeEvent }: KeyboardEvent<HTMLInputElement>): void {
  if (key !== "Enter" || nativeEvent.isComposing) return;
  const list = document.getElementById(currentTarget.getAttribute("aria-controls") ?? "");
  const [option, ...others] = list?.querySelectorAll<HTMLElement>("[role=option]") ?? [];
  if (others.length === 0 && !option?.matches("[data-combobox-selected], [data-checked]")) option?.click();
}

/** A plain list with a clear button keeps an option that is chosen again. The keyboard clears it with Delete. */
export function Select(props: SelectProps) {
  const onDemand = useOptionsOnDemand(props);
  const clearOnDelete = (event: KeyboardEvent<HTMLInputElement>) => {
    if (props.value && !props.readOnly && ["Delete", "Backspace"].includes(event.key))
      props.onChange?.(null, { value: "", label: "" });
    props.onKeyDown?.(event);
  };
  const clearing = props.clearable && !props.searchable ? { allowDeselect: false, onKeyDown: clearOnDelete } : {};
  const searching = props.searchable && !props.onKeyDown ? { onKeyDown: takeOnlyOption } : {};
  return <MantineSelect {...props} {...clearing} {...searching} {...onDemand} data={distinctOptions(props.data)} />;
}

export function MultiSelect(props: MultiSelectProps) {
  const onDemand = useOptionsOnDemand(props);
  return <MantineMultiSelect {...props} {...onDemand} data={distinctOptions(props.data)} />;
}

export function Autocomplete(props: AutocompleteProps) {
  const onDemand = useOptionsOnDemand(props);
  return <MantineAutocomplete {...props} {...onDemand} data={distinctOptions(props.data)} />;
}
