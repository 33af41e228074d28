//! The trade documents of one consignment (orders, payments, waybill, declaration): the data model shared by checks,
//! file formats and exports.
//!
//! File readers and the ledger fill it in, [`checks`](super::checks) compare it, exports write it out. A value that a
//! document lacks is `None`: nothing is guessed, and a missing value contradicts nothing.
//!
//! A field is named by its path: `declaration.lines.2.net` is the net mass of the third line. [`TradeDocuments::source_record`] finds
//! the record that a field comes from.

pub mod costs;
mod filing;

pub use filing::NO_TRANSPORT_DOCUMENT;

use costs::{Adjustment, Costs};
use formats::day::Day;
use formats::decimal::Decimal;
use ledger::Hash;
use serde::{Deserialize, Serialize};
use systems::customs::records::Regime;
use systems::marketplace::records::Material;
use systems::shared::order_terms::Incoterm;
use ts_rs::TS;

/// Defines a document or a part of one, with optional fields and possibly empty lists.
macro_rules! document {
    ($(#[$about:meta])* $name:ident {
        $($(#[$doc:meta])* $field:ident: $type:ty,)*
    } $(lists {
        $($(#[$all:meta])* $list:ident: $member:ty,)*
    })?) => {
        #[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
        $(#[$about])*
        #[serde(default, deny_unknown_fields)]
        pub struct $name {
            $($(#[$doc])* #[serde(skip_serializing_if = "Option::is_none")] #[ts(optional)] pub $field: Option<$type>,)*
            $($($(#[$all])* pub $list: Vec<$member>,)*)?
        }
    };
}

document! {
    /// All trade documents of a consignment.
    #[ts(rename = "Papers")]
    TradeDocuments {
        /// The carrier's waybill.
        waybill: Waybill,
        /// The customs declaration.
        declaration: DeclarationDocument,
    }
    lists {
        /// The orders; a consignment may carry goods of several.
        orders: Order,
        /// The payments.
        payments: Payment,
        /// The goods in the packages, according to the ledger.
        packed: PackedGoods,
        /// Certificates of the goods.
        certificates: Certificate,
        /// Declarations made before, neither withdrawn nor refused.
        earlier: EarlierDeclaration,
    }
}

document! {
    /// A firm or person named in a document.
    #[ts(rename = "PaperParty")]
    NamedParty {
        /// Name.
        name: String,
        /// Number in a register: EORI, USCC, the ten digits of China's customs.
        number: String,
        /// Telephone.
        phone: String,
        /// Postal address.
        address: String,
    }
}

document! {
    /// The part of a declaration disclosed only to the authority: its private field `persons`.
    Persons {
        /// The exporter.
        exporter: NamedParty,
        /// The consignee.
        consignee: NamedParty,
        /// A consumer bought the goods.
        consumer: bool,
        /// IOSS number, under which value added tax was paid with the purchase.
        ioss: String,
        /// The rate from the currency of its values to euros.
        euro: Decimal,
    }
}

document! {
    /// An order, or the invoice for it.
    #[ts(rename = "PaperOrder")]
    Order {
        /// The record it comes from.
        #[ts(type = "string")]
        record: Hash,
        /// Its number.
        number: String,
        /// The buyer.
        buyer: NamedParty,
        /// The seller.
        seller: NamedParty,
        /// The consignee.
        consignee: NamedParty,
        /// ISO 4217 code.
        currency: String,
        /// The agreed Incoterm.
        incoterm: Incoterm,
        /// The value of all goods.
        goods: Decimal,
        /// Freight that the buyer pays.
        freight: Decimal,
        /// Taxes that the buyer pays with it.
        tax: Decimal,
        /// The discount.
        discount: Decimal,
        /// The total payable.
        total: Decimal,
    }
    lists {
        /// Goods.
        lines: OrderLine,
    }
}

document! {
    /// A line of an order.
    #[ts(rename = "PaperOrderLine")]
    OrderLine {
        /// Its number, from 1.
        number: u32,
        /// The seller's number of the goods, or their subject on the ledger.
        item: String,
        /// The description under which they were sold.
        description: String,
        /// How many.
        quantity: Decimal,
        /// Of which unit: UN/ECE Recommendation 20 code.
        unit: String,
        /// Price of one.
        price: Decimal,
        /// Price of the line.
        total: Decimal,
        /// Currency, where lines name one.
        currency: String,
    }
}

document! {
    /// A payment.
    #[ts(rename = "PaperPayment")]
    Payment {
        /// The record it comes from.
        #[ts(type = "string")]
        record: Hash,
        /// Number of the order it is for.
        order: String,
        /// The payer.
        payer: NamedParty,
        /// The payee.
        payee: NamedParty,
        /// How much.
        amount: Decimal,
        /// ISO 4217 code.
        currency: String,
    }
}

document! {
    /// A waybill or another transport document.
    #[ts(rename = "PaperWaybill")]
    Waybill {
        /// The record it comes from.
        #[ts(type = "string")]
        record: Hash,
        /// Its number.
        number: String,
        /// Number of the order, where it names one.
        order: String,
        /// The shipper.
        sender: NamedParty,
        /// The consignee.
        consignee: NamedParty,
        /// Country it leaves from, ISO 3166-1 alpha-2.
        from: String,
        /// The description of the contents given to the carrier.
        description: String,
        /// Gross mass in kilograms.
        gross: Decimal,
        /// Packages.
        packages: u32,
        /// Their kind: UN/ECE Recommendation 21 code.
        package_kind: String,
        /// Freight.
        freight: Decimal,
        /// Insurance.
        insurance: Decimal,
        /// Currency of both.
        currency: String,
    }
}

document! {
    /// A customs declaration.
    #[ts(rename = "PaperDeclaration")]
    DeclarationDocument {
        /// The record it comes from.
        #[ts(type = "string")]
        record: Hash,
        /// Our own reference (LRN).
        number: String,
        /// The date of the declaration, which selects the rules in force.
        date: Day,
        /// The customs regime.
        regime: Regime,
        /// China's customs supervision mode, as written in the document.
        mode: String,
        /// Number of the order.
        order: String,
        /// Number of the transport document.
        transport_document: String,
        /// The exporter.
        exporter: NamedParty,
        /// The consignee.
        consignee: NamedParty,
        /// The buyer is a consumer.
        consumer: bool,
        /// Country of destination, ISO 3166-1 alpha-2.
        destination: String,
        /// IOSS number, under which value added tax was paid with the purchase.
        ioss: String,
        /// ISO 4217 code.
        currency: String,
        /// The rate from the order's currency to this one.
        rate: Decimal,
        /// The rate from this currency to euros.
        euro: Decimal,
        /// Value of all goods, without freight.
        goods: Decimal,
        /// Freight.
        freight: Decimal,
        /// Insurance.
        insurance: Decimal,
        /// The Incoterm of the invoice.
        incoterm: Incoterm,
        /// Costs that were entered for the customs value.
        #[ts(type = "Partial<Record<ValuationCost, string>>")]
        costs: Costs,
        /// The adjustments that lead from goods and freight to the customs value.
        adjustments: Vec<Adjustment>,
        /// FOB in China, the value at the border in the EU.
        customs_value: Decimal,
        /// Gross mass in kilograms.
        gross: Decimal,
        /// Net mass in kilograms.
        net: Decimal,
        /// Packages.
        packages: u32,
        /// Their kind: UN/ECE Recommendation 21 code.
        package_kind: String,
    }
    lists {
        /// Goods.
        lines: DeclaredLine,
        /// Additional procedure codes of all lines: `F48`.
        procedures: String,
    }
}

document! {
    /// A line of a declaration.
    #[ts(rename = "PaperDeclarationLine")]
    DeclaredLine {
        /// Its number, from 1.
        number: u32,
        /// The seller's number of the goods, or their subject on the ledger.
        item: String,
        /// Tariff code, digits only.
        tariff: String,
        /// The description of the goods.
        description: String,
        /// Country of origin, ISO 3166-1 alpha-2.
        origin: String,
        /// How many.
        quantity: Decimal,
        /// Of which unit: UN/ECE Recommendation 20 code.
        unit: String,
        /// Price of one.
        price: Decimal,
        /// Value of the line.
        total: Decimal,
        /// Its part of the customs value.
        customs_value: Decimal,
        /// Currency, where lines name one.
        currency: String,
        /// Net mass in kilograms.
        net: Decimal,
        /// Gross mass in kilograms.
        gross: Decimal,
        /// The merchant's product identifier (C127).
        merchant: String,
        /// The manufacturer's (C128).
        manufacturer: String,
        /// A standard one (C129).
        standard: String,
        /// Declared that no standard one exists (Y081).
        no_standard: bool,
    }
    lists {
        /// The quantities in the tariff's statutory units.
        measures: Measure,
        /// Additional procedure codes: `F48`.
        procedures: String,
        /// Numbers of certificates that it names.
        certificates: String,
    }
}

document! {
    /// An amount of goods.
    #[ts(rename = "PaperMeasure")]
    Measure {
        /// How many.
        quantity: Decimal,
        /// Of which unit: UN/ECE Recommendation 20 code.
        unit: String,
    }
}

document! {
    /// Goods in the packages, traced to where they were made.
    #[ts(rename = "PaperGoods")]
    PackedGoods {
        /// The record of their production.
        #[ts(type = "string")]
        record: Hash,
        /// The number under which orders and declarations name them.
        item: String,
        /// How many.
        quantity: Decimal,
        /// Of which unit: UN/ECE Recommendation 20 code.
        unit: String,
        /// Country they were made in, ISO 3166-1 alpha-2.
        origin: String,
        /// Their value by the invoices or orders, in the orders' currency.
        value: Decimal,
    }
    lists {
        /// Their materials.
        materials: Material,
    }
}

document! {
    /// A certificate and its validity.
    #[ts(rename = "PaperCertificate")]
    Certificate {
        /// The record that issued it.
        #[ts(type = "string")]
        record: Hash,
        /// Its number, or its subject on the ledger.
        number: String,
        /// The standard: "EN 71-3:2019".
        standard: String,
        /// First day it is valid.
        from: Day,
        /// Last day.
        until: Day,
        /// Whether it was revoked.
        revoked: bool,
    }
    lists {
        /// The items it covers, as lines name them (of a lot: its product); all, if it names none.
        covers: String,
    }
}

document! {
    /// A declaration made before.
    EarlierDeclaration {
        /// Its record.
        #[ts(type = "string")]
        record: Hash,
        /// Its reference (LRN), used to skip earlier versions of the same declaration.
        number: String,
        /// When it was made.
        date: Day,
        /// Number of its transport document.
        transport_document: String,
        /// Number of its order.
        order: String,
        /// The consignee.
        consignee: NamedParty,
        /// Value of its goods in euros.
        euros: Decimal,
    }
}

impl Certificate {
    /// Whether it is valid on a day.
    #[must_use]
    pub fn is_valid_on(&self, day: Day) -> bool {
        // `None` sorts before any day, so an unknown first day sets no limit, like an unknown last one.
        self.revoked != Some(true) && self.from <= Some(day) && self.until.is_none_or(|until| day <= until)
    }
}

impl DeclarationDocument {
    /// Converts an amount to euros, if the declaration is in euros or gives the rate.
    #[must_use]
    pub fn in_euros(&self, amount: Decimal) -> Option<Decimal> {
        match self.currency.as_deref() {
            Some("EUR") => Some(amount),
            _ => self
                .euro
                .filter(|rate| *rate > Decimal::ZERO)
                .map(|rate| amount.times(rate)),
        }
    }

    /// Whether a consumer bought the goods; inferred from the regime if not stated.
    #[must_use]
    pub fn is_for_consumer(&self) -> bool {
        // The regimes of retail parcels: the EU's low-value imports, and China's direct and bonded e-commerce exports.
        let retail = matches!(self.regime, None | Some(Regime::EuH7 | Regime::Cn9610 | Regime::Cn1210));
        self.consumer.unwrap_or(retail)
    }
}

impl TradeDocuments {
    /// The record that the field at this path comes from.
    #[must_use]
    pub fn source_record(&self, field: &str) -> Option<Hash> {
        let mut path = field.split('.');
        let section = path.next()?;
        let at: usize = path.next().and_then(|index| index.parse().ok()).unwrap_or_default();
        match section {
            "orders" => self.orders.get(at)?.record,
            "payments" => self.payments.get(at)?.record,
            "packed" => self.packed.get(at)?.record,
            "certificates" => self.certificates.get(at)?.record,
            "earlier" => self.earlier.get(at)?.record,
            "waybill" => self.waybill.as_ref()?.record,
            _ => self.declaration.as_ref()?.record,
        }
    }
}
