// What a list shows of a listing's page: its first picture and its list price.

import { IconPhoto } from "@tabler/icons-react";
import type { Money, Row } from "../api/generated";
import { useCall } from "../api/hooks";
import { useLocale } from "./format";
import "./market.css";

/** Retry interval for fetching a picture from an unreachable seller, in milliseconds. */
const RETRY_INTERVAL_MS = 30_000;

/** Loads a seller's picture, and retries until it has arrived. */
export const usePicture = (hash: string | null | undefined, seller: string) =>
  useCall(
    { call: "picture", hash: hash ?? "", seller },
    { enabled: !!hash, pollMs: RETRY_INTERVAL_MS, pollUntil: (answer) => answer.address !== null },
  );

/** A listing's name beside its picture. */
export function PicturedName({ row }: { row: Row }) {
  const { f } = useLocale();
  const address = usePicture(row.offer?.picture, /did:key:[^:]+/.exec(row.subject)?.[0] ?? "").data?.address;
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
