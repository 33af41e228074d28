// The field that picks one of our keys by its holder's name.

import { NativeSelect } from "@mantine/core";
import { errorMessage } from "../../../../api/errors";
import { useCall } from "../../../../api/hooks";
import { type CustomFieldProps, customField } from "../../../../shared/form/spec";
import { joinParts, useLocale } from "../../../../shared/format/format";

/** The names of our keys, and of the chosen one in any case. */
function useKeyNames(chosen: string): Map<string, string> {
  const { t } = useLocale();
  const page = useCall({ call: "keys" }).data;
  const names = new Map([[chosen, chosen]]);
  for (const { key, name, label, fingerprint } of page?.keys ?? [])
    names.set(key, joinParts(name, label || t("keyring.former-root"), fingerprint));
  if (page?.kit) names.set(page.kit.key, t("values.holder.kit"));
  return names;
}

function KeyInput({ label, path, problems: [problem], value, set }: CustomFieldProps) {
  const { t } = useLocale();
  const chosen = String(value ?? "");
  const data = [...useKeyNames(chosen)].map(([key, name]) => ({ value: key, label: name }));
  return (
    <NativeSelect
      label={label}
      withAsterisk
      data={data}
      value={chosen}
      onChange={(event) => set(event.currentTarget.value)}
      error={problem && errorMessage(t, problem)}
      data-testid={`field-${path}`}
    />
  );
}

function KeyName({ value }: { value: unknown }) {
  return useKeyNames(String(value)).get(String(value));
}

export const OUR_KEY = customField("key", {
  Input: KeyInput,
  Display: KeyName,
  parse: (value) => (value ? { value: String(value) } : { problem: "required" }),
  fill: (value) => value,
});
