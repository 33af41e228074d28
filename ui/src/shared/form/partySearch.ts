// Searches all firms for a picker, and names the one that is chosen.

import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { PartyChoice } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { joinParts, shortId, useLocale } from "../format/format";
import type { Choice } from "../inputs/SearchSelect";

/** The firm with this did:key or subject. For a linked partner that is its member. */
export function useFirm(id: string | null): PartyChoice | undefined {
  const { data } = useCall({ call: "party-choices", text: id ?? "" }, { enabled: Boolean(id) });
  return id ? data?.choices[0] : undefined;
}

/** `select` holds the props of a `SearchSelect` whose value is a did:key or subject. */
export function usePartySearch(value: string | null, options: { withKey?: boolean; enabled?: boolean }) {
  const { t, f } = useLocale();
  const [typed, onSearch] = useState("");
  const [text] = useDebouncedValue(typed, 150);
  const request = { call: "party-choices", text, with_key: options.withKey } as const;
  const found = useCall(request, { keepPrevious: true, enabled: options.enabled });
  const chosen = useFirm(value);
  const listed = found.data?.choices ?? [];
  const isListed = listed.some(({ id }) => id === chosen?.id);
  const firms = chosen && !isListed ? [...listed, chosen] : listed;
  const names = firms.map((firm) => f.local(firm.name));
  const data = firms.map(({ id, name, number, country, mark, aliases }, at): Choice => {
    const shown = names[at] ?? "";
    const isClear = shown !== "" && names.indexOf(shown) === names.lastIndexOf(shown);
    return {
      // A record that names a partner keeps doing so after the partner is linked.
      value: value && id === chosen?.id ? value : id,
      label: mark || isClear ? joinParts(shown, mark) : joinParts(shown, number ?? shortId(id), country),
      aliases: () =>
        [...Object.values(name), number, ...aliases, text.trim() === id && id].filter(
          (alias) => typeof alias === "string",
        ),
    };
  });
  const select = {
    data,
    value,
    onSearch,
    isSearching: text !== typed || !found.isSuccess || found.isPlaceholderData,
    hasMore: found.data?.more,
    placeholder: found.data?.more ? t("forms.type-to-search") : undefined,
    nothingFoundMessage: found.isSuccess ? t("forms.nothing-found") : undefined,
    ...(found.error && { error: errorMessage(t, found.error) }),
  };
  return { select, nextNumber: found.data?.next_number };
}
