// Displays the private fields of invoices, credit notes, payments and bank accounts. No validator has checked them, so a
// value of another shape is left to the generic display.

import type { ReactNode } from "react";
import type {
  BankAccount,
  BankTransfer,
  Billed,
  BilledLine,
  BilledPart,
  Money,
  PricedLine,
  SupplierLine,
  TaxGroup,
} from "../../../api/generated";
import { joinParts, useLocale } from "../../../shared/format/format";
import type { SubjectNames } from "../../../shared/records/RecordBody";
import { hasReadableDetails } from "../sales/sellingUnits";
import { AccountFacts } from "./BankNotice";
import { BilledTable } from "./Tables";

const isText = (value: unknown) => typeof value === "string";
const isOptionalText = (value: unknown) => value === null || value === undefined || isText(value);
const isDay = (value: unknown) => isText(value) && /^\d{4}-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value));
const isCurrency = (value: unknown) => isText(value) && /^[A-Z]{3}$/.test(value);

function isLine(line: Partial<BilledLine> | null): boolean {
  const { value, scale = -1, unit } = line?.quantity ?? {};
  const isWhole = [value, scale, line?.price, line?.amount].every(Number.isSafeInteger);
  return isWhole && scale >= 0 && scale <= 6 && isText(unit) && isText(line?.product);
}

const isListOf = <T,>(list: T[] | undefined, test: (item: T) => boolean) =>
  Array.isArray(list) && list.every((item) => item && test(item));
const isTax = ({ rate, tax }: TaxGroup) => [rate, tax].every(Number.isSafeInteger);
const isPriced = (line: PricedLine) =>
  isLine(line) &&
  hasReadableDetails(line) &&
  isOptionalText(line.text) &&
  [line.discount, line.discount_rate ?? 0].every(Number.isSafeInteger);

function isPart({ order, shipments, calculation, adjustment_taxes }: Partial<BilledPart>): boolean {
  return (
    isOptionalText(order) &&
    Number.isSafeInteger(calculation?.discount) &&
    isListOf(shipments, ({ shipment }) => isText(shipment)) &&
    isListOf(calculation?.lines, isPriced) &&
    isListOf(
      calculation?.fees,
      ({ kind, text, amount }) => isText(kind) && isOptionalText(text) && Number.isSafeInteger(amount),
    ) &&
    [calculation?.taxes, adjustment_taxes].every((taxes) => isListOf(taxes, isTax))
  );
}

function hasReadableVat({ supply, stated_taxes = [] }: Partial<Billed>): boolean {
  const isSupply =
    !supply || (isText(supply.treatment) && isOptionalText(supply.note) && (!supply.day || isDay(supply.day)));
  return isSupply && isListOf(stated_taxes, isTax);
}

function hasValidReductions(part: BilledPart): boolean {
  const { stated, new_prices = [], deducted = 0, adjustment, calculation } = part;
  return (
    [deducted, adjustment, ...(stated ? [stated.total, calculation.total] : [])].every(Number.isSafeInteger) &&
    isListOf(new_prices, ({ price, selling_price = 0 }) => [price, selling_price].every(Number.isSafeInteger)) &&
    (!stated || isPart({ ...part, calculation: stated }))
  );
}

function isBilled(value: unknown): value is Billed {
  const { day, currency, lines, freight, adjustment, deposit, reason, shipment } = (value ?? {}) as Partial<Billed>;
  const { parts = [], replaces, letter_of_credit, consignee, notify } = (value ?? {}) as Partial<Billed>;
  const texts = [reason, shipment, replaces, letter_of_credit, consignee, notify?.name, notify?.address];
  const hasSums = [freight, adjustment, deposit].every(Number.isSafeInteger);
  const hasTexts = isDay(day) && isCurrency(currency) && texts.every(isOptionalText);
  return (
    hasSums &&
    hasTexts &&
    hasReadableVat(value as Partial<Billed>) &&
    isListOf(lines, isLine) &&
    isListOf(parts, isPart) &&
    parts.every(hasValidReductions)
  );
}

function isAccount(value: unknown): value is BankAccount {
  const { holder, bank, number, address, bic, currency } = (value ?? {}) as Partial<BankAccount>;
  return [holder, bank, number].every(isText) && [address, bic, currency].every(isOptionalText);
}

function isTransfer(value: unknown): value is BankTransfer {
  const { day, charges, reference } = (value ?? {}) as Partial<BankTransfer>;
  return isDay(day) && Number.isSafeInteger(charges) && isText(reference);
}

function Transfer({ transfer, currency }: { transfer: BankTransfer; currency: string }) {
  const { t, f } = useLocale();
  const charges =
    transfer.charges !== 0 && f.pair(t("billing.charges"), f.money({ amount: transfer.charges, currency }));
  return joinParts(f.date(transfer.day), transfer.reference, charges);
}

/** Of the facts on a supplier's account, those that a payment signs. */
interface PayableFact {
  line?: { invoice?: { number?: unknown }; line?: Partial<SupplierLine> };
  number?: unknown;
  removed?: unknown;
}

function PaidLine({ number, money, transfer }: { number: unknown; money: Money; transfer: BankTransfer }) {
  const { f } = useLocale();
  return joinParts(isText(number) && number, f.money(money), f.date(transfer.day), transfer.reference);
}

const RemovedLine = () => useLocale().t("kinds.marketplace.voided");

function payableValue(value: unknown): ReactNode {
  const fact = (value as { fact?: PayableFact } | null)?.fact ?? {};
  if (isText(fact.number)) return fact.number;
  if (isText(fact.removed)) return <RemovedLine />;
  const { amount = Number.NaN, currency = "", transfer } = fact.line?.line ?? {};
  if (!Number.isSafeInteger(amount) || !isCurrency(currency) || !isTransfer(transfer)) return undefined;
  return <PaidLine number={fact.line?.invoice?.number} money={{ amount, currency }} transfer={transfer} />;
}

/** The display of one of a record's private `fields`; undefined if it is none of these. */
export function billingValue(name: string, fields: Record<string, unknown>, names: SubjectNames): ReactNode {
  const value = fields[name];
  if (name === "payable_entry") return payableValue(value);
  if ((name === "billed" || name === "credited") && isBilled(value))
    return <BilledTable billed={value} names={names} isCredit={name === "credited"} />;
  const account = name === "bank" ? (value as { account?: unknown } | null)?.account : name === "account" && value;
  if (isAccount(account)) return <AccountFacts account={account} />;
  const currency = (fields.amount as Partial<Money> | null | undefined)?.currency;
  if (name === "transfer" && isTransfer(value) && currency && isCurrency(currency))
    return <Transfer transfer={value} currency={currency} />;
  return undefined;
}
