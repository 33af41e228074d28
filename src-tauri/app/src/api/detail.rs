//! Reply types of a subject's detail page.

use super::{GrantLine, TimelineEntry};
use serde::{Deserialize, Serialize};
use systems::logistics::view::ShipmentView;
use systems::parties::view::PartyView;
use systems::shared::goods::PartyRef;
use systems::supply_chain::captured::EventView;
use systems::supply_chain::view::{LotView, ProductView, SerialView};
use systems::view::{
    CertificateView, ContractView, CreditFileView, DisputeView, FilingView, FinanceView, GrantsView, GuaranteeView,
    InquiryView, InvoiceView, ListingView, OrderView, ReviewView, Row, TenderView,
};
use ts_rs::TS;

/// The detail page of a subject.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Detail {
    /// Its table row.
    pub row: Row,
    /// Where a shipment was last reported, if that is not where it last moved.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reported_place: Option<systems::shared::goods::Place>,
    /// Its type-specific view.
    pub view: View,
    /// Its records, oldest first.
    pub timeline: Vec<TimelineEntry>,
    /// Names of subjects and parties that the view mentions: subject or did → row.
    pub names: std::collections::BTreeMap<String, Row>,
    /// The actions available to our party, each with the reason if it is not allowed.
    pub actions: Vec<Action>,
    /// The answers awaited on it, from any party.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub owed: Vec<AwaitedAnswer>,
    /// If we are a party to it, our grants of it that are in force; else the grants of it to us.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub grants: Option<Vec<GrantLine>>,
    /// Present if the validators no longer serve it to us, so that this is an earlier copy.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub withheld: Option<bool>,
    /// Active recalls of its origins, or of the lots and items of a product or listing: subject and recall.
    pub inherited_recalls: Vec<(String, systems::supply_chain::view::RecallView)>,
    /// The file that an external event was imported from, if that happened on this machine.
    pub source: Option<SourceFile>,
    /// Of an order or shipment in an alliance: the messages between us and its other parties.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub conversation: Option<super::Conversation>,
    /// Of a product, partner or shipment: its next amendment, with nothing changed yet.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub amendment: Option<systems::Payload>,
}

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
