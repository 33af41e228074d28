//! Types of receipts and of the sales report. Amounts are in minor units; days are `YYYY-MM-DD`, months `YYYY-MM`.

use base::error::UserError;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;
use systems::shared::money::Money;
use trade::billing::types::{AccountSide, CustomerBalance, PayableItem};
use ts_rs::TS;

/// What a receipt pays of an invoice, or as the deposit of an order.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct AllocationInput {
    /// The invoice or order; of a supplier's invoice, its id.
    pub subject: String,
    /// In its currency, bank charges included; none for as much as fits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// Waives the rest of the invoice; towards a supplier, deducts it as a cash discount.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub write_off: Option<bool>,
    /// RecordId of the buyer's report that this confirms; empty for none. By default the one that fits best.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub confirms: Option<String>,
}

/// Money from a customer or to a supplier. What is left out is proposed or, in a correction, stays as it was.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields, default)]
#[ts(optional_fields)]
pub struct CashReceiptInput {
    /// With `supplier` it is money that we have sent, and the customer below is that supplier.
    pub side: Option<AccountSide>,
    /// The customer's party or partner, or the invoice or order that is paid first. A correction ignores it.
    pub about: String,
    /// If `about` is a purchase: proposes its open invoices, and not a deposit.
    pub pays_invoices: Option<bool>,
    /// The subject of the customer, if that is another one.
    pub customer: Option<String>,
    /// No new money has come: it is what `about` holds on account, as an unused deposit or as an overpayment.
    pub moves: Option<bool>,
    /// What has arrived.
    pub amount: Option<i64>,
    /// ISO 4217 code of `amount` and `charges`; by default that of what is open, and required if nothing is.
    pub currency: Option<String>,
    /// From a customer: what banks kept. It counts as paid.
    pub charges: Option<i64>,
    /// To a supplier: what our bank took on top. It pays nothing.
    pub fee: Option<i64>,
    /// The value of amount and charges in the currency of the allocations; required if that is another.
    pub worth: Option<i64>,
    /// Books the gap between the money and its allocations as an exchange difference.
    pub exchange_difference: Option<bool>,
    /// The day; none for today.
    pub day: Option<String>,
    /// The day on which the bank took the money back, so that it pays nothing; empty if it did not.
    pub returned: Option<String>,
    /// The bank's or payer's reference.
    pub reference: Option<String>,
    /// Invoices and orders in one currency, at most 400. The rest stays on account.
    pub allocations: Option<Vec<AllocationInput>>,
    /// Of a new payment to a supplier: the ids of the credits to deduct. Without `allocations` they are proposed.
    pub credits: Option<Vec<String>>,
    /// If the customer has pledged invoices: true confirms that the money is for none of them, and false refuses it.
    pub not_pledged: Option<bool>,
    /// Of a draft: lists only the further open items whose number contains this.
    pub search: Option<String>,
}

/// An invoice or order that a receipt pays.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Allocation {
    /// It, without this receipt.
    pub item: PayableItem,
    /// What was entered or proposed for it.
    pub input: AllocationInput,
    /// What it gets.
    pub amount: i64,
    /// RecordId of the buyer's report that this confirms.
    pub confirms: Option<String>,
}

/// A supplier's credit note or overpaid invoice that a payment can deduct.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SupplierCredit {
    /// Its `open` is the amount in our favour.
    pub item: PayableItem,
    /// Whether it is deducted.
    pub is_chosen: bool,
    /// The items from which it is deducted, with the amounts.
    pub uses: Vec<(String, i64)>,
}

/// A receipt as it would be signed, with all that its form shows.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct CashReceiptDraft {
    /// As in the input.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub side: Option<AccountSide>,
    /// The subject of the customer.
    pub customer: String,
    /// The customer, order or invoice from which the money is moved.
    pub source: Option<String>,
    /// What has arrived or is moved.
    pub amount: i64,
    /// ISO 4217 code.
    pub currency: String,
    /// What banks kept.
    pub charges: i64,
    /// What our bank took on top, if anything.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub fee: Option<i64>,
    /// The value of both in the currency of the allocations, if that is another.
    pub worth: Option<Money>,
    /// Whether the gap is booked as an exchange difference.
    pub exchange_difference: bool,
    /// That difference, in the currency of the allocations; positive if the money is less than they are.
    pub difference: i64,
    /// Its day.
    pub day: String,
    /// The day on which the bank took it back.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub returned: Option<String>,
    /// Its reference.
    pub reference: String,
    /// What it pays.
    pub allocations: Vec<Allocation>,
    /// Towards a supplier: the subjects of the purchases and members' invoices behind the allocations.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub documents: Option<Vec<String>>,
    /// Of a new payment to a supplier: its credits. The items of the allocations are net of the chosen ones.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<SupplierCredit>>", optional)]
    pub credits: Vec<SupplierCredit>,
    /// Of new money from a customer: some invoices on which we owe it money in this currency, with the amounts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<(Subject, i64)>>", optional)]
    pub in_credit: Vec<(Subject, i64)>,
    /// What stays on account, in `currency`.
    pub rest: i64,
    /// The first 50 of the customer's other open items.
    pub others: Vec<PayableItem>,
    /// How many more there are.
    pub more: u32,
    /// The day of a recorded receipt that looks the same.
    pub repeats: Option<String>,
    /// The numbers of the customer's open invoices that must be paid to a lender; of a supplier's, the allocated ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub pledged: Option<String>,
    /// Why it cannot be signed.
    pub problems: Vec<UserError>,
    /// Of moved money: the days on which it passed the bank with their amounts, oldest first.
    #[serde(skip)]
    #[ts(skip)]
    pub(super) funds: Vec<(String, i64)>,
}

/// One side of a firm's account in one currency.
#[derive(Clone, Debug, Serialize, TS)]
pub struct AccountBalanceRow {
    /// Its party or partner.
    pub subject: Subject,
    /// Its name.
    pub name: LocalText,
    /// The earliest due date of its open invoices.
    pub next_due: Option<String>,
    /// Without what is not invoiced.
    pub balance: CustomerBalance,
}

/// What all customers owe us, or what we owe all suppliers.
#[derive(Clone, Debug, Serialize, TS)]
pub struct AccountBalances {
    /// A page of the accounts that are not settled, the earliest due first.
    pub rows: Vec<AccountBalanceRow>,
    /// The sums of all rows, by currency.
    pub totals: Vec<CustomerBalance>,
    /// What is left to invoice of all agreed sales, by currency; empty for suppliers.
    pub uninvoiced: Vec<Money>,
    /// The number of all rows.
    pub row_count: u32,
    /// Whether this device lacks an amount.
    pub is_incomplete: bool,
}

/// What the rows of a sales report are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SalesRows {
    /// Customers.
    Customer,
    /// Products.
    Product,
}

/// Which sales to report.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct SalesQuery {
    /// The first month; by default eleven before the last.
    pub from: Option<String>,
    /// The last month; by default the current one.
    pub to: Option<String>,
    /// The rows.
    pub by: SalesRows,
    /// The subject of one customer; by default all.
    pub customer: Option<Subject>,
}

/// Sales in one currency.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct SalesSums {
    /// Without VAT, less discounts and credit notes.
    pub net: i64,
    /// The same for each month of the report.
    pub months: Vec<i64>,
    /// Opening invoices. They are no part of `net`: their VAT is unknown, and those that had been paid are missing.
    pub opening: i64,
}

/// The sales to a customer or of a product.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SalesRow {
    /// None for freight, fees and other amounts without a product.
    pub subject: Option<Subject>,
    /// Its number; may be empty.
    pub number: String,
    /// Its name.
    pub name: LocalText,
    /// Its sales.
    pub sums: SalesSums,
}

/// Net sales in one currency.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SalesReport {
    /// The months of the period.
    pub months: Vec<String>,
    /// The currencies with sales in it, the most used first.
    pub currencies: Vec<String>,
    /// The currency of all amounts; empty if there are no sales.
    pub currency: String,
    /// The sums of all rows.
    pub total: SalesSums,
    /// A page of the rows, the largest first.
    pub rows: Vec<SalesRow>,
    /// The number of all rows.
    pub row_count: u32,
    /// Whether this device lacks the amount of an invoice or credit note.
    pub is_incomplete: bool,
}
