//! Finds the *suspect* lots, which may hold the goods of a recall, and stores a person's answer that they do not. A lot
//! is suspect if, for example, its number is missing or may be a mistyped form of a recalled one. It is not picked
//! automatically until a person includes it in the recall or *excludes* it here.

use super::mail::{self, Notice};
use super::types::RecallHoldings;
use super::{blocked, page};
use crate::impact::types::GapCode;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::foreign_key;
use goods::supply_chain::lot_identity::LotIndex;
use goods::supply_chain::recalls::recall_cases::{self, Case};
use goods::supply_chain::recalls::recall_types::RecallStatus;
use goods::supply_chain::receiving::receipts;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::shared::annotation::Annotation;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// Details about a recall or notice. Each record answers only for its own lots, so two clerks lose no answer.
#[derive(Serialize, Deserialize)]
pub(super) struct Exclusion {
    lots: BTreeSet<Subject>,
    excluded: bool,
}

impl Details for Exclusion {
    const NAME: &'static str = "recall_exclusion";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// The id under which a case's exclusions are stored. A case that passes on a notice uses the notice's id, so that the
/// exclusions made before still count.
pub(super) fn answer_id(case: &Case) -> &str {
    case.details.notice.as_deref().unwrap_or(&case.details.id)
}

/// The lots that a person has ruled out. No lot is excluded while the answers have not reached this computer.
fn excluded(workspace: &Workspace, id: &str) -> Result<BTreeSet<Subject>> {
    let answers = receipts::versions::<Exclusion>(&workspace.pending(), &foreign_key(workspace, id)?);
    let mut lots = BTreeSet::new();
    for answer in if_on_this_device(answers)?.unwrap_or_default() {
        if answer.excluded {
            lots.extend(answer.lots);
        } else {
            lots.retain(|lot| !answer.lots.contains(lot));
        }
    }
    Ok(lots)
}

/// Moves the lots that a person has ruled out from `gaps` to `excluded`.
pub(super) fn apply_answers(workspace: &Workspace, id: &str, holdings: &mut RecallHoldings) -> Result<()> {
    let lots = excluded(workspace, id)?;
    for gap in std::mem::take(&mut holdings.gaps) {
        if gap.code == GapCode::PossiblySameLot && lots.contains(&parse_subject(&gap.subject)?) {
            holdings.excluded.push(gap);
        } else {
            holdings.gaps.push(gap);
        }
    }
    Ok(())
}

/// Signs that lots which a recall or notice asks about do not hold its goods, or takes that back.
pub(super) fn exclude(workspace: &Workspace, id: &str, lots: &[String], is_excluded: bool) -> Result<SignResult> {
    let holdings = page::read(workspace, id)?.holdings;
    let gaps = holdings.gaps.iter().chain(&holdings.excluded);
    let questions = gaps.filter(|gap| gap.code == GapCode::PossiblySameLot);
    let asked: BTreeSet<&str> = questions.map(|gap| gap.subject.as_str()).collect();
    let unasked = lots.iter().find(|lot| !asked.contains(lot.as_str()));
    if lots.is_empty() || unasked.is_some() {
        return Err(ErrorCode::UnknownChoice
            .at("lots")
            .with("value", unasked.map_or("", String::as_str))
            .with("expected", Vec::from_iter(asked).join(", ")));
    }
    let answer = Exclusion {
        lots: lots.iter().map(|lot| parse_subject(lot)).collect::<Result<_>>()?,
        excluded: is_excluded,
    };
    let case = recall_cases::find(workspace, id)?;
    let about = foreign_key(workspace, case.as_ref().map_or(id, answer_id))?;
    sign_changes(workspace, vec![details::change(workspace, &about, &answer)?])
}

/// Whether a lot is younger than the closing of a recall.
fn follows_closing(workspace: &Workspace, case: &Case, lot: &Subject) -> Result<bool> {
    let closing = case.details.closing.as_ref();
    let Some(closed) = closing.and_then(|closing| closing.at.parse::<Time>().ok()) else {
        return Ok(false);
    };
    let state = workspace.pending().entry(lot)?.map(|entry| entry.state);
    Ok(matches!(state.as_deref(), Some(State::Lot(state)) if state.at > closed))
}

/// The lots that one of our recalls asks about.
pub(super) fn of_case(workspace: &Workspace, case: &Case, notices: &[Notice]) -> Result<BTreeSet<Subject>> {
    let mut lots = BTreeSet::new();
    if case.status() == RecallStatus::Withdrawn {
        return Ok(lots);
    }
    let named = page::named_goods(case, notices);
    let mut index = LotIndex::open(workspace)?;
    let mut matches = index.matches(&named)?;
    if let Some(notice) = page::notice_of(case, notices) {
        matches.possible.extend(&notice.possible - &matches.same);
    }
    for lot in &matches.possible - &excluded(workspace, answer_id(case))? {
        // A supplier that prints no numbers would otherwise have every delivery blocked for ever.
        if !(index.is_unnumbered(&lot)? && follows_closing(workspace, case, &lot)?) {
            lots.insert(lot);
        }
    }
    Ok(lots)
}

/// The lots that are suspect under any recall, supplier's notice or buyer's recall, each with the time since when.
pub fn all(workspace: &Workspace) -> Result<Vec<(Subject, Time)>> {
    let cases = recall_cases::all(workspace)?;
    let notices = mail::notices(workspace)?;
    let mut found = super::buyer_recalls::undecided_lots(workspace)?;
    for case in &cases {
        let since = page::notice_of(case, &notices).map_or(case.since, |notice| notice.since);
        found.extend(of_case(workspace, case, &notices)?.into_iter().map(|lot| (lot, since)));
    }
    for notice in notices.iter().filter(|notice| notice.status != RecallStatus::Withdrawn) {
        // A notice that we have passed on is covered by its case, above.
        if cases.iter().all(|case| answer_id(case) != notice.id) {
            let lots = &blocked::unreleased(workspace, notice)?.possible - &excluded(workspace, &notice.id)?;
            found.extend(lots.into_iter().map(|lot| (lot, notice.since)));
        }
    }
    Ok(found)
}
