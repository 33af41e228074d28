// The chips, search, filters and export above the list of parcels.

import { NativeSelect, TextInput } from "@mantine/core";
import { IconSearch } from "@tabler/icons-react";
import { useRef } from "react";
import type { ParcelRows } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { SecondaryButton } from "../../../components/Blocks";
import { FilterChip } from "../../../components/Chip";
import { useShortcuts } from "../../../components/shortcuts";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { PeriodFilter } from "../../../shared/list/ListTools";
import type { ParcelChoices } from "./list";

const USUAL_STAGES = ["to-ship", "shipped", "delivered", "all"];
const OTHER_STAGES = ["unpaid", "on-hold", "returned", "shipped-elsewhere", "cancelled"];
/** The statuses that may need somebody. */
const STATUSES = [
  "recalled",
  "unprinted",
  "stuck",
  "coming-back",
  "to-settle",
  "exception",
  "unwanted",
  "held-by-customs",
  "attempt-failed",
  "at-pickup-point",
  "unreported",
];
const NO_CHIP = { stage: undefined, status: undefined, undeclared: undefined, day: undefined };

export function Chips({ choices: { filter, show }, counts }: { choices: ParcelChoices; counts?: ParcelRows }) {
  const { t, f } = useLocale();
  const chosen = {
    ...filter,
    stage: filter.stage ?? (filter.status || filter.undeclared || filter.day ? undefined : "all"),
  };
  // The counts are those of all orders, and would mislead beside a filter.
  const isNarrowed = filter.text || filter.shop || filter.period;
  const chips = (
    group: keyof typeof NO_CHIP,
    names: string[],
    counted: ParcelRows["stages"] | undefined,
    label: (name: string) => string,
  ) =>
    [...new Set(names.concat(chosen[group] ?? []))]
      .filter((name) => counted?.[name] || name === chosen[group] || USUAL_STAGES.includes(name))
      .map((name) => (
        <FilterChip
          key={name}
          id={group === "stage" ? `chip-${name}` : `chip-${group}-${name}`}
          pressed={name === chosen[group]}
          label={label(name)}
          count={counted && !isNarrowed ? f.number(counted[name] ?? 0) : undefined}
          onClick={() => show({ ...NO_CHIP, [group]: name })}
        />
      ));
  return (
    <fieldset className="sr-chips" aria-label={t("lists.chips")}>
      {chips("stage", [...USUAL_STAGES, ...OTHER_STAGES], counts?.stages, (name) =>
        t(name === "all" ? "lists.all" : `states.${name}`),
      )}
      {chips("day", Object.keys(counts?.days ?? {}).slice(-1), counts?.days, (day) =>
        t("parcels.list.shipped-on", { day: f.shortDate(day) }),
      )}
      {chips("undeclared", ["9610", "h7", "rejected", "held", "changed"], counts?.undeclared, (name) =>
        t([`parcel-customs.chips.${name}`, "parcels.list.undeclared"], { name: name.toUpperCase() }),
      )}
      {chips("status", STATUSES, counts?.statuses, (name) => t(`parcels.status.${name}`))}
    </fieldset>
  );
}

export function Controls({ choices, counts }: { choices: ParcelChoices; counts?: ParcelRows }) {
  const { t, f } = useLocale();
  const { filter, show } = choices;
  const search = useRef<HTMLInputElement>(null);
  useShortcuts({ "/": () => search.current?.focus() });
  const shops = useCall({ call: "shops" }).data ?? [];
  const days = Object.keys(counts?.days ?? {}).reverse();
  const save = useCallMutation<"parcels-export">((file) => saveFile(file.name, file.content));
  const find = (text: string) => {
    if (!choices.typed) show(NO_CHIP);
    choices.setTyped(text);
  };
  return (
    <>
      <TextInput
        ref={search}
        size="xs"
        w={240}
        leftSection={<IconSearch size={14} />}
        placeholder={t("parcels.list.search")}
        aria-label={t("lists.filter")}
        value={choices.typed}
        onChange={(event) => find(event.currentTarget.value)}
        autoComplete="off"
        data-testid="list-filter"
      />
      {shops.length > 1 && (
        <NativeSelect
          size="xs"
          aria-label={t("parcels.field.shop")}
          value={filter.shop ?? ""}
          onChange={(event) => show({ shop: event.currentTarget.value })}
          data={[
            { value: "", label: t("parcels.list.all-shops") },
            ...shops.map(({ partner, shop }) => ({ value: partner, label: shop.name })),
          ]}
        />
      )}
      {days.length > 1 && (
        <NativeSelect
          size="xs"
          aria-label={t("parcels.field.shipped")}
          value={filter.day ?? ""}
          onChange={(event) => show({ ...NO_CHIP, day: event.currentTarget.value })}
          data={[
            { value: "", label: t("parcels.field.shipped") },
            ...days.map((day) => ({ value: day, label: f.date(day) })),
          ]}
        />
      )}
      <PeriodFilter period={filter.period} set={(period) => show({ from: period?.from, to: period?.to })} />
      {(["xlsx", "csv"] as const).map((format) => (
        <SecondaryButton
          key={format}
          className="sr-export"
          size="xs"
          disabled={!counts?.total}
          loading={save.isPending && save.variables?.format === format}
          onClick={() => save.mutate({ call: "parcels-export", filter, format, language: f.language })}
          data-testid={`export-${format}`}
        >
          {t(`lists.export.${format}`)}
        </SecondaryButton>
      ))}
      <ErrorBanner error={save.error} />
    </>
  );
}
