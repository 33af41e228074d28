// The chips, search, filters and export above the list of parcels.

import { NativeSelect } from "@mantine/core";
import type { ParcelRows } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { useLocale } from "../../../shared/format/format";
import { ExportButton, PeriodFilter } from "../../../shared/list/ListTools";
import { type FurtherFilter, type ListChip, ListToolbar, SearchField } from "../../../shared/list/Toolbar";
import type { ParcelChoices } from "./list";

const RARE_STAGES = ["delivered", "returned", "shipped-elsewhere", "cancelled"];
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
const UNDECLARED = ["9610", "h7", "rejected", "held", "changed"];
const WARNINGS = ["on-hold", "recalled", "stuck", "exception", "held-by-customs", "rejected", "held"];
const NO_CHIP = { stage: undefined, status: undefined, undeclared: undefined, day: undefined };

interface ToolbarProps {
  choices: ParcelChoices;
  counts?: ParcelRows;
}

function useChips({ choices: { filter, show }, counts }: ToolbarProps): ListChip[] {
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
    names.map((name) => ({
      id: group === "stage" ? name : `${group}-${name}`,
      label: label(name),
      count: counted?.[name] && isNarrowed ? undefined : (counted?.[name] ?? 0),
      pressed: name === chosen[group],
      isRare: group === "stage" && RARE_STAGES.includes(name),
      warns: WARNINGS.includes(name),
      onClick: () => show({ ...NO_CHIP, [group]: name }),
    }));
  const withChosen = (names: string[], name?: string) => [...new Set(names.concat(name ?? []))];
  const stages = (names: string[]) =>
    chips("stage", names, counts?.stages, (name) => t(name === "all" ? "lists.all" : `states.${name}`));
  return [
    ...stages(["to-ship", "unpaid", "on-hold"]),
    ...chips("status", withChosen(STATUSES, chosen.status), counts?.statuses, (name) => t(`parcels.status.${name}`)),
    ...chips("undeclared", withChosen(UNDECLARED, chosen.undeclared), counts?.undeclared, (name) =>
      t([`parcel-customs.chips.${name}`, "parcels.list.undeclared"], { name: name.toUpperCase() }),
    ),
    ...chips("day", withChosen(Object.keys(counts?.days ?? {}).slice(-1), chosen.day), counts?.days, (day) =>
      t("parcels.list.shipped-on", { day: f.shortDate(day) }),
    ),
    ...stages(["shipped", "all", ...RARE_STAGES]),
  ];
}

function useFurtherFilters({ choices: { filter, show }, counts }: ToolbarProps): Array<FurtherFilter | false> {
  const { t, f } = useLocale();
  const shops = useCall({ call: "shops" }).data ?? [];
  const days = Object.keys(counts?.days ?? {}).reverse();
  const shop = (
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
  );
  const day = (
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
  );
  const period = <PeriodFilter period={filter.period} set={(days) => show({ from: days?.from, to: days?.to })} />;
  return [
    shops.length > 1 && { key: "shop", control: shop, isInUse: !!filter.shop },
    // A chip shows the chosen day.
    days.length > 1 && { key: "day", control: day },
    { key: "period", control: period, isInUse: !!filter.period },
  ];
}

export function ParcelToolbar(props: ToolbarProps) {
  const { t } = useLocale();
  const { filter, show, typed, setTyped } = props.choices;
  const find = (text: string) => {
    if (!typed) show(NO_CHIP);
    setTyped(text);
  };
  return (
    <ListToolbar
      search={<SearchField placeholder={t("parcels.list.search")} value={typed} onText={find} />}
      chips={useChips(props)}
      filters={useFurtherFilters(props)}
    >
      <ExportButton
        request={(format, language) => ({ call: "parcels-export", filter, format, language })}
        disabled={!props.counts?.total}
      />
    </ListToolbar>
  );
}
