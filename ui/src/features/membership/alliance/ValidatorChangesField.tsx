// Form field for the lines of a validator-set proposal: add or remove a validator, change its weight or replace its
// key.

import { Button, FileButton, TextInput } from "@mantine/core";
import { IconFileImport, IconPlus } from "@tabler/icons-react";
import { errorMessage } from "../../../api/errors";
import type { NetworkPage, UserError, ValidatorEndpoint } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { useListEntryFocus } from "../../../components/focus";
import { Autocomplete, Select } from "../../../components/Select";
import type { CustomFieldProps } from "../../../shared/form/spec";
import { shortId, useLocale } from "../../../shared/format/format";
import { FieldError, RemoveButton } from "../../../shared/inputs/controls";
import { usePartyName } from "./names";
import { CHANGE_ACTIONS, type ChangeAction, type ChangeEntry, mapErrorToLine } from "./validatorChanges";

/** Error codes of the form's own validation. All others come from a rule, which indexes changes rather than lines. */
const FORM_ERROR_CODES = new Set(["required", "not-a-key", "not-a-weight"]);

interface ChangeLineProps {
  entry: ChangeEntry;
  path: string;
  problems: UserError[];
  page: NetworkPage | undefined;
  set(entry: ChangeEntry): void;
  remove(): void;
}

function useFieldError(props: ChangeLineProps) {
  const { t } = useLocale();
  return (field: keyof ChangeEntry) => {
    const found = props.problems.find((p) => p.field === `${props.path}.${field}`);
    return found && errorMessage(t, found);
  };
}

/** Selects a current validator and fills in its party and weight. */
function ValidatorSelect(props: ChangeLineProps) {
  const { t, f } = useLocale();
  const fieldError = useFieldError(props);
  const { entry, page } = props;
  const data = (page?.validators ?? []).map((v) => ({
    value: v.key,
    label: `${f.local(v.name) || shortId(v.party)} · ${shortId(v.key)} · ${f.number(v.weight)}`,
  }));
  const choose = (key: string | null) => {
    const validator = page?.validators.find((v) => v.key === key);
    props.set({ ...entry, key: key ?? "", party: validator?.party, weight: validator ? String(validator.weight) : "" });
  };
  return (
    <Select
      label={t("network.validator")}
      withAsterisk
      data={data}
      value={entry.key || null}
      onChange={choose}
      error={fieldError("key") ?? fieldError("party")}
      data-testid={`field-${props.path}.key`}
    />
  );
}

/** Reads the key and party from the validator file supplied by the new validator's operator. */
function ValidatorFileButton({ set, entry }: ChangeLineProps) {
  const { t } = useLocale();
  const read = async (file: File | null) => {
    if (!file) return;
    try {
      const descriptor = JSON.parse(new TextDecoder().decode(await file.arrayBuffer())) as {
        vote?: unknown;
        party?: unknown;
      } & ValidatorEndpoint;
      const { addresses, name, node } = descriptor;
      const endpoint = node ? { addresses, name, node } : undefined;
      set({
        ...entry,
        key: String(descriptor.vote ?? ""),
        party: String(descriptor.party ?? ""),
        seat: endpoint,
      });
    } catch {
      // Not JSON: clear the fields so that they report what is missing.
      set({ ...entry, key: "", party: "", seat: undefined });
    }
  };
  return (
    <FileButton
      onChange={read}
      accept=".json,application/json"
      inputProps={{ "aria-label": t("network.seat-file") } as object}
    >
      {(button) => (
        <Button
          {...button}
          variant="default"
          size="xs"
          leftSection={<IconFileImport size={14} />}
          className="sr-net-validator"
        >
          {t("network.seat-file")}
        </Button>
      )}
    </FileButton>
  );
}

function NewValidatorInputs(props: ChangeLineProps) {
  const { t } = useLocale();
  const fieldError = useFieldError(props);
  const names = usePartyName();
  const { entry, set } = props;
  return (
    <>
      <TextInput
        label={t("network.vote-key")}
        withAsterisk
        placeholder="did:key:z6Mk…"
        value={entry.key ?? ""}
        error={fieldError("key")}
        data-testid={`field-${props.path}.key`}
        onChange={(e) => set({ ...entry, key: e.currentTarget.value, seat: undefined })}
      />
      <Autocomplete
        label={t("network.operated-by")}
        withAsterisk
        placeholder="did:key:z6Mk…"
        data={(props.page?.members ?? []).map((member) => member.party)}
        renderOption={({ option }) => (
          <span>
            {names(option.value)} <small className="sr-soft">{shortId(option.value)}</small>
          </span>
        )}
        value={entry.party ?? ""}
        error={fieldError("party")}
        data-testid={`field-${props.path}.party`}
        onChange={(party) => set({ ...entry, party })}
      />
    </>
  );
}

function WeightInput(props: ChangeLineProps) {
  const { t } = useLocale();
  const fieldError = useFieldError(props);
  return (
    <TextInput
      label={t("fields.weight")}
      withAsterisk
      inputMode="numeric"
      value={props.entry.weight ?? ""}
      error={fieldError("weight")}
      data-testid={`field-${props.path}.weight`}
      onChange={(e) => props.set({ ...props.entry, weight: e.currentTarget.value })}
    />
  );
}

function ChangeLine(props: ChangeLineProps) {
  const { t } = useLocale();
  const fieldError = useFieldError(props);
  const { entry, path, set } = props;
  const { what } = entry;
  return (
    <div className="sr-list-entry">
      <div className="sr-fields">
        <Select
          label={t("network.what")}
          data={CHANGE_ACTIONS.map((value) => ({ value, label: t(`network.change.${value}`) }))}
          value={what}
          allowDeselect={false}
          data-testid={`field-${path}.what`}
          onChange={(v) => set({ what: (v ?? "add") as ChangeAction, weight: v === "add" ? "1" : "" })}
        />
        {what === "add" ? <NewValidatorInputs {...props} /> : <ValidatorSelect {...props} />}
        {(what === "add" || what === "weight") && <WeightInput {...props} />}
        {what === "add" && <ValidatorFileButton {...props} />}
        {what === "replace" && (
          <TextInput
            label={t("network.new-key")}
            withAsterisk
            placeholder="did:key:z6Mk…"
            value={entry.next ?? ""}
            error={fieldError("next")}
            data-testid={`field-${path}.next`}
            onChange={(e) => set({ ...entry, next: e.currentTarget.value })}
          />
        )}
      </div>
      <RemoveButton index={Number(path.split(".").at(-1))} onClick={props.remove} />
    </div>
  );
}

export function ValidatorChangesField(props: CustomFieldProps) {
  const { t } = useLocale();
  const page = useCall({ call: "network" });
  const entries = (props.value as ChangeEntry[] | undefined) ?? [];
  const problems = props.problems.map((p) => mapErrorToLine(p, props.path, entries, FORM_ERROR_CODES.has(p.code)));
  const listError = problems.find((p) => p.field === props.path);
  const fieldsetRef = useListEntryFocus(entries.length);
  return (
    <fieldset className="sr-list-field" ref={fieldsetRef}>
      <legend>{props.label}</legend>
      {entries.map((entry, n) => (
        <ChangeLine
          key={n}
          entry={entry}
          path={`${props.path}.${n}`}
          problems={problems}
          page={page.data}
          set={(next) => props.set(entries.map((e, m) => (m === n ? next : e)))}
          remove={() => props.set(entries.filter((_, m) => m !== n))}
        />
      ))}
      <FieldError error={listError} />
      <Button
        variant="default"
        size="xs"
        leftSection={<IconPlus size={14} />}
        onClick={() => props.set([...entries, { what: "add", weight: "1" }])}
        data-testid={`add-${props.path}`}
      >
        {t("network.add-change")}
      </Button>
    </fieldset>
  );
}
