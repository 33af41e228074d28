//! The letters of the firm's computers, and plain counters such as `LN-2026-0007`. Trade documents use `trade::series`.
//!
//! Each computer but that of the root key counts under a letter of its own, as in `SO-2026-B-0001` (decision 0090).

use crate::backup::restores;
use crate::keys;
use crate::open_ledger::Workspace;
use crate::records::subjects::{created_subjects, parse_payload};
use base::error::Result;
use ledger::{DAY_MILLIS, PublicKey, Subject, Time};
use serde_json::json;
use systems::parties::state::PartyState;
use systems::view::Row;
use systems::{HasSubjectType, SubjectType};

/// Without I and O, which look like digits.
const LETTERS: &[u8] = b"ABCDEFGHJKLMNPQRSTUVWXYZ";
/// Where the local store has this computer's letter, for the time in which its keys are locked.
const LETTER_KEY: (&str, &str) = ("own-desk", "letter");

/// B to Z for 1 to 23, then BA, BB and so on.
fn letter_at(position: usize) -> String {
    let last = char::from(LETTERS[position % LETTERS.len()]);
    match position / LETTERS.len() {
        0 => last.to_string(),
        rest => format!("{}{last}", letter_at(rest)),
    }
}

/// Every key that was ever granted, with its letter. Mandates are only appended, so a letter never passes on.
fn letters(state: &PartyState) -> Vec<(PublicKey, String)> {
    let mut all: Vec<(PublicKey, String)> = Vec::new();
    for mandate in state.keys.iter().filter(|mandate| keys::is_granted(mandate)) {
        if all.iter().all(|(key, _)| *key != mandate.key) {
            all.push((mandate.key, letter_at(all.len() + 1)));
        }
    }
    all
}

/// The letter of a clerk's or device's key.
pub fn letter_of(state: &PartyState, key: &PublicKey) -> Option<String> {
    let found = letters(state).into_iter().find(|(granted, _)| granted == key);
    found.map(|(_, letter)| letter)
}

fn remembered_letter(workspace: &Workspace) -> Result<Option<String>> {
    let stored = workspace
        .local_store
        .get_as::<Option<String>>(LETTER_KEY.0, LETTER_KEY.1)?;
    Ok(stored.flatten())
}

/// The letters in the numbers that are proposed. After a restore they are some that no sent number can have, until a
/// person has said how far each series had come.
pub fn proposed_letter(workspace: &Workspace) -> Result<Option<String>> {
    match restores::open_letters(workspace)? {
        Some(letters) => Ok(Some(letters)),
        None => own_letter(workspace),
    }
}

/// The letter in this computer's numbers; none if it has the root key.
pub fn own_letter(workspace: &Workspace) -> Result<Option<String>> {
    if !workspace.is_alliance() {
        return Ok(None);
    }
    let Some(key) = workspace.public_key(&workspace.identity().key) else {
        return remembered_letter(workspace);
    };
    let state = keys::party_state(workspace, &workspace.party())?;
    Ok(state.and_then(|state| letter_of(&state, &key)))
}

pub(crate) fn remember_letter(workspace: &Workspace) -> Result<()> {
    let letter = own_letter(workspace)?;
    if !remembered_letter(workspace).is_ok_and(|remembered| remembered == letter) {
        workspace.local_store.put(LETTER_KEY.0, LETTER_KEY.1, &json!(letter))?;
    }
    Ok(())
}

/// The letters of the firm's other computers.
pub fn other_letters(workspace: &Workspace) -> Result<Vec<String>> {
    let own = own_letter(workspace)?;
    let state = keys::party_state(workspace, &workspace.party())?;
    let all = state.iter().flat_map(letters).map(|(_, letter)| letter);
    Ok(all.filter(|letter| Some(letter) != own.as_ref()).collect())
}

/// Whether a stem is that of the computer with this letter. A series such as `B-001` is the firm's own.
pub fn has_letter(stem: &str, letter: &str) -> bool {
    let before = stem.strip_suffix('-').and_then(|rest| rest.strip_suffix(letter));
    before.is_some_and(|before| before.ends_with(|last: char| !last.is_alphanumeric()))
}

/// The stem under which this computer counts in a series.
pub fn own_stem(workspace: &Workspace, stem: &str) -> Result<String> {
    Ok(with_letter(stem, proposed_letter(workspace)?))
}

fn with_letter(stem: &str, letter: Option<String>) -> String {
    match letter.filter(|letter| !has_letter(stem, letter)) {
        None => stem.to_owned(),
        Some(letter) if stem.is_empty() => format!("N-{letter}-"),
        Some(letter) if stem.ends_with(char::is_alphanumeric) => format!("{stem}-{letter}-"),
        Some(letter) => format!("{stem}{letter}-"),
    }
}

/// Like [`own_stem`], for numbers that leave the firm and of which nobody is asked after a restore. A restore may have
/// lost those that were given `since` a time, so its letters stay.
pub fn unasked_stem(workspace: &Workspace, stem: &str, since: Time) -> Result<String> {
    let stem = own_stem(workspace, stem)?;
    Ok(with_letter(&stem, restores::letters_since(workspace, since)?))
}

/// The [`unasked_stem`] `PREFIX-YEAR-` of a series that begins again each year.
pub fn yearly_stem(workspace: &Workspace, prefix: &str) -> Result<String> {
    let year = super::days::today(workspace).format("%Y");
    let new_year = format!("{year}-01-01T00:00:00.000Z").parse().unwrap_or(Time::MIN);
    // The firm's year may begin before that of UTC.
    unasked_stem(
        workspace,
        &format!("{prefix}-{year}-"),
        new_year.plus_millis(-DAY_MILLIS),
    )
}

/// The next number `PREFIX-YEAR-NNNN` that neither a subject of ours of this type nor a rejected record has.
pub fn next_number(workspace: &Workspace, subject_type: SubjectType, prefix: &str) -> Result<String> {
    let first = format!("{prefix}-{}-0000", super::days::today(workspace).format("%Y"));
    next_after(workspace, subject_type, &first)
}

/// Like [`next_number`], in the series of `last`, whose final digits count up.
pub fn next_after(workspace: &Workspace, subject_type: SubjectType, last: &str) -> Result<String> {
    let (stem, _) = split_counter(last);
    next_in_stem(workspace, subject_type, &own_stem(workspace, stem)?, last)
}

/// Like [`next_number`], under the [`yearly_stem`].
pub fn next_outside_number(workspace: &Workspace, subject_type: SubjectType, prefix: &str) -> Result<String> {
    let stem = yearly_stem(workspace, prefix)?;
    next_in_stem(workspace, subject_type, &stem, &format!("{stem}0000"))
}

fn next_in_stem(workspace: &Workspace, subject_type: SubjectType, stem: &str, last: &str) -> Result<String> {
    let (_, digits) = split_counter(last);
    let us = workspace.party();
    let highest = workspace
        .node
        .with_confirmed(|tables| tables.highest_numbers(subject_type.name(), &us, stem))?;
    let unconfirmed = unconfirmed_numbers(workspace, subject_type)?;
    let numbers = highest.iter().map(String::as_str).chain([last]);
    let numbers = numbers.chain(unconfirmed.iter().map(String::as_str));
    let in_series = numbers.map(split_counter).filter(|(other, _)| *other == stem);
    let counters = in_series.filter_map(|(_, counter)| counter.parse::<u64>().ok());
    let mut counter = counters.max().unwrap_or_default();
    // The tables may lag behind the ledger.
    loop {
        counter += 1;
        let number = format!("{stem}{counter:0width$}", width = digits.len());
        match subject_type.subject(&us, &number) {
            Ok(subject) if workspace.pending().state(&subject)?.is_some() => {}
            _ => return Ok(number),
        }
    }
}

/// The numbers that our rejected and pending records give to subjects of this type. They may be on printed documents.
pub fn unconfirmed_numbers(workspace: &Workspace, subject_type: SubjectType) -> Result<Vec<String>> {
    // The outbox first, or a record that is rejected in between would be in neither.
    let us = workspace.party();
    let outbox = workspace.node.outbox()?;
    let rejected = workspace.node.rejected_records()?;
    let is_of_type = |subject: &Subject| subject.is_a(subject_type);
    let records = rejected.iter().map(|rejected| &rejected.record).chain(&outbox);
    let ours = records.filter(|record| *record.party() == us && record.subjects().iter().any(is_of_type));
    let created = ours
        .filter_map(parse_payload)
        .flat_map(|payload| created_subjects(&payload, &us));
    Ok(created
        .filter(is_of_type)
        .map(|subject| Row::from_subject(&subject).number)
        .collect())
}

/// Splits a number into its stem and at most nine final digits.
pub fn split_counter(number: &str) -> (&str, &str) {
    let digits = number.bytes().rev().take(9).take_while(u8::is_ascii_digit).count();
    number.split_at(number.len() - digits)
}
