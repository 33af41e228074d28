//! Keeps a failed read apart from data that is absent.

use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use node::LocalStore;
use serde::de::DeserializeOwned;
use std::cell::OnceCell;
use systems::RowStatus;
use systems::view::Row;

/// `None` for a subject or sealed details that this device does not hold. Any other error stays one.
pub fn if_on_this_device<T>(read: Result<T>) -> Result<Option<T>> {
    match read {
        Err(error) if error.code == ErrorCode::DetailsNotHere || error.code == ErrorCode::UnknownSubject => Ok(None),
        read => read.map(Some),
    }
}

/// Whether an error concerns one stored value, so that a page can mark it and show the rest.
pub fn is_unreadable(error: &UserError) -> bool {
    error.code == ErrorCode::DetailsNotHere
        || matches!(error.code.as_str(), "node.damaged" | "node.database" | "node.io")
}

/// Shows a failed read as the status of its row, so that one row does not take down a list.
pub fn or_mark_row_unreadable<T>(read: Result<Option<T>>, row: &mut Row) -> Result<Option<T>> {
    match read {
        Err(error) if is_unreadable(&error) => {
            row.set_status(RowStatus::Unreadable);
            row.place = None;
            Ok(None)
        }
        read => read,
    }
}

/// The first error of lookups that cannot return one, such as those that `systems` takes.
#[derive(Default)]
pub struct Lookups(OnceCell<UserError>);

impl Lookups {
    /// Runs a calculation, and discards its result if one of its lookups has failed.
    pub fn run<T>(calculate: impl FnOnce(&Self) -> T) -> Result<T> {
        let lookups = Self::default();
        let result = calculate(&lookups);
        lookups.0.into_inner().map_or(Ok(result), Err)
    }

    /// The value that was read. An error is kept for the end of [`Self::run`].
    pub fn value<T>(&self, read: Result<Option<T>>) -> Option<T> {
        read.unwrap_or_else(|error| {
            self.0.get_or_init(|| error);
            None
        })
    }
}

/// A choice whose default the user sees and can change. A damaged one is logged, since an error would block
/// the page on which it is made.
pub fn preference<T: DeserializeOwned>(store: &LocalStore, space: &str, key: &str) -> Result<Option<T>> {
    match store.get_as(space, key).map_err(UserError::from) {
        Err(error) if error.code.as_str() == "node.damaged" => {
            warn_on_error("read a preference", Err::<(), _>(error));
            Ok(None)
        }
        read => read,
    }
}

/// Deletes a stored value if it is no `T`. A sound one stays.
pub fn discard_if_damaged<T: DeserializeOwned>(store: &LocalStore, space: &str, key: &str) -> Result<()> {
    match store.get_as::<T>(space, key).map_err(UserError::from) {
        Err(error) if error.code.as_str() == "node.damaged" => Ok(store.delete(space, key)?),
        read => read.map(drop),
    }
}

/// The keys of a namespace whose values are no `T`.
pub fn malformed_keys<T: DeserializeOwned>(store: &LocalStore, space: &str) -> Result<Vec<String>> {
    let entries = store.list_with_damaged::<T>(space)?.into_iter();
    Ok(entries
        .filter_map(|(key, value)| value.is_none().then_some(key))
        .collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_lookup_fails_the_calculation() {
        let sum = |reads: [Result<Option<u8>>; 2]| {
            Lookups::run(|lookups| reads.into_iter().filter_map(|read| lookups.value(read)).sum::<u8>())
        };
        let damaged = UserError::relayed("node.damaged");
        assert_eq!(sum([Ok(None), Ok(Some(2))]), Ok(2));
        assert_eq!(sum([Err(damaged.clone()), Ok(Some(2))]), Err(damaged));
    }
}
