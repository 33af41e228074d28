//! The one model of a trade from which every document and the export declaration are made, so that they agree.
//! Issued documents store it, so its members keep their names. The skipped ones always describe the present.

use super::stored_days;
use crate::billing::types::BankNotice;
use crate::billing::vat_treatment::VatTreatment;
use crate::orders::types::{NamedAddress, ScheduledPayment};
use crate::pricing::unit_price::UnitPrice;
use crate::pricing::{PricedFee, SellingUnit, TaxGroup};
use crate::shipments::catalogue::plus;
use crate::shipments::types::PackingList;
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use print::letterhead::Letterhead;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{LocalText, Mode, PartyRef, Place, Quantity};
use systems::shared::money::{Bps, minor_digits};
use workspace::query::plan_fields::Measures;

/// The package type of a carton in UN/ECE Recommendation 21.
pub(crate) const CARTON: &str = "CT";

/// Record ids, each with the private fields that a document shows.
pub type ShownFields = Vec<(Hash, Vec<&'static str>)>;

/// The parties, goods, prices, terms, packing and transport of an order, invoice or shipment, as far as we know them.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Consignment {
    /// The seller; without an order, the consignor.
    pub seller: Letterhead,
    /// The buyer; without an order, the consignee.
    pub buyer: Letterhead,
    /// The seller and the buyer on the ledger, in that order.
    pub sides: Option<[PartyRef; 2]>,
    /// The consignee, if it is not the buyer.
    pub consignee: Option<Letterhead>,
    /// The consignee on the ledger.
    pub consignee_id: Option<PartyRef>,
    /// What is printed in place of the consignee: `TO ORDER`.
    pub consigned_to: Option<String>,
    /// The number of the letter of credit.
    pub letter_of_credit: Option<String>,
    /// The number of the void invoice or credit note that this one replaces.
    pub replaces: Option<String>,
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
    #[serde(with = "stored_days")]
    pub invoices: Vec<(String, NaiveDate)>,
    /// Of an invoice: the numbers of its credit notes.
    #[serde(skip)]
    pub credit_notes: Vec<String>,
    /// Whether this device lacks the amount of a payment or credit note on the invoice.
    #[serde(skip)]
    pub is_incomplete: bool,
    /// Whether credit notes take back the whole invoice.
    #[serde(skip)]
    pub is_cancelled: bool,
    /// Whether its order, contract, invoice or shipment is void or cancelled.
    #[serde(skip)]
    pub is_void: bool,
    /// Whether this device lacks prices, terms or our letterhead.
    #[serde(skip)]
    pub lacks_fields: bool,
    /// The commercial lines; of a shipment, each product once with its customs value.
    pub lines: Vec<TradeLine>,
    /// `None` if no amount is disclosed to us.
    pub charges: Option<Charges>,
    /// Of an EU seller's invoice or credit note.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supply: Option<PrintedSupply>,
    /// `None` also if its orders differ in Incoterm or place.
    pub delivery: Option<Delivery>,
    /// If the orders differ in Incoterm or place: the terms of each, by order number.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub deliveries: Vec<(String, Delivery)>,
    pub payment_terms: Option<LocalText>,
    /// Of an order: its instalments.
    pub schedule: Vec<ScheduledPayment>,
    /// Days in which the buyer may return the goods without a reason; 0 for none.
    pub return_days: u8,
    pub bank: Option<BankNotice>,
    /// The lender to which the invoice is pledged.
    pub payee: Option<Letterhead>,
    pub transport: Option<Transport>,
    /// Of an invoice over several shipments: those after the first.
    pub more_transports: Vec<Transport>,
    /// The packing of its shipments. That of a shipment's own consignment has the same lines in the same order.
    pub packing: PackingList,
    /// Whether the shipment's invoices bill other quantities than are packed. The order's prices then apply.
    #[serde(skip)]
    pub differs_from_invoices: bool,
    /// The note for the other side.
    pub note: Option<String>,
    /// The record of our letterhead, if the document carries it. Its pictures are too large to be stored with each.
    pub letterhead: Option<Hash>,
    /// The language agreed for its documents.
    pub language: Option<String>,
    /// The records that it rests on.
    #[serde(skip)]
    pub sources: ShownFields,
}

/// The VAT treatment and the dates of supply.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PrintedSupply {
    pub treatment: VatTreatment,
    pub note: Option<String>,
    /// `YYYY-MM-DD`, rising.
    pub days: Vec<String>,
}

/// A product with its quantity, price and measures.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct TradeLine {
    pub product: Subject,
    /// The seller's article number.
    pub number: String,
    pub name: LocalText,
    /// The name that the product has now, if `name` is that of an earlier time.
    #[serde(skip)]
    pub present_name: Option<LocalText>,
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
    #[serde(default)]
    pub terms: LineTerms,
}

/// What a commercial line states beside quantity and price. Amounts are in minor units.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct LineTerms {
    /// The agreed price that remains, if the line credits a difference in price.
    pub new_price: Option<UnitPrice>,
    /// The number of its order, on an invoice over several.
    pub order: Option<String>,
    pub text: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub selling_unit: Option<SellingUnit>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer_article: Option<String>,
    pub is_free: bool,
    /// Of free goods that no price covers: their value for customs.
    pub customs_value: i64,
    /// Its own discount, which is already off its amount.
    pub discount: i64,
    pub discount_rate: Option<Bps>,
    pub vat_rate: Option<Bps>,
}

/// The amounts beside the lines, in minor units.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Charges {
    /// ISO 4217 code.
    pub currency: String,
    /// The discount on all goods.
    pub discount: i64,
    pub discount_rate: Option<Bps>,
    pub fees: Vec<PricedFee>,
    /// The VAT that is added to the amounts shown.
    pub added_taxes: Vec<TaxGroup>,
    /// The VAT that they contain.
    pub included_taxes: Vec<TaxGroup>,
    /// What the total differs by because the VAT of its orders or earlier parts was rounded on its own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rounding: Option<i64>,
    /// Freight and insurance that are not among the fees.
    pub freight: i64,
    /// A discount, which is negative, or what a credit note grants beside goods.
    pub adjustment: i64,
    /// The reason for it; may be empty.
    pub reason: String,
    /// The share of earlier reductions by which `adjustment` is lower.
    pub deducted: i64,
    /// What the buyer pays in all.
    pub total: i64,
    /// What is set off against the total, such as a deposit.
    pub deductions: Vec<(LocalText, i64)>,
    /// What is left to pay.
    pub payable: i64,
}

/// How a shipment travels. Its containers are part of the packing.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Transport {
    /// The shipment's number.
    pub number: String,
    /// The date of the packing.
    #[serde(with = "stored_days")]
    pub packed: Option<NaiveDate>,
    /// The mode of the main leg: the first by sea, else by air, else by rail.
    pub mode: Option<Mode>,
    /// Where the route begins.
    pub from: Place,
    /// Where the main carriage begins.
    pub loading: Place,
    /// Where it ends.
    pub discharge: Place,
    /// Where the route ends.
    pub to: Place,
    /// The actual or else the planned day of departure.
    #[serde(with = "stored_days")]
    pub departure: Option<NaiveDate>,
    pub carrier: Option<String>,
    /// Vessel and voyage, or train.
    pub conveyance: Option<String>,
    /// The number of the bill of lading or waybill.
    pub document: Option<String>,
    /// The seals recorded at departure that no container of the packing has.
    pub seals: Vec<String>,
    /// `UN 3480, LITHIUM ION BATTERIES, 9`, for each such product.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dangerous_goods: Vec<String>,
}

impl Consignment {
    /// The name of a partner that has none which the fonts can print. A firm with a key is not ours to rename.
    pub(crate) fn unprintable_partner(&self) -> Option<&str> {
        let sides = self.sides.iter().flatten().zip([&self.seller, &self.buyer]);
        sides
            .chain(self.consignee_id.iter().zip(&self.consignee))
            .filter(|(id, firm)| {
                matches!(id, PartyRef::Partner(_)) && !firm.name.texts().any(print::fonts::is_printable)
            })
            .find_map(|(_, firm)| firm.name.texts().next())
    }

    /// The price of the goods, if every line has one.
    pub fn goods_total(&self) -> Option<i64> {
        let mut amounts = self.lines.iter().map(|line| line.amount);
        amounts.try_fold(0_i64, |sum, amount| sum.checked_add(amount?))
    }

    pub(crate) fn quantities(&self) -> Quantities {
        sum_by_product(self.lines.iter().map(|line| (&line.product, &line.quantity)))
    }

    /// Gives a stored consignment the present status, which is not stored.
    pub(crate) fn take_status_of(&mut self, present: &Self) {
        self.credit_notes.clone_from(&present.credit_notes);
        self.sources.clone_from(&present.sources);
        self.is_void = present.is_void;
        self.is_cancelled = present.is_cancelled;
        self.is_incomplete = present.is_incomplete;
        self.differs_from_invoices = present.differs_from_invoices;
        // A reprint of a cancelled invoice must not ask for the amount that was payable when it was issued.
        if present.is_cancelled
            && let (Some(charges), Some(now)) = (&mut self.charges, &present.charges)
        {
            charges.deductions.clone_from(&now.deductions);
            charges.payable = now.payable;
        }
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
        are_same_goods(&self.quantities(), &packed_quantities(&self.packing)) && self.packing.totals.packages > 0
    }
}

/// Quantities by product.
pub type Quantities = BTreeMap<Subject, Quantity>;

/// Adds up the quantities of each product, in the unit of its first.
pub fn sum_by_product<'a>(lines: impl Iterator<Item = (&'a Subject, &'a Quantity)>) -> Quantities {
    let mut sums = Quantities::new();
    for (product, quantity) in lines {
        let known = sums.entry(product.clone());
        known
            .and_modify(|sum| *sum = plus(sum, quantity))
            .or_insert_with(|| quantity.clone());
    }
    sums
}

pub(crate) fn packed_quantities(packing: &PackingList) -> Quantities {
    sum_by_product(packing.lines.iter().map(|line| (&line.product, &line.quantity)))
}

pub fn are_same_goods(goods: &Quantities, others: &Quantities) -> bool {
    let mut pairs = goods.values().zip(others.values());
    goods.keys().eq(others.keys()) && pairs.all(|(quantity, other)| is_same_quantity(quantity, other))
}

/// Whether two quantities of one product are equal, whatever their scale or unit of mass.
pub fn is_same_quantity(one: &Quantity, other: &Quantity) -> bool {
    one.millionths() == Some(other.millionths_in(one.unit))
}

impl TradeLine {
    /// The digits and decimal places of a unit price that gives the amount again when it is multiplied by the quantity
    /// and rounded half up; customs and banks check this. It is the agreed one, or else the shortest.
    pub fn unit_price(&self, currency: &str) -> Option<(i128, usize)> {
        let amount = i128::from(self.amount.filter(|_| !self.terms.is_free)?) + i128::from(self.terms.discount);
        let minor = u32::from(minor_digits(currency));
        let count = self.selling_count();
        let quantity = i128::from(count.or(self.quantity.millionths())?).max(1);
        let rounded = |whole: i128, part: i128| (whole + part / 2).div_euclid(part);
        // A price with `scale` decimals times millionths, in minor units.
        let divisor = |scale: u32| 10_i128.pow(scale + 6 - minor);
        let selling_unit = self.terms.selling_unit.as_ref().filter(|_| count.is_some());
        let agreed = selling_unit
            .map_or(self.price, |unit| unit.price)
            .map(|price| (i128::from(price.0), u32::from(UnitPrice::SCALE)));
        let derived = |scale: u32| (rounded(amount * divisor(scale), quantity), scale);
        let mut candidates = agreed.into_iter().chain((minor..=minor + 6).map(derived));
        let found = candidates.find(|(price, scale)| {
            let product = price.checked_mul(quantity);
            product.is_some_and(|product| rounded(product, divisor(*scale)) == amount)
        });
        let (mut price, mut scale) = found.unwrap_or_else(|| derived(minor + 6));
        while scale > minor && price % 10 == 0 {
            price /= 10;
            scale -= 1;
        }
        Some((price, scale as usize))
    }
}
