//! Tests that blocks and stored states do not depend on what is cached, or on what was tried before.

use super::*;
use crate::runtime::driver::Driver;
use crate::store::Sql;
use ledger::{Clock, Party, Profile, RecordDraft, SecretKey, Validator};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::{Access, Entry, Payload};

const SELLER: u8 = 1;
const BUYER: u8 = 2;
const PANIC_NONCE: [u8; 16] = *b"panics when done";

/// Stands for a faulty transition, which has changed states before it panics.
fn panic_if_marked(record: &Record) {
    assert!(!record.nonce().starts_with(&PANIC_NONCE), "planted fault");
}

fn key(firm: u8) -> SecretKey {
    SecretKey::from_seed(&[firm; 32])
}

fn party(firm: u8) -> Party {
    Party::of(key(firm).public())
}

fn now() -> Time {
    "2026-03-01T12:00:00.000Z".parse().unwrap()
}

fn genesis() -> Genesis {
    let validator = Validator {
        key: key(9).public(),
        party: party(SELLER),
        weight: 1,
    };
    let validators = ValidatorSet::new(vec![validator]).unwrap();
    Genesis::new("Cache", Profile::Solo, Clock::System, now(), [3; 16], validators).unwrap()
}

/// The records of a trade, each with a twin that panics.
#[derive(Default)]
struct Trade {
    records: Vec<Candidate>,
    panicking: Vec<Candidate>,
    entries: BTreeMap<Subject, Entry>,
}

impl Trade {
    fn signed() -> Self {
        let mut trade = Self::default();
        for firm in [SELLER, BUYER] {
            let profile = json!({"name": {"en": "Firm"}, "country": "DE", "identifiers": [], "roles": ["exporter"]});
            trade.sign(firm, "parties.registered.1", &json!({ "profile": profile }));
        }
        let seller = party(SELLER);
        let buyer = party(BUYER);
        let product = json!({"number": "P", "name": {"en": "Duvet cover"}, "unit": "H87"});
        trade.sign(SELLER, "supply-chain.product-defined.1", &product);
        let place = json!({"name": "Duisburg", "locode": "DEDUI"});
        let line =
            json!({"product": format!("product:{seller}:P"), "quantity": {"value": 1, "scale": 0, "unit": "H87"}});
        let ordered = json!({"number": "A1", "seller": seller, "lines": [line],
            "delivery": {"incoterm": "DAP", "place": place, "by": "2026-03-20T12:00:00.000Z"}});
        let offer = trade.sign(BUYER, "marketplace.ordered.1", &ordered);
        let order = format!("order:{buyer}:A1");
        trade.sign(
            SELLER,
            "marketplace.accepted.1",
            &json!({"order": order, "offer": offer}),
        );
        for number in ["S1", "S2"] {
            let leg = json!({"from": {"name": "Xi'an", "locode": "CNXIA"}, "to": place, "mode": "rail"});
            let plan = json!({"number": number, "consignor": {"party": seller}, "consignee": {"party": buyer},
                "orders": [order], "legs": [leg]});
            trade.sign(SELLER, "logistics.shipment-planned.1", &plan);
        }
        trade
    }

    fn sign(&mut self, firm: u8, kind: &str, body: &Value) -> Hash {
        let payload = Payload::parse(&kind.parse().unwrap(), &body.to_string()).unwrap();
        let candidate = self.candidate(firm, &payload, [firm; 16]);
        self.panicking.push(self.candidate(firm, &payload, PANIC_NONCE));
        let alliance = Alliance {
            profile: Profile::Solo,
            validators: genesis().validators().clone(),
            rules: RuleSet::NEWEST,
        };
        let at = BlockContext {
            height: 1,
            time: now(),
            alliance: &alliance,
        };
        let validated = candidate.payload.as_ref().unwrap();
        for subject in candidate.record.subjects() {
            let entry = Entry::after(self.entries.get(subject), subject, &candidate.record, validated, &at);
            self.entries.insert(subject.clone(), entry);
        }
        let id = candidate.record.id();
        self.records.push(candidate);
        id
    }

    fn candidate(&self, firm: u8, payload: &Payload, nonce: [u8; 16]) -> Candidate {
        let subscribers = |subject: &Subject| Some(self.entries.get(subject)?.state.subscribers().to_vec());
        let access = payload.access_set_with_subscribers(&party(firm), subscribers).unwrap();
        let exclusive = access.writes.iter().filter(|write| write.access == Access::Exclusive);
        let turn = |subject: &Subject| self.entries.get(subject).map_or(0, |entry| entry.turn);
        let draft = RecordDraft {
            seen: exclusive
                .map(|write| (write.subject.clone(), turn(&write.subject)))
                .collect(),
            network: genesis().network(),
            kind: payload.kind(),
            party: party(firm),
            subjects: access.subjects(),
            reads: access.reads.clone(),
            refers: access.refers.clone(),
            claimed: now(),
            until: now().plus_millis(1_000_000),
            nonce,
            body: payload.body(),
            commits: Vec::new(),
        };
        Candidate::parse(draft.sign(&key(firm)).unwrap())
    }
}

/// All that a reader finds of each subject.
fn stored_subjects(store: &Store) -> Vec<String> {
    let mut states = Vec::new();
    let add = |name: &str, state: &[u8]| states.push((name.to_owned(), state.to_vec()));
    store.for_each_state(add).unwrap();
    let describe = |(name, state): &(String, Vec<u8>)| {
        let subject = name.parse().unwrap();
        let row = store.subject(&subject).unwrap().unwrap();
        let all = store.contiguous_record_numbers(row.number).unwrap();
        assert_eq!(all.len() as u64, row.entry.count);
        assert_eq!(
            store.record_numbers(row.number, 1, 2).unwrap(),
            all[1..all.len().min(3)]
        );
        assert_eq!(*state, row.entry.state.to_canonical());
        assert_eq!(store.state_bytes(&subject).unwrap().as_ref(), Some(state));
        assert_eq!(store.changed_at(&subject.index_key()).unwrap(), Some(row.entry.changed));
        format!("{name} {row:?} {all:?}")
    };
    states.iter().map(describe).collect()
}

/// Fills a new ledger, and returns its newest block's id and its stored states.
fn resulting_ledger(name: &str, fill: impl FnOnce(&mut Chain)) -> (Hash, Vec<String>) {
    let folder = std::env::temp_dir().join(format!("sealroad-cache-{name}-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    Driver::recreate(&folder, &genesis(), false).unwrap();
    fill(&mut Chain::open(&folder, None).unwrap());
    // Opening hashes the stored rows and compares them with the header.
    let chain = Chain::open(&folder, None).unwrap();
    let states = stored_subjects(&chain.store);
    let block = chain.head.unwrap().block;
    drop(chain);
    std::fs::remove_dir_all(&folder).unwrap();
    (block, states)
}

/// Returns the rules by which candidates were refused, and the block of the others.
fn propose(chain: &mut Chain, candidates: &[Candidate]) -> (Vec<&'static str>, PreparedBlock) {
    let time = chain.next_block_time(now());
    let (outcomes, prepared) = chain.build(RuleSet::NEWEST, time, candidates, true).unwrap();
    let refusals = outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Refused(violation) => Some(violation.rule),
        _ => None,
    });
    (refusals.collect(), prepared.unwrap())
}

/// Commits the records in blocks of `size`, and returns how many states were not encoded again.
fn append(chain: &mut Chain, records: &[Candidate], size: usize) -> usize {
    let mut unchanged = 0;
    for block in records.chunks(size) {
        let (refusals, prepared) = propose(chain, block);
        assert!(refusals.is_empty(), "{refusals:?}");
        unchanged += prepared.hashed.iter().filter(|hashed| hashed.state.is_none()).count();
        chain.commit(prepared, None).unwrap();
    }
    unchanged
}

#[test]
fn the_cache_changes_no_block_and_no_state() {
    let records = Trade::signed().records;
    for size in [1, 3] {
        let cached = resulting_ledger("cached", |chain| assert!(append(chain, &records, size) > 0));
        for limit in [0, 3_000] {
            let evicting = resulting_ledger("evicting", |chain| {
                chain.overlay.cache.set_limit(limit);
                append(chain, &records, size);
            });
            assert_eq!(evicting, cached, "blocks of {size}, {limit} bytes");
        }
    }
}

#[test]
fn a_discarded_proposal_leaves_no_trace() {
    let records = Trade::signed().records;
    let expected = resulting_ledger("undisputed", |chain| {
        append(chain, &records, 1);
    });
    let disputed = resulting_ledger("disputed", |chain| {
        for at in 0..records.len() {
            assert!(propose(chain, &records[at..]).0.is_empty());
            let (_, decided) = propose(chain, &records[at..=at]);
            assert!(propose(chain, &records[at..]).0.is_empty());
            chain.commit(decided, None).unwrap();
        }
    });
    assert_eq!(disputed, expected);
}

#[test]
fn a_panicking_or_refused_record_leaves_no_trace() {
    let trade = Trade::signed();
    let expected = resulting_ledger("sound", |chain| {
        append(chain, &trade.records, trade.records.len());
    });
    for (at, twin) in trade.panicking.iter().enumerate() {
        let mut candidates = trade.records.clone();
        candidates.insert(at, twin.clone());
        // After its original, the rules refuse it.
        candidates.push(twin.clone());
        let disturbed = resulting_ledger("disturbed", |chain| {
            chain.overlay.failpoint = Some(panic_if_marked);
            let (refusals, prepared) = propose(chain, &candidates);
            let panicked: Vec<bool> = refusals.iter().map(|rule| *rule == "node.rule-panicked").collect();
            assert_eq!(panicked, [true, false], "record {at}: {refusals:?}");
            chain.commit(prepared, None).unwrap();
        });
        assert_eq!(disturbed, expected, "record {at}");
    }
}

#[test]
fn appended_changes_read_like_those_in_place() {
    let records = Trade::signed().records;
    for size in [1, 2] {
        let in_place = resulting_ledger("in-place", |chain| {
            append(chain, &records, size);
            assert_eq!(chain.store.count_changes().unwrap(), 0);
        });
        // Merged after each block, now and then, at the end, and never, as after a crash.
        for (changes, flushes) in [(1, false), (4, false), (1_000, true), (1_000, false)] {
            let appended = resulting_ledger("appended", |chain| {
                chain.append_limits = AppendLimits {
                    rewritten_subjects: 1,
                    changes,
                };
                // Each block then reads what the one before has written.
                chain.overlay.cache.set_limit(0);
                append(chain, &records, size);
                let waiting = chain.store.count_changes().unwrap();
                assert!(waiting < changes && (waiting > 0 || changes < 1_000), "{waiting}");
                if flushes {
                    chain.flush().unwrap();
                    assert_eq!(chain.store.count_changes().unwrap(), 0);
                }
            });
            assert_eq!(appended, in_place, "blocks of {size}, merged at {changes}");
        }
    }
}

#[test]
fn only_the_states_of_a_large_block_are_compressed() {
    let mut trade = Trade::signed();
    let daily = trade.records.len();
    for number in 0..300 {
        let product =
            json!({"number": format!("P{number}"), "name": {"en": "Duvet cover ".repeat(9).trim()}, "unit": "H87"});
        trade.sign(SELLER, "supply-chain.product-defined.1", &product);
    }
    let (_, states) = resulting_ledger("large", |chain| {
        let compressed = |chain: &Chain| {
            let sql = "SELECT count(*) FROM subjects WHERE substr(state, 1, 1) <> x'7b'";
            chain.store.connection.query_u64(sql, []).unwrap()
        };
        append(chain, &trade.records[..daily], 1);
        assert_eq!(compressed(chain), 0);
        append(chain, &trade.records[daily..], 300);
        assert_eq!(compressed(chain), 300);
    });
    assert!(states.last().unwrap().contains("Duvet cover Duvet cover"));
}
