//! What a record moved in all rooms, and what was said in answer to it.
//!
//! Nothing here knows a room. Each subject that the record is written to is made anew from its own records and looked at just before and just
//! after this one: what people see of it is its line in tables and the phrase that its room has for it.

use crate::App;
use crate::call::{Consequences, Followed, Moved, Shift, Took};
use crate::error::UserError;
use crate::firm::Firm;
use crate::names;
use crate::timeline::{self, Heard};
use ledger::{Hash, Subject};
use node::Stored;
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use systems::{Entry, Lookup, State, view};

/// Records that are shown: the one that was asked for, and answers.
const MOST: usize = 16;
/// Answers to answers of answers are shown, and no further ones.
const DEEP: u8 = 3;
/// So many later records of a subject are searched for answers.
const SEARCHED: u64 = 2_000;
/// A subject with more records than this is not made anew.
const REPLAYED: u64 = 20_000;
/// Records read at once.
const PAGE: u32 = 500;

/// A record among those that are shown.
struct Link {
    heard: Heard,
    /// The one that it answers.
    answers: Option<Hash>,
    deep: u8,
}

/// A subject just before and just after a record.
struct Step {
    before: Option<Arc<State>>,
    after: Arc<State>,
}

/// By record and subject.
type Steps = BTreeMap<(Hash, Subject), Step>;

/// What a record moved, and the records that answer it with what these moved.
pub(crate) fn of(app: &App, record: &str) -> Result<Consequences, UserError> {
    let firm = app.firm()?;
    let id: Hash = record
        .parse()
        .map_err(|_| UserError::new("unknown-record").at("record").with("value", record))?;
    // What is in no block yet has moved nothing.
    let Some(stored) = firm.node.record(&id)? else {
        return Ok(Consequences::default());
    };
    let (links, cut) = chain(&firm, stored)?;
    let steps = replay(&firm, &links)?;
    let mut consequences = Consequences {
        cut,
        ..Consequences::default()
    };
    for link in links {
        let moved = moved(&firm, &link.heard, &steps)?;
        match link.answers {
            None => consequences.moved = moved,
            Some(answers) => consequences.followed.push(Followed {
                record: timeline::entry(&firm, &link.heard)?,
                answers: answers.to_string(),
                moved,
            }),
        }
    }
    Ok(consequences)
}

/// The record, those that answer it and those that answer these, nearest first; and whether there are more.
fn chain(firm: &Firm, stored: Stored) -> Result<(Vec<Link>, bool), UserError> {
    let mut known = BTreeSet::from([stored.record.id()]);
    let mut open = VecDeque::from([Link {
        heard: timeline::hear(stored)?,
        answers: None,
        deep: 0,
    }]);
    let mut links = Vec::new();
    while links.len() < MOST
        && let Some(link) = open.pop_front()
    {
        if link.deep < DEEP {
            let (answers, deep) = (Some(link.heard.stored.record.id()), link.deep + 1);
            for heard in answers_to(firm, &link.heard)? {
                if known.insert(heard.stored.record.id()) {
                    open.push_back(Link { heard, answers, deep });
                }
            }
        }
        links.push(link);
    }
    Ok((links, !open.is_empty()))
}

/// How many records of a subject were there before one of a block.
fn place(firm: &Firm, subject: &Subject, stored: &Stored) -> Result<u64, UserError> {
    let (mut low, mut high) = (0, firm.node.entry(subject)?.map_or(0, |entry| entry.count));
    while low < high {
        let middle = u64::midpoint(low, high);
        let found = firm.node.history(subject, middle, 1)?;
        match found.first() {
            Some(one) if (one.height, one.index) < (stored.height, stored.index) => low = middle + 1,
            _ => high = middle,
        }
    }
    Ok(low)
}

/// The records that answer one, oldest first. Whoever answers speaks of what it speaks of; those who only hear of it need not be searched.
fn answers_to(firm: &Firm, heard: &Heard) -> Result<Vec<Heard>, UserError> {
    let record = &heard.stored.record;
    let id = record.id();
    let mut found = BTreeMap::new();
    for subject in heard.payload.touches(record.party())?.subjects() {
        let from = place(firm, &subject, &heard.stored)? + 1;
        for at in (from..from + SEARCHED).step_by(PAGE as usize) {
            let page = firm.node.history(&subject, at, PAGE)?;
            let last = page.len() < PAGE as usize;
            let answers = page.into_iter().filter(|stored| stored.record.refers().contains(&id));
            found.extend(answers.map(|stored| ((stored.height, stored.index), stored)));
            if last {
                break;
            }
        }
    }
    found.into_values().map(timeline::hear).collect()
}

/// Makes every subject of these records anew, once, and keeps how it stood around each of them.
fn replay(firm: &Firm, links: &[Link]) -> Result<Steps, UserError> {
    let mut wanted: BTreeMap<Subject, BTreeSet<Hash>> = BTreeMap::new();
    for record in links.iter().map(|link| &link.heard.stored.record) {
        for subject in record.subjects() {
            wanted.entry(subject.clone()).or_default().insert(record.id());
        }
    }
    let mut steps = Steps::new();
    for (subject, wanted) in wanted {
        let among = links.iter().map(|link| &link.heard.stored);
        let among = among.filter(|stored| wanted.contains(&stored.record.id()));
        let Some(last) = among.max_by_key(|stored| (stored.height, stored.index)) else {
            continue;
        };
        let count = place(firm, &subject, last)? + 1;
        if count <= REPLAYED {
            fold(firm, &subject, count, &wanted, &mut steps)?;
        }
    }
    Ok(steps)
}

/// Folds the first `count` records of a subject.
fn fold(
    firm: &Firm,
    subject: &Subject,
    count: u64,
    wanted: &BTreeSet<Hash>,
    steps: &mut Steps,
) -> Result<(), UserError> {
    let mut state: Option<Arc<State>> = None;
    for at in (0..count).step_by(PAGE as usize) {
        let page = firm.node.history(subject, at, PAGE)?;
        for stored in page.into_iter().take(usize::try_from(count - at).unwrap_or(usize::MAX)) {
            let heard = timeline::hear(stored)?;
            let after = Arc::new(heard.after(firm, subject, state.as_deref())?);
            let before = state.replace(Arc::clone(&after));
            let id = heard.stored.record.id();
            if wanted.contains(&id) {
                steps.insert((id, subject.clone()), Step { before, after });
            }
        }
    }
    Ok(())
}

/// What a record did to each subject that it is written to.
fn moved(firm: &Firm, heard: &Heard, steps: &Steps) -> Result<Vec<Moved>, UserError> {
    let stored = &heard.stored;
    let id = stored.record.id();
    let step = |subject: &Subject| steps.get(&(id, subject.clone()));
    let present = |subject: &Subject| firm.state(subject);
    // A line may tell of another subject that the same record moved.
    let then = |subject: &Subject| step(subject).map_or_else(|| present(subject), |step| step.before.clone());
    let now = |subject: &Subject| step(subject).map_or_else(|| present(subject), |step| Some(Arc::clone(&step.after)));
    let mut moved = Vec::new();
    for subject in &as_told(heard, &now)? {
        let collects = systems::only_hears(subject);
        // That such a file has heard it the record says itself, also where the file is not here.
        let (mut took, mut changes) = (if collects { Took::Heard } else { Took::Unread }, Vec::new());
        if let Some(Step { before, after }) = step(subject) {
            let was = before.as_ref().map(|before| line(subject, before, stored, &then));
            changes = differences(&was.unwrap_or_default(), line(subject, after, stored, &now));
            took = match before {
                None => Took::Began,
                Some(_) if !changes.is_empty() => Took::Changed,
                Some(before) if before != after => Took::Noted,
                Some(_) => Took::Heard,
            };
        }
        moved.push(Moved {
            row: names::row(firm, subject)?,
            took,
            collects,
            changes,
        });
    }
    Ok(moved)
}

/// The subjects of a record as one leads to the next: what it is about, whom these tell, and so on.
fn as_told(heard: &Heard, lookup: &Lookup<'_>) -> Result<Vec<Subject>, UserError> {
    let record = &heard.stored.record;
    let mut left: BTreeSet<Subject> = record.subjects().iter().cloned().collect();
    let mut open = VecDeque::from_iter(heard.payload.touches(record.party())?.subjects());
    let mut told = Vec::new();
    while let Some(subject) = open.pop_front() {
        if left.remove(&subject) {
            open.extend(lookup(&subject).iter().flat_map(|state| state.tells()).cloned());
            told.push(subject);
        }
    }
    told.extend(left);
    Ok(told)
}

/// What people see of a subject.
fn line(subject: &Subject, state: &Arc<State>, stored: &Stored, lookup: &Lookup<'_>) -> Map<String, Value> {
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
    line.insert("gist".to_owned(), json!(state.gist(stored.time)));
    line
}

/// What differs between two lines.
fn differences(before: &Map<String, Value>, after: Map<String, Value>) -> Vec<Shift> {
    let differing = after.into_iter().filter_map(|(what, after)| {
        let before = before.get(&what).cloned().unwrap_or_default();
        (before != after).then_some(Shift { what, before, after })
    });
    differing.collect()
}
