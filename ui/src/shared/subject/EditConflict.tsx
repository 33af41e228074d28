// Shows fields that two computers of the firm changed differently, on Home and on their subject's page.

import { Box, Stack } from "@mantine/core";
import type { HomeEntry } from "../../api/generated";
import { useCall, useRefreshingMutation } from "../../api/hooks";
import { Banner, ButtonRow, SecondaryButton, Section, Soft, Warning } from "../../components/Blocks";
import { ErrorBanner } from "../errors/CallStatus";
import { ConflictValue, useConflictLabel } from "../form/ConcurrentEdits";
import type { Conflict } from "../form/merge";
import { joinParts, useLocale } from "../format/format";
import { useSession } from "../session/session";

export function EditConflict({ values }: Pick<HomeEntry, "values">) {
  const { t } = useLocale();
  const { id = "", status = "open" } = values;
  const fields: Array<Conflict & { dropped: unknown }> = JSON.parse(values.fields ?? "[]");
  const names = JSON.parse(values.names ?? "{}");
  const label = useConflictLabel(names);
  const seen = useRefreshingMutation<"edit-conflict-seen">();
  const take = useRefreshingMutation<"edit-conflict-take">();
  const prefix = status === "taken" ? "edits.taken" : "edits";
  return (
    <div>
      <Stack gap={16}>
        {fields.map((field) => (
          <div key={label(field)}>
            <strong>{label(field)}</strong>
            {(["kept", "dropped"] as const).map((side) => (
              <div key={side}>
                <Soft>{joinParts(t(`${prefix}.${side}`), values[`${side}_by`])}</Soft>
                <div>
                  <ConflictValue name={field.name} value={field[side]} names={names} />
                </div>
              </div>
            ))}
          </div>
        ))}
        <ErrorBanner error={seen.error ?? take.error} />
        {take.data === false && <Warning>{t("edits.take-outdated")}</Warning>}
        <ButtonRow>
          {values.can_take === "true" && (
            <SecondaryButton
              loading={take.isPending}
              onClick={() => take.mutate({ call: "edit-conflict-take", id })}
              data-testid="edit-conflict-take"
            >
              {t("edits.take")}
            </SecondaryButton>
          )}
          {status === "open" && (
            <SecondaryButton
              onClick={() => seen.mutate({ call: "edit-conflict-seen", id })}
              data-testid="edit-conflict-seen"
            >
              {t("edits.seen")}
            </SecondaryButton>
          )}
        </ButtonRow>
      </Stack>
    </div>
  );
}

/** A subject's open conflicts as warnings, or its earlier ones as a part of its history. */
export function SubjectConflicts({ subject, open }: { subject: string; open: boolean }) {
  const { t, f } = useLocale();
  const { shared } = useSession();
  const { data = [], error } = useCall({ call: "edit-conflicts", subject }, { enabled: shared });
  if (error) return open ? null : <ErrorBanner error={error} />;
  return data
    .filter(({ values }) => (values.status === "open") === open)
    .map(({ values, time }) => {
      const title = joinParts(t("edits.conflict"), time && f.time(time));
      return open ? (
        <Box key={values.id} mx={24} mt={44}>
          <Banner tone="late" title={title} id="edit-conflict">
            <EditConflict values={values} />
          </Banner>
        </Box>
      ) : (
        <Section key={values.id} title={title} id="earlier-conflict">
          <EditConflict values={values} />
        </Section>
      );
    });
}
