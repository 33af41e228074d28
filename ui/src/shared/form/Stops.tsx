// Edits a shipment's route as a list of stops. Legs are derived from them, so each starts where the previous one ends.

import { IconArrowDown, IconArrowUp, IconTrash } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../api/errors";
import { Fieldset, IconButton } from "../../components/Blocks";
import { SearchSelect } from "../inputs/SearchSelect";
import { type FieldsProps, problemAt } from "./Fields";
import { useFoldedParts } from "./MoreFields";
import { PlaceField, type PlaceFunction } from "./PlaceField";
import { DateTimeField, type FieldControl } from "./pickers";
import type { Field, FormValues } from "./spec";

const MODES = ["rail", "truck", "vessel", "barge", "air"];

interface StopInputProps {
  /** Its index in the route; null for the empty one that offers a new stop. */
  n: number | null;
  last: boolean;
  c: FieldControl;
  stop: FormValues;
  problems: FieldsProps["problems"];
  set(stop: FormValues): void;
}

const FUNCTION_BY_MODE: Record<string, PlaceFunction> = { vessel: "port", barge: "port", air: "airport", rail: "rail" };

function StopInput({ n, stop, set, c, problems, last }: StopInputProps) {
  const { t } = useTranslation();
  const control = (path: string, required: boolean): FieldControl => {
    const fullPath = `${c.path}.${n ?? "via"}.${path}`;
    const problem = problemAt(problems, fullPath, true);
    const error = problem && errorMessage(t, problem);
    return {
      label: t(`fields.${path}`),
      path: fullPath,
      required,
      error,
      value: stop[path],
      place: stop.place as FieldControl["place"],
      set: (value) => set({ ...stop, [path]: value }),
    };
  };
  const mode = control("mode", true);
  const stops = (c.value as FormValues[] | undefined) ?? [];
  const prefers = FUNCTION_BY_MODE[String(stop.mode ?? stops[(n ?? 0) + 1]?.mode)] ?? "town";
  const hasIncomingLeg = n !== null && n > 0;
  const role = n === null ? "new" : n === 0 ? "first" : last ? "last" : "via";
  return (
    <div className="sr-stop">
      <PlaceField {...control("place", n !== null)} label={t(`forms.stop.${role}`)} prefers={prefers} />
      {hasIncomingLeg && (
        <SearchSelect
          label={mode.label}
          error={mode.error}
          data-testid={`field-${mode.path}`}
          data={MODES.map((m) => ({ value: m, label: t(`values.mode.${m}`) }))}
          value={(mode.value as string) || null}
          onChange={(v) => mode.set(v ?? undefined)}
        />
      )}
      {hasIncomingLeg && <DateTimeField {...control("arrives", false)} />}
      {n !== null && !last && <DateTimeField {...control("departs", false)} />}
    </div>
  );
}

function StopButtons({
  n,
  stops,
  onChange: put,
}: {
  n: number;
  stops: FormValues[];
  onChange(stops: FormValues[]): void;
}) {
  const { t } = useTranslation();
  // Swap only the places; the transport mode and times stay in position.
  const swap = (m: number) =>
    put(stops.map((s, at) => (at === n || at === m ? { ...s, place: stops[n + m - at]?.place } : s)));
  return (
    <div className="sr-line sr-nowrap">
      {n > 0 && (
        <IconButton aria-label={t("forms.up")} onClick={() => swap(n - 1)}>
          <IconArrowUp size={16} />
        </IconButton>
      )}
      {n < stops.length - 1 && (
        <IconButton aria-label={t("forms.down")} onClick={() => swap(n + 1)}>
          <IconArrowDown size={16} />
        </IconButton>
      )}
      {stops.length > 2 && (
        <IconButton aria-label={`${t("forms.remove")} ${n + 1}`} onClick={() => put(stops.filter((_, m) => m !== n))}>
          <IconTrash size={16} />
        </IconButton>
      )}
    </div>
  );
}

export function StopsField({ c, problems, field }: FieldsProps & { c: FieldControl; field: Field }) {
  const { t } = useTranslation();
  const stops = (c.value as FormValues[] | undefined) ?? [{}, {}];
  const last = stops.length - 1;
  const isDirect = stops.length === 2 && field.folds !== "never";
  const foldOf = useFoldedParts([{ key: "via", name: t("forms.stop.via"), isEmpty: isDirect }]);
  // The empty stop before the destination becomes a real one under the same React key, so it keeps the focus while
  // typing.
  const rows = [...stops.keys()].flatMap((n) => (n === last ? [null, n] : [n]));
  const set = (n: number | null, stop: FormValues) =>
    c.set([...stops.slice(0, n ?? last), stop, ...stops.slice(n === null ? last : n + 1)]);
  return (
    <Fieldset path={c.path} legend={c.label}>
      {rows.map((n) => (
        <div key={n === last ? "last" : (n ?? last)} className="sr-list-entry" {...(n === null && foldOf("via"))}>
          <StopInput
            n={n}
            last={n === last}
            c={c}
            stop={n === null ? { mode: stops[last]?.mode } : (stops[n] ?? {})}
            problems={problems}
            set={(stop) => set(n, stop)}
          />
          {n !== null && <StopButtons n={n} stops={stops} onChange={c.set} />}
        </div>
      ))}
      {c.error && <p className="sr-field-error">{c.error}</p>}
    </Fieldset>
  );
}
