// Keeps other companies' goods out of a list until they are delivered to us or asked for.

import { Checkbox } from "@mantine/core";
import { useSessionStorage } from "@mantine/hooks";
import { useTranslation } from "react-i18next";
import type { Table } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { useSession } from "../../../shared/session/session";

const COUNT = { call: "list", text: "", chip: "all", sort: "at", descending: true, offset: 0, limit: 1 } as const;

/** The list's filter and its control. A company without goods of its own sees those that it handles. */
export function useOwnGoods(table: Table) {
  const { t } = useTranslation();
  const { party, sample, shared } = useSession();
  const hasOthers = shared || sample;
  const [showsAll, setShowsAll] = useSessionStorage({ key: "sealroad-all-goods", defaultValue: false });
  const by = party ?? undefined;
  const all = useCall({ ...COUNT, table }, { enabled: hasOthers }).data?.total ?? 0;
  const own = useCall({ ...COUNT, table, by, our_stock: true }, { enabled: hasOthers }).data?.total ?? 0;
  const only = hasOthers ? { our_stock: true } : undefined;
  if (own === 0 || all <= own) return { only };
  const label = t("goods.of-others", { value: all - own });
  return {
    only: showsAll ? only : { ...only, by },
    tools: (
      <Checkbox label={label} checked={showsAll} onChange={() => setShowsAll(!showsAll)} data-testid="other-goods" />
    ),
  };
}
