// Shows the records of a lot with the number on its cartons, where the ledger stores it under another.

import type { Payload, ReviewRecord, Row } from "../../../api/generated";
import { shortId } from "../../../shared/format/format";

function publishedNumber(payload: Payload): { lot: string; number: string; former?: string } | undefined {
  if (payload.kind !== "supply-chain.published.1" || payload.body.topic !== "lot-number") return undefined;
  const { number, former } = (payload.body.value ?? {}) as { number?: unknown; former?: unknown };
  if (typeof number !== "string") return undefined;
  return { lot: payload.body.about, number, former: Array.isArray(former) ? former.join(", ") : undefined };
}

/** A new delivery's number is published after its making, whose row therefore lacks it. */
export function withCartonNumbers(records: ReviewRecord[]): ReviewRecord[] {
  const published = records.flatMap(({ payload }) => publishedNumber(payload) ?? []);
  const numbers = new Map(published.filter(({ former }) => !former).map(({ lot, number }) => [lot, number]));
  if (numbers.size === 0) return records;
  const shown = (row: Row) => ({ ...row, number: numbers.get(row.subject) ?? row.number });
  return records.map((record) => ({ ...record, subjects: record.subjects.map(shown) }));
}

/** The members that are shown in the place of a body's own, or beside them. */
export function cartonMembers(payload: Payload, names: Record<string, Row | undefined>): Record<string, string> {
  const published = publishedNumber(payload);
  if (published?.former) return { number: published.number, former: published.former };
  if (published) return { number: published.number };
  if (payload.kind !== "supply-chain.lot-made.1" || !/\/\d+$/.test(payload.body.number)) return {};
  const stored = payload.body.number;
  const lot = Object.values(names).find((row) => row?.type === "lot" && shortId(row.subject) === stored);
  return lot ? { number: lot.number } : {};
}
