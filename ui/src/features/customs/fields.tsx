// Custom form fields for customs declarations and their responses.

import { Input, Radio, Select, TextInput } from "@mantine/core";
import { errorMessage } from "../../api/errors";
import type { FilingView, JsonValue, LocalText } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Hint } from "../../components/Blocks";
import { decimalToInput, parseDecimal } from "../../shared/form/numbers";
import type { CustomField, CustomFieldProps, FormContext, ParsedField } from "../../shared/form/spec";
import { useLocale } from "../../shared/format";
import { viewOf } from "../../shared/payload";
import { MemberValue } from "../../shared/RecordBody";

export const filingViewOf = (from: Pick<FormContext, "detail">): FilingView | null => viewOf(from.detail, "filing");

const asIs = (value: unknown): ParsedField =>
  value === undefined || value === null ? {} : { value: value as JsonValue };

/** A read-only field for a derived value. */
export const readOnlyField: CustomField = {
  Input({ label, path, value, problems, detail }) {
    const { t } = useLocale();
    if (!value && !problems.length) return null;
    const name = path.slice(path.lastIndexOf(".") + 1);
    return (
      <Input.Wrapper
        label={label}
        labelElement="div"
        error={problems[0] && errorMessage(t, problems[0])}
        data-testid={`field-${path}`}
      >
        {Boolean(value) && (
          <div>
            <MemberValue name={name} value={value as JsonValue} names={detail?.names ?? {}} kind="" field={undefined} />
          </div>
        )}
      </Input.Wrapper>
    );
  },
  parse: asIs,
  fill: (value) => value,
};

/** An exchange rate: typed in the UI locale, stored with a decimal point. */
export const exchangeRateField: CustomField = {
  Input({ label, path, value, problems, set }) {
    const { t } = useLocale();
    return (
      <TextInput
        label={label}
        inputMode="decimal"
        value={(value as string) ?? ""}
        error={problems[0] && errorMessage(t, problems[0])}
        onChange={(e) => set(e.currentTarget.value)}
        data-testid={`field-${path}`}
      />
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
    return <span className="sr-num">{number ? f.digits(number) : String(value)}</span>;
  },
};

/** Selects one of the authorities that the alliance has voted in. */
export const authorityField: CustomField = {
  Input({ label, path, value, problems, set }) {
    const { t } = useLocale();
    const { f } = useLocale();
    const alliance = useCall({ call: "network" });
    const offices = alliance.data?.members.filter((one) => one.standing === "authority") ?? [];
    const data = offices.map((one) => ({ value: one.party, label: f.local(one.name) || one.party }));
    return (
      <Select
        label={label}
        data={data}
        value={(value as string) ?? null}
        clearable
        placeholder={t("customs.no-authority")}
        error={problems[0] && errorMessage(t, problems[0])}
        onChange={(next) => set(next ?? undefined)}
        data-testid={`field-${path}`}
      />
    );
  },
  parse: asIs,
  fill: (value) => value,
};

/** Three-character procedure codes, deduplicated and sorted as records require. */
export const procedureCodesField: CustomField = {
  Input({ label, path, value, problems, set }) {
    const { t } = useLocale();
    return (
      <TextInput
        label={label}
        value={(value as string) ?? ""}
        placeholder="F48"
        error={problems[0] && errorMessage(t, problems[0])}
        onChange={(e) => set(e.currentTarget.value)}
        data-testid={`field-${path}`}
      />
    );
  },
  parse(value) {
    const typed = String(value ?? "").toUpperCase();
    return { value: [...new Set(typed.split(/[\s,;，、]+/).filter(Boolean))].sort() };
  },
  fill: (value) => (Array.isArray(value) ? value.join(", ") : ""),
};

interface Option {
  record: string;
  text: LocalText;
}
type OptionSource = (view: FilingView | null) => Option[];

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
    parse: asIs,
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
