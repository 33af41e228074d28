//! What follows from a restore: the world may have got numbers, files and pages that the ledger no longer has.

use crate::open_ledger::Workspace;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Time;
use node::OpenRestore;
use serde::{Deserialize, Serialize};
use serde_json::json;

/// The shared namespace of all restores, by their letters. The value is a [`LostPeriod`] or null.
pub(crate) const NAMESPACE: &str = "restores";
/// Without vowels, so that they spell no word.
const LETTERS: &[u8] = b"BCDFGHJKLMNPQRSTVWXZ";
/// The letters after the `R` count tenths of a second, and begin again after 3.7 days. So two restores within that time
/// never get the same, and two others once in 3.2 million.
const COUNTING_LETTERS: u32 = 5;
const TICK_MILLIS: u64 = 100;
/// Releases up to 0.5.0 drew three, and their numbers stay in the books.
const DRAWN_LETTERS: u32 = 3;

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

/// Like `RKQZBD`. One backup may be restored twice, so the letters follow from the moment and not from the backup.
fn letters_of(restore: &OpenRestore) -> String {
    let ticks = restore.at.millis().unsigned_abs() / TICK_MILLIS;
    let base = LETTERS.len() as u64;
    let letter = |place: u32| char::from(LETTERS[(ticks / base.pow(place) % base) as usize]);
    std::iter::once('R').chain((0..COUNTING_LETTERS).map(letter)).collect()
}

/// Whether a part of a number has the form of a restore's letters.
pub fn has_form_of_letters(text: &str) -> bool {
    let rest = text.strip_prefix('R').unwrap_or_default();
    let has_length = [COUNTING_LETTERS, DRAWN_LETTERS]
        .iter()
        .any(|count| rest.len() == *count as usize);
    has_length && rest.bytes().all(|byte| LETTERS.contains(&byte))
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
    // Release 0.5.0 may have listed this restore under other letters.
    let is_listed = lost_periods(workspace)?.iter().any(|period| period.until == restore.at);
    Ok(store.put(NAMESPACE, &letters, &json!(lost.filter(|_| !is_listed)))?)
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

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn restores_that_follow_each_other_get_different_letters() {
        let backup = Time::MIN;
        let restore = |tenths: i64| OpenRestore {
            backup,
            at: backup.plus_millis(tenths * 100),
        };
        let letters = BTreeSet::from_iter((0..10_000).map(|tenths| letters_of(&restore(tenths))));
        assert_eq!(letters.len(), 10_000);
        assert!(letters.iter().all(|one| has_form_of_letters(one)));
    }
}
