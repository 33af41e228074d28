//! The types of pricing. [`Pricing`], [`CommercialLine`] and [`Fee`] hold what was agreed; [`Calculation`],
//! [`PricedLine`] and [`PricedFee`] hold the amounts that follow from it, in minor units (cents).
//!
//! Rates are in basis points ([`Bps`]): 1,900 is 19%. An `ordinal` lets an invoice for a part of an order name the
//! order's line or fee that it bills, although it leaves other lines out.

use super::unit_price::UnitPrice;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::Quantity;
use systems::shared::money::Bps;
use ts_rs::TS;

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// A discount on a line or on all goods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Discount {
    /// A share: 300 is 3%.
    Rate(Bps),
    /// In minor units.
    Amount(i64),
}

/// What a fee is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum FeeKind {
    /// Moulds and tools.
    Mould,
    /// Carriage.
    Freight,
    /// Cargo insurance.
    Insurance,
    /// Anything else that the buyer pays for the goods.
    Other,
}

impl FeeKind {
    /// Whether customs states it apart from the goods' value.
    #[must_use]
    pub const fn is_transport(self) -> bool {
        matches!(self, Self::Freight | Self::Insurance)
    }
}

/// A charge on top of the goods. No discount applies to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields, rename = "OrderFee")]
pub struct Fee {
    /// What it is for.
    pub kind: FeeKind,
    /// Its wording, 1–200 characters; without it, the kind's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// In minor units.
    pub amount: i64,
    /// Its VAT rate, if not the document's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vat_rate: Option<Bps>,
}

/// How a document is taxed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "OrderVat")]
pub struct Vat {
    /// The rate of lines and fees that state none.
    pub rate: Bps,
    /// Prices, discounts and fees include the tax; otherwise it is added.
    pub included: bool,
}

/// What a selling unit is called.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SellingUnitKind {
    /// A carton or case.
    Carton,
    /// A box.
    Box,
    /// A pack.
    Pack,
    /// A bag.
    Bag,
    /// A can.
    Can,
    /// A bottle.
    Bottle,
    /// A jar.
    Jar,
    /// A drum.
    Drum,
    /// A roll.
    Roll,
    /// A crate.
    Crate,
    /// A pallet.
    Pallet,
    /// Twelve.
    Dozen,
}

/// A unit in which goods are sold, other than that of their stock: a carton of 12 pieces. `value`, `scale` and `unit`
/// say what one holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct SellingUnit {
    /// What it is called.
    pub kind: SellingUnitKind,
    /// What one holds, in the unit of the line's quantity.
    // As an object of its own, it would exceed the nesting limit of the encrypted field that stores an invoice.
    #[serde(flatten)]
    pub content: Quantity,
    /// The price of one; without it, that follows from the line's price or amount.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<UnitPrice>,
}

/// The members of a [`CommercialLine`] that are stored apart from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct LineDetails {
    /// The carton or other unit in which it is sold. `quantity` and `price` still count the product's unit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub selling_unit: Option<SellingUnit>,
    /// The buyer's number for the product, 1–60 characters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer_article: Option<String>,
}

/// A line as the customer reads it. Several may name one product.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct CommercialLine {
    /// The product.
    pub product: Subject,
    /// How much. The lines of a product have one unit.
    pub quantity: Quantity,
    /// The price of a unit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<UnitPrice>,
    /// The price of the line in minor units, if it has no unit price.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// Its own discount.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub discount: Option<Discount>,
    /// It is not charged. Its price is its value for customs: without one, that of the product's first charged line.
    #[serde(default, skip_serializing_if = "is_default")]
    #[ts(as = "Option<bool>", optional)]
    pub free: bool,
    /// Its VAT rate, if not the document's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vat_rate: Option<Bps>,
    /// What sets it apart, 1–200 characters: a colour, "spare parts".
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The carton or other unit in which it is sold. `quantity` and `price` still count the product's unit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub selling_unit: Option<SellingUnit>,
    /// The buyer's number for the product, 1–60 characters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer_article: Option<String>,
}

impl CommercialLine {
    /// A line without a price.
    #[must_use]
    pub const fn unpriced(product: Subject, quantity: Quantity) -> Self {
        Self {
            product,
            quantity,
            price: None,
            amount: None,
            discount: None,
            free: false,
            vat_rate: None,
            text: None,
            selling_unit: None,
            customer_article: None,
        }
    }

    /// A charged line that costs `amount`. It states the unit price if that gives the amount exactly, or else the
    /// amount.
    #[must_use]
    pub fn plain(product: Subject, quantity: Quantity, price: Option<UnitPrice>, amount: i64, currency: &str) -> Self {
        let price = price.filter(|price| price.times(&quantity, currency) == Some(amount));
        Self {
            price,
            amount: price.is_none().then_some(amount),
            ..Self::unpriced(product, quantity)
        }
    }
}

/// The agreed prices of a document.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct Pricing {
    /// ISO 4217 code.
    pub currency: String,
    /// The goods.
    pub lines: Vec<CommercialLine>,
    /// The discount on all goods, after those of the lines.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub discount: Option<Discount>,
    /// At most 20.
    #[serde(default)]
    pub fees: Vec<Fee>,
    /// None on an untaxed sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vat: Option<Vat>,
}

/// A line with its amounts in minor units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct PricedLine {
    /// The product.
    pub product: Subject,
    /// Which of the product's charged, or free, lines of the order it is, from 0.
    pub ordinal: u32,
    /// How much.
    pub quantity: Quantity,
    /// The price of a unit; rounded if the amount or the price of a selling unit was agreed.
    pub price: UnitPrice,
    /// The carton or other unit in which it is sold. `quantity` and `price` still count the product's unit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub selling_unit: Option<SellingUnit>,
    /// The buyer's number for the product, 1–60 characters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer_article: Option<String>,
    /// What sets it apart.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// It is not charged.
    pub free: bool,
    /// Quantity times price; of free goods, their value for customs.
    pub value: i64,
    /// The rate of its own discount, if that was agreed as one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub discount_rate: Option<Bps>,
    /// Its own discount.
    pub discount: i64,
    /// What the line shows: its value less its own discount, or 0 if it is free.
    pub amount: i64,
    /// None on an untaxed sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vat_rate: Option<Bps>,
    /// After all discounts and without VAT.
    pub net: i64,
    /// Its share of the VAT.
    pub tax: i64,
}

/// A fee with its amounts in minor units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct PricedFee {
    /// What it is for.
    pub kind: FeeKind,
    /// Which of the order's fees of this kind it is, from 0.
    pub ordinal: u32,
    /// Its wording.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// What the document shows.
    pub amount: i64,
    /// None on an untaxed sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vat_rate: Option<Bps>,
    /// Without VAT.
    pub net: i64,
    /// Its share of the VAT.
    pub tax: i64,
}

/// The VAT of one rate, in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct TaxGroup {
    /// The rate.
    pub rate: Bps,
    /// The taxable amount.
    pub net: i64,
    /// The tax.
    pub tax: i64,
}

/// All amounts of a document in minor units: subtotal − discount + fees + added VAT = total.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields, rename = "PriceCalculation")]
pub struct Calculation {
    /// ISO 4217 code.
    pub currency: String,
    /// The goods.
    pub lines: Vec<PricedLine>,
    /// The sum of the lines' amounts.
    pub subtotal: i64,
    /// The rate of the discount on it, if that was agreed as one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub discount_rate: Option<Bps>,
    /// The discount on it.
    pub discount: i64,
    /// The charges on top.
    pub fees: Vec<PricedFee>,
    /// The amounts above include VAT.
    pub vat_included: bool,
    /// By rising rate; empty on an untaxed sale.
    pub taxes: Vec<TaxGroup>,
    /// The total without VAT.
    pub net: i64,
    /// What the buyer pays.
    pub total: i64,
}

/// The most lines that a quotation or order may have.
pub const MAX_LINES: usize = 500;

/// The largest amount that JSON holds exactly: 2^53 − 1.
pub const MAX_AMOUNT: i64 = 9_007_199_254_740_991;
