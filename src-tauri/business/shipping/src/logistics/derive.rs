//! Adds a shipment to the read model: its facts, its tasks, and the relations of its outlook, polling and reports. The
//! less a shipment concerns us, the earlier the derivation stops. `Freight` is the progress of its containers, *facts*
//! are its columns in lists, and *chips* are the list filters that it falls under.

use super::{facts, home, shared_jobs};
use crate::freight::facts::Freight;
use crate::freight::{self, chips, numbers};
use crate::journey::origin;
use crate::outlook;
use crate::tracking::carried;
use crate::waybills::{customers, live_page};
use base::error::Result;
use systems::logistics::plan::plan_of;
use systems::view::Stage;
use systems::{HasSubjectType, SubjectType};
use workspace::query::plan_fields::PlanFields;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;

/// `or_mark_unreadable` marks the row when a part cannot be read, so that the other parts are still derived.
pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { pending, row, .. } = *derivation;
    if row.is_a(SubjectType::Partner) {
        customers::derive_partner(derivation);
        return Ok(());
    }
    chips::derive_recalled(derivation);
    // We are no longer a party to this shipment and will never learn of its end, so it gets no tasks.
    if derivation.workspace.node.is_outdated_copy(derivation.subject)? {
        return derivation.or_mark_unreadable(facts::derive(derivation, None)).map(drop);
    }
    // A parcel's tasks and delays are those of its order.
    if trade::consumers::is_shop_subject(pending, derivation.subject)? {
        chips::derive(derivation, None);
        return Ok(());
    }
    derivation.or_mark_unreadable(live_page::derive(derivation))?;
    if !row.has_status(Stage::Cancelled) {
        derivation.or_mark_unreadable(customers::derive_shipment(derivation))?;
    }
    let (Some(found), Some(View::Shipment(view))) = (derivation.found()?, derivation.view()?) else {
        return derivation.or_mark_unreadable(facts::derive(derivation, None)).map(drop);
    };
    let fields = derivation.read_once(|| PlanFields::read(derivation.workspace, &found.records));
    let fields = derivation.or_mark_unreadable(fields)?.unwrap_or_default();
    if let Some(plan) = found.records.iter().rev().find_map(|record| plan_of(&record.payload)) {
        numbers::derive(derivation, plan, &fields);
    }
    let loaded = derivation.or_mark_unreadable(Freight::with_journey(pending, derivation.subject, found, &fields))?;
    let (read, journey) = loaded.unzip();
    let lateness = read.as_ref().and_then(Freight::lateness);
    derivation.or_mark_unreadable(facts::derive(derivation, lateness))?;
    if let Some(read) = &read {
        freight::derive::derive(derivation, read);
    }
    chips::derive(derivation, read.as_ref().map(|read| (view, read)));
    if let Some(journey) = journey.flatten() {
        derivation.or_mark_unreadable(origin::derive(derivation, journey))?;
    }
    if row.has_status(Stage::Cancelled) {
        return Ok(());
    }
    derivation.or_mark_unreadable(shared_jobs::derive(derivation, view, &fields))?;
    carried::derive(derivation, view, &fields, read.as_ref().map(|read| &read.progress));
    // Cargo that was returned or lost will not arrive, so it needs neither tasks nor warnings of delay.
    if read.as_ref().is_some_and(Freight::is_called_off) {
        return Ok(());
    }
    if derivation.is_open() && !derivation.is_dormant() {
        derivation.or_mark_unreadable(home::add_tasks(derivation, view, found, lateness))?;
    }
    // The containers' statuses may show that the cargo has come, although no delivery is signed.
    let is_awaited = read.is_none_or(|read| !read.ends_delay_of(row));
    outlook::derive::derive(derivation, view, &found.records, is_awaited)
}
