//! The sample company: a fictional trade, signed with keys generated at load time.
//!
//! The story is data (`assets/sample`). Steps up to yesterday are replayed day by day on loading; the rest is the
//! guided tour.

mod clerk;
mod full;
mod passport;
mod scenes;
mod script;
pub(crate) mod story;
mod tour;
mod visibility;

pub(crate) use full::full_story;
pub use passport::complete_passport;
pub use script::ScriptResolver;
pub use story::{MINUTE_MS, Step, root_key_names, sample_story, start_of_day};
pub(crate) use story::{Story, all_root_key_names};
pub use tour::next_step;
pub(crate) use visibility::{
    disclosed_instead, hide_unreadable_rows, is_restricted, is_withheld, may_read_record, resolve_code,
};

use base::error::{Result, UserError};
use clerk::Clerk;
use ledger::{Hash, Party, Record, Subject, Time};
use node::{BlobStore, Clock as _, LocalStore, Outcome, SystemClock};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use std::sync::Arc;
use workspace::hooks;
use workspace::open_ledger::{Identity, Workspace};
use workspace::records::compose::{Composer, Signer};
use workspace::records::private;

/// The sample's keys protect nothing, but the keystore requires a passphrase.
pub const PASSPHRASE: &str = "sample company";

/// Local store namespace of the sample's [`LoadState`].
const STORE_NAMESPACE: &str = "story";
const LOAD_STATE_KEY: &str = "loaded";
const IS_LOADING_KEY: &str = "loading";

/// The result of loading the sample, on which the tour builds.
#[derive(Serialize, Deserialize)]
struct LoadState {
    /// Height of the last block written during loading.
    height: u64,
    /// Record ids by step name, and private field commitments by `name.field`.
    records: BTreeMap<String, Hash>,
    /// Midnight UTC of the day of loading.
    today: Time,
}

impl LoadState {
    fn read(workspace: &Workspace) -> Result<Option<Self>> {
        let stored = workspace.local_store.get(STORE_NAMESPACE, LOAD_STATE_KEY)?;
        Ok(stored.and_then(|stored| base::json::from_value(stored).ok()))
    }
}

/// Whether the program ended while it was loading the sample in this store.
pub(crate) fn is_incomplete(local_store: &LocalStore) -> Result<bool> {
    Ok(local_store.get(STORE_NAMESPACE, IS_LOADING_KEY)? == Some(json!(true)))
}

/// Replays the story up to yesterday on a new sample ledger.
pub(crate) fn replay(workspace: &Arc<Workspace>, story: &Story, today: Time) -> Result<()> {
    workspace
        .local_store
        .put(STORE_NAMESPACE, IS_LOADING_KEY, &json!(true))?;
    let mut pictures = BTreeMap::new();
    for &(name, bytes) in story.pictures {
        pictures.insert(name.to_owned(), BlobStore::in_folder(&workspace.path).put(bytes)?);
    }
    let mut resolver = script_resolver(workspace, today, pictures);
    let initial_identity = workspace.identity();
    for batch in story.batches() {
        if let [step] = batch
            && let Some(call) = &step.call
        {
            play_call(workspace, &resolver, step, call).map_err(|error| error.with("step", step))?;
        } else {
            play_day(workspace, &mut resolver, batch)?;
        }
    }
    workspace.switch_identity(initial_identity);
    if story.has_witnesses {
        complete_passport(workspace)?;
    }
    let loaded = LoadState {
        height: workspace.node.head().map_or(0, |head| head.height),
        records: resolver.records().clone(),
        today,
    };
    workspace
        .local_store
        .put(STORE_NAMESPACE, LOAD_STATE_KEY, &json!(loaded))?;
    let particulars = include_str!("../../../../assets/sample/particulars.json");
    let particulars = serde_json::from_str(&particulars.replace("@jilin", &workspace.party().to_string()));
    let particulars = particulars.map_err(UserError::bad_reply)?;
    customs::cases::save_particulars(workspace, &particulars)?;
    workspace
        .local_store
        .put(STORE_NAMESPACE, IS_LOADING_KEY, &json!(false))?;
    workspace.node.wait_for_views();
    Ok(())
}

fn script_resolver(workspace: &Workspace, today: Time, records: BTreeMap<String, Hash>) -> ScriptResolver<'_> {
    let party = |root: &'static str| workspace.public_key(root).map(|key| (root, Party::of(key)));
    let parties = all_root_key_names().into_iter().filter_map(party).collect();
    ScriptResolver::new(&workspace.node, today, parties, records)
}

/// Makes a step's call as its party, at its time.
fn play_call(workspace: &Arc<Workspace>, resolver: &ScriptResolver<'_>, step: &Step, call: &str) -> Result<()> {
    let at = resolver.step_time(step, SystemClock.now())?;
    let members = resolver.resolve_value(&step.body, at, &step.zone)?;
    workspace.switch_identity(signer_of(step, resolver)?);
    workspace.set_clock(at);
    workspace.node.wait_for_views();
    Clerk(Arc::clone(workspace)).perform(call, members)
}

fn signer_of(step: &Step, resolver: &ScriptResolver<'_>) -> Result<Identity> {
    Ok(Identity {
        party: resolver.party(&step.r#as)?,
        key: step.r#as.clone(),
    })
}

/// Signs and submits one day's steps as a batch.
fn play_day(workspace: &Workspace, resolver: &mut ScriptResolver<'_>, steps: &[Step]) -> Result<()> {
    let mut composer = Composer::new(workspace);
    let mut batch: Vec<Record> = Vec::with_capacity(steps.len());
    let mut now = workspace.clock.now();
    for step in steps {
        let at = resolver.step_time(step, now)?;
        now = now.max(at.plus_millis(MINUTE_MS));
        let (payload, mut fields) = resolver.build_payload(step, at)?;
        let identity = signer_of(step, resolver)?;
        // A declaration encloses the prices that its author can read.
        workspace.switch_identity(identity.clone());
        fields.extend(hooks::derived_private_fields(workspace, &payload)?);
        let (draft, salted) = composer.draft_with_private(&identity.party, &payload, &fields, now)?;
        let record = Signer::new(workspace, &identity).sign(draft)?;
        private::store_openings(workspace, std::slice::from_ref(&record), vec![salted])?;
        resolver.register_record(step, &record);
        batch.push(record);
    }
    workspace.set_clock(now);
    for (receipt, step) in workspace.node.submit(batch)?.into_iter().zip(steps) {
        if let Outcome::Refused(violation) = receipt.outcome {
            return Err(UserError::from(violation).with("step", step));
        }
    }
    Ok(())
}

/// The serialised item whose journey the demo proves.
pub fn demo_item(workspace: &Workspace) -> Result<Subject> {
    script_resolver(workspace, workspace.clock.now(), BTreeMap::new()).subject(&sample_story()?.travelled)
}
