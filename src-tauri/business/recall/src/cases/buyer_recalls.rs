//! Tells a supplier that its buyer has recalled its goods, and makes that *report* a task at the supplier. The supplier
//! recalls the lots itself or declines. A report recalls nothing by itself, since a buyer could otherwise stop a
//! maker's whole lot; `responsible_buyers` has the one exception.

use super::responsible_buyers;
use crate::impact::impact;
use crate::impact::types::RecallImpact;
use base::error::{ErrorCode, Result};
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::lots::lot_records::LotRecords;
use goods::supply_chain::recalls::blocking;
use goods::supply_chain::recalls::recall_cases::{self, Case};
use goods::supply_chain::recalls::recall_types::{RecallScope, RecallStatus, RecallTerms};
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::{Details, DetailsReader, Merge};
use workspace::records::private::read_private_field;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// The topic of the mail to a member.
pub(super) const TOPIC: &str = "supply-chain.recall-report";
/// Lots in one report, so that it fits into a mail.
const MAX_LOTS: usize = 100;

/// What a buyer tells a supplier of its recall. It says nothing of the buyer's customers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BuyerRecall {
    /// The buyer's random id.
    pub recall: String,
    pub number: String,
    pub status: RecallStatus,
    pub terms: RecallTerms,
    /// The supplier's lots, as far as the buyer knows their subjects.
    pub lots: BTreeSet<Subject>,
    /// The numbers on the cartons.
    pub cartons: BTreeSet<String>,
}

/// A buyer's recall as it has reached us. One that came in a file is stored as details about our recalls.
#[derive(Serialize, Deserialize)]
pub struct Report {
    pub buyer: PartyRef,
    pub as_of: Time,
    pub recall: BuyerRecall,
}

impl Details for Report {
    const NAME: &'static str = "recall_report";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

impl Report {
    /// The id changes with the terms and the carton numbers, so that a wider recall needs a new decision.
    pub(super) fn id(&self) -> String {
        let recall = &self.recall;
        Hash::of(
            json!([self.buyer, recall.recall, recall.terms, recall.cartons])
                .to_string()
                .as_bytes(),
        )
        .to_string()
    }
}

/// The id of a report on which we have decided not to recall, or of an entry on Home that a person has noted.
#[derive(Serialize, Deserialize)]
pub(super) struct Declined(pub(super) String);

impl Details for Declined {
    const NAME: &'static str = "recall_report_declined";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// The suppliers to tell of a new recall, each with its lots. A recall that passes on a supplier's `notice` tells none,
/// because it answers that notice instead.
pub(super) fn suppliers_of(
    workspace: &Workspace,
    impact: &RecallImpact,
    notice: Option<&str>,
) -> Result<Vec<(PartyRef, BTreeSet<Subject>)>> {
    if notice.is_some() {
        return Ok(Vec::new());
    }
    let pending = workspace.pending();
    let us = PartyRef::Party(workspace.party());
    let mut found = BTreeMap::<PartyRef, BTreeSet<Subject>>::new();
    // Tier 0 are the faulty lots themselves, without those that were made from them.
    let named = impact.lots.iter().filter(|lot| lot.tier == 0);
    for lot in named.filter_map(|lot| lot.goods.lot.clone()) {
        // A member's lot came from its owner. A lot that we entered ourselves names its maker.
        let supplier = match lot.owner().map(PartyRef::Party).filter(|owner| *owner != us) {
            None => LotRecords::read(&pending, &lot)?.and_then(|records| records.maker),
            owner => owner,
        };
        if let Some(supplier) = supplier.filter(|supplier| *supplier != us) {
            let lots = found.entry(supplier).or_default();
            if lots.len() < MAX_LOTS {
                lots.insert(lot);
            }
        }
    }
    Ok(Vec::from_iter(found))
}

/// What a supplier is told of our recall, with our subjects for its lots; none if it is not concerned.
pub fn stated_to(workspace: &Workspace, case: &Case, supplier: &PartyRef) -> Result<Option<BuyerRecall>> {
    let pending = workspace.pending();
    let supplier = names::resolve(workspace, supplier)?;
    let mut lots = BTreeSet::new();
    for (firm, supplied) in &case.details.suppliers {
        if names::resolve(workspace, firm)? == supplier {
            lots.extend(supplied.iter().cloned());
        }
    }
    if lots.is_empty() {
        return Ok(None);
    }
    let cartons = lots.iter().map(|lot| carton_number(&pending, lot));
    let recall = BuyerRecall {
        recall: case.details.id.clone(),
        number: case.details.number.clone(),
        status: case.status(),
        terms: case.details.terms.clone(),
        cartons: cartons.collect::<Result<_>>()?,
        lots,
    };
    Ok(Some(recall))
}

/// Every version of these details in our register of recalls that this computer can read.
pub(super) fn stored<T: Details>(workspace: &Workspace) -> Result<Vec<T>> {
    let records = DetailsReader::new(workspace)?.versions::<T>(&recall_cases::register(workspace)?)?;
    let values = records
        .iter()
        .map(|record| read_private_field(workspace, record, T::NAME));
    values.filter_map(Result::transpose).collect()
}

/// The newest report of each buyer's recall.
pub fn reports(workspace: &Workspace) -> Result<Vec<Report>> {
    let mut all = stored::<Report>(workspace)?;
    for mail in node::read_mail(&workspace.local_store, TOPIC)? {
        if mail.from != workspace.party()
            && let Ok(recall) = BuyerRecall::deserialize(&mail.body)
        {
            all.push(Report {
                buyer: PartyRef::Party(mail.from),
                as_of: mail.sent,
                recall,
            });
        }
    }
    all.sort_by_key(|report| report.as_of);
    let keyed = all
        .into_iter()
        .map(|report| ((report.buyer.clone(), report.recall.recall.clone()), report));
    Ok(BTreeMap::from_iter(keyed).into_values().collect())
}

/// Our lots that a report names, by subject or by the number on their cartons.
pub(super) fn lots_named(workspace: &Workspace, report: &Report) -> Result<BTreeSet<Subject>> {
    let us = workspace.party();
    let recall = &report.recall;
    let by_number = recall.cartons.iter().take(MAX_LOTS);
    let by_number = by_number.filter_map(|number| SubjectType::Lot.subject(&us, number).ok());
    let mut named = BTreeSet::new();
    for lot in recall.lots.iter().take(MAX_LOTS).cloned().chain(by_number) {
        if lot.is_a(SubjectType::Lot) && lot.owner() == Some(us) && workspace.pending().state(&lot)?.is_some() {
            named.insert(lot);
        }
    }
    Ok(named)
}

/// The named lots that we really delivered to the buyer. A report alone proves nothing, since anybody can name a lot.
pub(super) fn lots_sold(workspace: &Workspace, report: &Report) -> Result<BTreeSet<Subject>> {
    let named = lots_named(workspace, report)?;
    let mut sold = BTreeSet::new();
    if named.is_empty() {
        return Ok(sold);
    }
    let scope = RecallScope {
        subjects: named.iter().map(Subject::to_string).collect(),
        ..RecallScope::default()
    };
    let buyer = names::resolve(workspace, &report.buyer)?;
    let holdings = super::holdings::of_impact(workspace, impact(workspace, &scope)?)?;
    for customer in &holdings.customers {
        let member = super::mail::party_of(workspace, &customer.id)?.map(PartyRef::Party);
        if member.as_ref() == Some(&buyer) || customer.id == names::id_of(&buyer) {
            let lots = customer.lines.iter().filter_map(|line| line.goods.lot.clone());
            sold.extend(lots.filter(|lot| named.contains(lot)));
        }
    }
    Ok(sold)
}

/// Those of the reports that their buyer has not withdrawn and that we have not declined.
fn standing(workspace: &Workspace, mut reports: Vec<Report>) -> Result<Vec<Report>> {
    reports.retain(|report| report.recall.status != RecallStatus::Withdrawn);
    if !reports.is_empty() {
        let declined = stored::<Declined>(workspace)?;
        reports.retain(|report| declined.iter().all(|Declined(id)| *id != report.id()));
    }
    Ok(reports)
}

/// Our lots that a buyer has recalled and on which we have not decided, each with the time of the report.
pub(super) fn undecided_lots(workspace: &Workspace) -> Result<Vec<(Subject, Time)>> {
    let mut found = Vec::new();
    for report in standing(workspace, reports(workspace)?)? {
        let named = lots_named(workspace, &report)?;
        let recalled = blocking::recalled_at(workspace, named.iter(), workspace.clock.now())?;
        // Tracing the sales is costly, and every list of stock asks.
        if named != recalled {
            let lots = &lots_sold(workspace, &report)? - &recalled;
            found.extend(lots.into_iter().map(|lot| (lot, report.as_of)));
        }
    }
    Ok(found)
}

/// Adds an urgent task for each buyer's recall that we have neither followed nor declined.
pub(super) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let all = reports(workspace)?;
    if all.is_empty() {
        return Ok(());
    }
    home.now.extend(responsible_buyers::home_entries(workspace, &all)?);
    for report in standing(workspace, all)? {
        let sold = lots_sold(workspace, &report)?;
        let lots = &sold - &blocking::recalled_at(workspace, sold.iter(), workspace.clock.now())?;
        // A partner that we have confirmed is heard even if its numbers are none of ours.
        let is_unmatched_partner = sold.is_empty() && matches!(report.buyer, PartyRef::Partner(_));
        if lots.is_empty() && !is_unmatched_partner {
            continue;
        }
        let cartons = Vec::from_iter(report.recall.cartons.iter().take(MAX_LOTS).map(String::as_str));
        let terms = &report.recall.terms;
        let form =
            json!({ "about": lots, "hazard": terms.hazard, "reason": terms.reason, "instruction": terms.instruction });
        let values = [
            ("id", report.id()),
            ("lots", cartons.join(", ")),
            ("form", form.to_string()),
        ];
        let row = lots.first().map(|lot| names::row(workspace, lot)).transpose()?;
        let mut entry = home_entry("recall-by-buyer", row, Some(report.as_of.to_string()), &values);
        entry
            .names
            .insert("party".to_owned(), names::display_name(workspace, &report.buyer)?);
        entry.names.insert("reason".to_owned(), terms.reason.clone());
        home.now.push(entry);
    }
    Ok(())
}

/// Notes that a buyer's recall is no reason for one of ours, or that a person has seen what followed from it.
pub(super) fn decline(workspace: &Workspace, id: &str) -> Result<SignResult> {
    let reports = reports(workspace)?;
    let entries = responsible_buyers::home_entries(workspace, &reports)?;
    let is_entry = entries
        .iter()
        .any(|entry| entry.values.get("id").is_some_and(|known| known == id));
    if !is_entry && reports.iter().all(|report| report.id() != id) {
        return Err(ErrorCode::RecallUnknown.at("id").with("value", id));
    }
    sign_changes(
        workspace,
        vec![recall_cases::change(workspace, &Declined(id.to_owned()))?],
    )
}
