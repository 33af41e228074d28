// Star ratings from one to five: the form field and the filter's options.

import { errorMessage } from "../../../api/errors";
import { Select } from "../../../components/Select";
import type { CustomField, CustomFieldProps } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";

const STAR_COUNTS = [5, 4, 3, 2, 1];

/** Rating options from five stars down, each as symbols plus text for screen readers. */
export function useStarOptions(): Array<{ value: string; label: string }> {
  const { t } = useLocale();
  const starsText = (count: number) => t("states-at.stars", { count });
  return STAR_COUNTS.map((count) => ({ value: String(count), label: `${"★".repeat(count)} ${starsText(count)}` }));
}

function StarsInput(props: CustomFieldProps) {
  const { t } = useLocale();
  const choices = useStarOptions();
  const [problem] = props.problems;
  return (
    <Select
      label={props.label}
      withAsterisk
      error={problem && errorMessage(t, problem)}
      data={choices}
      value={(props.value as string) ?? null}
      allowDeselect={false}
      onChange={(value) => props.set(value ?? undefined)}
      data-testid={`field-${props.path}`}
    />
  );
}

export const starsField: CustomField = {
  Input: StarsInput,
  parse: (value) => (value ? { value: Number(value) } : {}),
  fill: (value) => String(value),
};
