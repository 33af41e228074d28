//! Merges this computer's edits with those that colleagues made meanwhile (decision 0083).
//!
//! An edit is a whole copy. If another came first, an amendment is rejected and any other edit overwrites it. Either way
//! the computer that made the late edit signs a version with the changes of both.

pub(crate) mod calls;
pub(crate) mod notices;
mod reversal;
mod values;
mod versions;

use base::error::Result;
use ledger::{Hash, Record, Subject};
use notices::Notice;
use reversal::Reversal;
use serde::Deserialize as _;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use systems::Payload;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::details::{Change, Declaration};
use workspace::records::edits::{self, Edit, Target};
use workspace::records::merge::Merger;
use workspace::signing::review;

/// The types of sealed details that are declared here.
pub(crate) const DETAILS: &[Declaration] = &[Declaration::of::<notices::NoticeText>()];

/// After this long a pass leaves the rest to the next, so that closing the ledger does not wait.
const MAX_PASS: Duration = Duration::from_secs(1);
/// An edit is noted before it is submitted. If it is nowhere after this long, it was refused or dismissed.
const SUBMISSION_MILLIS: i64 = 10 * 60 * 1000;

/// Checks the edits that have left the outbox, and merges those that missed a colleague's.
pub(crate) fn catch_up(workspace: &Workspace) -> Result<()> {
    let mut noted = edits::noted(workspace)?;
    if noted.is_empty() || workspace.is_locked() {
        return Ok(());
    }
    // The outbox first, or a record that leaves it in between would be nowhere.
    let view = workspace.pending();
    let pending: BTreeSet<Target> = view
        .outbox()?
        .iter()
        .filter_map(|record| Target::of(workspace, record))
        .collect();
    noted.retain(|target, _| !pending.contains(target));
    let rejected = workspace.node.rejected_records()?.into_iter();
    let rejected: BTreeMap<Hash, Record> = rejected.map(|entry| (entry.record.id(), entry.record)).collect();
    let started = Instant::now();
    let mut settled = Vec::new();
    let mut outcome = Ok(());
    for (target, edits) in noted {
        match settle(&view, &target, edits, &rejected) {
            Ok(done) => settled.extend(done),
            Err(error) => outcome = Err(error),
        }
        if !settled.is_empty() && started.elapsed() > MAX_PASS {
            break;
        }
    }
    edits::forget(workspace, &settled).and(outcome)
}

/// Our firm's edits among confirmed records, each with the version before it.
pub(crate) fn bases<'a>(workspace: &Workspace, records: &'a [Record]) -> Result<Vec<(&'a Record, Option<Hash>)>> {
    let mut newest = BTreeMap::new();
    let mut edits = Vec::new();
    for record in records.iter().filter(|record| *record.party() == workspace.party()) {
        let Some(target) = Target::of(workspace, record) else {
            continue;
        };
        let mut base = newest.insert(target.clone(), record.id());
        if base.is_none() {
            let history = versions::confirmed(workspace, &target)?;
            base = history
                .iter()
                .map(Record::id)
                .take_while(|id| *id != record.id())
                .last();
        }
        edits.push((record, base));
    }
    Ok(edits)
}

/// One of our edits that has to be merged, and the version that it was made from.
struct LateEdit<'a> {
    record: &'a Record,
    base: Option<Hash>,
}

/// Returns the edits that need no more attention.
fn settle(
    pending: &PendingView<'_>,
    target: &Target,
    mut edits: Vec<Edit>,
    rejected: &BTreeMap<Hash, Record>,
) -> Result<Vec<Edit>> {
    let workspace = pending.workspace;
    let mut history = versions::confirmed(workspace, target)?;
    // A merge must not bring back a voided version. One that an edit was made from is still needed as its base.
    let voided = versions::voided(pending, target)?;
    let standing: Vec<Edit> = edits
        .iter()
        .filter(|edit| !voided.contains(&edit.record))
        .cloned()
        .collect();
    let is_base = |id: Hash| standing.iter().any(|edit| edit.base == Some(id));
    history.retain(|version| !voided.contains(&version.id()) || is_base(version.id()));
    let Some(late) = late_edits(target, &standing, &history, rejected)? else {
        return Ok(Vec::new());
    };
    if let Some(first) = late.first() {
        let start = history.iter().position(|version| Some(version.id()) == first.base);
        let mut is_erased = false;
        for version in &history[start.unwrap_or(0)..] {
            if !versions::has_arrived(workspace, version)? {
                return Ok(Vec::new());
            }
            is_erased |= versions::is_erased(workspace, version)?;
        }
        // A merge must not bring back what was erased, so such an edit stays rejected.
        if !is_erased && sign_merged(workspace, target, &history, start.map_or(0, |start| start + 1), &late)? {
            for edit in late.iter().filter(|edit| rejected.contains_key(&edit.record.id())) {
                workspace.node.dismiss_rejected(edit.record.id())?;
            }
            workspace.listeners.emit_session_changed();
        }
    }
    let is_known = |id: Hash| {
        rejected.contains_key(&id) || voided.contains(&id) || history.iter().any(|version| version.id() == id)
    };
    edits.retain(|edit| is_known(edit.record) || edit.signed.plus_millis(SUBMISSION_MILLIS) < workspace.clock.now());
    Ok(edits)
}

/// Our edits that missed a colleague's version. `None` while an amendment is rejected and no other is known to
/// have taken its revision.
fn late_edits<'a>(
    target: &Target,
    edits: &[Edit],
    history: &'a [Record],
    rejected: &'a BTreeMap<Hash, Record>,
) -> Result<Option<Vec<LateEdit<'a>>>> {
    let original = history.first().filter(|_| target.details.is_none()).map(Record::id);
    // The base of each edit that does not count. An edit that was made from it holds its changes too.
    let mut skipped: BTreeMap<Hash, Option<Hash>> = BTreeMap::new();
    let mut late: Vec<LateEdit<'a>> = Vec::new();
    for edit in edits {
        let base = edit
            .base
            .and_then(|base| skipped.get(&base).copied().unwrap_or(Some(base)))
            .or(original);
        let follows_late = late.last().is_some_and(|before| Some(before.record.id()) == base);
        if let Some(index) = history.iter().position(|version| version.id() == edit.record) {
            if follows_late || history[..index].last().map(Record::id) != base {
                late.push(LateEdit {
                    record: &history[index],
                    base,
                });
            }
            continue;
        }
        if let Some(record) = rejected.get(&edit.record).filter(|_| target.details.is_none()) {
            let revision = Payload::parse(record.kind(), record.body_json())?.body()["revision"].as_u64();
            let is_late = match revision.and_then(|revision| history.get(usize::try_from(revision).ok()?)) {
                _ if follows_late => true,
                Some(rival) => edits.iter().all(|ours| ours.record != rival.id()),
                None if skipped.is_empty() && late.is_empty() => return Ok(None),
                None => false,
            };
            if is_late {
                late.push(LateEdit { record, base });
                continue;
            }
        }
        skipped.insert(edit.record, base);
    }
    Ok(Some(late))
}

/// The fields of the newest version, and those that the colleagues' versions alone would give.
#[derive(Default)]
struct Replay {
    current: Value,
    theirs: Value,
    /// The fields before and after each run of our edits that build on each other.
    ours: Vec<(Value, Value)>,
}

fn replay(workspace: &Workspace, target: &Target, history: &[Record], late: &[LateEdit<'_>]) -> Result<Replay> {
    let mut replay = Replay::default();
    let mut bases = BTreeMap::new();
    let shape = target.rules(workspace)?.shape;
    let our_rows = late.iter().map(|edit| versions::row_id(workspace, target, edit.record));
    let our_rows = our_rows.collect::<Result<Vec<Value>>>()?;
    for version in history {
        let fields = if our_rows.contains(&versions::row_id(workspace, target, version)?) {
            versions::fields(workspace, target, version, &replay.current)?
        } else {
            replay.current.clone()
        };
        if late.iter().all(|edit| edit.record.id() != version.id()) {
            replay.theirs = Merger::new(shape).merge(&replay.current, &replay.theirs, &fields);
        }
        if late.iter().any(|edit| edit.base == Some(version.id())) {
            bases.insert(version.id(), fields.clone());
        }
        replay.current = fields;
    }
    let mut previous = None;
    for edit in late {
        let run = replay.ours.pop_if(|_| edit.base == previous);
        let (base, before) = run.unwrap_or_else(|| {
            let base = edit.base.and_then(|base| bases.get(&base).cloned()).unwrap_or_default();
            (base.clone(), base)
        });
        replay
            .ours
            .push((base, versions::fields(workspace, target, edit.record, &before)?));
        previous = Some(edit.record.id());
    }
    Ok(replay)
}

/// Signs the merged version and the notice of any conflicts. `unseen` is the index of the first version that our edits
/// missed. Returns false if the rules refuse it.
fn sign_merged(
    workspace: &Workspace,
    target: &Target,
    history: &[Record],
    unseen: usize,
    late: &[LateEdit<'_>],
) -> Result<bool> {
    let Some(last) = late.last() else { return Ok(true) };
    let edit = versions::opened(workspace, last.record)?;
    let replay = replay(workspace, target, history, late)?;
    let rules = target.rules(workspace)?;
    let mut about = Subject::deserialize(&edit.body()["about"]).unwrap_or_else(|_| target.subject.clone());
    // A register or a key has no page.
    if workspace.confirmed_state(&about)?.is_none() {
        about = Subject::party(&workspace.party());
    }
    // Two valid edits may break a rule together. Then theirs counts alone.
    for drops_ours in [false, true] {
        let mut wanted = replay.theirs.clone();
        let mut merger = Merger::new(rules.shape);
        merger.drops_ours = drops_ours;
        for (base, ours) in &replay.ours {
            wanted = merger.merge(base, ours, &wanted);
        }
        if !drops_ours && !values::is_consistent(workspace, &rules, &about, &wanted)? {
            continue;
        }
        if wanted != replay.current {
            let changes = versions::changes(workspace, target, &edit, &replay.current, &wanted, history.len())?;
            if !sign_if_allowed(workspace, changes)? {
                continue;
            }
        }
        let notice = Notice {
            about,
            editors: history[unseen..]
                .iter()
                .chain([last.record])
                .map(|version| *version.key())
                .collect(),
            fields: notices::readable(merger.conflicts, target.name().unwrap_or_default(), &rules),
            at: Some(workspace.clock.now()),
            reversal: Reversal::new(target, rules.shape, &replay.ours, &replay.theirs, wanted).filter(|_| !drops_ours),
        };
        return Ok(
            notice.fields.is_empty() || sign_if_allowed(workspace, vec![notice.change(workspace, &edit.kind())?])?
        );
    }
    Ok(false)
}

/// Returns false if the rules refuse a record. A refusal that may pass is an error, so that the next pass tries again.
fn sign_if_allowed(workspace: &Workspace, changes: Vec<Change>) -> Result<bool> {
    for (payload, private) in &changes {
        match review::check(workspace, payload.clone(), private.clone())?
            .problems
            .pop()
        {
            Some(problem) if problem.retry || problem.code == "shared.stale" => return Err(problem),
            Some(_) => return Ok(false),
            None => {}
        }
    }
    if !changes.is_empty() {
        review::sign_changes(workspace, changes)?;
    }
    Ok(true)
}
