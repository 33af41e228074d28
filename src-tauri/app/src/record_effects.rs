//! Computes a record's effects in all systems, and finds the records that respond to it.
//!
//! This module is independent of the systems. It replays each written subject and compares its table row and summary
//! just before and just after the record.

use crate::sample;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use node::StoredRecord;
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use systems::{Entry, Lookup, State, view};
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::timeline::{self, DecodedRecord};
use workspace::reads::Lookups;
use workspace::signing::types::{RecordEffects, ResponseRecord, RowFieldChange, SubjectEffect, SubjectEffectKind};

/// Maximum records shown, including the requested one.
const MAX_RECORDS: usize = 16;
/// Maximum depth of responses to responses.
const MAX_DEPTH: u8 = 3;
/// Maximum later records of a subject that are searched for responses.
const MAX_SEARCHED: u64 = 2_000;
/// A subject with more records than this is not replayed.
const MAX_REPLAYED: u64 = 20_000;
/// Records read per page.
const PAGE_SIZE: u32 = 500;

/// A record in the tree of responses.
struct ResponseNode {
    record: DecodedRecord,
    /// The record it responds to.
    responds_to: Option<Hash>,
    depth: u8,
}

/// A subject's state just before and just after a record.
struct Transition {
    before: Option<Arc<State>>,
    after: Arc<State>,
}

/// Transitions by record and subject.
type Transitions = BTreeMap<(Hash, Subject), Transition>;

/// The effects of a record, and its responses with their effects.
pub(crate) fn for_record(workspace: &Workspace, record: &str) -> Result<RecordEffects> {
    let id: Hash = record
        .parse()
        .map_err(|_| ErrorCode::UnknownRecord.at("record").with("value", record))?;
    // An unconfirmed record has no effects yet.
    let Some(stored) = workspace.node.record(&id)? else {
        return Ok(RecordEffects::default());
    };
    let (nodes, truncated) = collect_responses(workspace, stored)?;
    let transitions = replay_transitions(workspace, &nodes)?;
    let mut result = RecordEffects {
        cut: truncated,
        ..RecordEffects::default()
    };
    for node in nodes {
        let effects = Lookups::run(|lookups| subject_effects(workspace, lookups, &node.record, &transitions))??;
        match node.responds_to {
            None => result.moved = effects,
            Some(responds_to) => result.followed.push(ResponseRecord {
                record: timeline::build_entry(workspace, &node.record)?,
                answers: responds_to.to_string(),
                moved: effects,
            }),
        }
    }
    Ok(result)
}

/// Collects the record and its responses breadth first; the flag is true if the list was truncated.
fn collect_responses(workspace: &Workspace, stored: StoredRecord) -> Result<(Vec<ResponseNode>, bool)> {
    let mut known = BTreeSet::from([stored.record.id()]);
    let mut queue = VecDeque::from([ResponseNode {
        record: timeline::decode(workspace, stored)?,
        responds_to: None,
        depth: 0,
    }]);
    let mut nodes = Vec::new();
    while nodes.len() < MAX_RECORDS
        && let Some(node) = queue.pop_front()
    {
        if node.depth < MAX_DEPTH {
            let responds_to = Some(node.record.stored.record.id());
            let depth = node.depth + 1;
            for decoded in responses_to(workspace, &node.record)? {
                let record = &decoded.stored.record;
                if sample::may_read_record(workspace, record)? && known.insert(record.id()) {
                    queue.push_back(ResponseNode {
                        record: decoded,
                        responds_to,
                        depth,
                    });
                }
            }
        }
        nodes.push(node);
    }
    Ok((nodes, !queue.is_empty()))
}

/// The position of a confirmed record in a subject's history, by binary search.
fn position_in_history(workspace: &Workspace, subject: &Subject, stored: &StoredRecord) -> Result<u64> {
    let mut low = 0;
    let mut high = workspace.node.entry(subject)?.map_or(0, |entry| entry.count);
    while low < high {
        let middle = u64::midpoint(low, high);
        let found = workspace.node.history(subject, middle, 1)?;
        match found.first() {
            Some(one) if (one.height, one.index) < (stored.height, stored.index) => low = middle + 1,
            _ => high = middle,
        }
    }
    Ok(low)
}

/// The responses to a record, oldest first. A response shares a subject with it, so subjects that are only notified are
/// not searched.
fn responses_to(workspace: &Workspace, decoded: &DecodedRecord) -> Result<Vec<DecodedRecord>> {
    let record = &decoded.stored.record;
    let id = record.id();
    let mut found = BTreeMap::new();
    for subject in decoded.payload.access_set(record.party())?.subjects() {
        let from = position_in_history(workspace, &subject, &decoded.stored)? + 1;
        for at in (from..from + MAX_SEARCHED).step_by(PAGE_SIZE as usize) {
            let page = workspace.node.history(&subject, at, PAGE_SIZE)?;
            let last = page.len() < PAGE_SIZE as usize;
            let responses = page.into_iter().filter(|stored| stored.record.refers().contains(&id));
            found.extend(responses.map(|stored| ((stored.height, stored.index), stored)));
            if last {
                break;
            }
        }
    }
    found
        .into_values()
        .map(|stored| timeline::decode(workspace, stored))
        .collect()
}

/// Replays each subject of these records once and collects the transition at each record.
fn replay_transitions(workspace: &Workspace, nodes: &[ResponseNode]) -> Result<Transitions> {
    let mut wanted: BTreeMap<Subject, BTreeSet<Hash>> = BTreeMap::new();
    for record in nodes.iter().map(|node| &node.record.stored.record) {
        for subject in record.subjects() {
            wanted.entry(subject.clone()).or_default().insert(record.id());
        }
    }
    let mut transitions = Transitions::new();
    for (subject, wanted) in wanted {
        let among = nodes.iter().map(|node| &node.record.stored);
        let among = among.filter(|stored| wanted.contains(&stored.record.id()));
        let Some(last) = among.max_by_key(|stored| (stored.height, stored.index)) else {
            continue;
        };
        let count = position_in_history(workspace, &subject, last)? + 1;
        if count <= MAX_REPLAYED && !sample::is_withheld(workspace, &subject)? {
            fold_records(workspace, &subject, count, &wanted, &mut transitions)?;
        }
    }
    Ok(transitions)
}

/// Folds the first `count` records of a subject.
fn fold_records(
    workspace: &Workspace,
    subject: &Subject,
    count: u64,
    wanted: &BTreeSet<Hash>,
    transitions: &mut Transitions,
) -> Result<()> {
    let mut state: Option<Arc<State>> = None;
    for at in (0..count).step_by(PAGE_SIZE as usize) {
        let page = workspace.node.history(subject, at, PAGE_SIZE)?;
        for stored in page.into_iter().take(usize::try_from(count - at).unwrap_or(usize::MAX)) {
            let decoded = timeline::decode(workspace, stored)?;
            let after = Arc::new(decoded.state_after(workspace, subject, state.as_deref())?);
            let after = workspace.named_state(subject, after)?;
            let before = state.replace(Arc::clone(&after));
            let id = decoded.stored.record.id();
            if wanted.contains(&id) {
                transitions.insert((id, subject.clone()), Transition { before, after });
            }
        }
    }
    Ok(())
}

/// A record's effect on each subject it is written to.
fn subject_effects(
    workspace: &Workspace,
    lookups: &Lookups,
    decoded: &DecodedRecord,
    transitions: &Transitions,
) -> Result<Vec<SubjectEffect>> {
    let stored = &decoded.stored;
    let id = stored.record.id();
    let transition = |subject: &Subject| transitions.get(&(id, subject.clone()));
    let present = |subject: &Subject| lookups.value(workspace.confirmed_state(subject));
    // A row may depend on another subject that the same record changed.
    let then = |subject: &Subject| {
        transition(subject).map_or_else(|| present(subject), |transition| transition.before.clone())
    };
    let now = |subject: &Subject| {
        transition(subject).map_or_else(|| present(subject), |transition| Some(Arc::clone(&transition.after)))
    };
    let mut effects = Vec::new();
    for subject in &in_propagation_order(decoded, &now)? {
        let is_passive = systems::is_sink(subject);
        // The record itself shows that such a subject was notified, even if we do not hold the subject.
        let mut effect =
            if is_passive || workspace.node.is_withheld(subject)? || sample::is_withheld(workspace, subject)? {
                SubjectEffectKind::Heard
            } else {
                SubjectEffectKind::Unread
            };
        let mut changes = Vec::new();
        if let Some(Transition { before, after }) = transition(subject) {
            let was = before
                .as_ref()
                .map(|before| visible_fields(subject, before, stored, &then));
            changes = changed_fields(&was.unwrap_or_default(), visible_fields(subject, after, stored, &now));
            effect = match before {
                None => SubjectEffectKind::Began,
                Some(_) if !changes.is_empty() => SubjectEffectKind::Changed,
                Some(before) if before != after => SubjectEffectKind::Noted,
                Some(_) => SubjectEffectKind::Heard,
            };
        }
        effects.push(SubjectEffect {
            row: names::row(workspace, subject)?,
            took: effect,
            collects: is_passive,
            changes,
        });
    }
    Ok(effects)
}

/// A record's subjects in propagation order: those it is about, then their subscribers, and so on.
fn in_propagation_order(decoded: &DecodedRecord, lookup: &Lookup<'_>) -> Result<Vec<Subject>> {
    let record = &decoded.stored.record;
    let mut remaining: BTreeSet<Subject> = record.subjects().iter().cloned().collect();
    let mut queue = VecDeque::from_iter(decoded.payload.access_set(record.party())?.subjects());
    let mut ordered = Vec::new();
    while let Some(subject) = queue.pop_front() {
        if remaining.remove(&subject) {
            queue.extend(lookup(&subject).iter().flat_map(|state| state.subscribers()).cloned());
            ordered.push(subject);
        }
    }
    ordered.extend(remaining);
    Ok(ordered)
}

/// The visible fields of a subject: its table row and summary.
fn visible_fields(
    subject: &Subject,
    state: &Arc<State>,
    stored: &StoredRecord,
    lookup: &Lookup<'_>,
) -> Map<String, Value> {
    let entry = Entry {
        state: Arc::clone(state),
        count: 1,
        turn: 0,
        changed: stored.height,
    };
    let row = view::row(subject, &entry, &stored.record, lookup);
    let mut line = match serde_json::to_value(&row) {
        Ok(Value::Object(line)) => line,
        _ => Map::new(),
    };
    line.insert("gist".to_owned(), json!(state.summary(stored.time)));
    line
}

/// The fields that differ between two rows.
fn changed_fields(before: &Map<String, Value>, after: Map<String, Value>) -> Vec<RowFieldChange> {
    let differing = after.into_iter().filter_map(|(what, after)| {
        let before = before.get(&what).cloned().unwrap_or_default();
        (before != after).then_some(RowFieldChange { what, before, after })
    });
    differing.collect()
}

calls!(
    /// A record's effects in all systems, and the records that respond to it.
    fn consequences(
        workspace: &Workspace,
        /// RecordId.
        record: String,
    ) -> Result<RecordEffects> {
        for_record(workspace, &record)
    }
);
