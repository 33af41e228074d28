//! Collects the firms and people that a document names: its parties, and those that it merely states.
//!
//! These are the names to screen against sanctions lists. A document also leads to those that it rests on, as a filing
//! does to its shipment and that to its orders, since all their firms take part in the deal.

use base::convert::parse_party;
use base::error::Result;
use ledger::{Hash, Subject};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::logistics::records::ShipmentPlanned;
use systems::logistics::view::ShipmentView;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, SubjectType};
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::PlanFields;
use workspace::query::view_types::View;
use workspace::query::{names, views};
use workspace::records::compose::PrivateValues;
use workspace::records::private::readable_fields;

/// The private fields of a shipment that hold a name, perhaps followed by an address.
const PLAN_FIELDS: [&str; 4] = ["customer", "notify_party", "from_address", "to_address"];

/// The names in a private field of any record.
pub(super) fn names_in(field: &str, value: &Value) -> Vec<String> {
    let pointers: &[&str] = match field {
        trade::orders::query::TERMS_FIELD => &["/ship_to/name", "/notify/name"],
        // The two fields of a customs filing.
        "persons" => &["/exporter/name", "/consignee/name"],
        "import_form" => &["/declarant_name", "/seller_name", "/buyer_name"],
        // The empty JSON pointer selects the whole value, which is a text.
        _ if PLAN_FIELDS.contains(&field) => &[""],
        _ => &[],
    };
    let texts = pointers.iter().filter_map(|pointer| value.pointer(pointer)?.as_str());
    texts.map(str::to_owned).collect()
}

/// The firms and people that have been collected from documents.
#[derive(Default)]
pub struct NamedFirms {
    /// Parties and partners.
    pub(super) parties: BTreeSet<Subject>,
    /// Names that a document states as free text, such as a carrier or a notify party.
    pub stated: BTreeSet<String>,
    /// The documents that have been read, since several documents may lead to the same one.
    visited: BTreeSet<Subject>,
}

impl NamedFirms {
    fn add_parties(&mut self, parties: impl IntoIterator<Item = PartyRef>) {
        self.parties
            .extend(parties.into_iter().map(|who| names::subject_of(&who)));
    }

    pub(super) fn remove(&mut self, known: &Self) {
        self.parties.retain(|party| !known.parties.contains(party));
        self.stated.retain(|text| !known.stated.contains(text));
    }

    /// Adds parties that a view gives by their key.
    fn add_party_keys<'a>(&mut self, keys: impl IntoIterator<Item = &'a String>) {
        self.add_parties(keys.into_iter().filter_map(|key| parse_party(key)));
    }

    pub(crate) fn add_private_fields(&mut self, fields: &PrivateValues) {
        self.stated
            .extend(fields.iter().flat_map(|(field, value)| names_in(field, value)));
    }

    pub(crate) fn add_plan(&mut self, pending: &PendingView<'_>, plan: &ShipmentPlanned) -> Result<()> {
        self.add_parties([plan.consignor.clone(), plan.consignee.clone()]);
        self.stated.extend(plan.carrier.clone());
        plan.orders
            .iter()
            .flatten()
            .try_for_each(|order| self.add(pending, order))
    }

    /// Adds the firms of an order and of its shipments, which its invoices print.
    pub(crate) fn add_invoiced(&mut self, pending: &PendingView<'_>, order: &Subject) -> Result<()> {
        if let Some(View::Order(view)) = pending.view(order)? {
            for shipment in &view.shipments {
                self.add(pending, &shipment.subject)?;
            }
        }
        self.add(pending, order)
    }

    fn add_shipment_firms(&mut self, shipment: ShipmentView) {
        self.stated.extend(shipment.plan.and_then(|plan| plan.carrier));
        self.add_parties([shipment.consignor, shipment.consignee]);
        // Whoever has held the goods, or has been offered them.
        self.add_parties(shipment.custody.into_iter().map(|link| link.to));
        self.add_parties(shipment.offer.map(|offer| offer.to));
    }

    /// Adds a party or partner, or the firms of a document and of those that it rests on, as far as we may read them.
    pub fn add(&mut self, pending: &PendingView<'_>, subject: &Subject) -> Result<()> {
        if matches!(subject.subject_type(), SubjectType::Party | SubjectType::Partner) {
            self.parties.insert(subject.clone());
            return Ok(());
        }
        if !self.visited.insert(subject.clone()) {
            return Ok(());
        }
        let workspace = pending.workspace;
        let Some(found) = pending.find(subject)? else {
            return Ok(());
        };
        match views::build_view(pending, subject, &found.entry, &found.records)? {
            Some(View::Order(order)) => {
                let sheet = trade::orders::query::sheet_of(workspace, order, &found.records)?;
                self.stated
                    .extend(names_in(trade::orders::query::TERMS_FIELD, &json!(sheet.terms)));
                self.add_parties([sheet.view.buyer, sheet.view.seller]);
            }
            Some(View::Shipment(shipment)) => {
                let fields = PlanFields::read(workspace, &found.records)?;
                self.stated
                    .extend(PLAN_FIELDS.iter().filter_map(|field| fields.text(field)));
                self.add_shipment_firms(shipment);
                // A shipment's state lists its orders among its subscribers.
                let subscribers = found.entry.state.subscribers().iter();
                for order in subscribers.filter(|subscriber| subscriber.is_a(SubjectType::Order)) {
                    self.add(pending, order)?;
                }
            }
            Some(View::Invoice(invoice)) => {
                self.add_party_keys(invoice.lender.iter().chain([&invoice.seller]));
                self.add_parties([invoice.buyer.clone()]);
                invoice
                    .orders()
                    .try_for_each(|order| self.add_invoiced(pending, order))?;
            }
            Some(View::Filing(filing)) => {
                // Only the latest version counts, since an amendment may have replaced a name.
                if let Some(Ok(record)) = filing.versions.last().map(|version| version.record.parse::<Hash>()) {
                    self.add_private_fields(&readable_fields(workspace, &record)?);
                }
                self.add_parties(parse_party(&filing.owner));
                self.add(pending, &filing.shipment)?;
            }
            Some(View::Contract(contract)) => {
                self.add_party_keys([&contract.buyer, &contract.seller]);
                self.add(pending, &contract.order)?;
            }
            Some(View::Guarantee(guarantee)) => {
                self.add_party_keys([&guarantee.guarantor, &guarantee.debtor, &guarantee.creditor]);
            }
            Some(View::Finance(finance)) => {
                self.add_party_keys(finance.lenders.iter().chain([&finance.seller]));
                self.add_parties(finance.payer);
            }
            Some(View::Loan(loan)) => self.add_parties([loan.lender, loan.borrower]),
            Some(View::Lot(lot)) => self.add_parties(lot.maker.into_iter().chain(parse_party(&lot.owner))),
            _ => {}
        }
        Ok(())
    }
}
