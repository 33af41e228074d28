//! Keeps the saved views of the lists in the local store.

use crate::open_ledger::Workspace;
use crate::query::list_types::{ListQuery, Table};
use crate::reads::discard_if_damaged;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use serde::{Deserialize, Serialize};
use serde_json::json;
use ts_rs::TS;

/// The filters, order and columns of a list under a name.
#[derive(Clone, Debug, Deserialize, Serialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct SavedView {
    /// Its name, 1–60 characters. It replaces a view of that name in the same table.
    pub name: String,
    /// Which rows, in which order.
    pub query: ListQuery,
    /// The columns shown, unless they are the default ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub columns: Option<Vec<String>>,
    /// A period such as `this-month`, which the list works out anew instead of the days in `query`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub relative_period: Option<String>,
}

/// Local store namespace of the views, by table. Their names are not keys, so that an erasure can empty them.
pub const NAMESPACE: &str = "saved-views";
const MAX_VIEWS: usize = 50;
const MAX_NAME_CHARS: usize = 60;

fn key(table: Table) -> String {
    json!(table).as_str().unwrap_or_default().to_owned()
}

/// The views of a table, by name.
pub(crate) fn all(workspace: &Workspace, table: Table) -> Result<Vec<SavedView>> {
    Ok(workspace
        .local_store
        .get_as(NAMESPACE, &key(table))?
        .unwrap_or_default())
}

fn replace(workspace: &Workspace, table: Table, name: &str, view: Option<SavedView>) -> Result<Vec<SavedView>> {
    let mut views = all(workspace, table)?;
    views.retain(|other| other.name != name);
    views.extend(view);
    if views.len() > MAX_VIEWS {
        return Err(ErrorCode::ListTooManyViews.with("most", MAX_VIEWS));
    }
    views.order_by_key(|view| view.name.to_lowercase());
    workspace.local_store.put(NAMESPACE, &key(table), &json!(views))?;
    Ok(views)
}

/// Saves a view and returns all of its table.
pub(crate) fn save(workspace: &Workspace, mut view: SavedView) -> Result<Vec<SavedView>> {
    let name = view.name.trim().to_owned();
    if !(1..=MAX_NAME_CHARS).contains(&name.chars().count()) {
        return Err(ErrorCode::ListViewName.at("name").with("most", MAX_NAME_CHARS));
    }
    view.name.clone_from(&name);
    replace(workspace, view.query.table, &name, Some(view))
}

/// Deletes a view and returns the others of its table.
pub(crate) fn delete(workspace: &Workspace, table: Table, name: &str) -> Result<Vec<SavedView>> {
    replace(workspace, table, name, None)
}

/// Deletes the views of a table if they are damaged.
pub fn reset_damaged(workspace: &Workspace, table: Table) -> Result<()> {
    let local = &workspace.local_store;
    discard_if_damaged::<Vec<SavedView>>(local, NAMESPACE, &key(table))
}
