// Names, values and faults of the data elements of a declaration to the EU.

import { errorMessage } from "../../../api/errors";
import type { DataElement } from "../../../api/generated";
import { PlainList } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

/** More faults than these are only counted. */
const MAX_LISTED = 20;

export const isFaulty = (element: DataElement) => element.problem !== null;
export const keyOf = (element: DataElement) => `${element.item}.${element.name}`;

export function useElementTexts() {
  const { t } = useLocale();
  return {
    label({ name, item }: { name: string; item?: number | null }): string {
      const text = t(`filings.elements.${name}`, name);
      return item ? t("filings.of-item", { item, name: text }) : text;
    },
    /** A code with its meaning, where we know it. */
    value(name: string, code: string): string {
      const list = name.endsWith("_mode") ? "mode" : name;
      const meaning = /^\w{1,4}$/.test(code) && t(`filings.codes.${list}.${code}`, "");
      return meaning ? `${meaning} (${code})` : code;
    },
  };
}

/** Names the missing elements in one sentence, and each malformed one with its reason. */
export function Gaps({ elements, id }: { elements: DataElement[]; id: string }) {
  const { t, f } = useLocale();
  const texts = useElementTexts();
  // The form has a person's details in a folded group, and under other names than customs use.
  const label = (element: DataElement) => {
    const name = texts.label(element);
    const [person, field] = element.name.split(".");
    return field ? t("filings.of-person", { name, person: t(`fields.${person}`), field: t(`fields.${field}`) }) : name;
  };
  const faulty = elements.filter(isFaulty);
  if (faulty.length === 0) return null;
  const missing = faulty.filter((one) => !one.value);
  const wrong = faulty.filter((one) => one.value);
  const more = Math.max(missing.length - MAX_LISTED, 0) + Math.max(wrong.length - MAX_LISTED, 0);
  return (
    <div className="sr-gaps sr-tone-late" data-testid={id}>
      <PlainList>
        {missing.length > 0 && (
          <li>{t("filings.missing", { what: f.list(missing.slice(0, MAX_LISTED).map(label)) })}</li>
        )}
        {wrong.slice(0, MAX_LISTED).map((one) => (
          <li key={keyOf(one)}>{f.pair(label(one), errorMessage(t, one.problem))}</li>
        ))}
        {more > 0 && <li>{t("filings.more", { n: more })}</li>}
      </PlainList>
    </div>
  );
}
