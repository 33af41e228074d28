// The parcels in the command palette. Their recipients are sealed, so the list of parcels finds them.

import { useQuery } from "@tanstack/react-query";
import type { ParcelRow, ParcelRows, UserError } from "../api/generated";
import { call } from "../api/host";
import { joinParts, useLocale } from "../shared/format/format";
import { holdText } from "../shared/navigation/heldText";
import { navigate, subjectUrl } from "../shared/navigation/route";
import { useHasShops } from "../shared/session/shops";
import { HIT_DEFAULTS, type SearchHit } from "./searchHit";

const MAX_HITS = 20;

export function useParcelHits(text: string) {
  const { t, f } = useLocale();
  const enabled = useHasShops() && /[\p{L}\p{N}]/u.test(text);
  const request = { call: "parcels-list", filter: { text, descending: true }, offset: 0, limit: MAX_HITS } as const;
  // An earlier reply is not kept, since its recipient may have been erased.
  const { data, error, isLoading } = useQuery<ParcelRows, UserError>({
    queryKey: [request.call, request],
    queryFn: () => call(request),
    enabled,
    gcTime: 0,
  });
  const hitOf = ({ subject, number, shop, order, status }: ParcelRow): SearchHit => ({
    ...HIT_DEFAULTS,
    key: subject,
    href: subjectUrl(subject),
    kind: t("parcels.search.kind"),
    title: order?.consumer?.name || shop,
    number,
    details: joinParts(
      order?.consumer?.town,
      order?.consumer?.email,
      order && f.shortDate(order.sale.ordered_on),
      order?.numbers.tracking,
      status && t(`parcels.status.${status}`),
    ),
    state: order?.stage ?? "unreadable",
  });
  const parcels = data?.rows ?? [];
  const hits = parcels.map(hitOf);
  if (data && data.total > parcels.length)
    hits.push({
      ...HIT_DEFAULTS,
      key: "all-parcels",
      kind: t("search.page"),
      title: t("parcels.search.all", { total: f.number(data.total) }),
      run: () => navigate(["parcels"], { held: holdText(text) }),
    });
  /** Lists each parcel once: in the place of its order, or else last, and without its shipment. */
  const addTo = (others: SearchHit[]): SearchHit[] => [
    ...others
      .filter(({ key }) => !parcels.some(({ order }) => order?.shipment === key))
      .map((other) => hits.find(({ key }) => key === other.key) ?? other),
    ...hits.filter((hit) => !others.some(({ key }) => key === hit.key)),
  ];
  return { addTo, error, isLoading };
}
