//! Types of invoices, credit notes, payments, customers' accounts and bank accounts.
//!
//! Amounts are in minor units of their currency. Days are `YYYY-MM-DD`.

use super::entries::Entry;
use super::vat_treatment::{Supply, VatDraft, VatTreatment};
use crate::orders::types::NamedAddress;
use crate::pricing::unit_price::UnitPrice;
use crate::pricing::{Calculation, Discount, FeeKind, PricedLine, TaxGroup, Vat};
use base::error::UserError;
use formats::spelling::spelling_key;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::{LocalText, PartyRef, Quantity};
use systems::shared::money::{Bps, Money};
use systems::view::Row;
use ts_rs::TS;

/// A bank account as documents print it: the private field `account`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct BankAccount {
    /// The beneficiary's name.
    pub holder: String,
    /// The bank's name.
    pub bank: String,
    /// The bank's address; may be empty.
    #[serde(default)]
    pub address: String,
    /// The IBAN or the account number, without spaces.
    pub number: String,
    /// The BIC; may be empty.
    #[serde(default)]
    pub bic: String,
    /// ISO 4217 code; none if it takes any currency.
    pub currency: Option<String>,
}

impl BankAccount {
    /// Whether its number is a valid IBAN.
    #[must_use]
    pub fn is_iban(&self) -> bool {
        systems::shared::codes::Iban::parse(&self.number).is_ok()
    }
}

/// One of our bank accounts.
#[derive(Clone, Debug, Serialize, TS)]
pub struct OwnBankAccount {
    /// RecordId of the record that states it.
    pub id: String,
    /// The account.
    pub account: BankAccount,
}

/// What the seller's own records say of a bank account on one of its documents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum BankStanding {
    /// Its root key signed it.
    Signed,
    /// Its root key signed it, and has withdrawn it since.
    Withdrawn,
    /// No record of its root key holds it, or that key was reported stolen by then.
    Unsigned,
}

/// The account that an order or invoice is to be paid into.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct BankNotice {
    /// The account.
    pub account: BankAccount,
    /// Whether the seller's root key signed it.
    pub standing: BankStanding,
    /// The number of the account that the seller gave this buyer before, if this is a new one. Documents say so.
    pub changed_from: Option<String>,
}

/// A product of an invoice or credit note, with its share of all discounts, fees and VAT.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct BilledLine {
    /// The product.
    pub product: String,
    /// How much.
    pub quantity: Quantity,
    /// The price of a unit.
    pub price: UnitPrice,
    /// The line's amount.
    pub amount: i64,
}

/// A shipment whose goods are billed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct BilledShipment {
    /// The shipment.
    pub shipment: String,
    /// Its products with their quantities in millionths, since a private field nests no deeper. The last shipment of a
    /// part lists none, and has the rest.
    pub goods: Vec<(String, i64)>,
}

/// What an invoice or credit note bills of one order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct BilledPart {
    /// The order, if the invoice has several.
    pub order: Option<String>,
    /// The shipments that carry the goods.
    pub shipments: Vec<BilledShipment>,
    /// Its commercial lines, discount, fees and VAT.
    pub calculation: Calculation,
    /// These differ from the order's.
    pub repriced: bool,
    /// Its share of the document's adjustment.
    pub adjustment: i64,
    /// The VAT contained in that share, on a credit note.
    pub adjustment_taxes: Vec<TaxGroup>,
    /// The order's deposit that is set off or freed.
    pub deposit: i64,
    /// Of a credit note: the unit prices that it lowers, for all that stays billed of their lines.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<ReducedPrice>>", optional)]
    pub new_prices: Vec<ReducedPrice>,
    /// What a credit note states in place of `calculation`: its goods at their reduced prices, and then a line for each of
    /// `new_prices` at the difference in price. The difference between the two totals is part of `adjustment`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub stated: Option<Calculation>,
    /// Of a credit note: its goods' share of earlier reductions, by which `adjustment` is lower.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub deducted: Option<i64>,
}

/// A unit price that a credit note has lowered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ReducedPrice {
    /// The product.
    pub product: String,
    /// Which of its charged lines, from 0.
    pub ordinal: u32,
    /// The new price.
    pub price: UnitPrice,
    /// The new price of the line's selling unit, if it has one; `price` is then rounded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub selling_price: Option<UnitPrice>,
}

/// What an invoice or credit note bills: the private field `billed` of the one, `credited` of the other.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Billed {
    /// The document's date.
    pub day: String,
    /// ISO 4217 code.
    pub currency: String,
    /// The first shipment that carries the goods.
    pub shipment: Option<String>,
    /// The goods, in the order of the order's lines.
    pub lines: Vec<BilledLine>,
    /// Freight and insurance.
    pub freight: i64,
    /// An amount beside goods and freight: negative on an invoice (a discount or penalty), positive on a credit note.
    pub adjustment: i64,
    /// The deposit that an invoice sets off, or that a credit note frees for another invoice.
    pub deposit: i64,
    /// The reason for the adjustment or the credit note; may be empty.
    pub reason: String,
    /// One for each order, of which the members above are the sums; none if those say it all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<BilledPart>>", optional)]
    pub parts: Vec<BilledPart>,
    /// The VAT that it states, if rounding has given its parts another sum. Its total stays that of the parts.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub stated_taxes: Option<Vec<TaxGroup>>,
    /// Of an EU seller's invoice: its VAT treatment and date of supply.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub supply: Option<Supply>,
    /// The number of the letter of credit.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub letter_of_credit: Option<String>,
    /// What documents print as the consignee, such as `TO ORDER`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub consignee: Option<String>,
    /// The notify party.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub notify: Option<NamedAddress>,
    /// Of a credit note: its goods and fees are not to be invoiced again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_final: bool,
    /// Of a credit note: what was waived is a cash discount, of which it takes back only its own share.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub keeps_discount: bool,
    /// The number of the void document that it replaces.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub replaces: Option<String>,
    /// It was issued before the firm used Sealroad, and its amount is `adjustment`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub opening: bool,
}

impl Billed {
    /// The price of the goods.
    #[must_use]
    pub fn goods(&self) -> i64 {
        self.lines.iter().fold(0, |sum, line| sum.saturating_add(line.amount))
    }

    /// The document's total, before the deposit.
    #[must_use]
    pub fn total(&self) -> i64 {
        self.goods()
            .saturating_add(self.freight)
            .saturating_add(self.adjustment)
    }

    /// The total less the deposit: the private field `amount`.
    #[must_use]
    pub fn payable(&self) -> i64 {
        self.total().saturating_sub(self.deposit)
    }
}

/// The particulars of a payment: the private field `transfer`, beside its `amount`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct BankTransfer {
    /// The day on which the money was sent or received.
    pub day: String,
    /// What banks kept of it. It counts as paid.
    pub charges: i64,
    /// The bank's or payer's reference; may be empty.
    pub reference: String,
    /// An id that all parts of one receipt share.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub receipt: Option<String>,
    /// Set if money that had come earlier was moved here or, with a negative amount, away from here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub moved: Option<bool>,
    /// Of moved money: the day on which it had passed the bank, if that is earlier. A delay ends then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub received: Option<String>,
    /// Of a payment that the bank took back, and of its reversal: the day of that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub returned: Option<String>,
    /// Of a payment to a supplier: the cash discount or other rest that we deduct beside it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub discount: Option<i64>,
    /// Of a payment to a supplier: what our bank took on top, in the currency that was sent. It pays nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub fee: Option<i64>,
    /// What has arrived, if that was in another currency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub foreign: Option<ForeignAmount>,
    /// The part of the amount that is an exchange difference and no money; positive for a loss.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub difference: Option<i64>,
    /// Set if it is no money, but a penalty or award that is set off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub set_off: Option<SetOffClause>,
}

/// Days within which two transfers of one amount may be the same, if one has no reference. Clerks take the day of the
/// statement, of the booking or of the value.
const NEAR_DAYS: i64 = 5;
/// Days within which two transfers of one amount and reference may be the same.
pub const REFERENCE_DAYS: i64 = 90;

impl BankTransfer {
    /// Whether an entry of the same amount with this day and reference may be this transfer again.
    pub fn may_be_repeated_by(&self, day: &str, reference: &str) -> bool {
        let parse = str::parse::<chrono::NaiveDate>;
        let (Ok(first), Ok(second)) = (parse(&self.day), parse(day)) else {
            return false;
        };
        let days_apart = (second - first).num_days().abs();
        if self.reference.is_empty() || reference.is_empty() {
            return days_apart <= NEAR_DAYS;
        }
        let has_same_reference = spelling_key(&self.reference) == spelling_key(reference);
        days_apart == 0 || (days_apart <= REFERENCE_DAYS && has_same_reference)
    }

    /// Whether it passed the bank and was not taken back.
    pub const fn is_new_money(&self) -> bool {
        self.moved.is_none() && self.returned.is_none()
    }

    /// The day from which it counts as paid.
    pub fn value_day(&self) -> &str {
        self.received.as_ref().unwrap_or(&self.day)
    }
}

/// The two sides of a firm's account. They are never netted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum AccountSide {
    /// What it owes us.
    #[default]
    Customer,
    /// What we owe it.
    Supplier,
}

/// A payment in the currency in which it has arrived.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ForeignAmount {
    /// What has arrived.
    pub amount: i64,
    /// What banks kept.
    pub charges: i64,
    /// ISO 4217 code.
    pub currency: String,
}

/// An invoice that can be paid, or an order that can take a deposit.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct PayableItem {
    /// Subject.
    pub subject: String,
    /// Its number.
    pub number: String,
    /// Of an invoice: the last day for payment.
    pub due: Option<String>,
    /// ISO 4217 code.
    pub currency: String,
    /// What is to be paid now.
    pub open: i64,
    /// The most that it takes.
    pub most: i64,
    /// The buyer's unconfirmed reports.
    pub reports: Vec<PaymentLine>,
}

/// A payment or deposit; negative for a refund, or for money that was moved away.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct PaymentLine {
    /// RecordId.
    pub record: String,
    /// The amount received, or sent if it is unconfirmed.
    pub amount: i64,
    /// Its day, charges and reference.
    pub transfer: BankTransfer,
    /// False while only the buyer has reported it.
    pub confirmed: bool,
}

impl PaymentLine {
    /// What counts as paid.
    pub const fn gross(&self) -> i64 {
        self.amount + self.transfer.charges
    }

    /// The id of its receipt.
    pub fn receipt(&self) -> &str {
        self.transfer.receipt.as_ref().unwrap_or(&self.record)
    }

    /// The money behind a line in this currency.
    pub fn arrived(&self, currency: &str) -> ForeignAmount {
        self.transfer.foreign.clone().unwrap_or_else(|| ForeignAmount {
            amount: self.amount - self.transfer.difference.unwrap_or_default(),
            charges: self.transfer.charges,
            currency: currency.to_owned(),
        })
    }
}

/// What is left of an invoice: `open = amount − credited − paid − written_off`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct InvoiceBalance {
    /// ISO 4217 code.
    pub currency: String,
    /// The invoice's total, before the deposit.
    pub total: i64,
    /// The total less the deposit that it sets off.
    pub amount: i64,
    /// What credit notes take off that amount.
    pub credited: i64,
    /// Confirmed payments with their bank charges, less refunds.
    pub paid: i64,
    /// The rest that the payee waived.
    pub written_off: i64,
    /// RecordId of the confirmation that waived it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub waived_by: Option<String>,
    /// Still to pay; negative if the seller owes it.
    pub open: i64,
    /// Payments that only the buyer has reported. They are part of `open`.
    pub reported: i64,
    /// The day of the last payment, once it is settled.
    pub paid_on: Option<String>,
    /// Days from the due date to `paid_on`, or to today while something is open; 0 if not late.
    pub days_late: u32,
}

/// A credit note.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CreditNote {
    /// RecordId.
    pub record: String,
    /// The seller's own number.
    pub number: String,
    /// When it was issued.
    pub made: String,
    /// What it credits.
    pub credited: Billed,
}

/// An invoice with all that this device can read of it.
#[derive(Clone, Debug, Serialize, TS)]
pub struct InvoiceSheet {
    /// Subject.
    pub subject: Subject,
    /// The seller's own number.
    pub number: String,
    /// The record that issued it.
    pub record: String,
    /// Its first order; empty if it has none.
    #[serde(serialize_with = "systems::view::empty_if_none")]
    #[ts(as = "String")]
    pub order: Option<Subject>,
    /// Its further orders.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub more_orders: Vec<Subject>,
    /// The seller has taken it back, so nothing is left to pay.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub void: bool,
    /// The issuer's did:key.
    pub seller: String,
    /// The debtor.
    pub buyer: PartyRef,
    /// When it was issued.
    pub made: String,
    /// Its date.
    pub day: String,
    /// The last day for payment.
    pub due: String,
    /// Current status.
    pub standing: InvoiceStatus,
    /// Whether it is void, or credit notes take back all of it. The ledger knows no amounts, so `standing` does not say.
    pub cancelled: bool,
    /// The did:key of the payee while it is pledged.
    pub lender: Option<String>,
    /// What it bills; none if it names only an amount.
    pub billed: Option<Billed>,
    /// What is left; none if its amount is not disclosed to us.
    pub balance: Option<InvoiceBalance>,
    /// Payments and refunds, oldest first.
    pub payments: Vec<PaymentLine>,
    /// Credit notes, oldest first.
    pub credit_notes: Vec<CreditNote>,
    /// The account to pay into; none while a lender is the payee, and in lists of invoices.
    pub bank: Option<BankNotice>,
    /// Set if this device lacks its amount, or that of a payment or credit note, so that `balance` may be wrong.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_incomplete: Option<bool>,
    /// Set if a part of it is paid, the rest is open, and no dispute or unconfirmed payment says more.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_part_paid: Option<bool>,
    /// What its records add to its open amount.
    #[serde(skip)]
    #[ts(skip)]
    pub(crate) entries: Vec<Entry>,
    /// The day from which a delay counts: `due` or, once that has passed, a later one that the departure gives.
    #[serde(skip)]
    #[ts(skip)]
    pub(crate) late_after: chrono::NaiveDate,
    /// What `payments` does not tell about its set-offs.
    #[serde(skip)]
    #[ts(skip)]
    pub(crate) set_offs: SetOffFacts,
}

/// What an invoice's records tell about its set-offs.
#[derive(Clone, Debug, Default)]
pub(crate) struct SetOffFacts {
    /// Unconfirmed set-offs whose report was cited for another amount. The rules let no record cite it again.
    pub(crate) displaced: Vec<PaymentLine>,
    /// Whether this device cannot read a reported payment, which may be a set-off.
    pub(crate) has_unread_report: bool,
}

impl InvoiceSheet {
    /// All its orders.
    pub fn orders(&self) -> impl Iterator<Item = &Subject> {
        self.order.iter().chain(&self.more_orders)
    }

    /// The order of one of its parts or of a credit note's, as the keys of lines name it; empty if it has none.
    pub(crate) fn order_of<'a>(&'a self, part: &'a BilledPart) -> &'a str {
        let first = self.order.as_ref().map_or("", Subject::as_str);
        part.order.as_deref().unwrap_or(first)
    }

    /// What its credit notes take off its total, including the deposit that they free; all of it if it is void.
    pub fn credited_total(&self) -> i64 {
        match &self.balance {
            Some(balance) if self.void => balance.total,
            _ => self.credit_notes.iter().map(|note| note.credited.total()).sum(),
        }
    }
}

/// The deposits of an order and how much of it is invoiced.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct OrderBalance {
    /// ISO 4217 code.
    pub currency: String,
    /// The order's total, with the prices that its invoices have changed.
    pub total: i64,
    /// Goods and freight invoiced, less those credited.
    pub invoiced: i64,
    /// What is still to invoice; of a closed or cancelled order, only for goods that have left.
    pub uninvoiced: i64,
    /// What final credit notes have taken back and is therefore not to invoice, if anything.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub forgone: Option<i64>,
    /// The total at the order's own prices, if that differs.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub ordered: Option<i64>,
    /// The deposit that the payment schedule asks for.
    pub deposit_agreed: i64,
    /// That deposit and what the schedule asks for before shipment.
    pub advance_agreed: i64,
    /// Deposits received, with their bank charges and those settled under the order's contract.
    pub deposit_received: i64,
    /// The part of them that invoices have set off.
    pub deposit_used: i64,
    /// Payments of its invoices that make up for a deposit which had not come before them.
    pub deposit_late: i64,
    /// What is still to come of the agreed deposit.
    pub deposit_open: i64,
    /// The deposits and their refunds, oldest first.
    pub deposits: Vec<PaymentLine>,
    /// Set if this device lacks the amount of a deposit, or one of its invoices is incomplete.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_incomplete: Option<bool>,
}

/// How an invoice's total divides into deposit and balance.
#[derive(Clone, Debug, Serialize, TS)]
pub struct InvoiceSplit {
    /// Its share of the deposit, received or not.
    pub deposit: i64,
    /// What is still to come of that share.
    pub deposit_open: i64,
    /// The total less the deposit.
    pub balance: i64,
}

/// How the day of a departure is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DepartureBasis {
    /// The goods have left.
    Recorded,
    /// The shipment's plan names it.
    Planned,
    /// A fixed allowance after the invoice's date.
    Assumed,
}

/// The departure from which a proposed due date counts.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DueDeparture {
    /// Its day.
    pub day: String,
    /// How that is known.
    pub basis: DepartureBasis,
}

/// The money side of an order, shipment or invoice.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BillingPage {
    /// Of an order whose prices we read: its balance.
    pub order: Option<OrderBalance>,
    /// Of an order: how far it is paid by the seller's books, unless this device lacks an amount.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub settlement: Option<OrderSettlement>,
    /// Its invoices, oldest first; of an invoice, itself. Only that one has its lines.
    pub invoices: Vec<InvoiceSheet>,
    /// Of an invoice whose order has a deposit: its deposit and balance.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub split: Option<InvoiceSplit>,
    /// Of an invoice: an open request for its financing in which we have a part.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub financing_request: Option<Subject>,
    /// Of a void invoice: the one that replaces it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub replaced_by: Option<Subject>,
    /// Of an order or invoice: the account to pay into.
    pub bank: Option<BankNotice>,
    /// How many of its invoices, credit notes and payments are rejected and so in no balance, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rejected: Option<u32>,
    /// Of our sale to a customer without a key: what has come back, if anything.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub returns: Option<OrderReturns>,
}

/// The goods of an order that have come back.
#[derive(Clone, Debug, Serialize, TS)]
pub struct OrderReturns {
    /// The quantity of each line.
    pub quantities: Vec<Quantity>,
    /// The shipments that brought them.
    pub shipments: Vec<ReturnShipment>,
    /// The invoices that still bill some of them.
    pub to_credit: Vec<Subject>,
}

/// A shipment that has brought goods of an order back.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReturnShipment {
    /// Subject.
    pub subject: Subject,
    /// Its number.
    pub number: String,
    /// RecordId of its plan; voiding that takes back the return.
    pub record: String,
    /// The day of its delivery.
    pub day: String,
    /// The quantity of each line of the order.
    pub quantities: Vec<Quantity>,
}

/// A quantity to invoice or credit.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct BillingQuantity {
    /// The product of an order line.
    pub product: String,
    /// How much, in the line's unit.
    pub quantity: Quantity,
    /// The line of the draft. Without it the product's lines are filled in turn, charged ones first.
    pub key: Option<String>,
    /// Only the lines of this order are filled.
    pub order: Option<String>,
    /// Of an invoice: the unit price, if not the order's.
    pub price: Option<UnitPrice>,
    /// The price is that of the line's selling unit, such as a carton, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub per_selling_unit: Option<bool>,
    /// Of an invoice: the line's discount, if not the order's.
    pub discount: Option<Discount>,
}

/// A lower unit price for goods that stay billed.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct BillingPrice {
    /// The product.
    pub product: String,
    /// The line of the draft; without it, all charged lines of the product.
    pub key: Option<String>,
    /// The new price.
    pub price: UnitPrice,
    /// The price is that of the line's selling unit, such as a carton, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub per_selling_unit: Option<bool>,
}

/// A fee to invoice or credit.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct BillingFee {
    /// The fee of the draft; none for one that an invoice adds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// What it is for.
    pub kind: FeeKind,
    /// Its wording, 1–200 characters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// Its amount.
    pub amount: i64,
}

/// An order or shipment that an invoice can cover.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BillingChoice {
    /// Its row.
    pub row: Row,
    /// Whether it does.
    pub chosen: bool,
}

/// An invoice or a credit note to be made. What is left out is proposed, or in a replacement stays as it was. A credit
/// note without `lines`, `new_prices`, `fees`, `freight` and `reduction` cancels the invoice.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields, default)]
#[ts(optional_fields)]
pub struct BillingInput {
    /// The order, shipment or customer to invoice, or the invoice to credit or replace.
    pub about: String,
    /// Of a shipment's orders, the one to invoice. Of an order's shipments, the one to invoice; empty for none.
    pub source: Option<String>,
    /// Our own number.
    pub number: Option<String>,
    /// The document's date.
    pub day: Option<String>,
    /// Of an invoice: the last day for payment; required if the payment terms give none.
    pub due: Option<String>,
    /// The goods; lines that are not listed are not billed.
    pub lines: Option<Vec<BillingQuantity>>,
    /// Freight and insurance.
    pub freight: Option<i64>,
    /// An amount to take off beside goods and freight, not negative.
    pub reduction: Option<i64>,
    /// Of an invoice: the deposit to set off.
    pub deposit: Option<i64>,
    /// Of a new invoice: set off the penalties and awards that are due under its orders.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub set_off: Option<bool>,
    /// The reason for the reduction or the credit note.
    pub reason: Option<String>,
    /// Of an invoice: the id of our bank account.
    pub bank: Option<String>,
    /// Of an invoice: a note to print on it.
    pub note: Option<String>,
    /// Of an invoice: it is meant to bill more than was ordered or shipped.
    pub exceed: Option<bool>,
    /// Of an invoice: all its orders, at most 20, of one customer and in one currency. Without them, the customer's
    /// other uninvoiced orders in the shipment are billed too.
    pub orders: Option<Vec<String>>,
    /// Of an invoice: all its shipments.
    pub shipments: Option<Vec<String>>,
    /// Of a replacement: propose goods and amounts anew.
    pub afresh: Option<bool>,
    /// Of a new credit note: in place of `lines`, credit the goods that have come back, if any.
    pub returned: Option<bool>,
    /// Of a credit note: its goods and fees are not to be invoiced again. Required if it names some of an order's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_final: Option<bool>,
    /// Of a credit note: what was waived is a cash discount, and stays on the rest. Otherwise the note takes its place.
    /// Required if a part of such an invoice is credited.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keeps_discount: Option<bool>,
    /// Of a credit note: lower prices, of which it credits the difference. Later notes credit goods at these prices.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub new_prices: Option<Vec<BillingPrice>>,
    /// Of a credit note: earlier reductions stay in full. Otherwise it deducts its goods' share of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keeps_reductions: Option<bool>,
    /// The fees, freight included; those that are not listed are not billed.
    pub fees: Option<Vec<BillingFee>>,
    /// Of an invoice: the discount on all goods.
    pub discount: Option<Discount>,
    /// Of an invoice: the VAT on all of it; the rate 0 for none.
    pub vat: Option<Vat>,
    /// Of an EU seller's invoice: `taxed` gives a rate to goods that have none, and any other treatment removes VAT.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vat_treatment: Option<VatTreatment>,
    /// Of such an invoice: a text to print with the treatment, such as the reason for an exemption.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vat_note: Option<String>,
    /// Of such an invoice: the date of supply; empty for the goods' departure, or else the invoice's date.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supply_day: Option<String>,
    /// Of an invoice without an order: its ISO 4217 code; required unless the customer's terms name one.
    pub currency: Option<String>,
    /// Of the replacement of an opening invoice: its total.
    pub total: Option<i64>,
    /// Of an invoice: the number of the letter of credit.
    pub letter_of_credit: Option<String>,
    /// Of an invoice: what documents print as the consignee, such as `TO ORDER`.
    pub consignee: Option<String>,
    /// Of an invoice: the notify party; none if name and address are empty.
    pub notify: Option<NamedAddress>,
}

/// A line that can be invoiced or credited.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BillableLine {
    /// The product.
    pub product: Subject,
    /// Its number.
    pub number: String,
    /// Its name.
    pub name: LocalText,
    /// The unit price.
    pub price: UnitPrice,
    /// The unit price after earlier credit notes, if they have lowered it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reduced_price: Option<UnitPrice>,
    /// The same for the line's selling unit, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reduced_selling_price: Option<UnitPrice>,
    /// The quantity ordered; for a credit note, invoiced.
    pub whole: Quantity,
    /// The quantity invoiced before; for a credit note, credited before.
    pub before: Quantity,
    /// What names it in an input.
    pub key: String,
    /// The number of its order; empty if it has none.
    pub order: String,
    /// The line as this document bills it; without quantity and amount if it does not.
    pub billed: PricedLine,
}

/// An invoice or credit note as it would be signed, with all that its form shows.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BillingDraft {
    /// The first order or the customer to invoice, or the invoice to credit.
    pub target: Row,
    /// The customer's name.
    pub customer: LocalText,
    /// The choices for `source`.
    pub sources: Vec<Row>,
    /// The chosen one.
    pub source: Option<String>,
    /// Our own number.
    pub number: String,
    /// Of an invoice: the last day for payment.
    pub due: Option<String>,
    /// Of an invoice: the id of our bank account.
    pub bank: Option<String>,
    /// Of an invoice against a B/L copy or a letter of credit: what the proposed due date counts from.
    pub departure: Option<DueDeparture>,
    /// Of an invoice: what is not recorded of the order's agreed deposit.
    pub deposit_open: i64,
    /// Of an EU seller's invoice: what its VAT treatment rests on, and what it lacks.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub vat: Option<VatDraft>,
    /// The lines to choose from.
    pub lines: Vec<BillableLine>,
    /// The fees to choose from, with what it bills of each.
    pub fees: Vec<BillingFee>,
    /// Of an invoice: its orders, and the customer's others in their shipments.
    pub orders: Vec<BillingChoice>,
    /// Of an invoice: the shipments of its orders.
    pub shipments: Vec<BillingChoice>,
    /// Of an invoice: the note to print on it.
    pub note: Option<String>,
    /// What it bills.
    pub billed: Billed,
    /// Its total, before the deposit.
    pub total: i64,
    /// Of an invoice: the deposit that is not set off yet. Of a credit note: the most that can be credited.
    pub available: i64,
    /// Of a credit note: its goods' share of earlier reductions, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub deductible: Option<i64>,
    /// Of a credit note for a part: what is waived of the invoice, if anything.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub waived: Option<i64>,
    /// The numbers of the order's earlier invoices, or of the invoice's earlier credit notes.
    pub earlier: Vec<String>,
    /// Why it cannot be signed.
    pub problems: Vec<UserError>,
}

/// A deposit on an order, or a payment of an invoice that we received or, as its buyer, sent.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct PaymentInput {
    /// The order or invoice; for a refund of money on account, the customer.
    pub about: String,
    /// With `supplier` it is a supplier's refund, and `about` is the supplier, a purchase or the id of its invoice.
    pub side: Option<AccountSide>,
    /// Of money on account: its ISO 4217 code.
    pub currency: Option<String>,
    /// The amount received or sent, in its currency. Negative for a refund.
    pub amount: i64,
    /// The day; none for today.
    pub day: Option<String>,
    /// What banks kept of it.
    pub charges: Option<i64>,
    /// The bank's or payer's reference.
    pub reference: Option<String>,
    /// RecordId of the buyer's report that this confirms.
    pub confirms: Option<String>,
    /// Waives the rest of the invoice.
    pub write_off: Option<bool>,
}

/// What a customer owes, or what we owe a supplier, in one currency.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct CustomerBalance {
    /// ISO 4217 code.
    pub currency: String,
    /// The sum of open invoices, less what we owe on credited ones.
    pub open: i64,
    /// The same by age: not due, and 1–30, 31–60, 61–90 and more days late.
    pub ageing: [i64; 5],
    /// In the list of all firms: what invoices hold in the buyer's favour, if anything. The first age is net of it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub in_credit: Option<i64>,
    /// Deposits that no invoice has set off.
    pub deposits: i64,
    /// Money that is allocated to no invoice or order, if any; negative if it was used twice.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub on_account: Option<i64>,
    /// The part of agreed orders that is not invoiced.
    pub uninvoiced: i64,
}

/// How a customer has paid its settled invoices.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct PaymentHabit {
    /// Invoices that it has paid.
    pub paid: u32,
    /// Those paid by their due date.
    pub on_time: u32,
    /// Mean days late over all of them, rounded.
    pub mean_days_late: u32,
    /// The longest delay in days.
    pub most_days_late: u32,
}

/// An order of a customer.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CustomerOrder {
    /// Its row.
    pub row: Row,
    /// Its balance, if we read its prices.
    pub balance: Option<OrderBalance>,
}

/// A deposit, payment or refund of a customer.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CustomerPayment {
    /// Its order or invoice; of money on account, the customer.
    pub subject: String,
    /// The number of that.
    pub number: String,
    /// ISO 4217 code.
    pub currency: String,
    /// The payment.
    pub line: PaymentLine,
}

/// How long the lists of a customer's account are in all.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct CustomerTotals {
    /// Orders and quotations.
    pub orders: u32,
    /// Invoices.
    pub invoices: u32,
    /// Deposits, payments and refunds.
    pub payments: u32,
}

/// What we have sold to a customer, what it owes and how it has paid.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct CustomerAccount {
    /// By currency.
    pub balances: Vec<CustomerBalance>,
    /// By currency, what we owe on credited invoices, if anything. The balances take it off what is not due.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub credits: Option<std::collections::BTreeMap<String, i64>>,
    /// How it has paid.
    pub habit: PaymentHabit,
    /// Its orders and quotations, newest first.
    pub orders: Vec<CustomerOrder>,
    /// Its invoices without their lines: open ones first, then newest first.
    pub invoices: Vec<InvoiceSheet>,
    /// With a `limit`: its deposits, confirmed payments and refunds, newest first.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub payments: Option<Vec<CustomerPayment>>,
    /// The lengths of the whole lists.
    pub totals: CustomerTotals,
    /// The number of orders of which this device lacks an amount, if any. `balances` may then be wrong.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub incomplete: Option<u32>,
    /// How many of its invoices, credit notes and payments are rejected and so in no balance, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rejected: Option<u32>,
}

/// The largest amount in minor units, so that no sum over a history overflows.
pub const MAX_BILLED: i64 = 99_999_999_999_999;

/// How far an order is invoiced and paid.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct OrderSettlement {
    /// Its share of what is open of its invoices, in each of their currencies.
    pub open: Vec<Money>,
    /// The numbers of the invoices of which something is open.
    pub unpaid: Vec<String>,
    /// One of those is past its due date.
    pub is_overdue: bool,
    /// What is left to invoice, in the order's currency; null if that cannot be told.
    pub uninvoiced: Option<i64>,
    /// It is invoiced in full, and nothing is left to pay.
    pub is_paid: bool,
}

/// The penalty or award that a payment sets off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct SetOffClause {
    /// The contract.
    pub contract: Subject,
    /// Index of the clause, from 0.
    pub clause: u8,
    /// The share that the buyer had marked as met before. Once that is higher, the ledger counts this set-off.
    pub met: Bps,
}
