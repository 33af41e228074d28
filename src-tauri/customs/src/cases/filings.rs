//! Queries filings: those that await an authority, and those that a declaration is compared with.

use super::trade_documents::{BorderSide, declaration_document};
use crate::trade_documents::{DeclarationDocument, EarlierDeclaration};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::{Party, Subject};
use node::RowQuery;
use systems::State;
use systems::customs::view::{FilingStatus, FilingView};
use trade::papers::report_data::subject_number;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::views;

/// Filings read per page, and the maximum number of earlier ones compared.
const PAGE_SIZE: u32 = 200;
const MAX_COMPARED: usize = 50;
/// Statuses in which the authority's decision is not final.
const OPEN_STATUSES: [FilingStatus; 5] = [
    FilingStatus::Waiting,
    FilingStatus::Requested,
    FilingStatus::Inspected,
    FilingStatus::Held,
    FilingStatus::Detained,
];
/// Final statuses, which only an appeal reopens.
pub(super) const FINAL_STATUSES: [FilingStatus; 3] =
    [FilingStatus::Released, FilingStatus::Refused, FilingStatus::Withdrawn];
/// Maximum cases listed per status.
const MAX_CASES_PER_STATUS: usize = 2_000;

/// A page of filings, sorted by last change.
fn query_filings(workspace: &Workspace, query: RowQuery) -> Result<Vec<Subject>> {
    let query = RowQuery {
        type_filter: vec!["filing".to_owned()],
        sort: "at".to_owned(),
        limit: PAGE_SIZE,
        now: workspace.clock.now().to_string(),
        ..query
    };
    let rows = workspace.node.rows(&query)?.rows;
    rows.iter().map(|row| parse_subject(&row.subject)).collect()
}

fn load_filing(workspace: &Workspace, subject: &Subject) -> Result<Option<FilingView>> {
    Ok(match views::load_view(workspace, subject)? {
        Some(View::Filing(view)) => Some(*view),
        _ => None,
    })
}

/// The newest filings of a party (did:key), or of all where it is empty.
pub fn newest_filings(workspace: &Workspace, by: &str) -> Result<Vec<FilingView>> {
    let newest = RowQuery {
        by: by.to_owned(),
        descending: true,
        ..RowQuery::default()
    };
    let mut found = Vec::new();
    for subject in query_filings(workspace, newest)? {
        found.extend(load_filing(workspace, &subject)?);
    }
    Ok(found)
}

/// Filings that await an authority, least recently changed first, so that none is starved by newer activity.
pub(super) fn undecided_filings(workspace: &Workspace, authority: &Party) -> Result<Vec<FilingView>> {
    let mut found = Vec::new();
    for status in OPEN_STATUSES.into_iter().chain(FINAL_STATUSES) {
        let ended = FINAL_STATUSES.contains(&status);
        let (mut offset, limit) = (0, found.len() + MAX_CASES_PER_STATUS);
        loop {
            let oldest_first = RowQuery {
                chip: status.wire_name(),
                offset,
                // Of ended filings, only those that are still open.
                open: ended,
                reader: Some(*authority),
                ..RowQuery::default()
            };
            let subjects = query_filings(workspace, oldest_first)?;
            for subject in &subjects {
                // A full node holds the cases of every authority.
                let is_assigned = workspace.try_state(subject)?.is_some_and(|state| match &*state {
                    State::Filing(filing) => filing.authority == Some(*authority) && (!ended || filing.is_appealed()),
                    _ => false,
                });
                if is_assigned && found.len() < limit {
                    found.extend(load_filing(workspace, subject)?);
                }
            }
            if found.len() == limit || subjects.len() < PAGE_SIZE as usize {
                break;
            }
            offset += PAGE_SIZE;
        }
    }
    Ok(found)
}

/// At most `limit` filings that an authority has done with, the most recently changed first.
pub(super) fn closed_filings(workspace: &Workspace, authority: &Party, limit: usize) -> Result<Vec<FilingView>> {
    let (mut found, mut offset) = (Vec::new(), 0);
    loop {
        let newest = RowQuery {
            offset,
            descending: true,
            ..RowQuery::default()
        };
        let subjects = query_filings(workspace, newest)?;
        for subject in &subjects {
            let is_closed = workspace.try_state(subject)?.is_some_and(|state| match &*state {
                State::Filing(filing) => {
                    filing.authority == Some(*authority) && filing.ended_at().is_some() && !filing.is_appealed()
                }
                _ => false,
            });
            if is_closed && found.len() < limit {
                found.extend(load_filing(workspace, subject)?);
            }
        }
        if found.len() == limit || subjects.len() < PAGE_SIZE as usize {
            return Ok(found);
        }
        offset += PAGE_SIZE;
    }
}

/// Earlier declarations at the same border up to a time (RFC 3339) or now, newest first: those with the same transport
/// document, then the same firm's among `newest`.
pub(crate) fn earlier_declarations(
    workspace: &Workspace,
    current: &DeclarationDocument,
    newest: &[FilingView],
    declarant: &str,
    until: Option<&str>,
) -> Result<Vec<EarlierDeclaration>> {
    let is_relevant = |filing: &&FilingView| {
        let ended = matches!(filing.status, FilingStatus::Withdrawn | FilingStatus::Refused);
        let before = filing
            .versions
            .first()
            .is_some_and(|first| until.is_none_or(|until| first.at.as_str() <= until));
        let side = current.regime.map_or(BorderSide::Europe, BorderSide::from_regime);
        before && !ended && BorderSide::from_regime(filing.declaration.regime) == side
    };
    let same = by_transport_document(workspace, current.transport_document.as_deref().unwrap_or_default())?;
    let own = newest
        .iter()
        .filter(|filing| filing.owner == declarant && same.iter().all(|one| one.subject != filing.subject));
    let mut found = Vec::new();
    for filing in same.iter().chain(own).filter(is_relevant).take(MAX_COMPARED) {
        let (declaration, shipment) = (
            declaration_document(workspace, filing)?,
            workspace.try_state(&parse_subject(&filing.shipment)?)?,
        );
        let mut subscribers = shipment
            .iter()
            .flat_map(|state| state.subscribers())
            .map(Subject::as_str);
        found.push(EarlierDeclaration {
            euros: declaration.goods.and_then(|goods| declaration.in_euros(goods)),
            order: subscribers
                .find(|subscribers| subscribers.starts_with("order:"))
                .map(subject_number)
                .transpose()?,
            record: declaration.record,
            number: declaration.number,
            date: declaration.date,
            transport_document: declaration.transport_document,
            consignee: declaration.consignee,
        });
    }
    Ok(found)
}

/// The newest filings under a transport document, however many others were made since.
pub(super) fn by_transport_document(workspace: &Workspace, document: &str) -> Result<Vec<FilingView>> {
    let query = RowQuery {
        text: document.to_owned(),
        descending: true,
        ..RowQuery::default()
    };
    let mut found = Vec::new();
    for subject in query_filings(workspace, query)? {
        if matches!(workspace.try_state(&subject)?.as_deref(), Some(State::Filing(filing)) if filing.transport_document.eq_ignore_ascii_case(document))
        {
            found.extend(load_filing(workspace, &subject)?);
        }
    }
    Ok(found)
}

/// A filing by its subject.
pub(crate) fn find_filing(workspace: &Workspace, filing: &str) -> Result<FilingView> {
    let subject = parse_subject(filing)?;
    match PendingView::new(workspace).view_with_outbox(&subject)? {
        Some(View::Filing(view)) => Ok(*view),
        _ => Err(ErrorCode::UnknownSubject.at("filing").with("value", &subject)),
    }
}
