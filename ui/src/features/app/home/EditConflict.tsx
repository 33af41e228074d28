// The entry of Home for fields that two computers of the firm changed differently.

import type { HomeEntry } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Facts, QuietButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/CallStatus";
import { ConflictValue, useConflictLabel } from "../../../shared/form/ConcurrentEdits";
import type { Conflict } from "../../../shared/form/merge";
import { useLocale } from "../../../shared/format";

export function EditConflict({ values }: Pick<HomeEntry, "values">) {
  const { t } = useLocale();
  const fields: Array<Conflict & { dropped: unknown }> = JSON.parse(values.fields ?? "[]");
  const names = JSON.parse(values.names ?? "{}");
  const label = useConflictLabel(names);
  const seen = useRefreshingMutation<"edit-conflict-seen">();
  return (
    <div>
      {fields.map((field) => (
        <div key={label(field)}>
          <strong>{label(field)}</strong>
          <Facts
            items={(["kept", "dropped"] as const).map((side) => [
              t(`edits.${side}`),
              <ConflictValue key={side} name={field.name} value={field[side]} names={names} />,
            ])}
          />
        </div>
      ))}
      <ErrorBanner error={seen.error} />
      <QuietButton
        onClick={() => seen.mutate({ call: "edit-conflict-seen", id: values.id ?? "" })}
        data-testid="edit-conflict-seen"
      >
        {t("edits.seen")}
      </QuietButton>
    </div>
  );
}
