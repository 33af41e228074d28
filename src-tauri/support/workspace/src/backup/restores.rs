//! What follows from a restore: the world may have got numbers, files and pages that the ledger no longer has.

use crate::open_ledger::Workspace;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::{Hash, Time};
use node::OpenRestore;
use serde::{Deserialize, Serialize};
use serde_json::json;

/// The shared namespace of all restores, by their letters. The value is a [`LostPeriod`] or null.
pub(crate) const NAMESPACE: &str = "restores";
/// Without vowels, so that they spell no word.
const LETTERS: &[u8] = b"BCDFGHJKLMNPQRSTVWXZ";
const RANDOM_LETTERS: usize = 3;

/// The time of which a restore has lost the blocks. Other programs read this form in partner files.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct LostPeriod {
    /// The time of the backup's newest block.
    pub after: Time,
    /// That of the restore.
    pub until: Time,
}

impl LostPeriod {
    pub fn contains(&self, time: Time) -> bool {
        self.after < time && time <= self.until
    }
}

/// Like `RKQZ`. One backup may be restored twice, so the letters follow from the moment and not from a count.
fn letters_of(restore: &OpenRestore) -> String {
    let hash = Hash::of(&restore.at.millis().to_be_bytes());
    let letter = |byte: &u8| char::from(LETTERS[usize::from(*byte) % LETTERS.len()]);
    let random = hash.as_bytes().iter().take(RANDOM_LETTERS).map(letter);
    std::iter::once('R').chain(random).collect()
}

/// Whether a part of a number has the form of a restore's letters.
pub fn has_form_of_letters(text: &str) -> bool {
    let random = text.strip_prefix('R').unwrap_or_default();
    random.len() == RANDOM_LETTERS && random.bytes().all(|byte| LETTERS.contains(&byte))
}

/// The letters of this computer's restore, until its last numbers are confirmed.
pub fn open_letters(workspace: &Workspace) -> Result<Option<String>> {
    Ok(workspace.local_store.open_restore()?.as_ref().map(letters_of))
}

/// Adds this computer's restore to those that the firm's computers know.
pub fn register(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    let Some(restore) = store.open_restore()? else {
        return Ok(());
    };
    let letters = letters_of(&restore);
    if store.get(NAMESPACE, &letters)?.is_some() {
        return Ok(());
    }
    // Any other node gets its blocks back from the validators.
    let lost = super::successor::is_only_validator(workspace)?.then_some(LostPeriod {
        after: restore.backup,
        until: restore.at,
    });
    Ok(store.put(NAMESPACE, &letters, &json!(lost))?)
}

/// The letters of all restores of the firm's computers.
pub fn all_letters(workspace: &Workspace) -> Result<Vec<String>> {
    Ok(workspace.local_store.newest_keys(NAMESPACE, u32::MAX)?)
}

/// The letters of the latest restore that has lost a part of the time since then.
pub fn letters_since(workspace: &Workspace, since: Time) -> Result<Option<String>> {
    let restores = workspace.local_store.list_as::<Option<LostPeriod>>(NAMESPACE)?;
    let lost = restores
        .into_iter()
        .filter_map(|(letters, period, _)| Some((period?.until, letters)));
    Ok(lost
        .filter(|(until, _)| *until >= since)
        .max()
        .map(|(_, letters)| letters))
}

/// The periods that the firm's ledger has lost, the latest last.
pub fn lost_periods(workspace: &Workspace) -> Result<Vec<LostPeriod>> {
    let restores = workspace.local_store.list_as::<Option<LostPeriod>>(NAMESPACE)?;
    let mut periods = Vec::from_iter(restores.into_iter().filter_map(|(_, period, _)| period));
    periods.order_by_key(|period| period.until);
    Ok(periods)
}
