//! The filings that we have closed. The read model holds what searches and comparisons need of them.
//!
//! "We" are the customs authority. Closed filings serve the officer's search, the look-up by MRN (the reference number
//! that customs give a declaration), and the usual prices against which undervaluation is detected.

use super::actions::is_open_case;
use super::filings::TYPES;
use super::numbers::recorded_mrn;
use crate::risk::prices::Prices;
use crate::risk::table::{Column, Declarations, Field};
use crate::trade_documents::{DeclarationDocument, DeclaredLine};
use base::convert::any_language;
use base::error::Result;
use formats::decimal::Decimal;
use ledger::Subject;
use node::model::ReadModel;
use serde_json::json;
use std::collections::BTreeSet;
use systems::customs::records::Decision;
use systems::customs::view::FilingView;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::{Derivation, Role, data_of};

/// All closed filings under the empty target, the last decided first, each with its searchable texts and tariff codes.
pub(crate) const CLOSED: Role = Role::new("closed-case", TYPES);
/// By MRN, each with its importer's name.
const BY_MRN: Role = Role::new("closed-mrn", TYPES);
/// Closed filings without an offence by kind of goods, each with its prices.
const BY_GOODS: Role = Role::new("accepted-price", TYPES);
/// The sample for a median: the last filings of the same goods, since prices change.
const COMPARED_FILINGS: u32 = 1_000;

/// A filing's lines. Values are in euros where it states the rate.
pub(crate) fn filing_lines(declared: &DeclarationDocument, declarant: &str) -> Declarations {
    let importer = declared.consignee.as_ref();
    let exporter = declared.exporter.as_ref();
    let is_european = declared.regime.is_some_and(|regime| !regime.is_chinese());
    let currency = declared
        .in_euros(1.into())
        .map(|_| "EUR".to_owned())
        .or(declared.currency.clone());
    let figure = |number: Option<Decimal>| number.map(|number| number.to_string());
    let cells = |line: &DeclaredLine| {
        [
            (Field::Date, declared.date.map(|day| day.to_string())),
            (Field::Declarant, Some(declarant.to_owned())),
            (Field::Importer, importer.and_then(|firm| firm.name.clone())),
            (
                // Only in an EU declaration is the importer's number an EORI, the EU's number of a trader.
                Field::Eori,
                importer.and_then(|firm| firm.number.clone()).filter(|_| is_european),
            ),
            (Field::Exporter, exporter.and_then(|firm| firm.name.clone())),
            (Field::Tariff, line.tariff.clone()),
            (Field::Goods, line.description.clone()),
            (Field::Origin, line.origin.clone()),
            (
                Field::Value,
                figure(line.total.map(|total| declared.in_euros(total).unwrap_or(total))),
            ),
            (Field::Currency, currency.clone()),
            (Field::Net, figure(line.net)),
            (Field::Gross, figure(line.gross)),
            (Field::Quantity, figure(line.quantity)),
            (Field::Unit, line.unit.clone()),
        ]
    };
    let texts = |line: &DeclaredLine| Vec::from(cells(line).map(|(_, text)| text.unwrap_or_default()));
    Declarations {
        columns: Vec::from(cells(&DeclaredLine::default()).map(|(field, _)| Column::from(field))),
        rows: (1_u32..).zip(declared.lines.iter().map(texts)).collect(),
    }
}

/// Whether customs refused the filing or found the declarant at fault; `None` while it is open or if it was withdrawn.
pub(crate) fn filing_offence(view: &FilingView) -> Option<bool> {
    let last = view
        .decisions
        .last()
        .filter(|last| last.decision.is_final() && !is_open_case(view))?;
    // A release is never the declarant's fault, but the hold before it may have been.
    Some(last.decision == Decision::Refuse || view.decisions.iter().any(|decision| decision.at_fault))
}

/// Enters a closed filing in the three indexes above.
pub(super) fn derive(derivation: &Derivation<'_>, view: &FilingView, declared: &DeclarationDocument) -> Result<()> {
    // The declarant's name may change, so queries add it.
    let lines = filing_lines(declared, "");
    let mrn = recorded_mrn(derivation.pending, view)?;
    // Lower ranks come first, so the time is negated.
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
    // The prices of a faulty or withdrawn filing must not count as usual.
    if filing_offence(view) == Some(false) {
        for (key, prices) in Prices::collect((0..lines.rows.len()).map(|row| (0, &lines, row))).by_goods() {
            derivation.relate_ranked(BY_GOODS, key, rank, Some(json!(prices).to_string()));
        }
    }
    Ok(())
}

pub(crate) fn declarant_name(workspace: &Workspace, filing: &Subject) -> Result<String> {
    let name = filing.owner().map(|party| names::party_name(workspace, &party));
    Ok(any_language(&name.transpose()?.unwrap_or_default()).to_owned())
}

/// The prices that we have accepted for one kind of goods, by filing.
pub(crate) fn accepted_prices(model: ReadModel<'_>, key: &str) -> Result<Vec<(Vec<Decimal>, Subject)>> {
    let rows = model.related(BY_GOODS.name, key, 0, COMPARED_FILINGS)?.rows;
    rows.into_iter()
        .map(|related| Ok((data_of(&related)?, related.subject)))
        .collect()
}

/// The importer of each closed filing that has this MRN, or its declarant if it names none.
pub(crate) fn firms_with_mrn(workspace: &Workspace, model: ReadModel<'_>, mrn: &str) -> Result<Vec<(String, Subject)>> {
    let mut found = Vec::new();
    for related in model.related(BY_MRN.name, mrn, 0, u32::MAX)?.rows {
        let firm = related
            .data
            .map_or_else(|| declarant_name(workspace, &related.subject), Ok)?;
        found.push((firm, related.subject));
    }
    Ok(found)
}
