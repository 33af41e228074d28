//! Filings among many: those that wait for an authority, and those that a declaration is compared with.

use super::papers::{Side, declared};
use crate::call::View;
use crate::error::UserError;
use crate::firm::Firm;
use crate::rooms::paper::number;
use crate::{detail, names};
use ledger::{Party, Subject};
use node::RowQuery;
use systems::State;
use systems::customs::papers::{Declared, Earlier};
use systems::customs::view::{FilingStatus, FilingView};

/// Filings looked through at once, also for earlier ones of the same firm, and how many of these are compared.
const FILINGS: u32 = 200;
const EARLIER: usize = 50;
/// Where an authority has not had its last word …
const OPEN: [FilingStatus; 5] = [
    FilingStatus::Waiting,
    FilingStatus::Requested,
    FilingStatus::Inspected,
    FilingStatus::Held,
    FilingStatus::Detained,
];
/// … where only an appeal asks for another …
const ENDED: [FilingStatus; 3] = [FilingStatus::Released, FilingStatus::Refused, FilingStatus::Withdrawn];
/// … and how many cases of each it has on its desk at a time.
const CASES: usize = 100;

/// A page of filings, by when something last happened to them.
fn page(firm: &Firm, query: RowQuery) -> Result<Vec<Subject>, UserError> {
    let query = RowQuery {
        types: vec!["filing".to_owned()],
        sort: "at".to_owned(),
        limit: FILINGS,
        now: firm.clock.now().to_string(),
        ..query
    };
    let rows = firm.node.rows(&query)?.rows;
    rows.iter().map(|row| names::subject(&row.subject)).collect()
}

fn filing(firm: &Firm, subject: &Subject) -> Result<Option<FilingView>, UserError> {
    Ok(match detail::view(firm, subject)? {
        Some(View::Filing(view)) => Some(*view),
        _ => None,
    })
}

/// The newest filings of a party (did:key), or of all where it is empty.
pub(super) fn filings(firm: &Firm, by: &str) -> Result<Vec<FilingView>, UserError> {
    let newest = RowQuery {
        by: by.to_owned(),
        descending: true,
        ..RowQuery::default()
    };
    let mut found = Vec::new();
    for subject in page(firm, newest)? {
        found.extend(filing(firm, &subject)?);
    }
    Ok(found)
}

/// Filings on which an authority has something to say, the quietest first: whatever else moves, none of them is forgotten.
pub(super) fn undecided(firm: &Firm, authority: &Party) -> Result<Vec<FilingView>, UserError> {
    let mut found = Vec::new();
    for status in OPEN.into_iter().chain(ENDED) {
        let ended = ENDED.contains(&status);
        let (mut offset, most) = (0, found.len() + CASES);
        loop {
            let quietest = RowQuery {
                chip: status.word(),
                offset,
                // Of what has ended only that which has not come to rest.
                open: ended,
                reader: Some(*authority),
                ..RowQuery::default()
            };
            let subjects = page(firm, quietest)?;
            for subject in &subjects {
                // Whoever keeps whole blocks has the cases of every authority.
                let ours = firm.state(subject).is_some_and(|state| match &*state {
                    State::Filing(filing) => filing.authority == Some(*authority) && (!ended || filing.is_appealed()),
                    _ => false,
                });
                if ours && found.len() < most {
                    found.extend(filing(firm, subject)?);
                }
            }
            if found.len() == most || subjects.len() < FILINGS as usize {
                break;
            }
            offset += FILINGS;
        }
    }
    Ok(found)
}

/// What was declared at the same border until a moment (RFC 3339) or now, newest first: by anybody under the same transport document, then by the
/// same firm among `newest`.
pub(super) fn earlier(
    firm: &Firm,
    ours: &Declared,
    newest: &[FilingView],
    declarant: &str,
    until: Option<&str>,
) -> Result<Vec<Earlier>, UserError> {
    let stands = |filing: &&FilingView| {
        let ended = matches!(filing.status, FilingStatus::Withdrawn | FilingStatus::Refused);
        let before = filing
            .versions
            .first()
            .is_some_and(|first| until.is_none_or(|until| first.at.as_str() <= until));
        let side = ours.regime.map_or(Side::Europe, Side::of);
        before && !ended && Side::of(filing.declaration.regime) == side
    };
    let same = under(firm, ours.transport_document.as_deref().unwrap_or_default())?;
    let own = newest
        .iter()
        .filter(|filing| filing.owner == declarant && same.iter().all(|one| one.subject != filing.subject));
    let mut found = Vec::new();
    for filing in same.iter().chain(own).filter(stands).take(EARLIER) {
        let (said, shipment) = (declared(firm, filing)?, firm.state(&names::subject(&filing.shipment)?));
        let mut told = shipment.iter().flat_map(|state| state.tells()).map(Subject::as_str);
        found.push(Earlier {
            euros: said.goods.and_then(|goods| said.in_euros(goods)),
            order: told.find(|told| told.starts_with("order:")).map(number).transpose()?,
            record: said.record,
            number: said.number,
            date: said.date,
            transport_document: said.transport_document,
            consignee: said.consignee,
        });
    }
    Ok(found)
}

/// The newest filings under a transport document, however many others were made since.
fn under(firm: &Firm, document: &str) -> Result<Vec<FilingView>, UserError> {
    let query = RowQuery {
        text: document.to_owned(),
        descending: true,
        ..RowQuery::default()
    };
    let mut found = Vec::new();
    for subject in page(firm, query)? {
        if matches!(firm.state(&subject).as_deref(), Some(State::Filing(filing)) if filing.transport_document.eq_ignore_ascii_case(document))
        {
            found.extend(filing(firm, &subject)?);
        }
    }
    Ok(found)
}
