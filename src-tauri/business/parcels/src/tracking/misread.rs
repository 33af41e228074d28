//! Replaces the statuses of parcels that were signed under an earlier meaning of their words.
//! A *reading* says which status a carrier's phrase means. When a person changes one, each entry that rests on it is
//! removed (by the next revision) and entered again with the new status.

use super::by_hand;
use super::history::{Entry, History};
use base::error::Result;
use formats::status_words::Qualifier;
use formats::status_words::parcels::{ATTENTION, OTHER};
use ledger::{Subject, Time};
use shipping::journey::origin::ChangedReadings;
use systems::SubjectType;
use trade::consumers::types::{ConsumerOrder, ParcelProblem, ParcelStatus};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::Role;

/// Orders by the key of each reading (the meaning given to a carrier's words) that their statuses rest on.
pub const PARCEL_READING: Role = Role::new("parcel-reading", &[SubjectType::Order]);

/// A signed status whose words mean something else now.
pub struct MisreadEvent {
    pub at: Time,
    /// Empty once erased.
    pub text: String,
    /// The signed and the intended status, by their names in message keys.
    pub signed: String,
    pub meant: String,
}

/// The status that a meaning names.
pub fn status_of(meaning: &str) -> Option<ParcelStatus> {
    match meaning {
        OTHER | ATTENTION => Some(ParcelStatus::Notice),
        _ => base::json::from_value(meaning.into()).ok(),
    }
}

/// Whether a qualifier means that the status has not occurred. A forecast denies any status; "pending" and "failed"
/// deny only the stages of arrival.
pub const fn denies(qualifier: Qualifier, status: ParcelStatus) -> bool {
    use ParcelStatus::{AtPickupPoint, Delivered, OutForDelivery, WithLastMile};
    match qualifier {
        Qualifier::Estimated => true,
        Qualifier::Pending | Qualifier::Unreal => {
            matches!(status, WithLastMile | OutForDelivery | AtPickupPoint | Delivered)
        }
        _ => false,
    }
}

/// Each misread entry with the one that replaces it.
fn replacements(history: &History, changed: &ChangedReadings) -> Vec<(Entry, Entry)> {
    let replace = |wrong: &Entry| {
        let used = wrong.reading.as_ref()?;
        let meaning = changed.get(&used.key())?;
        let status = status_of(meaning)?;
        let is_denied = used.qualifiers.iter().any(|qualifier| denies(*qualifier, status));
        let right = Entry {
            status: if is_denied { ParcelStatus::Notice } else { status },
            needs_attention: meaning == ATTENTION,
            reading: Some(used.with_meaning(meaning)),
            record: None,
            ..wrong.clone()
        };
        Some((wrong.clone(), right))
    };
    history.standing().filter_map(replace).collect()
}

pub fn list(pending: &PendingView<'_>, order: &ConsumerOrder, changed: &ChangedReadings) -> Result<Vec<MisreadEvent>> {
    let found = replacements(&History::read_with_wording(pending, order)?, changed);
    let event = |(wrong, right): (Entry, Entry)| MisreadEvent {
        at: wrong.at,
        signed: wrong.name(),
        meant: right.name(),
        text: wrong.wording.text,
    };
    Ok(found.into_iter().map(event).collect())
}

/// Returns the orders that could not be corrected.
pub fn correct(workspace: &Workspace, orders: &[Subject], changed: &ChangedReadings) -> Result<Vec<ParcelProblem>> {
    by_hand::edit(workspace, orders, |_, history| {
        let (wrong, right): (Vec<Entry>, Vec<Entry>) = replacements(history, changed).into_iter().unzip();
        for entry in wrong {
            history.insert(Entry {
                revision: entry.revision.saturating_add(1),
                record: None,
                ..entry
            });
        }
        for entry in right {
            let revision = history.reported_revision((entry.at, entry.status));
            history.insert(Entry { revision, ..entry });
        }
        Ok(())
    })
}
