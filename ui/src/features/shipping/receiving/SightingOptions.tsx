// What scan mode records of a label: that it was checked, sold or destroyed, where, and whether its maker is told.

import { Checkbox, SegmentedControl } from "@mantine/core";
import { useState } from "react";
import type { LabelAnswer, SightingAct } from "../../../api/generated";
import { Hint } from "../../../components/Blocks";
import { countryChoices } from "../../../shared/form/countries";
import { useLocale } from "../../../shared/format/format";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";
import { useSession } from "../../../shared/session/session";

const ACTS: SightingAct[] = ["scan", "sale", "destruction"];

export interface SightingChoice {
  act: SightingAct;
  country: string | null;
  reports: boolean;
}

export function useSightingChoice() {
  const country = useSession().party_view?.profile.country ?? null;
  return useState<SightingChoice>({ act: "scan", country, reports: false });
}

/** Whether a scan is to be recorded. Another firm learns of it only on request, as it shows who holds its goods. */
export function isRecorded(label: LabelAnswer | undefined, choice: SightingChoice): boolean {
  if (!label || label.is_own === null || (label.serial === null && label.state === "unknown")) return false;
  return label.is_own || choice.reports;
}

export function SightingOptions({
  choice,
  onChange,
}: {
  choice: SightingChoice;
  onChange(next: SightingChoice): void;
}) {
  const { t, f } = useLocale();
  const { shared } = useSession();
  return (
    <>
      <div className="sr-line" style={{ margin: "12px 0" }}>
        <SegmentedControl
          size="xs"
          value={choice.act}
          onChange={(act) => onChange({ ...choice, act })}
          data={ACTS.map((value) => ({ value, label: t(`sightings.act.${value}`) }))}
          data-testid="scan-act"
        />
        <SearchSelect
          size="xs"
          aria-label={t("sightings.country")}
          title={t("sightings.country")}
          placeholder={t("sightings.country")}
          data={countryChoices(f)}
          value={choice.country}
          onChange={(country) => onChange({ ...choice, country })}
          data-testid="scan-country"
        />
        {shared && (
          <Checkbox
            size="xs"
            label={t("sightings.report")}
            checked={choice.reports}
            onChange={(event) => onChange({ ...choice, reports: event.currentTarget.checked })}
            data-testid="scan-report"
          />
        )}
      </div>
      {choice.act !== "scan" && <Hint>{t(`sightings.act.${choice.act}-why`)}</Hint>}
    </>
  );
}
