//! Types of quotations and orders: payment schedules, customers' terms and price lists.

use crate::pricing::unit_price::{ListPrice, UnitPrice, divide_half_up};
use crate::pricing::{
    Calculation, CommercialLine, Discount, Fee, LineDetails, Pricing, SellingUnit, SellingUnitKind, Vat,
};
use goods::supply_chain::products::catalog::CatalogProduct;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use systems::logistics::records::Content;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{LocalText, PartyRef, Place, Quantity};
use systems::shared::money::{Bps, Money};
use systems::shared::order_terms::Incoterm;
use systems::view::OrderView;
use ts_rs::TS;

/// The event from which an instalment's days are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PaymentTrigger {
    /// After the order.
    Deposit,
    /// Before the goods leave; the days count backwards.
    BeforeShipment,
    /// After the buyer has a copy of the bill of lading.
    BlCopy,
    /// After sight of the documents under a letter of credit.
    LetterOfCredit,
    /// After the date of the invoice.
    Net,
}

impl PaymentTrigger {
    /// Whether it is paid before there is an invoice.
    #[must_use]
    pub const fn is_advance(self) -> bool {
        matches!(self, Self::Deposit | Self::BeforeShipment)
    }
}

/// One part of a payment schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Instalment {
    /// Its share of the total. The shares of a schedule add up to 10,000.
    pub share: Bps,
    /// When it is due.
    pub due: PaymentTrigger,
    /// Days from that event, 0–180.
    #[serde(default)]
    pub days: u16,
}

/// A firm and its address, as a document prints them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct NamedAddress {
    /// The firm or site, 1–200 characters.
    pub name: String,
    /// Its address, 1–300 characters.
    pub address: String,
}

/// The terms of a quotation or order that no rule reads: its private field `terms`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
#[ts(optional_fields)]
pub struct OrderTerms {
    /// The payment schedule, 1–6 instalments.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub schedule: Option<Vec<Instalment>>,
    /// The payment terms in words, 1–2,000 characters, with or without a schedule.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_text: Option<String>,
    /// The other side's number for the order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// When it was ordered, if it is imported or signed again later.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub ordered: Option<Time>,
    /// True if it was imported without a date, so that the day of its record says nothing of when it was ordered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_undated: Option<bool>,
    /// True if it was imported as finished and without a delivery date. The record demands one, and holds a placeholder.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_due_unknown: Option<bool>,
    /// The id of the seller's bank account; without it, its first in the currency.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bank_account: Option<String>,
    /// Where the goods go, if not to the buyer's address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ship_to: Option<NamedAddress>,
    /// The notify party of the transport document.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notify: Option<NamedAddress>,
    /// The number of the letter of credit, 1–60 characters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub letter_of_credit: Option<String>,
    /// The consignee as documents word it, 1–200 characters: `TO ORDER`, `TO ORDER OF …`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consignee: Option<String>,
    /// The language of its documents: `en`, `zh`, `de`, or two of them as in `en+zh`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The unit price of each line. One counts only if it gives the line's amount in `prices`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unit_prices: Option<Vec<UnitPrice>>,
    /// The commercial lines, if they say more than `prices`. They count only if they give it and the record's lines.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pricing: Option<Pricing>,
    /// Selling units and the buyer's article numbers: for each line of `pricing`, or without prices of the record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line_details: Option<Vec<LineDetails>>,
}

/// What prefills a customer's quotations and orders: sealed details about its party or partner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
#[ts(optional_fields)]
pub struct CustomerTerms {
    /// ISO 4217 code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// The usual Incoterm.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub incoterm: Option<Incoterm>,
    /// The place that it names.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<Place>,
    /// The payment schedule, 1–6 instalments.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub schedule: Option<Vec<Instalment>>,
    /// The payment terms in words, 1–2,000 characters, with or without a schedule.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_text: Option<String>,
    /// The language of its documents, as in [`OrderTerms`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The name of its price list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price_list: Option<String>,
    /// The id of our bank account to which it pays.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bank_account: Option<String>,
    /// Its delivery addresses, at most 20; the first is proposed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ship_to: Option<Vec<NamedAddress>>,
    /// Its notify parties, at most 20; the first is proposed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notify: Option<Vec<NamedAddress>>,
    /// A tax number that its profile cannot hold, such as a British or Swiss one. Documents print it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax_number: Option<String>,
}

/// A quotation or order with its prices and terms, as far as they are disclosed to us.
#[derive(Clone, Debug, Serialize, TS)]
pub struct OrderSheet {
    /// Its view: number, sides, stage, delivery terms, shipments.
    #[serde(skip)]
    #[ts(skip)]
    pub view: OrderView,
    /// Its commercial lines; without prices, one for each product and an empty currency.
    #[serde(skip)]
    #[ts(skip)]
    pub agreed: Pricing,
    /// When it was ordered, or else last quoted.
    #[ts(type = "string")]
    pub date: Time,
    /// The record that holds `prices` and `terms`.
    #[ts(type = "string")]
    pub record: Hash,
    /// ISO 4217 code; none without prices.
    pub currency: Option<String>,
    /// One for each product, in the order of the view's lines, with its share of discounts, fees and VAT.
    pub lines: Vec<OrderSheetLine>,
    /// The commercial lines with all amounts; none without prices.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub calculation: Option<Calculation>,
    /// Freight and insurance on top of the goods, in minor units.
    pub freight: i64,
    /// Goods and freight; none without prices.
    pub total: Option<Money>,
    /// The instalments, whose amounts add up to the total. Empty if no schedule was agreed.
    pub schedule: Vec<ScheduledPayment>,
    /// The schedule, or else the payment period, as a sentence in all languages.
    pub payment_terms: Option<LocalText>,
    /// Reference, bank account, addresses and language.
    pub terms: OrderTerms,
    /// The note to print for the other side.
    pub note: Option<String>,
}

/// A line of an [`OrderSheet`].
#[derive(Clone, Debug, Serialize, TS)]
pub struct OrderSheetLine {
    /// The product.
    pub product: Subject,
    /// Its article number.
    pub number: String,
    /// Our article number, if it is a member's product that is tied to one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub our_number: Option<String>,
    /// Its current name.
    pub name: LocalText,
    /// The ordered quantity.
    pub quantity: Quantity,
    /// The price of a unit; rounded if only the amount was agreed.
    pub price: Option<UnitPrice>,
    /// The price of the line in minor units.
    pub amount: Option<i64>,
}

impl OrderSheetLine {
    /// The price of a part of the line in minor units: by the unit price if that gives the line's amount, else pro rata.
    #[must_use]
    pub fn amount_of(&self, part: &Quantity, currency: &str) -> Option<i64> {
        let price = self.price?;
        let amount = self.amount?;
        let unit = self.quantity.unit;
        let part = part.millionths_in(unit);
        if price.times(&self.quantity, currency) == Some(amount) {
            return price.times(&Quantity::from_millionths(part, unit), currency);
        }
        divide_half_up(
            i128::from(amount) * i128::from(part),
            self.quantity.millionths()?.into(),
        )
    }
}

/// An instalment of an order.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ScheduledPayment {
    /// Its share and when it is due.
    pub instalment: Instalment,
    /// In minor units; none without prices.
    pub amount: Option<i64>,
    /// Its wording in all languages: `30% deposit with the order`.
    pub wording: LocalText,
}

/// What an [`OrderInput`] is signed as.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum OrderPurpose {
    /// A buyer asks a firm for prices.
    Enquiry,
    /// A seller's quotation: a new one, or the answer within `order`.
    Quotation,
    /// The order of a customer without a key: a new one, or on the quotation `order`.
    Sale,
    /// Our order with a firm or a supplier without a key.
    Purchase,
    /// New lines, prices and terms for the binding `order`.
    Change,
}

/// Ends an order, or takes that back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum OrderStep {
    /// It is not carried out.
    Cancel,
    /// No further goods are awaited.
    Close,
    /// It was cancelled or closed by mistake.
    Reopen,
}

/// A lot that a customer can send back.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReturnableLot {
    /// Its product.
    pub product: Subject,
    /// Its number.
    pub number: String,
    /// The lot, the shipment that carried it, and how much the customer has of that.
    pub goods: Content,
}

/// A quotation, order or change to be signed.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct OrderInput {
    /// What it is.
    pub purpose: OrderPurpose,
    /// The enquiry, quotation or order that it continues, which gives `number` and `party`.
    #[ts(optional)]
    pub order: Option<Subject>,
    /// Our number; without it, the next in sequence.
    pub number: Option<String>,
    /// The other side.
    pub party: Option<PartyRef>,
    /// The goods.
    pub lines: Vec<OrderLineInput>,
    /// ISO 4217 code; needed with prices.
    pub currency: Option<String>,
    /// Freight and insurance on top of the goods, in minor units.
    pub freight: Option<i64>,
    /// The discount on all goods.
    pub discount: Option<Discount>,
    /// Further charges on top of the goods.
    pub fees: Option<Vec<Fee>>,
    /// How it is taxed.
    pub vat: Option<Vat>,
    /// Incoterm, place and date. Only a change may omit them.
    pub delivery: Option<Delivery>,
    /// Until when a quotation, or an order with a firm, is open.
    #[ts(optional, type = "string")]
    pub until: Option<Time>,
    /// Days in which the buyer may return the goods without a reason.
    pub withdrawal: Option<u8>,
    /// The further terms; their `unit_prices`, `pricing` and `line_details` are taken from the lines.
    pub terms: Option<OrderTerms>,
    /// A note for the other side, printed on the documents.
    pub note: Option<String>,
    /// A note for our own firm.
    pub internal_note: Option<String>,
}

/// A line of an [`OrderInput`].
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct OrderLineInput {
    /// The product.
    pub product: LineProduct,
    /// How much.
    pub quantity: Quantity,
    /// The price of a unit. Either all lines have a price or an amount, or none has.
    pub price: Option<UnitPrice>,
    /// The price of the line in minor units, if it has no unit price.
    pub amount: Option<i64>,
    /// Its own discount.
    pub discount: Option<Discount>,
    /// It is not charged. Its price is its value for customs: without one, that of the product's first charged line.
    pub free: Option<bool>,
    /// Its VAT rate, if not the order's.
    pub vat_rate: Option<Bps>,
    /// What sets it apart: a colour, "spare parts".
    pub text: Option<String>,
    /// The carton or other unit in which it is sold. `quantity` and `price` still count the product's unit.
    pub selling_unit: Option<SellingUnit>,
    /// The buyer's number for the product, 1–60 characters.
    pub customer_article: Option<String>,
}

impl From<CommercialLine> for OrderLineInput {
    fn from(line: CommercialLine) -> Self {
        Self {
            product: LineProduct::Known(line.product),
            quantity: line.quantity,
            price: line.price,
            amount: line.amount,
            discount: line.discount,
            free: line.free.then_some(true),
            vat_rate: line.vat_rate,
            text: line.text,
            selling_unit: line.selling_unit,
            customer_article: line.customer_article,
        }
    }
}

/// A customer's number for a product.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CustomerArticle {
    /// As the customer writes it.
    pub number: String,
    /// The product's subject.
    pub product: String,
}

/// The product of a line.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LineProduct {
    /// One that exists, or that an earlier record of the same batch defines.
    Known(Subject),
    /// One of ours that is defined with the order, in the unit of the line.
    New {
        /// Its article number.
        number: String,
        /// Its name.
        name: LocalText,
    },
}

/// Our price lists: sealed details about our own party.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PriceLists {
    /// Sorted by name.
    pub lists: Vec<PriceList>,
}

/// Unit prices of our products in one currency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PriceList {
    /// Its name, 1–60 characters, by which customers' terms refer to it.
    pub name: String,
    /// ISO 4217 code.
    pub currency: String,
    /// Its prices.
    pub prices: Vec<ListPrice>,
}

impl PriceList {
    /// A list that is named after its currency applies to customers without a list of their own.
    #[must_use]
    pub fn is_standard(&self) -> bool {
        self.name == self.currency
    }

    /// The price of a single unit, by article number.
    #[must_use]
    pub fn base_prices(&self) -> std::collections::BTreeMap<String, UnitPrice> {
        let base = self.prices.iter().filter(|entry| entry.from <= 1);
        base.map(|entry| (entry.number.clone(), entry.price)).collect()
    }
}

/// What prefills a new quotation or order.
#[derive(Clone, Debug, Serialize, TS)]
pub struct OrderDraft {
    /// Of a purchase: whether the supplier is in our country.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_domestic_supplier: Option<bool>,
    /// Of a quotation: present if the customer has no terms, so that `usual` has those of our last sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_new_customer: Option<bool>,
    /// Who gets the new business, if the partner is a merged duplicate, or traded by file and is a member now.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub survivor: Option<PartyRef>,
    /// The next free number.
    pub number: String,
    /// The customer's terms; for a new one, the currency and port of our last order.
    pub usual: CustomerTerms,
    /// The customer's price list.
    pub price_list: Option<PriceList>,
    /// For a sale, our lists that are named after their currency. One applies where the customer has no list in it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub standard_lists: Option<Vec<PriceList>>,
    /// The article numbers on the customer's quotations and orders.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub customer_articles: Option<Vec<CustomerArticle>>,
}

/// What a column of pasted lines holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LineColumn {
    /// Article number or GTIN.
    Number,
    /// The product's name.
    Name,
    /// How much.
    Quantity,
    /// The unit of the quantity.
    Unit,
    /// The price of a unit.
    Price,
    /// The price of the line.
    Amount,
    /// The discount on the line.
    Discount,
    /// The number of cartons.
    Cartons,
    /// The quantity in one carton.
    PerCarton,
    /// The buyer's article number.
    CustomerArticle,
    /// A remark to print with the line.
    Text,
    /// Anything else.
    Ignored,
}

/// A block of lines to be read: a pasted text or a file.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LinesSource {
    /// Text from a spreadsheet or a mail.
    pub text: Option<String>,
    /// An XLSX, XLS, ODS, CSV or HTML file, base64.
    pub file: Option<String>,
    /// The firm whose products are meant; without it, ours.
    #[ts(optional, type = "string")]
    pub seller: Option<ledger::Party>,
    /// The customer whose article numbers also identify products.
    pub customer: Option<PartyRef>,
    /// What each column holds; without it, that is detected.
    pub columns: Option<Vec<LineColumn>>,
    /// It is a price list, whose lines need no quantity.
    pub price_list: Option<bool>,
}

/// The lines of a pasted text or a file.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct PastedLines {
    /// In their order.
    pub lines: Vec<PastedLine>,
    /// Each column's header or first value, and what it was read as. Empty for running text.
    pub columns: Vec<(String, LineColumn)>,
    /// The headers of columns of figures that are not understood, and so not read.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unread: Option<Vec<String>>,
    /// The sheets, rows and columns of a workbook that were not looked at.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub left_out: Option<formats::table::raw::LeftOut>,
    /// The rows that were not read as lines, other than header and totals.
    pub skipped: Vec<String>,
    /// The currencies that the block names.
    pub currencies: Vec<String>,
    /// The amount in its last row of totals.
    pub total: Option<String>,
}

/// A pasted line. A number has a decimal point and no grouping; one that is unreadable or ambiguous stays as written.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct PastedLine {
    /// The product that its number, GTIN or, lacking both, its name identifies.
    pub product: Option<CatalogProduct>,
    /// The product of that name or of a similar number, if the line has a number that is not known.
    pub suggestion: Option<CatalogProduct>,
    /// The number as written.
    pub number: String,
    /// The name as written.
    pub name: String,
    /// How much.
    pub quantity: String,
    /// The code of the unit that it states, or the word if that is no unit.
    pub unit: String,
    /// The price of a unit.
    pub price: String,
    /// The price of the line, unless it is quantity times price.
    pub amount: String,
    /// Its discount as written.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub discount: Option<String>,
    /// The buyer's article number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub customer_article: Option<String>,
    /// Its remark.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub text: Option<String>,
    /// The same line in the packages in which it is counted or priced.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub packages: Option<PastedPackages>,
}

/// A pasted line in cartons or the like. A figure that is not certain ends in a question mark.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PastedPackages {
    /// What they are.
    pub kind: SellingUnitKind,
    /// How many.
    pub count: String,
    /// What one holds, in the line's unit; empty if that is not known.
    pub content: String,
    /// The price of one.
    pub price: String,
    /// The price of the line, unless it is count times price.
    pub amount: String,
}
