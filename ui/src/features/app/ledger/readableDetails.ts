// Reduces the sealed details about goods to what a reader can check. The exact text of a record has the rest.

import type { Row } from "../../../api/generated";

type Members = Record<string, unknown>;
type Names = Record<string, Row | undefined>;

const MILLIONTHS_SCALE = 6;

// No validator has checked private fields, so they may have any shape.
const membersOf = (value: unknown): Members => (typeof value === "object" ? { ...value } : {});
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

function pick(value: unknown, ...keys: string[]): Members {
  const members = membersOf(value);
  const stated = keys.filter((key) => members[key] !== undefined && members[key] !== null);
  return Object.fromEntries(stated.map((key) => [key, members[key]]));
}

/** A quantity, or a bare number if the unit of the goods is not known here. */
function quantityOf(millionths: unknown, goods: Row | undefined): unknown {
  let value = Number(millionths);
  let scale = MILLIONTHS_SCALE;
  const unit = goods?.quantity?.unit;
  if (!unit || !Number.isSafeInteger(value)) return value / 10 ** scale;
  while (scale > 0 && value % 10 === 0) {
    value /= 10;
    scale -= 1;
  }
  return { value, scale, unit };
}

function receipt(value: unknown, ...goodsKeys: string[]): Members {
  const lines = listOf(membersOf(value).lines).map((line) => pick(line, ...goodsKeys, "received", "rejected"));
  return { ...pick(value, "order", "at", "origin", "note"), lines };
}

function disposal(note: Members, names: Names): Members {
  const quantity = quantityOf(note.millionths, names[String(note.lot)]);
  const way = membersOf(note.disposal);
  return { lot: note.lot, quantity, ...(way.return ? { shipment: way.return } : { at: way.scrap }) };
}

function keptStock(kept: Members): Members {
  const differences = listOf(kept.differences).map(membersOf);
  const lines = differences.map(({ article, accepted, booked }) => ({ product: article, quantity: accepted, booked }));
  return { order: kept.order, lines };
}

function sentElsewhere(booked: Members, names: Names): Members[] {
  const shipped = Object.entries(membersOf(booked.shipments)).flatMap(([shipment, goods]) =>
    Object.entries(membersOf(goods)).map(([product, millionths]) => ({
      shipment,
      product,
      quantity: quantityOf(millionths, names[product]),
    })),
  );
  const answers = Object.entries(membersOf(booked.deducted));
  return [...shipped, ...answers.map(([product, answer]) => ({ product, already_deducted: answer }))];
}

/** The value of a private field as it is shown. An empty list reads as "None". */
export function readableDetails(name: string, value: unknown, names: Names): unknown {
  switch (name) {
    case "receipt_lines":
      return receipt(membersOf(value).receipt, "lot");
    case "receipt_entry":
      return receipt(value, "product", "number");
    case "receipt_stock_kept":
      return keptStock(membersOf(value));
    case "rejected_disposal":
      return disposal(membersOf(value), names);
    case "cargo_loss":
      return pick({ ...membersOf(value), at: membersOf(value).lost }, "at", "reason");
    case "supplier_lots":
      return listOf(membersOf(value).numbers);
    case "status_origin":
      return membersOf(value).text ?? [];
    case "parcel_events":
      return listOf(value).map((event) => pick(event, "at", "status", "country", "by_hand", "revision"));
    case "parcel_label":
      return membersOf(value).current ?? [];
    case "our_article":
      return membersOf(value).number ?? [];
    case "packed_as":
      return listOf(value)
        .map(listOf)
        .map(([lot, product]) => ({ lot, product }));
    case "goods_answered":
      return Object.entries(membersOf(value)).map(([product, sold]) => ({
        product,
        quantity: quantityOf(sold, names[product]),
      }));
    case "goods_issues":
      return Object.keys(membersOf(value)).map((shipment) => ({ shipment }));
    case "dispatch":
      return value ? pick(value, "place", "at", "packages") : [];
    case "parcel_elsewhere":
      return sentElsewhere(membersOf(value), names);
    default:
      return value;
  }
}
