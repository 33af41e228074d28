//! Reply types of a subject's detail page.

use serde::{Deserialize, Serialize};
use systems::logistics::view::ShipmentView;
use systems::parties::view::PartyView;
use systems::shared::goods::PartyRef;
use systems::supply_chain::captured::EventView;
use systems::supply_chain::view::{LotView, ProductView, SerialView};
use systems::view::{
    CertificateView, ContractView, CreditFileView, DisputeView, FilingView, FinanceView, GrantsView, GuaranteeView,
    InquiryView, InvoiceView, ListingView, OrderView, ReviewView, TenderView,
};
use ts_rs::TS;

/// A file that was imported here.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SourceFile {
    /// Its name.
    pub name: String,
    /// SHA-256 of its bytes, hex.
    pub hash: String,
    /// When it was imported.
    pub when: String,
}

/// A subject by type.
#[derive(Clone, Debug, Serialize, TS)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum View {
    /// Product.
    Product(ProductView),
    /// Lot.
    Lot(LotView),
    /// Piece.
    Item(SerialView),
    /// Another firm's lot or piece, whose records are withheld.
    Disclosed(Box<systems::projection::DisclosedGoods>),
    /// Event of another system.
    Event(EventView),
    /// Shipment.
    Shipment(ShipmentView),
    /// Party.
    Party(PartyView),
    /// Partner.
    Partner(PartyView),
    /// Goods on offer.
    Listing(Box<ListingView>),
    /// Certificate.
    Certificate(CertificateView),
    /// Review of goods.
    Review(ReviewView),
    /// Request for quotation or group order.
    Tender(Box<TenderView>),
    /// Order.
    Order(OrderView),
    /// Invoice.
    Invoice(InvoiceView),
    /// Contract.
    Contract(ContractView),
    /// Referred claim or contested credit entry.
    Dispute(Box<DisputeView>),
    /// Customs filing.
    Filing(Box<FilingView>),
    /// Credit file of a party.
    Credit(CreditFileView),
    /// Credit inquiry.
    Inquiry(InquiryView),
    /// Guarantee.
    Guarantee(GuaranteeView),
    /// Invoice financing.
    Finance(FinanceView),
    /// Loan.
    Loan(systems::view::LoanView),
    /// The grants of one firm to another.
    Grant(GrantsView),
}

/// An answer that one party awaits from another.
#[derive(Clone, Debug, Serialize, TS)]
pub struct AwaitedAnswer {
    /// The record kind of the answer, without form: `marketplace.accepted`.
    pub kind: String,
    /// The party that must answer.
    pub by: PartyRef,
    /// The waiting party.
    pub to: PartyRef,
    /// The deadline.
    pub until: Option<String>,
}

/// An action offered on a subject.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Action {
    /// Kind without form: `logistics.departed`.
    pub kind: String,
    /// Why not, a rule code; null when allowed.
    pub refused: Option<String>,
}
