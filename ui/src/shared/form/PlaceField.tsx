// Place input that searches UN/LOCODE by code or by name in any language, and also accepts free text.

import { Autocomplete } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import type { Place, PlaceMatch } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Subline } from "../../components/Blocks";
import { type Formats, joinParts, useLocale } from "../format";
import { baseInputProps, type FieldControl } from "./pickers";

function PlaceOption({ match, f }: { match: PlaceMatch; f: Formats }) {
  const { place, official_name: official, region } = match;
  const details = [official !== place.name && official, region, f.country(place.country ?? "")];
  return (
    <div>
      {f.place(place)}
      <Subline>{joinParts(...details)}</Subline>
    </div>
  );
}

export function PlaceField(c: FieldControl) {
  const { t, f } = useLocale();
  const current = c.value as Place | undefined;
  const displayText = current ? f.place(current) : "";
  const [active, setActive] = useState(false);
  const [text] = useDebouncedValue((current?.locode ? f.town(current) : displayText).trim(), 120);
  const found = useCall({ call: "places", text, limit: 12 }, { enabled: active && text !== "", keepPrevious: true });
  const matches = new Map((displayText ? (found.data ?? []) : []).map((match) => [f.place(match.place), match]));
  const change = (next: string) => {
    const place = matches.get(next)?.place;
    c.set(place ? { ...place, name: f.town(place) } : next ? { name: next } : undefined);
  };
  return (
    <Autocomplete
      {...baseInputProps(c)}
      value={displayText}
      onChange={change}
      onFocus={() => setActive(true)}
      onInput={() => setActive(true)}
      data={[...matches.keys()]}
      filter={({ options }) => options}
      renderOption={({ option }) => {
        const match = matches.get(option.value);
        return match && <PlaceOption match={match} f={f} />;
      }}
      maxDropdownHeight={320}
      placeholder={t("forms.place-hint")}
      autoComplete="off"
    />
  );
}
