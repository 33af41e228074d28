//! The filings that we have closed. The read model holds what searches and comparisons need of them.

use super::cases::{filing_lines, filing_offence};
use super::numbers::recorded_mrn;
use super::search::Search;
use crate::cases::derive::{TYPES, data_of};
use crate::risk::prices::Prices;
use crate::risk::table::Field;
use crate::trade_documents::DeclarationDocument;
use base::convert::{any_language, saturating_u32};
use base::error::Result;
use formats::decimal::Decimal;
use ledger::Subject;
use node::model::{ReadModel, RelatedPage};
use serde_json::json;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use systems::customs::view::FilingView;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::{Derivation, Role};

/// All of them under the empty target, the last decided first, each with its texts and tariff codes.
pub(super) const CLOSED: Role = Role::new("closed-case", TYPES);
/// By MRN, each with its importer's name.
const BY_MRN: Role = Role::new("closed-mrn", TYPES);
/// Those without an offence by kind of goods, each with its prices.
const BY_GOODS: Role = Role::new("accepted-price", TYPES);
/// The sample for a median: the last filings of the same goods, since prices change.
const COMPARED_FILINGS: u32 = 1_000;

pub(crate) fn derive(derivation: &Derivation<'_>, view: &FilingView, declared: &DeclarationDocument) -> Result<()> {
    // The declarant's name may change, so queries add it.
    let lines = filing_lines(declared, "");
    let mrn = recorded_mrn(derivation.pending, view)?;
    let rank = view
        .decisions
        .last()
        .map_or_else(|| derivation.newest_first(), |last| -last.at.time.millis());
    let cells = lines.rows.iter().flat_map(|(_, cells)| cells);
    let numbers = mrn.iter().chain([&view.number]).chain(&derivation.row.code);
    let mut texts: BTreeSet<&str> = cells.chain(numbers).map(String::as_str).collect();
    texts.extend(view.decisions.iter().flat_map(|decision| decision.reason.texts()));
    let codes: BTreeSet<String> = (0..lines.rows.len()).filter_map(|row| lines.tariff(row)).collect();
    derivation.relate_ranked(CLOSED, "", rank, Some(json!([texts, codes]).to_string()));
    if let Some(mrn) = &mrn {
        derivation.relate_ranked(BY_MRN, mrn, rank, lines.text(0, Field::Importer).map(str::to_owned));
    }
    if filing_offence(view) == Some(false) {
        for (key, prices) in Prices::collect((0..lines.rows.len()).map(|row| (0, &lines, row))).by_goods() {
            derivation.relate_ranked(BY_GOODS, key, rank, Some(json!(prices).to_string()));
        }
    }
    Ok(())
}

fn declarant_name(workspace: &Workspace, filing: &Subject) -> Result<String> {
    let name = filing.owner().map(|party| names::party_name(workspace, &party));
    Ok(any_language(&name.transpose()?.unwrap_or_default()).to_owned())
}

/// The first of those that match, and their total.
pub(super) fn matching(workspace: &Workspace, search: &mut Search, limit: u32) -> Result<RelatedPage> {
    if search.is_empty() {
        return CLOSED.page(workspace, "", 0, limit);
    }
    let mut declarants = BTreeMap::new();
    let mut rows = Vec::new();
    for related in CLOSED.page(workspace, "", 0, u32::MAX)?.rows {
        let declarant: &String = match declarants.entry(related.subject.owner()) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(declarant_name(workspace, &related.subject)?),
        };
        let (texts, codes): (Vec<String>, Vec<String>) = data_of(&related)?;
        if search.matches_texts(texts.iter().chain([declarant]), &codes) {
            rows.push(related);
        }
    }
    let total = saturating_u32(rows.len() as u64);
    rows.truncate(limit as usize);
    Ok(RelatedPage { rows, total })
}

/// The prices that we have accepted for one kind of goods, by filing.
pub(super) fn accepted_prices(model: ReadModel<'_>, key: &str) -> Result<Vec<(Vec<Decimal>, Subject)>> {
    let rows = model.related(BY_GOODS.name, key, 0, COMPARED_FILINGS)?.rows;
    rows.into_iter()
        .map(|related| Ok((data_of(&related)?, related.subject)))
        .collect()
}

/// The firm of each closed filing that has this MRN.
pub(super) fn firms_with_mrn(workspace: &Workspace, model: ReadModel<'_>, mrn: &str) -> Result<Vec<(String, Subject)>> {
    let mut found = Vec::new();
    for related in model.related(BY_MRN.name, mrn, 0, u32::MAX)?.rows {
        let firm = related
            .data
            .map_or_else(|| declarant_name(workspace, &related.subject), Ok)?;
        found.push((firm, related.subject));
    }
    Ok(found)
}
