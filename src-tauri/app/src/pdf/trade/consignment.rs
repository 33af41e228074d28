//! The one model of a trade from which every document and the export declaration are made, so that they agree.

use crate::api::{BankNotice, Measures, NamedAddress, PackingList, ScheduledPayment, UnitPrice};
use crate::pdf::Letterhead;
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use std::collections::BTreeMap;
use systems::customs::trade_documents::Decimal;
use systems::customs::valuation::apportion;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{LocalText, Mode, PartyRef, Place, Quantity};
use systems::shared::money::minor_digits;

/// Record ids, each with the private fields that a document shows.
pub(crate) type ShownFields = Vec<(Hash, Vec<&'static str>)>;

/// The parties, goods, prices, terms, packing and transport of an order, invoice or shipment, as far as we know them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Consignment {
    /// The seller; without an order, the consignor.
    pub(crate) seller: Letterhead,
    /// The buyer; without an order, the consignee.
    pub(crate) buyer: Letterhead,
    /// Who these two are on the ledger.
    pub(crate) sides: Option<[PartyRef; 2]>,
    /// The consignee, if it is not the buyer.
    pub(crate) consignee: Option<Letterhead>,
    /// The delivery address, if it is not the buyer's.
    pub(crate) ship_to: Option<NamedAddress>,
    pub(crate) notify: Option<NamedAddress>,
    /// The numbers of its orders.
    pub(crate) orders: Vec<String>,
    /// The buyer's numbers for them.
    pub(crate) references: Vec<String>,
    /// The number of the contract on its order.
    pub(crate) contract: Option<String>,
    /// The numbers and dates of its invoices.
    pub(crate) invoices: Vec<(String, NaiveDate)>,
    /// Of an invoice: the numbers of its credit notes.
    pub(crate) credit_notes: Vec<String>,
    /// Whether this device lacks the amount of a payment or credit note on the invoice.
    pub(crate) is_incomplete: bool,
    /// Whether they take back all of it.
    pub(crate) is_cancelled: bool,
    pub(crate) lines: Vec<TradeLine>,
    /// `None` if no amount is disclosed to us.
    pub(crate) charges: Option<Charges>,
    pub(crate) delivery: Option<Delivery>,
    pub(crate) payment_terms: Option<LocalText>,
    /// Of an order: its instalments.
    pub(crate) schedule: Vec<ScheduledPayment>,
    /// Days in which the buyer may return the goods without a reason; 0 for none.
    pub(crate) return_days: u8,
    pub(crate) bank: Option<BankNotice>,
    /// The lender to which the invoice is pledged.
    pub(crate) payee: Option<Letterhead>,
    pub(crate) transport: Option<Transport>,
    /// The packing of its shipment. That of a shipment's own consignment has the same lines in the same order.
    pub(crate) packing: PackingList,
    /// Whether the shipment's invoices bill other quantities than are packed. The order's prices then apply.
    pub(crate) differs_from_invoices: bool,
    /// The note for the other side.
    pub(crate) note: Option<String>,
    /// The language agreed for its documents.
    pub(crate) language: Option<String>,
    /// The records that it rests on.
    pub(crate) sources: ShownFields,
}

/// A product with its quantity, price and measures.
#[derive(Clone, Debug)]
pub(crate) struct TradeLine {
    pub(crate) product: Subject,
    /// The seller's article number.
    pub(crate) number: String,
    pub(crate) name: LocalText,
    /// The national tariff number, or else the six digits of the HS.
    pub(crate) tariff: Option<String>,
    /// Countries of origin, ISO 3166-1 alpha-2, sorted.
    pub(crate) origins: Vec<String>,
    pub(crate) quantity: Quantity,
    /// The agreed price of a unit; [`Self::unit_price`] is the one to print.
    pub(crate) price: Option<UnitPrice>,
    /// In minor units.
    pub(crate) amount: Option<i64>,
    /// Its cartons, masses and volume, without pallets.
    pub(crate) measures: Measures,
}

/// The amounts beside the lines, in minor units.
#[derive(Clone, Debug, Default)]
pub(crate) struct Charges {
    /// ISO 4217 code.
    pub(crate) currency: String,
    /// Freight and insurance.
    pub(crate) freight: i64,
    /// A discount, which is negative, or what a credit note grants beside goods.
    pub(crate) adjustment: i64,
    /// The reason for it; may be empty.
    pub(crate) reason: String,
    /// Goods, freight and adjustment.
    pub(crate) total: i64,
    /// What is set off against the total, such as a deposit.
    pub(crate) deductions: Vec<(LocalText, i64)>,
    /// What is left to pay.
    pub(crate) payable: i64,
}

/// How a shipment travels. Its containers are part of the packing.
#[derive(Clone, Debug)]
pub(crate) struct Transport {
    /// The shipment's number.
    pub(crate) number: String,
    /// The date of the packing.
    pub(crate) packed: Option<NaiveDate>,
    /// The mode of the main leg: the first by sea, else by air, else by rail.
    pub(crate) mode: Mode,
    /// Where the route begins.
    pub(crate) from: Place,
    /// Where the main carriage begins.
    pub(crate) loading: Place,
    /// Where it ends.
    pub(crate) discharge: Place,
    /// Where the route ends.
    pub(crate) to: Place,
    /// The actual or else the planned day of departure.
    pub(crate) departure: Option<NaiveDate>,
    pub(crate) carrier: Option<String>,
    /// Vessel and voyage, or train.
    pub(crate) conveyance: Option<String>,
    /// The number of the bill of lading or waybill.
    pub(crate) document: Option<String>,
    /// The seals recorded at departure that no container of the packing has.
    pub(crate) seals: Vec<String>,
}

impl Consignment {
    /// The price of the goods, if every line has one.
    pub(crate) fn goods_total(&self) -> Option<i64> {
        let mut amounts = self.lines.iter().map(|line| line.amount);
        amounts.try_fold(0_i64, |sum, amount| sum.checked_add(amount?))
    }

    /// What each product costs after its share of the discount, for documents that have no row for one. Empty unless
    /// every line has a price. Rounding does not depend on the order of the lines.
    pub(crate) fn net_amounts(&self) -> BTreeMap<&Subject, i64> {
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
    pub(crate) fn origins(&self) -> Vec<&str> {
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
    pub(crate) fn unit_price(&self, currency: &str) -> Option<(i128, usize)> {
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
