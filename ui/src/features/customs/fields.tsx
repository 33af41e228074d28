// Fields that only declarations and their answers have.

import { Input, Radio, Select, TextInput } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { wordError } from "../../api/errors";
import type { FilingView, JsonValue, LocalText } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { decimal, plain } from "../../shared/form/numbers";
import type { Made, Own, OwnProps, Start } from "../../shared/form/spec";
import { useFormats } from "../../shared/format";
import { Value } from "../../shared/Said";

export const viewOf = (from: Pick<Start, "detail">): FilingView | null =>
  from.detail?.view.type === "filing" ? from.detail.view : null;

const asIs = (value: unknown): Made => (value === undefined || value === null ? {} : { value: value as JsonValue });

/** What follows from elsewhere and cannot be changed here. */
export const kept: Own = {
  Draw({ label, path, value, problems, detail }) {
    const { t } = useTranslation();
    if (!value && !problems.length) return null;
    const name = path.slice(path.lastIndexOf(".") + 1);
    return (
      <Input.Wrapper
        label={label}
        labelElement="div"
        error={problems[0] && wordError(t, problems[0])}
        data-testid={`field-${path}`}
      >
        {Boolean(value) && (
          <div>
            <Value name={name} value={value as JsonValue} names={detail?.names ?? {}} kind="" field={undefined} />
          </div>
        )}
      </Input.Wrapper>
    );
  },
  make: asIs,
  fill: (value) => value,
};

/** A rate of exchange: typed as numbers are here, said with a point. */
export const rate: Own = {
  Draw({ label, path, value, problems, set }) {
    const { t } = useTranslation();
    return (
      <TextInput
        label={label}
        inputMode="decimal"
        value={(value as string) ?? ""}
        error={problems[0] && wordError(t, problems[0])}
        onChange={(e) => set(e.currentTarget.value)}
        data-testid={`field-${path}`}
      />
    );
  },
  make(value) {
    if (!(value as string | undefined)?.trim()) return {};
    const number = decimal(value as string);
    return number ? { value: (number.value / 10 ** number.scale).toFixed(number.scale) } : { problem: "not-a-number" };
  },
  fill(value) {
    const [whole, part = ""] = String(value).split(".");
    return plain(Number(whole + part), part.length);
  },
  Show({ value }) {
    const f = useFormats();
    const number = decimal(String(value));
    return <span className="sr-num">{number ? f.digits(number) : String(value)}</span>;
  },
};

/** The authorities that the alliance has voted for. */
export const authority: Own = {
  Draw({ label, path, value, problems, set }) {
    const { t } = useTranslation();
    const f = useFormats();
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
        error={problems[0] && wordError(t, problems[0])}
        onChange={(next) => set(next ?? undefined)}
        data-testid={`field-${path}`}
      />
    );
  },
  make: asIs,
  fill: (value) => value,
};

/** Codes of three characters, in the order that records want. */
export const codes: Own = {
  Draw({ label, path, value, problems, set }) {
    const { t } = useTranslation();
    return (
      <TextInput
        label={label}
        value={(value as string) ?? ""}
        placeholder="F48"
        error={problems[0] && wordError(t, problems[0])}
        onChange={(e) => set(e.currentTarget.value)}
        data-testid={`field-${path}`}
      />
    );
  },
  make(value) {
    const typed = String(value ?? "").toUpperCase();
    return { value: [...new Set(typed.split(/[\s,;，、]+/).filter(Boolean))].sort() };
  },
  fill: (value) => (Array.isArray(value) ? value.join(", ") : ""),
};

interface Option {
  record: string;
  text: LocalText;
}
type Among = (view: FilingView | null) => Option[];

function Choices(props: OwnProps & { among: Among }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { label, path, value, problems, set } = props;
  const options = props.among(viewOf(props));
  return (
    <Radio.Group
      label={label}
      withAsterisk
      value={(value as string) ?? null}
      onChange={set}
      error={problems[0] && wordError(t, problems[0])}
      data-testid={`field-${path}`}
    >
      <div className="sr-stack">
        {options.map(({ record, text }) => (
          <Radio key={record} value={record} label={f.local(text)} />
        ))}
        {!options.length && <p className="sr-soft sr-tight">{t("customs.nothing-open")}</p>}
      </div>
    </Radio.Group>
  );
}

/** One of the records that can be answered now, by what it says. */
export function answered(among: Among): Own {
  return { Draw: (props) => <Choices {...props} among={among} />, make: asIs, fill: (value) => value };
}

export const openRequests: Among = (view) =>
  (view?.requests ?? []).filter((one) => one.open).map((one) => ({ record: one.record, text: one.what }));

/** What holds goods can be appealed, once. */
export const appealable: Among = (view) =>
  (view?.decisions ?? [])
    .filter((one) => one.decision !== "release" && !one.appeal)
    .map((one) => ({ record: one.record, text: one.reason }));

export const openAppeals: Among = (view) =>
  (view?.decisions ?? []).flatMap(({ appeal }) =>
    appeal && appeal.upheld === null ? [{ record: appeal.record, text: appeal.grounds }] : [],
  );
