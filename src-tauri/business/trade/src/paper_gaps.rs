//! What a document lacks before it can be handed over.

use ledger::Subject;
use serde::Serialize;
use ts_rs::TS;

/// Something that documents lack.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct PaperGap {
    /// What it is.
    pub code: PaperGapCode,
    /// The subject at which it is put right.
    pub subject: Subject,
}

/// What documents can lack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PaperGapCode {
    /// We have no bank account for the currency.
    Bank,
    /// Our firm has no address.
    OwnAddress,
    /// Our firm is in the EU, but has no VAT number.
    OwnVatNumber,
    /// The buyer has no address.
    BuyerAddress,
    /// Our firm has only a Chinese name.
    OwnName,
    /// The buyer has only a Chinese name.
    BuyerName,
    /// A product has only a Chinese name; the subject is the first such product.
    ProductName,
    /// Our letterhead has not reached this device.
    Letterhead,
    /// The shipment is not invoiced.
    Invoice,
    /// Its invoices bill other quantities than are packed.
    InvoiceDiffers,
    /// It has no bill of lading or waybill.
    TransportDocument,
    /// A net or gross mass is unknown.
    Weights,
    /// No shipping marks are entered, so documents state that there are none.
    Marks,
    /// A product has no HS code; the subject is the first such product.
    Tariff,
    /// A lot has no country of origin, so there are no documents on origin.
    Origin,
    /// An EU seller's invoice states no VAT treatment.
    VatTreatment,
    /// It is taxed, but charges no VAT on some or all of its orders.
    VatRate,
    /// It is exempt, but gives no reason.
    VatExemption,
    /// It charges VAT in a foreign currency, and its note does not state that in the seller's own.
    VatCurrency,
    /// Its exemption or reverse charge needs the buyer's VAT number.
    BuyerVatNumber,
    /// Its date of supply is only expected, since the shipment has no recorded departure.
    Departure,
}
