//! Members with which we traded by file before we met. Each firm keeps its own copy of that business, and the other's
//! copy, its *twin*, is left out of lists, sums and Home.

use crate::open_ledger::Workspace;
use crate::read_model::Role;
use base::error::Result;
use ledger::{Party, Subject};
use node::RowQuery;
use systems::view::Row;
use systems::{HasSubjectType, SubjectType};

/// Local store namespace of our partner for each such member.
pub const MET_NAMESPACE: &str = "members-met";
/// What lists leave out, under the empty target.
pub const HIDDEN: Role = Role::new(
    "hidden",
    &[
        SubjectType::Order,
        SubjectType::Shipment,
        SubjectType::Invoice,
        SubjectType::Lot,
        SubjectType::Partner,
    ],
);

/// The partner under which we took a member's files.
pub fn partner_of(workspace: &Workspace, member: &Party) -> Result<Option<Subject>> {
    Ok(workspace.local_store.get_as(MET_NAMESPACE, &member.to_string())?)
}

pub fn members_met(workspace: &Workspace) -> Result<u32> {
    Ok(workspace.local_store.count(MET_NAMESPACE)?)
}

pub fn is_hidden(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    let is_foreign = workspace.is_alliance() && subject.owner() != Some(workspace.party());
    if is_foreign && HIDDEN.types.contains(&subject.subject_type()) {
        return (workspace.systems.questions.repeats_ours)(workspace, subject);
    }
    Ok(false)
}

/// Whether a query can find a partner entry that is linked to a member, which stands for it.
fn lists_linked_partners(workspace: &Workspace, query: &RowQuery) -> Result<bool> {
    if !workspace.is_alliance() || !query.type_filter.contains(&SubjectType::Partner) {
        return Ok(false);
    }
    let linked = workspace.node.with_confirmed(|tables| tables.linked_partners(None))?;
    Ok(!linked.is_empty())
}

/// Leaves the hidden rows out of a query, unless it names its subjects. Other firms do not wait for the read model.
pub fn hide(workspace: &Workspace, query: &mut RowQuery) -> Result<()> {
    if query.filter.subjects.is_none() && (members_met(workspace)? > 0 || lists_linked_partners(workspace, query)?) {
        query.documents.unrelated = Some(HIDDEN.name);
    }
    Ok(())
}

/// Like [`hide`], for rows that have been read.
pub fn remove<T>(workspace: &Workspace, found: &mut Vec<T>, row: fn(&T) -> &Row) -> Result<()> {
    for one in std::mem::take(found) {
        if !is_hidden(workspace, &row(&one).subject)? {
            found.push(one);
        }
    }
    Ok(())
}
