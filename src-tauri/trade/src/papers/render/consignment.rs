//! The one model of a trade from which every document and the export declaration are made, so that they agree.

use crate::billing::types::BankNotice;
use crate::packing::types::PackingList;
use crate::sales::types::{NamedAddress, ScheduledPayment, UnitPrice};
use chrono::NaiveDate;
use formats::decimal::{Decimal, apportion};
use ledger::{Hash, Subject};
use print::letterhead::Letterhead;
use std::collections::BTreeMap;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{LocalText, Mode, PartyRef, Place, Quantity};
use systems::shared::money::minor_digits;
use workspace::query::plan_fields::Measures;

/// Record ids, each with the private fields that a document shows.
pub type ShownFields = Vec<(Hash, Vec<&'static str>)>;

/// The parties, goods, prices, terms, packing and transport of an order, invoice or shipment, as far as we know them.
#[derive(Clone, Debug, Default)]
pub struct Consignment {
    /// The seller; without an order, the consignor.
    pub seller: Letterhead,
    /// The buyer; without an order, the consignee.
    pub buyer: Letterhead,
    /// Who these two are on the ledger.
    pub sides: Option<[PartyRef; 2]>,
    /// The consignee, if it is not the buyer.
    pub consignee: Option<Letterhead>,
    /// The delivery address, if it is not the buyer's.
    pub ship_to: Option<NamedAddress>,
    pub notify: Option<NamedAddress>,
    /// The numbers of its orders.
    pub orders: Vec<String>,
    /// The buyer's numbers for them.
    pub references: Vec<String>,
    /// The number of the contract on its order.
    pub contract: Option<String>,
    /// The numbers and dates of its invoices.
    pub invoices: Vec<(String, NaiveDate)>,
    /// Of an invoice: the numbers of its credit notes.
    pub credit_notes: Vec<String>,
    /// Whether this device lacks the amount of a payment or credit note on the invoice.
    pub is_incomplete: bool,
    /// Whether they take back all of it.
    pub is_cancelled: bool,
    pub lines: Vec<TradeLine>,
    /// `None` if no amount is disclosed to us.
    pub charges: Option<Charges>,
    pub delivery: Option<Delivery>,
    pub payment_terms: Option<LocalText>,
    /// Of an order: its instalments.
    pub schedule: Vec<ScheduledPayment>,
    /// Days in which the buyer may return the goods without a reason; 0 for none.
    pub return_days: u8,
    pub bank: Option<BankNotice>,
    /// The lender to which the invoice is pledged.
    pub payee: Option<Letterhead>,
    pub transport: Option<Transport>,
    /// The packing of its shipment. That of a shipment's own consignment has the same lines in the same order.
    pub packing: PackingList,
    /// Whether the shipment's invoices bill other quantities than are packed. The order's prices then apply.
    pub differs_from_invoices: bool,
    /// The note for the other side.
    pub note: Option<String>,
    /// The language agreed for its documents.
    pub language: Option<String>,
    /// The records that it rests on.
    pub sources: ShownFields,
}

/// A product with its quantity, price and measures.
#[derive(Clone, Debug)]
pub struct TradeLine {
    pub product: Subject,
    /// The seller's article number.
    pub number: String,
    pub name: LocalText,
    /// The national tariff number, or else the six digits of the HS.
    pub tariff: Option<String>,
    /// Countries of origin, ISO 3166-1 alpha-2, sorted.
    pub origins: Vec<String>,
    pub quantity: Quantity,
    /// The agreed price of a unit; [`Self::unit_price`] is the one to print.
    pub price: Option<UnitPrice>,
    /// In minor units.
    pub amount: Option<i64>,
    /// Its cartons, masses and volume, without pallets.
    pub measures: Measures,
}

/// The amounts beside the lines, in minor units.
#[derive(Clone, Debug, Default)]
pub struct Charges {
    /// ISO 4217 code.
    pub currency: String,
    /// Freight and insurance.
    pub freight: i64,
    /// A discount, which is negative, or what a credit note grants beside goods.
    pub adjustment: i64,
    /// The reason for it; may be empty.
    pub reason: String,
    /// Goods, freight and adjustment.
    pub total: i64,
    /// What is set off against the total, such as a deposit.
    pub deductions: Vec<(LocalText, i64)>,
    /// What is left to pay.
    pub payable: i64,
}

/// How a shipment travels. Its containers are part of the packing.
#[derive(Clone, Debug)]
pub struct Transport {
    /// The shipment's number.
    pub number: String,
    /// The date of the packing.
    pub packed: Option<NaiveDate>,
    /// The mode of the main leg: the first by sea, else by air, else by rail.
    pub mode: Mode,
    /// Where the route begins.
    pub from: Place,
    /// Where the main carriage begins.
    pub loading: Place,
    /// Where it ends.
    pub discharge: Place,
    /// Where the route ends.
    pub to: Place,
    /// The actual or else the planned day of departure.
    pub departure: Option<NaiveDate>,
    pub carrier: Option<String>,
    /// Vessel and voyage, or train.
    pub conveyance: Option<String>,
    /// The number of the bill of lading or waybill.
    pub document: Option<String>,
    /// The seals recorded at departure that no container of the packing has.
    pub seals: Vec<String>,
}

impl Consignment {
    /// The price of the goods, if every line has one.
    pub fn goods_total(&self) -> Option<i64> {
        let mut amounts = self.lines.iter().map(|line| line.amount);
        amounts.try_fold(0_i64, |sum, amount| sum.checked_add(amount?))
    }

    /// What each product costs after its share of the discount, for documents that have no row for one. Empty unless
    /// every line has a price. Rounding does not depend on the order of the lines.
    pub fn net_amounts(&self) -> BTreeMap<&Subject, i64> {
        let priced = self.lines.iter().map(|line| Some((&line.product, line.amount?)));
        let mut amounts: BTreeMap<&Subject, i64> = priced.collect::<Option<_>>().unwrap_or_default();
        let weights: Vec<Decimal> = amounts.values().map(|amount| Decimal::from_minor(*amount, 6)).collect();
        let adjustment = self.charges.as_ref().map_or(0, |charges| charges.adjustment);
        let shares = apportion(Decimal::from_minor(adjustment, 0), &weights, 0);
        for (amount, share) in amounts.values_mut().zip(shares) {
            *amount = amount.saturating_add(share.to_minor(0).unwrap_or_default());
        }
        amounts
    }

    /// The countries of origin, sorted; empty unless that of every line is known.
    pub fn origins(&self) -> Vec<&str> {
        let origins = self.lines.iter().flat_map(|line| &line.origins);
        let mut origins: Vec<&str> = origins.map(String::as_str).collect();
        origins.sort_unstable();
        origins.dedup();
        if self.lines.iter().any(|line| line.origins.is_empty()) {
            origins.clear();
        }
        origins
    }

    /// Whether the lines are all that the shipment holds, so that its totals are theirs.
    pub(crate) fn is_whole_shipment(&self) -> bool {
        self.lines.len() == self.packing.lines.len()
            && self.lines.iter().all(|line| self.is_packed(line))
            && self.packing.totals.packages > 0
    }

    fn is_packed(&self, line: &TradeLine) -> bool {
        let mut packed = self.packing.lines.iter();
        packed.any(|packed| packed.product == line.product && is_same_quantity(&packed.quantity, &line.quantity))
    }
}

/// Whether two quantities of one product are equal, whatever their scale or unit of mass.
pub(crate) fn is_same_quantity(one: &Quantity, other: &Quantity) -> bool {
    one.millionths() == Some(other.millionths_in(one.unit))
}

impl TradeLine {
    /// The digits and decimal places of a unit price that gives the amount again when it is multiplied by the quantity
    /// and rounded half up; customs and banks check this. It is the agreed one, or else the shortest.
    pub fn unit_price(&self, currency: &str) -> Option<(i128, usize)> {
        let (amount, minor) = (i128::from(self.amount?), u32::from(minor_digits(currency)));
        let quantity = i128::from(self.quantity.millionths()?).max(1);
        let rounded = |whole: i128, part: i128| (whole + part / 2).div_euclid(part);
        // A price with `scale` decimals times millionths, in minor units.
        let divisor = |scale: u32| 10_i128.pow(scale + 6 - minor);
        let agreed = self
            .price
            .map(|price| (i128::from(price.0), u32::from(UnitPrice::SCALE)));
        let derived = |scale: u32| (rounded(amount * divisor(scale), quantity), scale);
        let mut candidates = agreed.into_iter().chain((minor..=minor + 6).map(derived));
        let found = candidates.find(|(price, scale)| {
            let product = price.checked_mul(quantity);
            product.is_some_and(|product| rounded(product, divisor(*scale)) == amount)
        });
        let (mut price, mut scale) = found.unwrap_or_else(|| derived(minor + 6));
        while scale > minor && price % 10 == 0 {
            (price, scale) = (price / 10, scale - 1);
        }
        Some((price, scale as usize))
    }
}
