// Filters for the listings table: origin, tariff chapter, seller's country, certified topic and rating.

import { Button } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useMemo, useState } from "react";
import type { ClaimAbout, OfferFilter } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Select } from "../../../components/Select";
import { countryChoices } from "../../../shared/form/countries";
import { useLocale } from "../../../shared/format/format";
import { CLAIM_TOPICS } from "./forms";
import { useStarOptions } from "./Stars";

interface FilterSelectProps {
  label: string;
  id: string;
  data: Array<{ value: string; label: string }>;
  value: string | undefined;
  set(value: string | undefined): void;
  onSearch?(text: string): void;
}

function FilterSelect(props: FilterSelectProps) {
  const chosen = props.data.find(({ value }) => value === props.value);
  return (
    <div data-text={chosen?.label ?? props.label}>
      <Select
        size="xs"
        aria-label={props.label}
        placeholder={props.label}
        data={props.data}
        value={props.value ?? null}
        onChange={(value) => props.set(value ?? undefined)}
        searchable
        clearable
        onSearchChange={props.onSearch}
        filter={props.onSearch && (({ options }) => options)}
        comboboxProps={{ width: "max-content", position: "bottom-start" }}
        data-testid={`filter-${props.id}`}
      />
    </div>
  );
}

/** Selects a tariff chapter by searching its contents, since users know their goods rather than the chapter number. */
function ChapterFilter(props: Pick<FilterSelectProps, "value" | "set">) {
  const { t, f } = useLocale();
  const [text, setText] = useState("");
  const [debounced] = useDebouncedValue(text, 150);
  const search = (query: string) => ({ call: "tariff", text: query, limit: 100 }) as const;
  const found = useCall(search(debounced), { enabled: debounced.trim() !== "", keepPrevious: true });
  const chosen = useCall(search(props.value ?? ""), { enabled: props.value !== undefined });
  const lines = [...(chosen.data ?? []).slice(0, 1), ...(found.data ?? [])];
  const chapters = new Map(lines.map((line) => [line.code.slice(0, 2), f.local(line.chapter)]));
  const data = [...chapters].map(([value, name]) => ({ value, label: `${name} (${value})` }));
  return <FilterSelect {...props} id="chapter" label={t("market.chapter")} data={data} onSearch={setText} />;
}

export function ListingFilters({ filter, set }: { filter: OfferFilter; set(next: OfferFilter): void }) {
  const { t, f } = useLocale();
  const countries = useMemo(() => countryChoices(f), [f]);
  const stars = useStarOptions().slice(1);
  // Drop unset filters.
  const update = (more: OfferFilter) => {
    const all = Object.entries({ ...filter, ...more }).filter(([, value]) => value !== undefined);
    set(Object.fromEntries(all));
  };
  const topics = CLAIM_TOPICS.map((about) => ({
    value: about,
    label: t("market.certified", { what: t(`values.about.${about}`) }),
  }));
  return (
    <fieldset className="sr-filters" aria-label={t("market.filters")}>
      <FilterSelect
        id="origin"
        label={t("market.origin")}
        data={countries}
        value={filter.origin}
        set={(origin) => update({ origin })}
      />
      <ChapterFilter value={filter.chapter} set={(chapter) => update({ chapter })} />
      <FilterSelect
        id="seat"
        label={t("market.seat")}
        data={countries}
        value={filter.seat}
        set={(sellerCountry) => update({ seat: sellerCountry })}
      />
      <FilterSelect
        id="certified"
        label={t("market.certified-any")}
        data={topics}
        value={filter.certified}
        set={(certified) => update({ certified: certified as ClaimAbout | undefined })}
      />
      <FilterSelect
        id="stars"
        label={t("market.stars")}
        data={stars.map(({ value, label }) => ({ value, label: t("market.stars-least", { stars: label }) }))}
        value={filter.stars?.toString()}
        set={(least) => update({ stars: least ? Number(least) : undefined })}
      />
      {Object.keys(filter).length > 0 && (
        <Button size="compact-xs" variant="subtle" onClick={() => set({})} data-testid="filter-none">
          {t("market.no-filter")}
        </Button>
      )}
    </fieldset>
  );
}
