// Looks up places in the core's gazetteer and shows times in a place's own time zone.

import { useCallback } from "react";
import type { EventTime, Place, PlaceLocation } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { useFormats } from "../format/format";

type KnownLocation = Partial<PlaceLocation>;

/** Cache key of a place. With a UN/LOCODE the name is ignored, so all records of a place share one look-up. */
const placeKey = ({ name, country, locode }: Place) =>
  JSON.stringify(locode ? { name: "", locode } : { name, country });

/**
 * Looks up coordinates and time zones. Until the reply arrives, and for unlisted places, only the place's own data is
 * returned.
 */
export function useLocate(places: ReadonlyArray<Place | undefined>): (place: Place | undefined) => KnownLocation {
  const keys = [...new Set(places.flatMap((place) => (place ? [placeKey(place)] : [])))].join("\n");
  const requested = keys ? keys.split("\n").map((key): Place => JSON.parse(key)) : [];
  const { data } = useCall({ call: "locate", places: requested }, { enabled: keys !== "" });
  return useCallback(
    (place) => {
      const found = place && data?.[keys.split("\n").indexOf(placeKey(place))];
      return { point: place?.point ?? found?.point, zone: found?.zone };
    },
    [data, keys],
  );
}

/** The IANA time zone of a place, where it is known. */
export const useTimeZone = (place: Place | undefined): string | undefined =>
  useLocate([place])(place).zone ?? undefined;

const ENGLISH_COUNTRIES = new Intl.DisplayNames("en", { type: "region" });

/** Whether a place states only a country, as the start of a delivery that nobody has entered does. */
export const isWholeCountry = ({ name, country, locode }: Place): boolean =>
  !locode && /^[A-Z]{2}$/.test(country ?? "") && name === ENGLISH_COUNTRIES.of(country ?? "");

/** The zones in which events are shown. With only a country for its place, an event keeps the zone of its entry. */
export function useEventZones(places: ReadonlyArray<Place | undefined>) {
  const locate = useLocate(places.filter((place) => place && !isWholeCountry(place)));
  return (place: Place | undefined): string | undefined => locate(place).zone ?? undefined;
}

export const useEventZone = (place: Place | undefined): string | undefined => useEventZones([place])(place);

/** The place whose time zone applies to a time member of a record or form, chosen by the member's name. */
export function placeOfTime(name: string, siblings: object | undefined): Place | undefined {
  const body = (siblings ?? {}) as { [key in "from" | "to" | "place"]?: Place } & { legs?: object[] };
  const destination = body.legs?.at(-1) as { to?: Place; place?: Place } | undefined;
  const places: Record<string, Place | undefined> = {
    at: body.place,
    by: body.place,
    departs: body.from,
    arrives: body.to,
    due: destination?.to ?? destination?.place,
    eta: destination?.to ?? destination?.place,
  };
  return typeof places[name]?.name === "string" ? places[name] : undefined;
}

export function LocalTime(props: { time: string | EventTime; place: Place | undefined; fullDate?: boolean }) {
  const { time, place, fullDate } = props;
  const f = useFormats();
  const zone = useEventZone(place);
  return <>{typeof time === "string" ? f.zoned(time, zone, fullDate) : f.when(time, zone, fullDate)}</>;
}
