//! Keeps an old ledger from vouching for goods whose recalls are now made in an alliance (decision 0084).
//!
//! After a migration the old ledger can still be opened, but learns of no new recall. Its passports would call recalled
//! goods safe, so it refuses to write or serve them.

use super::did_web::SUCCESSORS;
use super::left_behind::notice_html;
use super::website::firm_name;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde_json::json;
use systems::view::Row;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::origins::nearest_origins;
use workspace::query::{names, recalls};

/// The old ledger's namespace for the name of the alliance, by migrated product or lot.
const GOODS: &str = "moved-goods";

/// Notes in the old ledger's folder that these goods are in the alliance.
pub fn mark(old_ledger: &Workspace, alliance: &Workspace, goods: &[Subject]) -> Result<()> {
    if goods.is_empty() {
        return Ok(());
    }
    let store = &old_ledger.local_store;
    let name = json!(alliance.node.genesis().name());
    store.put(SUCCESSORS, &firm_name(alliance), &name)?;
    Ok(store.put_all(GOODS, goods.iter().map(|goods| (goods.to_string(), name.clone())))?)
}

/// Whether anything was migrated from this ledger.
pub(super) fn is_old_ledger(workspace: &Workspace) -> Result<bool> {
    Ok(!workspace.local_store.list(SUCCESSORS)?.is_empty())
}

/// The name of the alliance to which the goods, their product or a material have migrated. `None` also if the goods are
/// recalled on this ledger, because that warning must still be published.
pub(super) fn answering_alliance(workspace: &Workspace, goods: &Subject) -> Result<Option<String>> {
    if !is_old_ledger(workspace)? || !recalls::collect_recalls(workspace, std::slice::from_ref(goods))?.is_empty() {
        return Ok(None);
    }
    let origins = nearest_origins(workspace, goods, usize::MAX)?;
    for subject in std::iter::once(goods).chain(&origins) {
        if let Some(name) = workspace.local_store.get_as::<String>(GOODS, subject.as_str())? {
            return Ok(Some(name));
        }
    }
    Ok(None)
}

/// Refuses a passport that might lack a recall of the alliance.
pub(super) fn require_here(workspace: &Workspace, goods: &Subject) -> Result<()> {
    let Some(network) = answering_alliance(workspace, goods)? else {
        return Ok(());
    };
    let error = ErrorCode::PassportMoved.with("network", network);
    Err(error.with("value", Row::from_subject(goods).number))
}

/// The notice that `passport serve` shows in place of such a passport.
pub(crate) fn served(workspace: &Workspace, goods: &Subject) -> Result<Option<String>> {
    if answering_alliance(workspace, goods)?.is_none() {
        return Ok(None);
    }
    let row = names::row(workspace, goods)?;
    Ok(Some(notice_html("passport.notice-moved", &row.number, &[&row.name])))
}

/// Warns at the top of Home that this ledger's goods have migrated.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for (_, network, _) in workspace.local_store.list_as::<String>(SUCCESSORS)? {
        home.now
            .insert(0, home_entry("goods-moved", None, None, &[("network", network)]));
    }
    Ok(())
}
