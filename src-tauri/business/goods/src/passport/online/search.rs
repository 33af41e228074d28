//! Lists the goods whose pages the uploader must look for, since the storage may hold more than this ledger remembers.
//!
//! A search is due after each new recall, and when the website turns out to be newer than the ledger.

use super::uploads::PageKind;
use crate::passport::website::{self, Website};
use crate::passport::{lost_recalls, moved, published};
use crate::supply_chain::lot_identity::is_void;
use base::error::Result;
use ledger::{DAY_MILLIS, Hash, Subject, Time};
use serde_json::{Value, json};
use systems::SubjectType;
use workspace::open_ledger::Workspace;
use workspace::read_model::{Derivation, Role};

/// The namespace that holds, by goods, the [`reason`] of their last search.
pub(super) const SEARCHED: &str = "website-searched";
/// The key, in the website's namespace, of when it was last found to be newer than the ledger.
const NEWER_AT: &str = "newer-at";
/// Goods created within this time after [`NEWER_AT`] may have been lost in a restore and entered again, and so may
/// already have a page.
const ENTERED_AGAIN_MILLIS: i64 = 30 * DAY_MILLIS;

const ROLE: Role = Role::new("website-search", &[SubjectType::Product, SubjectType::Lot]);

/// Recalled goods are looked for before any page is updated, and the others afterwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Search {
    Recalled,
    Others,
}

impl Search {
    const fn target(self) -> &'static str {
        match self {
            Self::Recalled => "recalled",
            Self::Others => "others",
        }
    }

    /// The first goods that wait, and how many do.
    pub fn waiting(self, workspace: &Workspace, limit: u32) -> Result<(Vec<Subject>, u32)> {
        let page = ROLE.page(workspace, self.target(), 0, limit)?;
        Ok((page.rows.into_iter().map(|row| row.subject).collect(), page.total))
    }
}

/// Notes that the website is newer than the ledger, which makes a search due for all goods.
pub fn begin(workspace: &Workspace) -> Result<()> {
    let now = workspace.clock.now();
    Ok(workspace.local_store.put(website::NAMESPACE, NEWER_AT, &json!(now))?)
}

/// When the website was found to be newer than the ledger, if these goods may have had a page by then.
pub fn newer_at(workspace: &Workspace, goods: &Subject) -> Result<Option<Time>> {
    let Some(found) = workspace.local_store.get_as::<Time>(website::NAMESPACE, NEWER_AT)? else {
        return Ok(None);
    };
    let first = workspace.node.creation(goods)?;
    let may_have_page = first.is_some_and(|first| first.time < found.plus_millis(ENTERED_AGAIN_MILLIS));
    Ok(may_have_page.then_some(found))
}

/// Why goods are looked for, as a value that changes with each new cause; `None` if there is none. Save it with
/// [`finish`].
pub fn reason(workspace: &Workspace, website: &Website, goods: &Subject) -> Result<Option<(Search, Value)>> {
    let recalls = published::open_recalls(workspace, goods, &published::items(workspace, goods)?)?;
    let newer_at = newer_at(workspace, goods)?;
    let search = if !recalls.is_empty() {
        Search::Recalled
    } else if newer_at.is_some() {
        Search::Others
    } else {
        return Ok(None);
    };
    let causes = json!([website.id(workspace), newer_at, recalls]).to_string();
    Ok(Some((search, json!(Hash::of(causes.as_bytes())))))
}

pub fn finish(workspace: &Workspace, searched: Vec<(Subject, Value)>) -> Result<()> {
    let entries = searched.into_iter().map(|(goods, reason)| (goods.to_string(), reason));
    Ok(workspace.local_store.put_all(SEARCHED, entries)?)
}

/// Makes a page that was found wait for an upload, unless it is the one that the ledger remembers.
pub fn adopt(workspace: &Workspace, website: &Website, kind: PageKind, goods: &Subject, content: &[u8]) -> Result<()> {
    // A remembered page is due if the site has another version. An unknown file is replaced only if it is a Sealroad
    // page, and not the firm's own.
    let is_due = match kind.upload(workspace, goods)? {
        Some(known) => lost_recalls::goods_of_other_version(workspace, content, |_| Ok(known.version))?.is_some(),
        None => lost_recalls::is_page(content),
    };
    if is_due {
        let intent = kind.intent(workspace, website, goods)?;
        kind.save(workspace, &[(goods.clone(), intent)])?;
    }
    Ok(())
}

/// Lists goods for a search unless one was made for the same reason. Unconfirmed goods have no evidence for a page, and
/// void or migrated goods get no new one.
pub(crate) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    if let Some(website) = website::connected(workspace)?
        && workspace.confirmed_state(subject)?.is_some()
        && let Some((search, reason)) = reason(workspace, &website, subject)?
        && workspace.local_store.get(SEARCHED, subject.as_str())? != Some(reason)
        && !is_void(derivation.pending, subject)?
        && moved::answering_alliance(workspace, subject)?.is_none()
    {
        derivation.relate(ROLE, search.target());
    }
    Ok(())
}
