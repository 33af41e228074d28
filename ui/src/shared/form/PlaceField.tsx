// Place input that searches UN/LOCODE by code or by name in any language, and also accepts free text.

import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import type { Place, PlaceMatch } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Subline } from "../../components/Blocks";
import { Autocomplete } from "../../components/Select";
import { joinParts, useLocale } from "../format/format";
import { baseInputProps, type FieldControl } from "./pickers";

/** What a location is for. */
export type PlaceFunction = "port" | "airport" | "rail" | "town";

/** UN/LOCODE gives the function in the name where a town has several codes. */
function functionOf({ official_name: name }: PlaceMatch): PlaceFunction {
  if (/ Pt$/.test(name)) return "port";
  if (/ Apt\b/.test(name)) return "airport";
  return / (Railway Station|Lugang)$/.test(name) ? "rail" : "town";
}

/** Puts the locations of one name together, those of the wanted function first, then the town. */
export function likeliestFirst(matches: PlaceMatch[], wanted: PlaceFunction): PlaceMatch[] {
  const group = ({ place }: PlaceMatch) =>
    matches.findIndex((one) => one.place.name === place.name && one.place.country === place.country);
  const rank = (match: PlaceMatch) => (functionOf(match) === wanted ? 0 : functionOf(match) === "town" ? 1 : 2);
  return [...matches].sort((a, b) => group(a) - group(b) || rank(a) - rank(b));
}

function PlaceOption({ match, all }: { match: PlaceMatch; all: PlaceMatch[] }) {
  const { t, f } = useLocale();
  const { place, official_name: official, region } = match;
  const details = [official !== place.name && official, region, f.country(place.country ?? "")];
  const isMarked = all.some((one) => one.place.name === place.name && functionOf(one) !== "town");
  return (
    <div>
      {joinParts(f.place(place), isMarked && t(`forms.place-function.${functionOf(match)}`))}
      <Subline>{joinParts(...details)}</Subline>
    </div>
  );
}

export function PlaceField(c: FieldControl & { prefers?: PlaceFunction; offered?: Place[] }) {
  const { t, f } = useLocale();
  const current = c.value as Place | undefined;
  const displayText = current ? f.place(current) : "";
  const [active, setActive] = useState(false);
  const [text] = useDebouncedValue((current?.locode ? f.town(current) : displayText).trim(), 120);
  const found = useCall({ call: "places", text, limit: 12 }, { enabled: active && text !== "", keepPrevious: true });
  const all = displayText ? likeliestFirst(found.data ?? [], c.prefers ?? "port") : [];
  const matches = new Map(all.map((match) => [f.place(match.place), match]));
  const offered = new Map(displayText ? [] : c.offered?.map((place) => [f.place(place), place]));
  const change = (next: string) => {
    if (offered.has(next)) return c.set(offered.get(next));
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
      data={[...offered.keys(), ...matches.keys()]}
      filter={({ options }) => options}
      renderOption={({ option }) => {
        const match = matches.get(option.value);
        return match ? <PlaceOption match={match} all={all} /> : option.value;
      }}
      maxDropdownHeight={320}
      placeholder={t("forms.place-hint")}
      autoComplete="off"
    />
  );
}
