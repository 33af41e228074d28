// The data of a parcel's page, from `parcels::page::content`. Only the lots' evidence can be verified; the rest, and which
// lots are in the parcel, is the seller's word.

import type { PageData } from "../passport/data";
import { VerifiedGoods } from "../passport/goods";

type ParcelEvent = { at: string; status: string; country: string | null };

export type Parcel = {
  number: string;
  /** That of the destination. */
  language: string;
  /** Whether the law of the destination gives 14 days. */
  can_withdraw: boolean;
  stage: string;
  shipped_at: string | null;
  carrier: string | null;
  events: ParcelEvent[];
  lines: { index: number; title: string; quantity: number; returned?: number }[];
  has_refund?: boolean;
};

export type Returns = {
  requests: { at: string; reason: string; lines: [number, number][] }[];
  is_open: boolean;
  takes_more: boolean;
};

type ShopPart = {
  name?: string;
  contact?: string | null;
  return_address?: string | null;
  withdrawal_days?: number | null;
};
type LotPart = { passport?: PageData | null; notices?: Record<string, { title: string; paragraphs: string[] }> };
export type Parts = Record<string, ShopPart & LotPart>;

export type ParcelData = {
  parcel: Parcel;
  time: string;
  /** The names of parts. */
  shop: string;
  lots: string[];
  /** A static page loads them from files. */
  parts?: Parts;
  /** Only a served page takes requests. */
  returns?: Returns | null;
  /** What is not back yet of each line, and the names of its lots. */
  returnable?: { index: number; left: number; lots: string[] }[];
};

export type Lot = LotPart & {
  name: string;
  /** Null if the evidence is missing or fails a check. */
  goods: VerifiedGoods | null;
  isRecalled: boolean;
  /** The website that confirms the evidence. */
  domain?: string | null;
  passportUrl?: string;
};

export function verifyLots(data: ParcelData): Lot[] {
  return data.lots.map((name) => {
    const { passport, notices } = data.parts?.[name] ?? {};
    const goods = passport?.evidence ? VerifiedGoods.verify(passport.evidence) : null;
    // Either suffices: a recall may be signed and not yet in a block.
    const isRecalled = Boolean(notices?.en || goods?.recalls(null).length);
    return { name, passport, notices, goods, isRecalled };
  });
}
