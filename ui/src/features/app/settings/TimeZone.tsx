// The setting of the time zone in which the company's days count.

import type { OptionsFilter } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useCallMutation } from "../../../api/hooks";
import { ButtonRow, Hint, Paragraph, SecondaryButton, Section } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { computerZone } from "../../../shared/time/zones";
import { matchesZone } from "./zoneSearch";

/** Options that are shown at once; typing finds the others. */
const SHOWN_ZONES = 20;

/** The likeliest zones first. Older web views cannot list theirs. */
function zoneNames(stored: string): string[] {
  const all = Intl.supportedValuesOf?.("timeZone") ?? [];
  return [...new Set([stored, computerZone(), "Asia/Shanghai", "Europe/Berlin", "UTC", ...all])];
}

const filterZones: OptionsFilter = ({ options, search }) =>
  options.filter((option) => "value" in option && matchesZone(option.value, search)).slice(0, SHOWN_ZONES);

export function TimeZoneSection() {
  const { t } = useLocale();
  const client = useQueryClient();
  const session = useSession();
  const stored = session.time_zone ?? computerZone();
  const [chosen, setChosen] = useState<string | null>(null);
  const change = useCallMutation<"change-time-zone">(() => client.invalidateQueries());
  const zone = chosen ?? stored;
  if (session.time_zone_fixed) {
    return (
      <Section title={t("settings.time-zone")} id="time-zone">
        <Paragraph>{stored}</Paragraph>
        <Hint>{t("errors.time-zone-role")}</Hint>
      </Section>
    );
  }
  return (
    <Section title={t("settings.time-zone")} id="time-zone">
      <Hint>{t("settings.time-zone-why")}</Hint>
      <ButtonRow>
        <Select
          aria-label={t("settings.time-zone")}
          data-testid="settings-time-zone"
          data={zoneNames(stored)}
          value={zone}
          onChange={setChosen}
          onFocus={(event) => event.currentTarget.select()}
          filter={filterZones}
          searchable
        />
        {zone !== stored && (
          <SecondaryButton loading={change.isPending} onClick={() => change.mutate({ call: "change-time-zone", zone })}>
            {t("settings.time-zone-change")}
          </SecondaryButton>
        )}
      </ButtonRow>
      <ErrorBanner error={change.error} />
    </Section>
  );
}
