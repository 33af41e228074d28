// Renders a form's fields, choosing the input by field type.

import { Button, Checkbox, Input, TextInput } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import type { TFunction } from "i18next";
import { useContext, useRef } from "react";
import { errorMessage } from "../../api/errors";
import type { Detail, LocalText, Row, UserError } from "../../api/generated";
import { useListEntryFocus } from "../../components/focus";
import { joinParts, useLocale } from "../format/format";
import { FieldError, RemoveButton } from "../inputs/controls";
import { SearchMultiSelect, SearchSelect } from "../inputs/SearchSelect";
import { noteText } from "../records/noteText";
import { type Body, buildPayload } from "../records/payload";
import { RecordMember } from "../records/RecordBody";
import { placeOfTime } from "../time/LocalTime";
import { countryChoices } from "./countries";
import { DateField } from "./DateField";
import { FoldedFields, hasRequiredField, useFolding, useIsFoldable } from "./Folding";
import { MoneyField, PricesField } from "./MoneyFields";
import { FoldContext, MoreFields, useFoldedParts } from "./MoreFields";
import { PartyField } from "./PartyField";
import { PlaceField } from "./PlaceField";
import { ProductField } from "./ProductField";
import {
  DateTimeField,
  type FieldControl,
  LocalTextField,
  LongText,
  NumberField,
  PartiesField,
  QuantityField,
  SubjectField,
  SubjectsField,
} from "./pickers";
import { pricedLines } from "./prices";
import { StopsField } from "./Stops";
import { type Field, FieldHintsContext, type FormValues } from "./spec";
import { TariffField } from "./TariffField";

export interface FieldsProps {
  kind: string;
  fields: Field[];
  values: FormValues;
  prefix?: string;
  problems: UserError[];
  /** Errors that the form shows elsewhere. Their fields are not folded. */
  refused?: UserError[];
  /** The fields are a lesser part of their form, and are folded even if none of them is required. */
  foldsAll?: boolean;
  detail: Detail | null;
  me: string;
  /** The record body assembled so far. Price fields take their lines from it. */
  body?: Body;
  /** Show valid, prefilled fields as read-only text. */
  collapsible?: boolean;
  set(values: FormValues): void;
}

/** Error codes that a route's stops display themselves. */
const STOP_ERROR_CODES = new Set(["required", "not-a-time"]);

/** Finds a field's error. With `nested`, also matches errors inside a value that has no subfields. */
export function problemAt(problems: UserError[], path: string, nested: boolean): UserError | undefined {
  return problems.find((p) => p.field === path || (nested && p.field?.startsWith(`${path}.`)));
}

export function CountryField(c: FieldControl) {
  const { f } = useLocale();
  return (
    <SearchSelect
      label={c.label}
      withAsterisk={c.required}
      error={c.error}
      data-testid={`field-${c.path}`}
      clearable
      data={countryChoices(f)}
      value={(c.value as string) || null}
      onChange={(v) => c.set(v ?? undefined)}
    />
  );
}

function ChoiceField({ c, field }: { c: FieldControl; field: Field }) {
  const { t } = useLocale();
  const keyPrefix = field.optionPrefix ?? `values.${field.path}`;
  const data = (field.options ?? []).map((value) => ({ value, label: t(`${keyPrefix}.${value}`) }));
  const inputProps = {
    label: c.label,
    withAsterisk: c.required,
    error: c.error,
    "data-testid": `field-${c.path}`,
    data,
  };
  if (field.type === "many")
    return <SearchMultiSelect {...inputProps} value={(c.value as string[]) ?? []} onChange={c.set} />;
  return (
    <SearchSelect
      {...inputProps}
      value={(c.value as string) || null}
      allowDeselect={field.optional === true}
      onChange={(v) => c.set(v ?? undefined)}
    />
  );
}

function RecordField({
  c,
  detail,
  field,
  me,
  kind,
}: {
  c: FieldControl;
  field: Field;
  kind: string;
  detail: Detail | null;
  me: string;
}) {
  const { t } = useLocale();
  const candidates = detail && field.candidates ? field.candidates(detail, me) : [];
  if (typeof c.value === "string" && candidates.every((r) => r.id !== c.value)) {
    // A prefilled record id may not be in any timeline yet.
    const prefilled = buildPayload(kind, { [field.path]: c.value });
    return (
      <Input.Wrapper label={c.label} labelElement="div" error={c.error} data-testid={`field-${c.path}`}>
        <div>
          <RecordMember payload={prefilled} name={field.path} names={{}} />
        </div>
      </Input.Wrapper>
    );
  }
  const data = candidates.map((r) => ({
    value: r.id,
    label: joinParts(t(`kinds.${r.kind}`, r.kind), r.note && noteText(t, r.note)),
  }));
  return (
    <SearchSelect
      label={c.label}
      withAsterisk={c.required}
      error={c.error}
      data-testid={`field-${c.path}`}
      data={data}
      value={(c.value as string) || null}
      onChange={(v) => c.set(v ?? undefined)}
      nothingFoundMessage={t("forms.nothing-found")}
    />
  );
}

function TextField({ c, field }: { c: FieldControl; field: Field }) {
  const common = {
    label: c.label,
    withAsterisk: c.required,
    error: c.error,
    "data-testid": `field-${c.path}`,
    value: (c.value as string) ?? "",
    onChange: (event: { currentTarget: { value: string } }) => c.set(event.currentTarget.value),
  };
  if (field.type === "long") return <LongText {...common} keepsLines={field.keepsLines} />;
  if (field.type === "day") return <DateField {...common} onChange={c.set} />;
  if (field.type === "share") return <TextInput {...common} inputMode="decimal" rightSection="%" />;
  return <TextInput {...common} inputMode={field.type === "count" || field.type === "grams" ? "decimal" : undefined} />;
}

function ListField(props: FieldsProps & { field: Field; path: string; label: string }) {
  const { t } = useLocale();
  const { field, path } = props;
  const list = (props.values[field.path] as FormValues[]) ?? [];
  const update = (next: FormValues[]) => props.set({ ...props.values, [field.path]: next });
  const listError = problemAt(props.problems, path, false);
  const containerRef = useListEntryFocus(list.length);
  return (
    <fieldset className="sr-list-field" ref={containerRef}>
      <legend>{props.label}</legend>
      {list.map((entry, n) => (
        <div key={n} className="sr-list-entry">
          <Fields
            {...props}
            foldsAll={field.foldsAll}
            collapsible={field.collapsible}
            fields={field.fields ?? []}
            values={entry}
            prefix={`${path}.${n}.`}
            set={(next) => update(list.map((e, m) => (m === n ? next : e)))}
          />
          <RemoveButton index={n} onClick={() => update(list.filter((_, m) => m !== n))} />
        </div>
      ))}
      <FieldError error={listError} />
      <Button
        variant="default"
        size="xs"
        leftSection={<IconPlus size={14} />}
        onClick={() => update([...list, {}])}
        data-testid={`add-${path}`}
      >
        {t([`forms.add.${field.path}`, "forms.add-one"])}
      </Button>
    </fieldset>
  );
}

function GroupField(props: FieldsProps & { field: Field; path: string; label: string }) {
  const { field, path } = props;
  const current = props.values[field.path] as FormValues | undefined;
  const update = (next: FormValues | undefined) => props.set({ ...props.values, [field.path]: next });
  return (
    <fieldset className="sr-list-field" aria-label={props.label}>
      {!field.optional && <legend>{props.label}</legend>}
      {field.optional && (
        <Checkbox
          label={props.label}
          checked={Boolean(current)}
          onChange={(e) => update(e.currentTarget.checked ? {} : undefined)}
          data-testid={`field-${path}`}
        />
      )}
      {(current || !field.optional) && (
        <Fields
          {...props}
          foldsAll={false}
          collapsible={field.collapsible}
          fields={field.fields ?? []}
          values={current ?? {}}
          prefix={`${path}.`}
          set={update}
        />
      )}
    </fieldset>
  );
}

/** Sets a subject field and copies its unit to the sibling quantity field, since a lot uses its product's unit. */
function selectSubject({ fields, values, set, field }: FieldsProps & { field: Field }, row: Row | null) {
  const quantityField = fields.find((f) => f.type === "quantity");
  const amount = quantityField && (values[quantityField.path] as FormValues | undefined);
  const unit = row?.quantity?.unit;
  set({
    ...values,
    [field.path]: row?.subject,
    ...(quantityField && unit && field.units ? { [quantityField.path]: { text: "", ...amount, unit } } : {}),
  });
}

const MASS_UNITS: unknown[] = ["GRM", "KGM", "TNE"];
const isConvertible = (one: unknown, other: unknown) => MASS_UNITS.includes(one) && MASS_UNITS.includes(other);

/** Sets the number of a product or lot. Sibling quantities get its unit, unless they were entered in a chosen one. */
function enterNumber({ fields, values, set, field }: FieldsProps & { field: Field }, text: string, row?: Row) {
  const next: FormValues = { ...values, [field.path]: text };
  const unit = row?.quantity?.unit;
  for (const { path } of fields.filter(({ type }) => type === "quantity")) {
    const amount = values[path] as FormValues | undefined;
    if (unit && (!amount?.text || !isConvertible(amount.unit, unit))) next[path] = { text: "", ...amount, unit };
  }
  set(next);
}

function labelOf(t: TFunction, { kind, prefix = "" }: FieldsProps, field: Field): string {
  const inParent = `${prefix}${field.path}`.replace(/\.\d+/g, "");
  const keys = field.label ?? [`fields.${kind}.${field.path}`, `fields.${inParent}`, `fields.${field.path}`];
  return (field.labelText ?? t(keys)) + (field.type === "grams" ? " (kg)" : "");
}

function FieldInput(props: FieldsProps & { field: Field }) {
  const { t } = useLocale();
  const { field } = props;
  const path = `${props.prefix ?? ""}${field.path}`;
  const label = labelOf(t, props, field);
  if (field.type === "list") return <ListField {...props} path={path} label={label} />;
  if (field.type === "group") return <GroupField {...props} path={path} label={label} />;
  const value = props.values[field.path];
  const set = (next: unknown) => props.set({ ...props.values, [field.path]: next });
  const c: FieldControl = { label, path, required: !field.optional, error: undefined, value, set };
  if (field.type === "prices") {
    const names = props.detail?.names ?? {};
    return <PricesField c={c} lines={pricedLines(field, props.body ?? {})} names={names} problems={props.problems} />;
  }
  if (field.custom) {
    const nestedProblems = props.problems.filter((p) => p.field === path || p.field?.startsWith(`${path}.`));
    return (
      <FoldContext value={null}>
        <field.custom.Input
          label={label}
          path={path}
          problems={nestedProblems}
          value={value}
          detail={props.detail}
          set={set}
        />
      </FoldContext>
    );
  }
  // A stop displays its own missing values.
  const shown =
    field.type === "flow"
      ? props.problems.filter((p) => p.field === path || !STOP_ERROR_CODES.has(p.code))
      : props.problems;
  const problem = problemAt(shown, path, true);
  return <ValueInput {...props} c={{ ...c, error: problem && errorMessage(t, problem) }} />;
}

/** The input for a field that holds a single value. */
function ValueInput(props: FieldsProps & { field: Field; c: FieldControl }) {
  const { field, c } = props;
  const known = props.detail
    ? [...Object.values(props.detail.names), props.detail.row].filter((row) => row !== undefined)
    : [];
  const among = { from: field.from ?? (["lots"] as const), known };
  const wanted = props.values[field.searchFor ?? ""] as LocalText | undefined;
  switch (field.type) {
    case "local":
      return <LocalTextField {...c} long={field.wide} abroad={field.abroad} />;
    case "quantity":
      return <QuantityField {...c} />;
    case "place":
      return (
        <PlaceField
          {...c}
          prefers={field.site ? "town" : "port"}
          offered={props.detail ? field.offers?.(props.detail) : undefined}
        />
      );
    case "when":
    case "time":
      return <DateTimeField {...c} place={placeOfTime(field.path, props.values)} signsOffset={field.type === "when"} />;
    case "who":
    case "party":
      return <PartyField {...c} withKey={field.withKey || field.type === "party"} />;
    case "parties":
      return <PartiesField {...c} me={props.me} preferredRole={field.preferredRole} />;
    case "money":
      return <MoneyField {...c} />;
    case "subject": {
      const Picker = field.addsProduct ? ProductField : SubjectField;
      return <Picker {...c} {...among} searchFor={wanted} onPick={(row) => selectSubject(props, row)} />;
    }
    case "subjects":
      return <SubjectsField {...c} {...among} wholeLots={field.wholeLots} />;
    case "record":
      return <RecordField c={c} field={field} kind={props.kind} detail={props.detail} me={props.me} />;
    case "select":
    case "yes-no":
    case "many":
      return <ChoiceField c={c} field={field} />;
    case "country":
      return <CountryField {...c} />;
    case "hs":
      return <TariffField {...c} />;
    case "flow":
      return <StopsField {...props} c={c} />;
    default:
      if (!field.from) return <TextField c={c} field={field} />;
      return (
        <NumberField
          c={c}
          from={field.from}
          me={props.me}
          within={props.values[field.within ?? ""] as string | undefined}
          onEnter={(text, row) => enterNumber(props, text, row)}
        />
      );
  }
}

const isWide = (field: Field) =>
  field.wide ?? ["list", "group", "flow", "long", "subjects", "parties", "prices", "custom"].includes(field.type);

function FieldGrid(props: FieldsProps) {
  const { t } = useLocale();
  const hints = useContext(FieldHintsContext);
  const { facts, open, unfold, containerRef } = useFolding(props);
  const isFoldable = useIsFoldable(props);
  const needed = useRef(new Set<string>());
  for (const field of open) if (field.folds !== "until-error" || !isFoldable(field)) needed.current.add(field.path);
  const offered = open.filter((field) => needed.current.has(field.path));
  const folds = !props.collapsible && (props.foldsAll || hasRequiredField(props.fields));
  const foldOf = useFoldedParts(
    offered.map((field) => ({ key: field.path, name: labelOf(t, props, field), isEmpty: folds && isFoldable(field) })),
  );
  return (
    <div className="sr-fields" ref={containerRef}>
      {facts.length > 0 && <FoldedFields facts={facts} prefix={props.prefix} unfold={unfold} />}
      {offered.map((field) => (
        <div key={field.path} className={isWide(field) ? "sr-field sr-wide" : "sr-field"} {...foldOf(field.path)}>
          <FieldInput {...props} field={field} />
          {hints.render(`${props.prefix ?? ""}${field.path}`)}
        </div>
      ))}
    </div>
  );
}

/** The fields of one form share its `MoreFields`; those outside any have their own. */
export function Fields(props: FieldsProps) {
  if (useContext(FoldContext)) return <FieldGrid {...props} />;
  return (
    <div>
      <MoreFields>
        <FieldGrid {...props} />
      </MoreFields>
    </div>
  );
}
