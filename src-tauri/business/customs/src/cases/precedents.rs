//! Finds our earlier filings from which a draft copies entries that no record states, such as a firm's phone number.
//!
//! Filings are indexed by topic, so that a draft reads only the last filing on each: the exporter, the consignee, our
//! own firm, the IOSS number (for VAT paid with the purchase), and indirect representation (declaring in our own name
//! for another firm).

use super::filings::{TYPES, load_filings};
use super::import_form::{self, ImportForm};
use super::trade_documents::{BorderSide, party_details};
use crate::trade_documents::Persons;
use base::error::Result;
use ledger::{Subject, Time};
use std::collections::BTreeSet;
use systems::State;
use systems::customs::view::FilingView;
use systems::shared::goods::PartyRef;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::read_model::{self, Derivation, Role};
use workspace::records::private::read_private_field;

/// Our filings by private field and topic, as in `import_persons ioss`, the newest version first.
const PRECEDENTS: Role = Role::new("filing-precedent", TYPES);
const OUR_FIRM: &str = "firm";
const IOSS: &str = "ioss";
const INDIRECT: &str = "indirect";

const fn persons_field(side: BorderSide) -> &'static str {
    match side {
        BorderSide::China => "export_persons",
        BorderSide::Europe => "import_persons",
    }
}

/// The shipment's exporter and consignee, in that order.
fn firms_of(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<(&'static str, PartyRef)>> {
    Ok(match pending.state(shipment)?.as_deref() {
        Some(State::Shipment(state)) => vec![
            ("exporter", state.consignor.clone()),
            ("consignee", state.consignee.clone()),
        ],
        _ => Vec::new(),
    })
}

/// Holds both id and name, because a draft copies a firm's entries only if both are the same.
fn firm_topic(role: &str, firm: &PartyRef, name: Option<String>) -> String {
    format!("{role} {} {}", names::id_of(firm), name.unwrap_or_default())
}

pub(super) fn derive(derivation: &Derivation<'_>, view: &FilingView) -> Result<()> {
    let Some((record, version)) = import_form::newest_record(view).zip(view.versions.last()) else {
        return Ok(());
    };
    // Low ranks come first, so the time is negated.
    let rank = -version.at.parse().map_or(0, Time::millis);
    let relate =
        |field: &str, topic: &str| derivation.relate_ranked(PRECEDENTS, &format!("{field} {topic}"), rank, None);
    let persons: Persons = read_private_field(derivation.workspace, &record, "persons")?.unwrap_or_default();
    let side = BorderSide::from_regime(view.declaration.regime);
    let mut topics = Vec::new();
    let firms = firms_of(derivation.pending, &view.shipment)?;
    for ((role, firm), person) in firms.iter().zip([persons.exporter, persons.consignee]) {
        topics.extend(person.map(|person| firm_topic(role, firm, person.name)));
    }
    for topic in topics.iter().map(String::as_str).chain(persons.ioss.map(|_| IOSS)) {
        relate(persons_field(side), topic);
    }
    let form: Option<ImportForm> = read_private_field(derivation.workspace, &record, import_form::FIELD)?;
    // Only a declaration to the EU uses the import form.
    if let Some(form) = form.filter(|_| side == BorderSide::Europe) {
        let indirect = import_form::is_indirect(&form).then_some(INDIRECT);
        for topic in topics.iter().map(String::as_str).chain([OUR_FIRM]).chain(indirect) {
            relate(import_form::FIELD, topic);
        }
    }
    Ok(())
}

/// Our last filing on each topic of a shipment's declaration, the newest first.
pub(super) fn of_shipment(pending: &PendingView<'_>, shipment: &Subject, side: BorderSide) -> Result<Vec<FilingView>> {
    let mut topics = [OUR_FIRM, IOSS, INDIRECT].map(str::to_owned).to_vec();
    for (role, firm) in firms_of(pending, shipment)? {
        topics.push(firm_topic(role, &firm, party_details(pending, &firm, side)?.name));
    }
    let model = read_model::current(pending.workspace, TYPES)?;
    let mut found = BTreeSet::new();
    for field in [persons_field(side), import_form::FIELD] {
        for topic in &topics {
            let last = model
                .related(PRECEDENTS.name, &format!("{field} {topic}"), 0, 1)?
                .rows
                .pop();
            found.extend(last.map(|related| (related.rank, related.subject)));
        }
    }
    load_filings(pending.workspace, found.into_iter().map(|(_, subject)| subject))
}
