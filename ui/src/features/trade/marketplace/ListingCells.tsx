// What a list shows of a listing: picture, list price, rating, buyers' flags and backed claims.

import { IconFlag, IconPhoto } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { Money, Row } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { call } from "../../../api/host";
import { Chip } from "../../../components/Chip";
import { useLocale } from "../../../shared/format/format";
import { NoFigure, type WithFigures } from "../../../shared/list/FigureCells";
import { TrustedStandards } from "../../goods/conformity/Badges";
import { useHasMarket } from "./Opinions";
import { Ratings } from "./Ratings";
import "./listings.css";

/** Retry interval for fetching a picture from an unreachable seller, in milliseconds. */
const RETRY_INTERVAL_MS = 30_000;

/** A member's computer must ask the validators for each tally, so a list does not do that at every block. */
const TALLY_INTERVAL_MS = 120_000;

const sellerOf = (row: Row) => /did:key:[^:]+/.exec(row.subject)?.[0] ?? "";

/** Loads a seller's picture, and retries until it has arrived. */
export const usePicture = (hash: string | null | undefined, seller: string) =>
  useCall(
    { call: "picture", hash: hash ?? "", seller },
    { enabled: !!hash, pollMs: RETRY_INTERVAL_MS, pollUntil: (answer) => answer.address !== null },
  );

/** A listing's name beside its picture. */
export function PicturedName({ row }: { row: Row }) {
  const { f } = useLocale();
  const address = usePicture(row.offer?.picture, sellerOf(row)).data?.address;
  return (
    <span className="sr-pictured" title={f.local(row.name)}>
      {address ? <img src={address} alt="" /> : <IconPhoto stroke={1} aria-hidden="true" />}
      <span>{f.local(row.name)}</span>
    </span>
  );
}

/** Formats a list price with the quantity that it is for. */
export function useListPrice(): (price: Money | null | undefined, per: number | undefined, unit?: string) => string {
  const { t, f } = useLocale();
  return (price, per = 1, unit = "H87") =>
    price ? `${f.money(price)} / ${per > 1 ? `${f.number(per)} ` : ""}${t(`units.${unit}`, { count: per })}` : "";
}

export function ListPrice({ row }: { row: Row }) {
  const text = useListPrice()(row.offer?.price, row.offer?.price_per, row.quantity?.unit);
  return <span title={text}>{text}</span>;
}

let lastTallyRequest: Promise<unknown> = Promise.resolve();

/** Validators calculate one tally at a time. A row that has scrolled away loses its turn. */
function requestTally(about: string, signal: AbortSignal) {
  const request = lastTallyRequest.then(() => (signal.aborted ? null : call({ call: "opinions", about })));
  lastTallyRequest = request.catch(() => undefined);
  return request;
}

/** The flags of a listing or its seller. They turn red once enough buyers agree. */
function JointFlag({ about, label }: { about: string; label: string }) {
  const { t } = useLocale();
  const { data, isError } = useQuery({
    queryKey: ["list-opinions", about],
    queryFn: ({ signal }) => requestTally(about, signal),
    enabled: useHasMarket(),
    staleTime: TALLY_INTERVAL_MS,
    refetchInterval: TALLY_INTERVAL_MS,
  });
  const tally = data?.tally;
  if (isError || (data && !tally))
    return (
      <span className="sr-soft" title={t("buyers.not-current")}>
        <IconFlag size={12} aria-hidden="true" />?
      </span>
    );
  if (!tally?.flags.counted) return null;
  const { counted } = tally.flags;
  if (counted < tally.quorum)
    return (
      <Chip tone="draft" icon={IconFlag} title={t("buyers.flag.count", { counted, quorum: tally.quorum })}>
        {t("lists.figures.flags", { counted })}
      </Chip>
    );
  return (
    <Chip tone="refused" icon={IconFlag} title={t("buyers.flag.joint", { count: counted })} id="cell-flag">
      {label}
    </Chip>
  );
}

export function RatingAndFlags({ row }: { row: Row & WithFigures }) {
  const { t } = useLocale();
  const ratings = row.figures?.buyer_ratings;
  return (
    <span className="sr-cell-chips">
      {ratings ? <Ratings ratings={ratings} isShort /> : <NoFigure row={row} />}
      <JointFlag about={row.subject} label={t("lists.figures.flagged")} />
      <JointFlag about={`party:${sellerOf(row)}:self`} label={t("lists.figures.seller-flagged")} />
    </span>
  );
}

/** The topics of the claims that have evidence. Only an inspector whom an operator vouches for earns a badge. */
export function BackedClaims({ row }: { row: Row & WithFigures }) {
  const { t, f } = useLocale();
  const topics = row.figures?.backed.map((topic) => t(`values.about.${topic}`)) ?? [];
  return (
    <>
      {topics.length > 0 ? <span>{f.list(topics)}</span> : <NoFigure row={row} />}
      <TrustedStandards listing={row.subject} />
    </>
  );
}
