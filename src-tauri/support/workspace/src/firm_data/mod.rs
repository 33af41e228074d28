//! Keeps the namespaces of the local store that belong to the firm equal on all its computers (decision 0090).
//!
//! Capabilities read and write the store as usual. Changes are found by comparison, and travel as mail to our own firm.

pub mod batch;
pub mod erased_keys;
pub mod namespaces;
mod reconcile;
pub mod replaced;
pub mod time_zone;

use crate::open_ledger::Workspace;
use crate::query::numbering;
use crate::{device, keys};
use base::error::Result;
use node::{Input, JournalPosition};
use parking_lot::Mutex;
use serde_json::Value;
use std::collections::BTreeMap;

/// The scope that every computer of a firm reads.
pub const EVERYONE: &str = "parties";
/// Rounds after which a namespace that has failed is tried again, unless it changes before.
const RETRY_ROUNDS: u64 = 60;

/// Values by key, each with the time in milliseconds at which it was written.
pub type Entries = BTreeMap<String, (Value, i64)>;

/// Converts between stored entries and units, where they differ. A unit arrives whole, and its later version wins.
#[derive(Clone, Copy)]
pub struct Layout {
    pub to_units: fn(Entries) -> Result<Entries>,
    pub to_stored: fn(&Entries) -> Result<BTreeMap<String, Value>>,
}

/// A namespace that belongs to the firm.
#[derive(Clone, Copy)]
pub struct Shared {
    namespace: &'static str,
    /// The business system whose computers hold it, or [`EVERYONE`].
    scope: &'static str,
    layout: Option<Layout>,
    is_entered: bool,
    decisive_member: Option<&'static str>,
}

impl Shared {
    pub const fn new(namespace: &'static str, scope: &'static str) -> Self {
        Self {
            namespace,
            scope,
            layout: None,
            is_entered: false,
            decisive_member: None,
        }
    }

    pub const fn with_layout(mut self, layout: Layout) -> Self {
        self.layout = Some(layout);
        self
    }

    /// People enter its values, so they are told when a colleague replaces one unseen.
    pub const fn reporting_overwrites(mut self) -> Self {
        self.is_entered = true;
        self
    }

    /// Like [`Self::reporting_overwrites`], where people decide one member of each value. The rest, such as a file name, may differ.
    pub const fn reporting_overwrites_of(mut self, member: &'static str) -> Self {
        self.decisive_member = Some(member);
        self.reporting_overwrites()
    }

    pub fn topic(&self) -> String {
        format!("{}.firm-{}", self.scope, self.namespace)
    }
}

#[derive(Default)]
struct Progress {
    position: Option<JournalPosition>,
    round: u64,
    /// The namespaces to compare, each from this round on.
    due: BTreeMap<&'static str, u64>,
}

/// Whether the firm has ever had another computer, and this one may write to it.
fn is_shared(workspace: &Workspace) -> Result<bool> {
    let Some(state) = keys::party_state(workspace, &workspace.party())? else {
        return Ok(false);
    };
    let signing_key = keys::signing_key_name(&state, &keys::local_keys(workspace), workspace.clock.now());
    Ok(signing_key.is_some() && state.keys.iter().any(keys::is_granted))
}

/// Sends what has changed here, and stores what has changed on the other computers.
pub fn catch_up(workspace: &Workspace) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    if !is_shared(workspace)? {
        return Ok(());
    }
    numbering::remember_letter(workspace)?;
    time_zone::share(workspace)?;
    let progress = workspace.extension::<Mutex<Progress>>();
    let mut progress = progress.lock();
    let known = progress.position.unwrap_or(JournalPosition::UNKNOWN);
    let (position, written) = workspace.local_store.written_since(known)?;
    let was_written = |space: &str| {
        written
            .as_ref()
            .is_none_or(|all| all.contains(&Input::namespace(space)))
    };
    let round = progress.round;
    let mut outcome = Ok(());
    let of_systems = workspace
        .systems
        .storage
        .iter()
        .flat_map(|system| system.shared_namespaces());
    for shared in namespaces::GENERAL.iter().copied().chain(of_systems) {
        if was_written(shared.namespace) || was_written(&node::topic_space(&shared.topic())) {
            progress.due.insert(shared.namespace, round);
        }
        let is_due = progress.due.get(shared.namespace).is_some_and(|from| *from <= round);
        if is_due && device::may_read(workspace, shared.scope)? {
            progress.due.remove(shared.namespace);
            if let Err(error) = reconcile::run(workspace, network, &shared, position) {
                progress.due.insert(shared.namespace, round + RETRY_ROUNDS);
                outcome = Err(error);
            }
        }
    }
    if was_written(namespaces::TIME_ZONE) {
        outcome = outcome.and(time_zone::apply(workspace));
    }
    progress.position = Some(position);
    progress.round += 1;
    outcome
}
