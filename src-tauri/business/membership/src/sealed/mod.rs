//! A sealed profile or text is on the ledger only as a commitment; its *opening* reveals the value. This module mails
//! openings to the firms that need them, and erases persons from them (`docs/protocol.md`, section 27).

mod backups;
pub mod calls;
mod destroy;
mod erased_texts;
mod erasure;
mod linked;
mod mentions;
mod receipts;
mod set_aside;
mod sharing;
mod shipping_marks;
pub mod statements;
mod texts;
pub mod types;

pub use destroy::{damaged_erasures, discard_damaged_erasures};
pub use erasure::{ConsumerOrder, backups_here, erase_from_orders};

use base::error::Result;
use base::logging::warn_on_error;
use erasure::{erase, preview_erasure};
use ledger::{Hash, Record};
use node::RecordCursor;
use parking_lot::Mutex;
use receipts::erasure_lines;
use serde_json::json;
use std::collections::BTreeSet;
use workspace::open_ledger::Workspace;
use workspace::records::profiles;

/// Local store namespace and key of the position up to which the ledger has been examined.
const CURSOR_KEY: (&str, &str) = ("profile-scan", "cursor");
/// Scans that find nothing between two saves of the cursor.
const SCANS_PER_SAVE: u32 = 200;

/// The progress of the exchange. Its lock keeps a value from being sent while it is erased.
#[derive(Default)]
struct Progress {
    cursor: Option<RecordCursor>,
    unsaved_scans: u32,
    /// The version of the exchange at which transport numbers and texts were last collected.
    mail_read: Option<u64>,
    /// The mail that has been dealt with. It is not stored, since handling mail again after a restart is harmless.
    handled: BTreeSet<Hash>,
}

type SharedProgress = Mutex<Progress>;

/// Sends profiles and texts to the firms that need them because of the records just signed here.
pub fn on_signed(workspace: &Workspace, records: &[Record]) -> Result<()> {
    let progress = workspace.extension::<SharedProgress>();
    let _exclusive = progress.lock();
    sharing::share_for(workspace, records)?;
    texts::share_for(workspace, records)
}

/// The private fields that any known request has erased, by record and name.
pub fn erased_fields(workspace: &Workspace) -> Result<BTreeSet<(Hash, String)>> {
    let fields = destroy::erased_fields(workspace)?.into_iter();
    Ok(fields.map(|(_, field)| (field.record, field.name)).collect())
}

/// Finishes the erasures that a crash interrupted, and repeats those that a restore has undone.
pub fn resume_erasures(workspace: &Workspace) -> Result<()> {
    let progress = workspace.extension::<SharedProgress>();
    let _exclusive = progress.lock();
    warn_on_error("find later erasures", backups::save_later_requests(workspace));
    warn_on_error("note erasures for the backups", backups::note_requests(workspace));
    destroy::resume(workspace)
}

/// Handles new mail and newly confirmed records.
pub fn catch_up(workspace: &Workspace) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    let progress = workspace.extension::<SharedProgress>();
    let mut progress = progress.lock();
    // Erasures come first, so that nothing is stored or passed on that one of them covers.
    destroy::resume(workspace)?;
    destroy::receive_requests(workspace, network, &mut progress.handled)?;
    receipts::receive(workspace, network, &mut progress.handled)?;
    sharing::receive(workspace, network, &mut progress.handled)?;
    let version = Some(network.exchange_version());
    if progress.mail_read != version {
        linked::receive(workspace, network, &mut progress.handled)?;
        texts::receive(workspace, network, &mut progress.handled)?;
        texts::store_awaited(workspace)?;
        texts::store_remainders(workspace)?;
        progress.mail_read = version;
    }
    profiles::refresh_names(workspace, &profiles::awaited_subjects(workspace), &[])?;
    scan_ledger(workspace, &mut progress)
}

/// Examines the next confirmed records: those of our firm, whichever device signed them, and changes of profiles.
fn scan_ledger(workspace: &Workspace, progress: &mut Progress) -> Result<()> {
    let (namespace, key) = CURSOR_KEY;
    let cursor = match progress.cursor {
        Some(cursor) => cursor,
        None => {
            base::json::from_value(workspace.local_store.get(namespace, key)?.unwrap_or_default()).unwrap_or_default()
        }
    };
    let us = workspace.party();
    // The scan matches text: our party's id, or the start of a record kind of `parties`.
    let (records, next) = workspace.node.scan_records(cursor, &[&us.to_string(), "\"parties."])?;
    let mut changed = BTreeSet::new();
    for subject in records.iter().filter_map(profiles::sealed_subject) {
        if subject.owner() == Some(us) || profiles::is_read(workspace, subject)? {
            changed.insert(subject.clone());
        }
    }
    profiles::refresh_names(workspace, &changed, &[])?;
    sharing::share_for(workspace, &records)?;
    linked::share_for(workspace, &records)?;
    texts::store_from(workspace, &records)?;
    texts::share_for(workspace, &records)?;
    progress.cursor = Some(next);
    progress.unsaved_scans += u32::from(next != cursor);
    if !records.is_empty() || progress.unsaved_scans >= SCANS_PER_SAVE {
        workspace.local_store.put(namespace, key, &json!(next))?;
        progress.unsaved_scans = 0;
    }
    Ok(())
}
