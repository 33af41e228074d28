//! The final checks of the story: on every validator, in the evidence, and in the files on disk.

use app::{ErrorCode, Result, UserError};
use customs::checks::{FindingLevel, check};
use customs::trade_documents::{DeclarationDocument, TradeDocuments, Waybill};
use formats::decimal::Decimal;
use goods::verify::subject_state;
use ledger::{Evidence, Subject, Time, Trust, Verdict};
use node::Node;
use serde::Serialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use systems::contracts::evaluate::clause_outcome;
use systems::credit::deposit_model::{Trade, propose_deposit};
use systems::{Alliance, BlockContext, Payload, State, apply};

/// The results of the final checks.
#[derive(Debug, Default, Serialize)]
pub(super) struct StoryChecks {
    /// The result of each contract clause, in basis points of the contract's value.
    pub(super) owed: Vec<u32>,
    /// All validators calculate byte-identical clause results.
    pub(super) equal: bool,
    /// The contract's evidence verifies and gives the same results.
    pub(super) evidence: bool,
    /// Replaying all records reproduces the stored states.
    pub(super) replay: bool,
    /// Number of private values searched for.
    pub(super) sealed: usize,
    /// The private values found in the validators' files. `searched` confirms that the same search finds public data.
    pub(super) leaked: Vec<String>,
    pub(super) searched: bool,
}

impl StoryChecks {
    pub(super) fn all_passed(&self) -> bool {
        let confidential = self.sealed > 0 && self.leaked.is_empty() && self.searched;
        self.equal && self.evidence && self.replay && confidential && self.owed.iter().any(|share| *share > 0)
    }
}

fn unknown_subject_error(subject: &Subject) -> UserError {
    ErrorCode::UnknownSubject.with("value", subject)
}

/// Evaluates a contract's clauses. Returns their shares and the serialised calculation.
fn evaluate_clauses(state: &State, time: Time) -> Option<(Vec<u32>, Vec<u8>)> {
    let State::Contract(contract) = state else { return None };
    let clauses = contract.terms.iter().map(|term| clause_outcome(term, contract, time));
    let clauses: Vec<_> = clauses.collect();
    let bytes = serde_json::to_vec(&clauses).ok()?;
    Some((clauses.iter().map(|clause| clause.share.0).collect(), bytes))
}

/// Compares the penalty on each validator and in the contract's evidence.
pub(super) fn check_penalty<'a>(
    nodes: impl Iterator<Item = &'a Node>,
    contract: &Subject,
    evidence: &[u8],
    time: Time,
    checks: &mut StoryChecks,
) -> Result<()> {
    let mut found = BTreeSet::new();
    for (at, node) in nodes.enumerate() {
        let entry = node.entry(contract)?.ok_or_else(|| unknown_subject_error(contract))?;
        let (owed, bytes) = evaluate_clauses(&entry.state, time).ok_or_else(|| unknown_subject_error(contract))?;
        if at == 0 {
            let report = ledger::verify(evidence, &Trust::Expect(node.anchor()), None);
            let shown = Evidence::parse(evidence)
                .ok()
                .and_then(|file| evaluate_clauses(&subject_state(&file, contract)?, time));
            checks.evidence = report.verdict() == Verdict::Accepted && shown == Some((owed.clone(), bytes.clone()));
            checks.owed = owed;
        }
        found.insert(bytes);
    }
    checks.equal = found.len() == 1;
    Ok(())
}

/// Replays all records and compares the resulting states with the stored ones.
pub(super) fn replay_matches(node: &Node) -> Result<bool> {
    let mut states: BTreeMap<Subject, State> = BTreeMap::new();
    for height in 1..=node.head().map_or(0, |head| head.height) {
        let Some(block) = node.block(height)? else {
            return Ok(false);
        };
        let alliance = Alliance {
            profile: node.genesis().profile(),
            validators: node.validators_of(height)?,
            rules: node.rule_set_at(height)?,
        };
        let at = BlockContext {
            height,
            time: block.header.time,
            alliance: &alliance,
        };
        let (records, _) = node.records_between(None, None, Some(height), 0, u32::MAX)?;
        for stored in records.into_iter().rev() {
            let record = &stored.record;
            let payload = Payload::parse(record.kind(), record.body_json())?;
            for subject in record.subjects() {
                let state = apply(states.get(subject), subject, record, &payload, &at);
                states.insert(subject.clone(), state);
            }
        }
    }
    for (subject, state) in &states {
        let stored_entry = node.entry(subject)?;
        if stored_entry.is_none_or(|entry| *entry.state != *state) {
            return Ok(false);
        }
    }
    Ok(!states.is_empty())
}

/// The contradictions between a declaration in force and what was packed.
pub(super) fn find_contradictions(node: &Node, filing: &Subject) -> Result<Vec<&'static str>> {
    let entry = node.entry(filing)?.ok_or_else(|| unknown_subject_error(filing))?;
    let State::Filing(state) = entry.state.as_ref() else {
        return Err(unknown_subject_error(filing));
    };
    let parse = |stored: node::StoredRecord| Payload::parse(stored.record.kind(), stored.record.body_json());
    let declared = match node.record(&state.declaration)?.map(parse).transpose()? {
        Some(Payload::FilingMade(record)) => DeclarationDocument::from(&record.declaration),
        Some(Payload::FilingAmended(record)) => DeclarationDocument::from(&record.declaration),
        _ => return Err(unknown_subject_error(filing)),
    };
    let mut grams = 0;
    let mut packages = 0;
    for stored in node.history(&state.shipment, 0, u32::MAX)? {
        if let Payload::Packed(record) = parse(stored)? {
            grams += record
                .packages
                .iter()
                .filter_map(|package| package.gross_grams)
                .sum::<i64>();
            packages += record.packages.len();
        }
    }
    let documents = TradeDocuments {
        waybill: Some(Waybill {
            gross: Some(Decimal::from_minor(grams, 3)),
            packages: u32::try_from(packages).ok(),
            ..Waybill::default()
        }),
        declaration: Some(declared),
        ..TradeDocuments::default()
    };
    let found = check(&documents).into_iter();
    let found = found.filter(|finding| finding.level == FindingLevel::Contradiction);
    Ok(found.map(|finding| finding.check).collect())
}

/// The deposit that the deposit model proposes for two firms new to each other, in basis points of the contract's
/// value.
pub(super) fn proposed_deposit() -> Option<i64> {
    let trade = Trade {
        worth: 10_000,
        cost: 8_000,
        discount: 100_000,
        survival: 850_000,
        detection: 900_000,
    };
    propose_deposit(&trade).map(|proposal| proposal.deposit)
}

/// Collects values that occur only in private fields: texts, and numbers too long to match by chance. Firm names and
/// numbers are skipped, since they are public too.
pub(super) fn collect_secrets(value: &Value, found: &mut BTreeSet<String>) {
    match value {
        Value::String(text) if text.len() > 3 => found.extend([text.clone()]),
        Value::Number(number) if number.as_i64().is_some_and(|number| number >= 100_000) => {
            found.extend([":", ",", "["].map(|before| format!("{before}{number}")));
        }
        Value::Array(list) => list.iter().for_each(|one| collect_secrets(one, found)),
        Value::Object(members) => {
            let members = members
                .iter()
                .filter(|(name, _)| !["name", "number"].contains(&name.as_str()));
            members.for_each(|(_, one)| collect_secrets(one, found));
        }
        _ => {}
    }
}

/// The texts that occur in any file of a folder.
pub(super) fn search_files(folder: &Path, texts: &BTreeSet<String>) -> Result<BTreeSet<String>> {
    // A two-byte prefix table skips most positions.
    let mut begins = vec![false; 1 << 16];
    let place = |pair: &[u8]| usize::from(pair[0]) << 8 | usize::from(pair[1]);
    texts.iter().for_each(|text| begins[place(text.as_bytes())] = true);
    let mut found = BTreeSet::new();
    for file in list_files(folder)? {
        let bytes = std::fs::read(&file).map_err(|error| UserError::file(&file, &error))?;
        for (at, _) in bytes.windows(2).enumerate().filter(|(_, pair)| begins[place(pair)]) {
            let here = texts.iter().filter(|text| bytes[at..].starts_with(text.as_bytes()));
            found.extend(here.cloned());
        }
    }
    Ok(found)
}

fn list_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let failed = |error: std::io::Error| UserError::file(folder, &error);
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).map_err(failed)? {
        let path = entry.map_err(failed)?.path();
        if path.is_dir() {
            found.extend(list_files(&path)?);
        } else {
            found.push(path);
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;
    use base::files::TempFolder;
    use serde_json::json;

    #[test]
    fn finds_private_values_in_nested_files() {
        let private = json!({ "amount": { "amount": 477_061, "currency": "EUR" }, "exporter": { "name": "Firm", "phone": "+49 203 555" } });
        let mut texts = BTreeSet::new();
        collect_secrets(&private, &mut texts);
        let folder = TempFolder::create().unwrap();
        std::fs::create_dir_all(folder.0.join("deep")).unwrap();
        let find_in = |text: &str| {
            std::fs::write(folder.0.join("deep/ledger.db"), text).unwrap();
            search_files(&folder.0, &texts).unwrap().into_iter().collect::<Vec<_>>()
        };
        assert_eq!(find_in(r#"Firm owes EUR, "hash":"a9477061c""#), [""; 0]);
        assert_eq!(
            find_in(r#"{"amount":477061,"phone":"+49 203 555"}"#),
            ["+49 203 555", ":477061"]
        );
    }
}
