//! Applies the reading rule to the full sample. Its firms share one ledger, whereas validators serve a member's desktop
//! only what the member may read.

use super::full::OPERATOR;
use base::error::{ErrorCode, Result, UserError};
use goods::labels::codes::{ParsedQuery, ResolvedCode};
use ledger::disclosure::Audience;
use ledger::{Party, Record, Subject};
use node::NodeError;
use parking_lot::Mutex;
use systems::access::Reading;
use systems::projection::{AttestedFacts, DisclosedGoods};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::disclosures;

/// The firm and the height for which rows were last hidden.
#[derive(Default)]
struct HiddenFor(Mutex<Option<(Party, u64)>>);

/// Whether the ledger holds more than the acting firm may read, and must not show it.
pub(crate) fn is_restricted(workspace: &Workspace) -> bool {
    workspace.is_sample() && workspace.public_key(OPERATOR).is_some()
}

fn reading(workspace: &Workspace, us: &Party, subject: &Subject) -> Result<Reading, NodeError> {
    if subject.owner() == Some(*us) {
        return Ok(Reading::Whole);
    }
    workspace.node.may_read(Some(us), subject)
}

/// Hides what the acting firm may not read from all tables, searches and the read model.
pub(crate) fn hide_unreadable_rows(workspace: &Workspace) -> Result<()> {
    if !is_restricted(workspace) {
        return Ok(());
    }
    let hidden_for = workspace.extension::<HiddenFor>();
    let mut hidden_for = hidden_for.0.lock();
    let us = workspace.party();
    let wanted = Some((us, workspace.height()));
    if *hidden_for != wanted {
        let is_hidden = |subject: &Subject| reading(workspace, &us, subject).map(|ours| ours < Reading::Disclosure);
        workspace.node.hide_rows(is_hidden)?;
        *hidden_for = wanted;
    }
    Ok(())
}

/// What a search text names. A container's or tracking number leads to no stranger's shipment, whereas a label tells
/// whoever holds it of its goods.
pub(crate) fn resolve_code(workspace: &Workspace, query: &ParsedQuery) -> Result<ResolvedCode> {
    let mut resolved = query.resolve(workspace)?;
    if query.label.is_none() && is_restricted(workspace) {
        for subject in std::mem::take(&mut resolved.known) {
            if reading(workspace, &workspace.party(), &subject)? >= Reading::Disclosure {
                resolved.known.push(subject);
            }
        }
    }
    Ok(resolved)
}

/// Whether the ledger holds a subject's records although the acting firm may not read them.
pub(crate) fn is_withheld(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    Ok(is_restricted(workspace) && reading(workspace, &workspace.party(), subject)? < Reading::Whole)
}

/// Whether the acting firm signed a record or reads one of its subjects whole.
pub(crate) fn may_read_record(workspace: &Workspace, record: &Record) -> Result<bool> {
    for subject in record.subjects() {
        if !is_withheld(workspace, subject)? {
            return Ok(true);
        }
    }
    Ok(*record.party() == workspace.party())
}

/// What the acting firm gets in place of a subject's records; `None` if it gets those. A subject that it may not read
/// is unknown.
pub(crate) fn disclosed_instead(workspace: &Workspace, subject: &Subject) -> Result<Option<DisclosedGoods>> {
    if !is_restricted(workspace) {
        return Ok(None);
    }
    let us = workspace.party();
    let unknown = || ErrorCode::UnknownSubject.at("subject").with("value", subject);
    match reading(workspace, &us, subject)? {
        Reading::None | Reading::Routing => Err(unknown()),
        Reading::Disclosure if matches!(subject.subject_type(), SubjectType::Lot | SubjectType::Item) => {
            let file = disclosures::fetch(workspace, subject, &Audience::Party(us))?;
            let facts = AttestedFacts::of(&file.statement).map_err(|_| UserError::from(NodeError::NotAttested))?;
            let mut goods = facts.disclosed_goods(file.head.time).into_iter();
            goods.find(|one| one.subject == *subject).map(Some).ok_or_else(unknown)
        }
        Reading::Disclosure | Reading::Whole => Ok(None),
    }
}
