//! Rule vectors: a signed record, the states that it is judged against, and the outcome. The scenarios write them when a
//! rule set is frozen, and every later version must reproduce them (`tests/fixtures/released/README.md`).

use crate::{Alliance, BlockContext, Context, Entry, RuleSet, State, ValidatedPayload, apply, check};
use ledger::{Hash, Profile, Record, Subject, Time, ValidatorSet};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

/// The sets that have vectors.
const FROZEN_SETS: [RuleSet; 5] = [RuleSet::Two, RuleSet::Three, RuleSet::Four, RuleSet::Five, RuleSet::Six];

#[derive(Serialize, Deserialize)]
struct Vector {
    record: String,
    height: u64,
    time: Time,
    profile: Profile,
    validators: ValidatorSet,
    /// Each subject's state, count, turn and height of its last change.
    entries: BTreeMap<Subject, (String, u64, u64, u64)>,
    /// The earlier records that the rules read, from set 3 on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    earlier: Vec<String>,
    outcome: Outcome,
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Outcome {
    /// For each written subject, the hash of its next state and whether its turn advances.
    Accepted(Vec<(Hash, bool)>),
    /// The rule code.
    Refused(String),
}

/// Judges and applies a record as a validator does. Also returns the next states.
fn execute(record: &Record, ctx: &Context<'_>) -> (Outcome, Vec<State>) {
    let checked = ValidatedPayload::parse(record).and_then(|valid| check(record, &valid, ctx).map(|()| valid));
    let validated = match checked {
        Ok(validated) => validated,
        Err(violation) => return (Outcome::Refused(violation.rule.to_owned()), Vec::new()),
    };
    let at = BlockContext {
        height: ctx.height,
        time: ctx.time,
        alliance: ctx.alliance,
    };
    let next = |subject: &Subject| apply(ctx.state(subject), subject, record, validated.payload(), &at);
    let states: Vec<State> = record.subjects().iter().map(next).collect();
    let hashes = states.iter().map(|state| Hash::of(&state.to_canonical()));
    (
        Outcome::Accepted(hashes.zip(validated.advances_turns()).collect()),
        states,
    )
}

/// The folder to write vectors to, if they are wanted.
pub(super) fn folder() -> Option<PathBuf> {
    std::env::var_os("SEALROAD_WRITE_VECTORS").map(PathBuf::from)
}

/// Adds the paths of a body's members, with those values that look like the names of variants.
fn add_shape(value: &Value, path: &str, shape: &mut BTreeSet<String>) {
    let is_variant = |text: &str| text.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
    match value {
        Value::Object(members) => members
            .iter()
            .for_each(|(name, member)| add_shape(member, &format!("{path}.{name}"), shape)),
        Value::Array(items) => items.iter().for_each(|item| add_shape(item, path, shape)),
        Value::Bool(flag) => shape.extend([format!("{path}={flag}")]),
        Value::String(text) if is_variant(text) => shape.extend([format!("{path}={text}")]),
        _ => shape.extend([path.to_owned()]),
    }
}

/// What tells accepted records of one kind apart: the shape of the body, and the members of states that change.
fn shape_of(record: &Record, ctx: &Context<'_>, states: &[State]) -> BTreeSet<String> {
    let mut shape = BTreeSet::new();
    add_shape(&serde_json::from_str(record.body_json()).unwrap(), "", &mut shape);
    for (subject, state) in record.subjects().iter().zip(states) {
        let before = serde_json::to_value(ctx.state(subject)).unwrap();
        let after = serde_json::to_value(state).unwrap();
        let changed = after
            .as_object()
            .into_iter()
            .flatten()
            .filter(|(name, value)| before.get(name.as_str()) != Some(*value));
        shape.extend(changed.map(|(name, _)| format!("{}:{name}", crate::shared::context::type_of(subject))));
    }
    shape
}

fn outcome_under_previous_set(record: &Record, ctx: &Context<'_>) -> Outcome {
    let [.., rules, _] = RuleSet::ALL;
    let alliance = &Alliance {
        rules,
        ..ctx.alliance.clone()
    };
    execute(record, &Context { alliance, ..*ctx }).0
}

/// Writes the vector of a record under the newest rule set, unless a shorter one of the same case is there.
///
/// Each record that the previous set judges otherwise is a case of its own: a new rule may share an old one's code.
#[expect(clippy::disallowed_methods, reason = "only tests write vectors")]
pub(super) fn write(record: &Record, ctx: &Context<'_>) {
    let Some(folder) = folder() else { return };
    // A scenario of an earlier set gives the states that a ledger has when it switches.
    let alliance = &Alliance {
        rules: RuleSet::NEWEST,
        ..ctx.alliance.clone()
    };
    let ctx = &Context { alliance, ..*ctx };
    let (outcome, states) = execute(record, ctx);
    let is_new = outcome != outcome_under_previous_set(record, ctx);
    let case = match &outcome {
        Outcome::Refused(rule) => rule.clone(),
        Outcome::Accepted(_) => Hash::of(format!("{:?}", shape_of(record, ctx, &states)).as_bytes()).to_string(),
    };
    let entries = ctx.entries.iter().map(|(subject, entry)| {
        let state = String::from_utf8(entry.state.to_canonical()).unwrap();
        (subject.clone(), (state, entry.count, entry.turn, entry.changed))
    });
    let vector = Vector {
        record: record.text().to_owned(),
        height: ctx.height,
        time: ctx.time,
        profile: ctx.alliance.profile,
        validators: ctx.alliance.validators.clone(),
        entries: entries.collect(),
        earlier: ctx.records.iter().map(|earlier| earlier.text().to_owned()).collect(),
        outcome,
    };
    let text = serde_json::to_string(&vector).unwrap();
    let case = if is_new {
        Hash::of(text.as_bytes()).to_string()
    } else {
        case
    };
    let file = folder.join(format!("{}_{case}.json", record.kind().as_str()));
    if !file
        .metadata()
        .is_ok_and(|known| known.len() <= u64::try_from(text.len()).unwrap())
    {
        // Tests run side by side, so a file must appear whole.
        let partial = folder.join(format!("{}-{:?}", std::process::id(), std::thread::current().id()));
        std::fs::write(&partial, text).unwrap();
        std::fs::rename(partial, file).unwrap();
    }
}

impl Vector {
    /// The outcome that this version gives.
    fn replay(&self, rules: RuleSet) -> Outcome {
        let entries = self.entries.iter().map(|(subject, (state, count, turn, changed))| {
            let entry = Entry {
                state: Arc::new(State::parse(state.as_bytes()).unwrap()),
                count: *count,
                turn: *turn,
                changed: *changed,
            };
            (subject.clone(), entry)
        });
        let ctx = Context {
            height: self.height,
            time: self.time,
            alliance: &Alliance {
                profile: self.profile,
                validators: self.validators.clone(),
                rules,
            },
            records: &Vec::from_iter(self.earlier.iter().map(|text| Record::parse(text.as_bytes()).unwrap())),
            has_all_records: true,
            entries: &entries.collect::<BTreeMap<_, _>>(),
        };
        execute(&self.record(), &ctx).0
    }

    fn record(&self) -> Record {
        Record::parse(self.record.as_bytes()).unwrap()
    }
}

/// The vectors that were written when a set was frozen. The file is read at run time to keep it out of every build.
#[expect(clippy::disallowed_methods, reason = "a test reads its fixture")]
fn vectors_of(set: RuleSet) -> Vec<Vector> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/fixtures/released");
    let file = std::fs::read(format!("{folder}/set-{}.zip", set.number())).unwrap();
    let mut archive = zip::ZipArchive::new(std::io::Cursor::new(file)).unwrap();
    let text = std::io::read_to_string(archive.by_name("vectors.jsonl").unwrap()).unwrap();
    text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn frozen_sets_give_the_frozen_outcomes() {
    for set in FROZEN_SETS {
        for (line, vector) in (1..).zip(vectors_of(set)) {
            assert_eq!(
                vector.replay(set),
                vector.outcome,
                "{set:?}, line {line}: {}",
                vector.record
            );
        }
    }
}

#[test]
fn set_5_differs_from_set_4_only_in_the_states_after_closing_an_order() {
    let mut differing = vectors_of(RuleSet::Five);
    differing.retain(|vector| vector.replay(RuleSet::Four) != vector.outcome);
    assert!(!differing.is_empty());
    for vector in differing {
        let is_accepted = matches!(vector.outcome, Outcome::Accepted(_));
        assert!(
            is_accepted && vector.record.contains(r#""close":"#),
            "{}",
            vector.record
        );
    }
}

/// An alliance that is still on set 5 must never accept a record with another result than set 6 would give.
#[test]
fn set_5_refuses_every_record_that_set_6_judges_otherwise() {
    let mut differing = vectors_of(RuleSet::Six);
    differing.retain(|vector| vector.replay(RuleSet::Five) != vector.outcome);
    assert!(!differing.is_empty());
    for vector in differing {
        let refused = Outcome::Refused("shared.rule-set".to_owned());
        assert_eq!(vector.replay(RuleSet::Five), refused, "{}", vector.record);
    }
}

/// The kinds and rules of a set that none of its vectors has.
fn without_vector(set: RuleSet) -> Vec<String> {
    let mut kinds = set.kinds().clone();
    let mut rules = set.rule_codes().clone();
    for vector in vectors_of(set) {
        match &vector.outcome {
            Outcome::Accepted(_) => kinds.remove(vector.record().kind().as_str()),
            Outcome::Refused(rule) => rules.remove(rule),
        };
    }
    kinds.into_iter().chain(rules).collect()
}

#[test]
fn every_kind_and_rule_has_a_vector() {
    // The first needs the states of hundreds of lots. No signed record gets the others under set 2.
    let left_out = [
        "shared.goods-many",
        "shared.kind-differs",
        "shared.rule-set",
        "shared.text-characters",
    ];
    for set in FROZEN_SETS {
        assert_eq!(without_vector(set), left_out, "{set:?}");
    }
}

/// Set 1 stands in for a version with other rules: it judges some records differently, and gives some other states.
#[test]
fn vectors_notice_other_verdicts_and_other_states() {
    let changes = vectors_of(RuleSet::Two).into_iter().filter_map(|vector| {
        let outcome = vector.replay(RuleSet::One);
        let is_accepted = |outcome: &Outcome| matches!(outcome, Outcome::Accepted(_));
        (outcome != vector.outcome).then(|| (is_accepted(&vector.outcome), is_accepted(&outcome)))
    });
    let changes: BTreeSet<(bool, bool)> = changes.collect();
    assert!(
        changes.contains(&(true, false)) && changes.contains(&(true, true)),
        "{changes:?}"
    );
}
