// Asks for the customs details that a paper or a booking sheet lacks.

import { TextInput } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { ParcelCustomsEntry } from "../../../api/generated";
import { useLocale } from "../../../shared/format/format";

export type Typed = Record<string, string>;
const keyOf = ({ about, name }: ParcelCustomsEntry) => `${about} ${name}`;

/** What `parcels-customs-save` takes. */
export const filledGaps = (gaps: ParcelCustomsEntry[], typed: Typed) =>
  gaps
    .map((gap) => ({ about: gap.about, name: gap.name, value: typed[keyOf(gap)] ?? "" }))
    .filter(({ value }) => value);

export function GapInputs(props: { gaps: ParcelCustomsEntry[]; typed: Typed; setTyped(typed: Typed): void }) {
  const { gaps, typed, setTyped } = props;
  const { t } = useLocale();
  return gaps.map((gap) => (
    <TextInput
      key={keyOf(gap)}
      label={[gap.owner, gap.label].filter(Boolean).join(" · ")}
      value={typed[keyOf(gap)] ?? gap.value}
      error={gap.value && gap.problem && errorMessage(t, gap.problem)}
      onChange={(event) => setTyped({ ...typed, [keyOf(gap)]: event.currentTarget.value })}
    />
  ));
}
