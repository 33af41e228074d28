// Custom form fields for customs declarations and their responses.

import { Input, Radio, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { FilingView, JsonValue, LocalText } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Digits, Hint } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { decimalToInput, decimalToTrimmedInput, parseDecimal } from "../../../shared/form/numbers";
import type { CustomField, CustomFieldProps, FormContext, ParsedField } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { viewOf } from "../../../shared/records/payload";
import { MemberValue } from "../../../shared/records/RecordBody";
import { translateCitation } from "./names";

export const filingViewOf = (from: Pick<FormContext, "detail">): FilingView | null => viewOf(from.detail, "filing");

const parseUnchanged = (value: unknown): ParsedField =>
  value === undefined || value === null ? {} : { value: value as JsonValue };

/** A read-only field for a derived value. */
export const readOnlyField: CustomField = {
  Input(props) {
    const { path, value, problems, detail } = props;
    const common = useInputProps(props);
    if (!value && !problems.length) return null;
    const name = path.slice(path.lastIndexOf(".") + 1);
    return (
      <Input.Wrapper {...common} labelElement="div">
        {Boolean(value) && (
          <div>
            <MemberValue name={name} value={value as JsonValue} names={detail?.names ?? {}} kind="" field={undefined} />
          </div>
        )}
      </Input.Wrapper>
    );
  },
  parse: parseUnchanged,
  fill: (value) => value,
};

/** The decimals that a stored rate has. */
const RATE_SCALE = 6;

/** A text that is no rate stays as it is, so that it is refused. */
function inverseRate(text: string, scale: number): string {
  const rate = parseDecimal(text);
  return rate?.value ? decimalToTrimmedInput(Math.round(10 ** (rate.scale + scale) / rate.value), scale) : text;
}

/** Euros for one unit, stored with a decimal point. Customs publish the inverse, so either can be typed. */
export const exchangeRateField: CustomField = {
  Input(props) {
    const { t } = useLocale();
    const common = useInputProps(props);
    const [perEuro, setPerEuro] = useState("");
    const text = (props.value as string) ?? "";
    const typePerEuro = (typed: string) => {
      setPerEuro(typed);
      props.set(inverseRate(typed, RATE_SCALE));
    };
    return (
      <div className="sr-stack">
        <TextInput
          label={t("customs.rate-per-euro")}
          inputMode="decimal"
          value={inverseRate(perEuro, RATE_SCALE) === text ? perEuro : inverseRate(text, 4)}
          onChange={(e) => typePerEuro(e.currentTarget.value)}
          data-testid="rate-per-euro"
        />
        <TextInput {...common} inputMode="decimal" value={text} onChange={(e) => props.set(e.currentTarget.value)} />
      </div>
    );
  },
  parse(value) {
    if (!(value as string | undefined)?.trim()) return {};
    const number = parseDecimal(value as string);
    return number ? { value: (number.value / 10 ** number.scale).toFixed(number.scale) } : { problem: "not-a-number" };
  },
  fill(value) {
    const [whole, part = ""] = String(value).split(".");
    return decimalToInput(Number(whole + part), part.length);
  },
  Display({ value }) {
    const { f } = useLocale();
    const number = parseDecimal(String(value));
    return <Digits>{number ? f.digits(number) : String(value)}</Digits>;
  },
};

/** A legal basis. A known citation is signed in English, and shown to each reader in their language. */
export const citationField: CustomField = {
  Input(props) {
    const { f } = useLocale();
    const common = useInputProps(props);
    const shown = translateCitation(String(props.value ?? ""), f.language);
    return <TextInput {...common} withAsterisk value={shown} onChange={(e) => props.set(e.currentTarget.value)} />;
  },
  parse: (value) => parseUnchanged(String(value ?? "").trim() || undefined),
  fill: (value) => value,
  Display({ value }) {
    const { f } = useLocale();
    return <>{translateCitation(String(value), f.language)}</>;
  },
};

/** Selects one of the authorities that the alliance has voted in. */
export const authorityField: CustomField = {
  Input(props) {
    const { value, set } = props;
    const common = useInputProps(props);
    const { t, f } = useLocale();
    const alliance = useCall({ call: "network" });
    const offices = alliance.data?.members.filter((one) => one.standing === "authority") ?? [];
    const data = offices.map((one) => ({ value: one.party, label: f.local(one.name) || one.party }));
    return (
      <Select
        {...common}
        data={data}
        value={(value as string) ?? null}
        clearable
        placeholder={t("customs.no-authority")}
        nothingFoundMessage={alliance.data && t("customs.none-recognised")}
        onChange={(next) => set(next ?? undefined)}
      />
    );
  },
  parse: parseUnchanged,
  fill: (value) => value,
};

/** Three-character procedure codes, deduplicated and sorted as records require. */
export const procedureCodesField: CustomField = {
  Input(props) {
    const { value, set } = props;
    const common = useInputProps(props);
    return (
      <TextInput
        {...common}
        value={(value as string) ?? ""}
        placeholder="F48"
        onChange={(e) => set(e.currentTarget.value)}
      />
    );
  },
  parse(value) {
    const typed = String(value ?? "").toUpperCase();
    return { value: [...new Set(typed.split(/[\s,;，、]+/).filter(Boolean))].sort() };
  },
  fill: (value) => (Array.isArray(value) ? value.join(", ") : ""),
};

interface RecordOption {
  record: string;
  text: LocalText;
}
type OptionSource = (view: FilingView | null) => RecordOption[];

function RecordChoices(props: CustomFieldProps & { getOptions: OptionSource }) {
  const { t, f } = useLocale();
  const { label, path, value, problems, set } = props;
  const options = props.getOptions(filingViewOf(props));
  return (
    <Radio.Group
      label={label}
      withAsterisk
      value={(value as string) ?? null}
      onChange={set}
      error={problems[0] && errorMessage(t, problems[0])}
      data-testid={`field-${path}`}
    >
      <div className="sr-stack">
        {options.map(({ record, text }) => (
          <Radio key={record} value={record} label={f.local(text)} />
        ))}
        {!options.length && <Hint>{t("customs.nothing-open")}</Hint>}
      </div>
    </Radio.Group>
  );
}

/** Builds a field that selects one of the records that can currently be answered. */
export function recordChoiceField(getOptions: OptionSource): CustomField {
  return {
    Input: (props) => <RecordChoices {...props} getOptions={getOptions} />,
    parse: parseUnchanged,
    fill: (value) => value,
  };
}

export const openRequests: OptionSource = (view) =>
  (view?.requests ?? []).filter((one) => one.open).map((one) => ({ record: one.record, text: one.what }));

/** Any decision other than release can be appealed, once. */
export const appealableDecisions: OptionSource = (view) =>
  (view?.decisions ?? [])
    .filter((one) => one.decision !== "release" && !one.appeal)
    .map((one) => ({ record: one.record, text: one.reason }));

export const openAppeals: OptionSource = (view) =>
  (view?.decisions ?? []).flatMap(({ appeal }) =>
    appeal && appeal.upheld === null ? [{ record: appeal.record, text: appeal.grounds }] : [],
  );

/** The label, error and test id that all inputs here have. */
function useInputProps({ label, path, problems }: CustomFieldProps) {
  const { t } = useLocale();
  return { label, error: problems[0] && errorMessage(t, problems[0]), "data-testid": `field-${path}` };
}
