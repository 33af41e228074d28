//! The simulation's workload: firm registrations, shipments and validator votes, each resubmitted until it is
//! confirmed.

use crate::traffic::{Traffic, build_payload};
use base::error::{ErrorCode, UserError};
use ledger::{Genesis, Hash, Party, PublicKey, Record, Subject, Validator, ValidatorSet};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// Records that depend on all earlier stages of the same track.
#[derive(Debug, Default)]
struct Stage {
    records: Vec<Record>,
    /// The validator that switches to its next vote key once this stage is confirmed.
    rekeys: Option<usize>,
}

#[derive(Debug)]
struct Track {
    stages: Vec<Stage>,
    /// Index of the stage being submitted.
    at: usize,
    /// The track that must be done before this begins.
    after: Option<usize>,
    /// Whether it waits for the end of the fault phase.
    held: bool,
}

/// The records to submit, and which of them are confirmed.
#[derive(Debug)]
pub struct SimWorkload {
    tracks: Vec<Track>,
    confirmed: BTreeSet<Hash>,
    /// The firms.
    pub parties: Vec<Party>,
    /// Every set that may come into force, by its hash.
    pub sets: BTreeMap<Hash, ValidatorSet>,
    /// Records of another network or with another record's signature, which must never be confirmed.
    pub invalid_records: Vec<Record>,
}

/// Number of shipping firms besides the validators' operators.
const EXTRA_FIRMS: usize = 2;

impl SimWorkload {
    /// Builds firms, shipments and, if `keys` is given, three set changes: the next firm joins with `keys.0`, the
    /// second validator leaves, and the third rotates to `keys.1`.
    ///
    /// # Errors
    /// Never with a valid genesis.
    pub fn new(genesis: &Genesis, shipments: usize, keys: Option<(PublicKey, PublicKey)>) -> Result<Self, UserError> {
        let founders = genesis.validators().validators().len();
        let mut traffic = Traffic::new(genesis.network(), genesis.created(), 1)?;
        let firms = founders + EXTRA_FIRMS;
        let parties = traffic.operators(firms);
        let mut stages = Vec::new();
        for batch in traffic.alliance_setup_records(founders)? {
            let records = batch.into_iter().filter(|record| concerns_parties(record, &parties));
            stages.push(Stage {
                records: records.collect(),
                rekeys: None,
            });
        }
        let mut tracks = vec![Track {
            stages,
            at: 0,
            after: None,
            held: false,
        }];
        // The consignee is the next firm, so the last one receives only; the second may have left before it could ship.
        let senders: Vec<usize> = (0..firms - 1).filter(|firm_index| *firm_index != 1).collect();
        for number in 0..shipments {
            let firm_index = senders[number % senders.len()];
            let records = traffic.shipment_records(firm_index + number / senders.len() * 16)?;
            let stages = vec![Stage { records, rekeys: None }];
            tracks.push(Track {
                stages,
                at: 0,
                after: Some(0),
                // Hold back one shipment, to show that records are confirmed after the faults.
                held: number + 1 == shipments,
            });
        }
        let set = genesis.validators().clone();
        let mut workload = Self {
            tracks,
            confirmed: BTreeSet::new(),
            parties: parties.clone(),
            sets: BTreeMap::from([(set.hash(), set)]),
            invalid_records: build_invalid_records(genesis, &mut traffic)?,
        };
        if let Some(keys) = keys {
            let stages = workload.set_change_stages(genesis, &mut traffic, &parties, keys)?;
            workload.tracks.push(Track {
                stages,
                at: 0,
                after: Some(0),
                held: false,
            });
        }
        Ok(workload)
    }

    fn set_change_stages(
        &mut self,
        genesis: &Genesis,
        traffic: &mut Traffic,
        parties: &[Party],
        (joining, renewed): (PublicKey, PublicKey),
    ) -> Result<Vec<Stage>, UserError> {
        let founders = genesis.validators().validators().len();
        let of = |set: &ValidatorSet, party: &Party| set.validators().iter().find(|one| one.party == *party).cloned();
        let mut set = genesis.validators().clone();
        let mut stages = Vec::new();
        let missing = || UserError::new(ErrorCode::BadRecord).with("what", "no such validator");
        let newcomer = Validator {
            key: joining,
            party: parties[founders],
            weight: 1,
        };
        let leaver = of(&set, &parties[1]).ok_or_else(missing)?;
        let before = of(&set, &parties[2]).ok_or_else(missing)?;
        let after = Validator {
            key: renewed,
            ..before.clone()
        };
        let none = |one: &Validator| Validator {
            weight: 0,
            ..one.clone()
        };
        let steps = [
            (vec![newcomer], None),
            (vec![none(&leaver)], None),
            (vec![none(&before), after], Some(2)),
        ];
        for (mut changes, rekeys) in steps {
            changes.sort_by_key(|change| change.key);
            let operators: Vec<usize> = (0..=founders).filter(|at| of(&set, &parties[*at]).is_some()).collect();
            let body = json!({"changes": changes, "reason": "as agreed"});
            let proposal = traffic.sign(operators[0], &build_payload("alliance.validators-proposed.1", body)?)?;
            let body = json!({"proposal": proposal.id(), "approve": true});
            // More than two thirds; the proposer's approval is implied.
            let voters = &operators[1..=operators.len() * 2 / 3];
            let yes = build_payload("alliance.validators-voted.1", body)?;
            let votes = voters.iter().map(|at| traffic.sign(*at, &yes));
            stages.push(Stage {
                records: vec![proposal],
                rekeys: None,
            });
            stages.push(Stage {
                records: votes.collect::<Result<_, _>>()?,
                rekeys,
            });
            let mut validators = set.validators().to_vec();
            validators.retain(|one| changes.iter().all(|change| change.key != one.key));
            validators.extend(changes.into_iter().filter(|change| change.weight > 0));
            set = ValidatorSet::new(validators)
                .map_err(|error| UserError::new(ErrorCode::BadRecord).with("what", error))?;
            self.sets.insert(set.hash(), set.clone());
        }
        Ok(stages)
    }

    /// The unconfirmed records of the current stages.
    pub fn pending(&self) -> impl Iterator<Item = &Record> {
        let is_started = |track: &&Track| !track.held && track.after.is_none_or(|before| self.tracks[before].is_done());
        let tracks = self.tracks.iter().filter(is_started);
        let stages = tracks.filter_map(|track| track.stages.get(track.at));
        let records = stages.flat_map(|stage| &stage.records);
        records.filter(|record| !self.confirmed.contains(&record.id()))
    }

    /// All valid records, in no particular order.
    pub fn all_records(&self) -> Vec<&Record> {
        let stages = self.tracks.iter().flat_map(|track| &track.stages);
        stages.flat_map(|stage| &stage.records).collect()
    }

    /// The confirmed records, for resubmitting as duplicates.
    pub fn confirmed_records(&self) -> impl Iterator<Item = &Record> {
        let stages = self.tracks.iter().flat_map(|track| &track.stages);
        let records = stages.flat_map(|stage| &stage.records);
        records.filter(|record| self.confirmed.contains(&record.id()))
    }

    /// Releases the tracks that waited for the end of the fault phase.
    pub fn release_held_tracks(&mut self) {
        self.tracks.iter_mut().for_each(|track| track.held = false);
    }

    /// Marks a record as confirmed.
    pub fn confirm(&mut self, id: Hash) {
        self.confirmed.insert(id);
    }

    /// Advances past confirmed stages and returns the validators whose vote key changed.
    pub fn advance(&mut self) -> Vec<usize> {
        let mut rekeyed = Vec::new();
        for track in &mut self.tracks {
            while let Some(stage) = track.stages.get(track.at) {
                if !stage.records.iter().all(|record| self.confirmed.contains(&record.id())) {
                    break;
                }
                rekeyed.extend(stage.rekeys);
                track.at += 1;
            }
        }
        rekeyed
    }

    /// Whether a party may read a subject of this workload whole, decided apart from the reading rules. `None` for
    /// another firm's product, which it may read once the goods are packed for it.
    pub fn may_read(&self, party: &Party, subject: &Subject) -> Option<bool> {
        let is_consignee = |pair: &[Party]| subject.owner() == Some(pair[0]) && pair[1] == *party;
        match subject.as_str().split(':').next() {
            _ if subject.owner() == Some(*party) => Some(true),
            Some("party" | "alliance") => Some(true),
            Some("shipment") => Some(self.parties.windows(2).any(is_consignee)),
            Some("product") => None,
            _ => Some(false),
        }
    }

    /// Whether all valid records are confirmed.
    pub fn is_done(&self) -> bool {
        self.tracks.iter().all(Track::is_done)
    }
}

impl Track {
    fn is_done(&self) -> bool {
        self.at >= self.stages.len()
    }
}

/// Whether a setup record is needed by these parties.
fn concerns_parties(record: &Record, parties: &[Party]) -> bool {
    if record.kind().as_str() == "alliance.member-voted.1" {
        let body = record.body_json();
        return parties.iter().any(|party| body.contains(&party.to_string()));
    }
    parties.contains(record.party())
}

/// Well-formed records that must never be confirmed.
fn build_invalid_records(genesis: &Genesis, traffic: &mut Traffic) -> Result<Vec<Record>, UserError> {
    let elsewhere = Hash::of(b"another network");
    let mut other_traffic = Traffic::new(elsewhere, genesis.created(), 1)?;
    let mut bad = other_traffic.shipment_records(0)?;
    bad.truncate(2);
    let inspected = |traffic: &mut Traffic, note: &str| {
        let place = traffic.operators(1)[0];
        let at = json!({"time": genesis.created(), "zone": "+08:00"});
        let about = format!("lot:{place}:L-0");
        let body = json!({"about": about, "outcome": "passed", "at": at, "note": note});
        traffic.sign(0, &build_payload("supply-chain.inspected.1", body)?)
    };
    let one = inspected(traffic, "one")?;
    let other = inspected(traffic, "other")?;
    bad.extend(with_proof_of(&one, &other));
    Ok(bad)
}

/// A copy of `record` with the signature of `other`.
pub fn with_proof_of(record: &Record, other: &Record) -> Option<Record> {
    let proof = |record: &Record| {
        let value: Value = serde_json::from_slice(record.bytes()).ok()?;
        Some(value.get("proof")?.get("proofValue")?.as_str()?.to_owned())
    };
    let text = record.text().replace(&proof(record)?, &proof(other)?);
    Record::parse(text.as_bytes()).ok()
}
