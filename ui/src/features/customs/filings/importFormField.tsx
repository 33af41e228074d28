// The private field `import_form`: what H1, H7 and the entry summary need beyond the filing. It asks for what is
// missing or malformed, and shows the rest as text until the user wants to change it.

import { TextInput } from "@mantine/core";
import { createContext, useContext, useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { DataElement, FilingData } from "../../../api/generated";
import { Facts, Fieldset, Hint, Section, UnfoldButton } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { CountryField } from "../../../shared/form/Fields";
import { Foldable, MoreFields } from "../../../shared/form/MoreFields";
import type { CustomField, CustomFieldProps } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { Gaps, isFaulty, useElementTexts } from "./elements";

type Entries = Record<string, string>;

/** The live comparison with the data set; null for a declaration to China. */
export const FilingDataContext = createContext<FilingData | null>(null);

/** No validator has checked a private field, so anything but text is left out. */
const entriesOf = (value: unknown): Entries =>
  Object.fromEntries(Object.entries(value ?? {}).filter((entry) => typeof entry[1] === "string" && entry[1] !== ""));

/** A record's members are sorted by name; its reader expects the parties and the procedure first. */
const FIRST = ["declarant_name", "declarant", "representative", "exporter", "consignee", "requested", "previous_proc"];
const rank = ([name]: [string, string]) => [...FIRST, ""].findIndex((start) => name.startsWith(start));

function EntryFacts({ entries }: { entries: Array<[string, string]> }) {
  const texts = useElementTexts();
  return <Facts items={entries.map(([name, text]) => [texts.label({ name }), texts.value(name, text)])} />;
}

function EntryInput({ element, value, set }: { element: DataElement; value: string; set(text: string): void }) {
  const { t } = useLocale();
  const texts = useElementTexts();
  const { name, codes, problem, required } = element;
  const path = `import_form.${name}`;
  // The check lags behind the typing, and an empty field is no error yet.
  const error = problem && value && value.trim() === element.value ? errorMessage(t, problem) : undefined;
  const common = { label: texts.label(element), error };
  if (name.endsWith("_country"))
    return (
      <CountryField {...common} path={path} required={required} value={value} set={(code) => set(`${code ?? ""}`)} />
    );
  const shared = { ...common, withAsterisk: required, "data-testid": `field-${path}` };
  if (codes.length > 0) {
    const data = codes.map((code) => ({ value: code, label: texts.value(name, code) }));
    return <Select {...shared} data={data} value={value || null} clearable onChange={(code) => set(code ?? "")} />;
  }
  const example = t(`filings.examples.${name.endsWith("office") ? "office" : name}`, "");
  return <TextInput {...shared} placeholder={example} value={value} onChange={(e) => set(e.currentTarget.value)} />;
}

function EntryInputs(props: { elements: DataElement[]; entries: Entries; set(entries: Entries): void }) {
  const { elements, entries, set } = props;
  return (
    <div className="sr-fields">
      {elements.map((element) => (
        <div key={element.name} className="sr-field">
          <EntryInput
            element={element}
            value={entries[element.name] ?? ""}
            set={(text) => set({ ...entries, [element.name]: text })}
          />
        </div>
      ))}
    </div>
  );
}

/** Choosing direct representation makes the importer the declarant, and the former declarant its representative. */
function withRepresentation(before: Entries, next: Entries, data: FilingData): Entries {
  const importer = (part: string) => data.elements.find(({ name }) => name === `consignee.${part}`)?.value ?? "";
  const isChosen = next.representative_status === "2" && before.representative_status !== "2";
  if (!isChosen || next.declarant_name === importer("name")) return next;
  return {
    ...next,
    representative_number: next.declarant_number ?? "",
    ...Object.fromEntries(["name", "number", "address"].map((part) => [`declarant_${part}`, importer(part)])),
    ...Object.fromEntries(
      ["postcode", "city", "country"].map((part) => [`declarant_${part}`, next[`consignee_${part}`] ?? ""]),
    ),
  };
}

function ImportForm({ data, label, path, value, set }: CustomFieldProps & { data: FilingData }) {
  const { t } = useLocale();
  const entries = entriesOf(value);
  const entered = data.elements.filter((one) => one.entered);
  const [showsAll, setShowsAll] = useState(false);
  // A field stays once it was asked for, so that it does not vanish while it is being typed.
  const [asked, setAsked] = useState<string[]>([]);
  const fresh = entered.filter((one) => isFaulty(one) && !asked.includes(one.name));
  if (fresh.length > 0) setAsked([...asked, ...fresh.map((one) => one.name)]);
  const isOpen = (one: DataElement) => showsAll || asked.includes(one.name);
  const folded = entered.filter((one) => !isOpen(one));
  const summaryOnly = data.summary.filter((one) => {
    const twin = entered.find(({ name }) => name === one.name);
    return one.entered && (!twin || (one.required && !twin.required && !isOpen(twin)));
  });
  const change = (next: Entries) => set(withRepresentation(entries, next, data));
  return (
    <Fieldset path={path} legend={label}>
      <div className="sr-stack">
        <Hint>{t("filings.form-why", { set: data.data_set })}</Hint>
        <EntryFacts entries={folded.map(({ name }) => [name, entries[name] ?? ""])} />
        {folded.length > 0 && (
          <div>
            <UnfoldButton onClick={() => setShowsAll(true)} data-testid="import-form-all">
              {t("filings.show-all")}
            </UnfoldButton>
          </div>
        )}
        <EntryInputs elements={entered.filter(isOpen)} entries={entries} set={change} />
        <Gaps elements={data.elements.filter((one) => !one.entered)} id="form-gaps" />
        <MoreFields>
          <Foldable name={t("filings.summary")} isEmpty={summaryOnly.every(({ name }) => !entries[name])}>
            <Section title={t("filings.summary")}>
              <EntryInputs elements={summaryOnly} entries={entries} set={set} />
              <Gaps elements={data.summary.filter((one) => !one.entered)} id="summary-gaps" />
            </Section>
          </Foldable>
        </MoreFields>
      </div>
    </Fieldset>
  );
}

export const importFormField: CustomField = {
  Input(props) {
    const data = useContext(FilingDataContext);
    return data && <ImportForm {...props} data={data} />;
  },
  parse(value) {
    const trimmed = Object.entries(entriesOf(value)).map(([name, text]) => [name, text.trim()]);
    const entries = entriesOf(Object.fromEntries(trimmed));
    return Object.keys(entries).length > 0 ? { value: entries } : {};
  },
  fill: entriesOf,
  Display: ({ value }) => <EntryFacts entries={Object.entries(entriesOf(value)).sort((a, b) => rank(a) - rank(b))} />,
};
