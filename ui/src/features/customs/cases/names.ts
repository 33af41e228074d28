// Display names for declaration cells, legal citations and durations.

import { useTranslation } from "react-i18next";
import type { LocalText } from "../../../api/generated";
import { joinParts, localText } from "../../../shared/format/format";
import { documentKindOf, fieldForCell, MEMBER_NAMES } from "./cells";
import citations from "./citations.json";

const CITATIONS = new Map<string, LocalText>(Object.entries(citations));

/**
 * Rule packs and records cite in English. Only an exact citation is translated; any other text stays as it was signed.
 */
export const translateCitation = (source: string, language: string): string =>
  localText({ ...CITATIONS.get(source), en: source }, language);

/** Formats a duration in whole hours. */
export function useFormatHours(): (minutes: number) => string {
  const { t } = useTranslation();
  return (minutes) =>
    minutes < 60 ? t("customs.short-while") : t("customs.hours", { count: Math.round(minutes / 60) });
}

/** `declaration.lines.1.net` is "Line 2 · Net mass", and in short "Net mass". */
export function useCellName(): (cell: string, short?: boolean) => string {
  const { t } = useTranslation();
  return (cell, short = false) => {
    const [head, member = "", inner, place] = cell.split(".");
    if (member === "incoterm") return t("fields.incoterm");
    if (member === "costs") return t(inner ? `customs.costs.${inner}` : "fields.valuation");
    if (head === "particulars" && member === "zone") return t("declaration.boxes.zone");
    if (head === "particulars") {
      const numbered = member === "units" || member === "models";
      const detail = numbered ? place : inner;
      return joinParts(
        t(`fields.ceb.${member}`),
        numbered && Number(inner) + 1,
        detail && t([`fields.ceb.${detail}`, `fields.${detail}`]),
      );
    }
    const parts = (fieldForCell(cell) ?? cell).split(".");
    const name = parts.at(-1) ?? "";
    const label = t(
      [
        `fields.customs.filed.${name}`,
        `fields.${parts.slice(-2).join(".")}`,
        `fields.${name}`,
        `fields.${MEMBER_NAMES[name]}`,
      ],
      name,
    );
    if (short) return label;
    const line = /\.lines\.(\d+)/.exec(cell)?.[1];
    const person = /^(exporter|consignee|seller|buyer)$/.test(parts.at(-2) ?? "") ? t(`fields.${parts.at(-2)}`) : null;
    const before = line !== undefined ? t("customs.line", { number: Number(line) + 1 }) : person;
    const documentLabel = documentKindOf(cell) !== "declaration" && t(`customs.papers.${documentKindOf(cell)}`, "");
    return joinParts(documentLabel, before, label);
  };
}

/** The member states and Monaco, which is in the EU's customs and VAT area. */
export const EU_COUNTRIES = "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MC MT NL PL PT RO SE SI SK".split(
  " ",
);
