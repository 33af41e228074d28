//! Finds what was signed under a *reading* (the meaning given to a status text or column) that has been changed since,
//! and corrects it.
//!
//! Changes are not logged: the meanings that were used are compared with the present ones. It therefore does not
//! matter how or on which computer a reading was changed, or whether a colleague has used the old one meanwhile.

pub mod calls;
pub mod types;

use crate::files::readings::changed::{Changes, dismissal};
use crate::files::readings::usage;
use crate::history::undo_job;
use crate::undo;
use base::error::Result;
use base::i18n::translate;
use ledger::Subject;
use parcels::tracking::misread as parcel;
use serde_json::json;
use shipping::journey::origin::ChangedReadings;
use shipping::journey::times;
use shipping::tracking::misread as freight;
use std::collections::BTreeSet;
use systems::{HasSubjectType, SubjectType};
use trade::consumers;
use types::{Misread, MisreadStatus, Uncorrected};
use workspace::firm_data::namespaces::STATUS_DISMISSED;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;

fn is_shipment(subject: &Subject) -> bool {
    subject.is_a(SubjectType::Shipment)
}

fn freight_statuses(workspace: &Workspace, shipment: &Subject, changes: &Changes) -> Result<Vec<MisreadStatus>> {
    let name = |kind: formats::status_words::StatusKind| json!(kind).as_str().unwrap_or_default().to_owned();
    let mut found = freight::list(workspace, shipment, &changes.freight)?;
    // Statuses that wait unsigned were read with the old meaning too.
    for waiting in changes.waiting.iter().filter(|waiting| waiting.shipment == *shipment) {
        if let Some(event) = freight::reread(&waiting.event, &changes.freight) {
            found.push((waiting.reported.clone(), event));
        }
    }
    let statuses = found.into_iter().map(|(signed, event)| MisreadStatus {
        subject: shipment.clone(),
        number: event.number.unwrap_or_default(),
        container: event.container,
        at: signed.at,
        text: event.text.unwrap_or_default(),
        signed: name(signed.kind),
        meant: name(event.kind),
    });
    Ok(statuses.collect())
}

fn parcel_statuses(workspace: &Workspace, subject: &Subject, changed: &ChangedReadings) -> Result<Vec<MisreadStatus>> {
    let pending = workspace.pending();
    let order = consumers::require(&pending, subject)?;
    let destination = trade::shipments::steps::country_place(&order.sale.country);
    let found = parcel::list(&pending, &order, changed)?.into_iter();
    let statuses = found.map(|event| MisreadStatus {
        subject: subject.clone(),
        number: order.sale.number.clone(),
        container: None,
        at: times::at_place(event.at, &destination),
        text: event.text,
        signed: event.signed,
        meant: event.meant,
    });
    Ok(statuses.collect())
}

fn list(workspace: &Workspace, offset: u32, limit: u32) -> Result<Misread> {
    let changes = Changes::find(workspace)?;
    let subjects = changes.subjects(workspace)?;
    let mut statuses = Vec::new();
    for subject in subjects.iter().skip(offset as usize).take(limit as usize) {
        statuses.extend(if is_shipment(subject) {
            freight_statuses(workspace, subject, &changes)?
        } else {
            parcel_statuses(workspace, subject, &changes.parcels)?
        });
    }
    Ok(Misread {
        subjects: subjects.into_iter().collect(),
        statuses,
        imports: usage::affected(workspace, &changes.imports)?,
    })
}

/// Replaces the misread statuses of the chosen shipments and orders. Returns those that could not be corrected.
fn correct(workspace: &Workspace, chosen: &BTreeSet<Subject>) -> Result<Vec<Uncorrected>> {
    undo_job::require_idle(workspace)?;
    let changes = Changes::find(workspace)?;
    let misread = changes.subjects(workspace)?;
    let (shipments, orders): (Vec<Subject>, Vec<Subject>) =
        misread.intersection(chosen).cloned().partition(is_shipment);
    let language = settings::language(&workspace.local_store)?;
    let reason = translate(language, "import.misread.reason", &[]);
    let mut left = Vec::new();
    // Freight takes two steps: the statuses are taken back for each shipment, and then all are taken in again. A
    // shipment that refuses is reported, and does not stop the others.
    let mut taken_back = Vec::new();
    for shipment in shipments {
        match freight::take_back(workspace, &shipment, &changes.freight, &reason) {
            Ok(()) => taken_back.push(shipment),
            Err(error) if undo::is_fatal(&error) => return Err(error),
            Err(error) => left.push(Uncorrected {
                number: number_of(&shipment),
                subject: shipment,
                reason: error.message(language),
            }),
        }
    }
    if !taken_back.is_empty() {
        freight::take_in_again(workspace, &taken_back, &changes.freight)?;
    }
    for problem in parcel::correct(workspace, &orders, &changes.parcels)? {
        left.push(Uncorrected {
            subject: problem.order,
            number: problem.number,
            reason: problem.reason,
        });
    }
    Ok(left)
}

/// Dismisses all present changes, so that what was signed stays until a reading changes again.
fn keep(workspace: &Workspace) -> Result<()> {
    let changes = Changes::find(workspace)?;
    let all = changes.freight.iter().chain(&changes.parcels).chain(&changes.imports);
    let entries = all.map(|(key, meaning)| (dismissal(key, meaning), json!(true)));
    workspace.local_store.put_all(STATUS_DISMISSED, entries)?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// Says on Home that there is something to correct.
pub fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let changes = Changes::find(workspace)?;
    let has_statuses = !changes.freight.is_empty() || !changes.parcels.is_empty();
    if has_statuses || !usage::affected(workspace, &changes.imports)?.is_empty() {
        home.now.push(home_entry("import-misread", None, None, &[]));
    }
    Ok(())
}
