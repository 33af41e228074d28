// Converts a record body into form values for prefilled forms. It is the inverse of `assemble`.

import type { EventTime, JsonValue, Money, PartyRef, Prices, Quantity } from "../../api/generated";
import { toMoneyInput } from "../format/money";
import { formatTariffCode } from "../format/Tariff";
import type { Body } from "../records/payload";
import { formatTimeInput, toTimeInput } from "./assemble";
import { localiseDateInput } from "./dates";
import { decimalToInput, decimalToTrimmedInput } from "./numbers";
import { pricedLines, toPricesInput } from "./prices";
import type { Field, FormValues } from "./spec";

interface Leg {
  from: JsonValue;
  to: JsonValue;
  mode: JsonValue;
  departs?: string;
  arrives?: string;
}

/** Stops from legs: each stop is where one leg ends and the next begins. */
function legsToStops(legs: Leg[]): FormValues[] {
  const time = (iso: string | undefined) => (iso === undefined ? undefined : toTimeInput(iso));
  const first = legs[0];
  if (!first) return [];
  const ends = legs.map((leg, n) => ({
    place: leg.to,
    mode: leg.mode,
    arrives: time(leg.arrives),
    departs: time(legs[n + 1]?.departs),
  }));
  return [{ place: first.from, departs: time(first.departs) }, ...ends];
}

function quantityInput(value: JsonValue): unknown {
  const { value: digits, scale, unit } = value as unknown as Quantity;
  return { text: decimalToInput(digits, scale), unit };
}

function fieldValue(field: Field, value: JsonValue): unknown {
  switch (field.type) {
    case "when": {
      const when = value as unknown as EventTime;
      return { text: formatTimeInput(when.time, when.zone), zone: when.zone };
    }
    case "time":
      return toTimeInput(String(value));
    case "day":
      return localiseDateInput(String(value).slice(0, 10));
    case "who": {
      const who = value as unknown as PartyRef;
      return "party" in who ? who.party : who.partner;
    }
    case "custom":
      return field.custom?.fill(value);
    case "hs":
      return formatTariffCode(String(value));
    case "count":
      return String(value);
    case "grams":
      return decimalToTrimmedInput(Number(value), 3);
    case "decimal": {
      const [whole, fraction = ""] = String(value).split(".");
      return decimalToTrimmedInput(Number(`${whole}${fraction}`), fraction.length);
    }
    case "share":
      return decimalToTrimmedInput(Number(value), 2);
    case "yes-no":
      return field.options?.[value ? 0 : 1];
    case "money":
      return toMoneyInput(value as unknown as Money);
    case "quantity":
      return quantityInput(value);
    case "texts":
      return Array.isArray(value) ? value.join(", ") : "";
    case "list":
      return (value as Body[]).map((entry) => toFormValues(field.fields ?? [], entry));
    case "group":
      return toFormValues(field.fields ?? [], value as Body);
    case "flow":
      return legsToStops(value as unknown as Leg[]);
    default:
      return value;
  }
}

/** The form values for the members present in `body`. Prices refer to the lines of `publicBody`. */
export function toFormValues(fields: Field[], body: Body, publicBody: Body = body): FormValues {
  const values: FormValues = {};
  for (const field of fields) {
    const value = (field.nationalPath && body[field.nationalPath]) ?? body[field.path];
    if (value === undefined || value === null) continue;
    const prices = field.type === "prices" && toPricesInput(value as unknown as Prices, pricedLines(field, publicBody));
    values[field.path] = prices || fieldValue(field, value);
  }
  return values;
}
