//! Splits a long declaration into parts and a closing record, joins them, and checks that they agree (protocol section
//! 31).

use super::records::{Declaration, DeclarationPart, DeclarationParts, FilingLine, MAX_PART_BYTES, MAX_PARTS};
use crate::shared::check;
use crate::shared::context::{Context, Lookup, RecordMeta, Result, Violation};
use crate::shared::parts::{Parts, Split, mismatch};
use crate::{Payload, State};
use ledger::{Hash, Party, Subject};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Lines of a declaration in parts.
pub const MAX_LINES: usize = 999;
/// Bytes of a declaration that is one record; the rest is for the subjects that it reads and its commitments.
const MAX_INLINE_BYTES: usize = 46_000;

/// The declaration that a record files or amends.
pub(crate) const fn declaration_of(payload: &Payload) -> Option<&Declaration> {
    match payload {
        Payload::FilingMade(record) => Some(&record.declaration),
        Payload::FilingAmended(record) => Some(&record.declaration),
        _ => None,
    }
}

/// The payload with other lines and parts in its declaration.
fn with_lines(payload: &Payload, lines: Vec<FilingLine>, parts: Option<DeclarationParts>) -> Payload {
    let mut changed = payload.clone();
    let declaration = match &mut changed {
        Payload::FilingMade(record) => Some(&mut record.declaration),
        Payload::FilingAmended(record) => Some(&mut record.declaration),
        _ => None,
    };
    if let Some(declaration) = declaration {
        (declaration.lines, declaration.parts) = (lines, parts.map(Box::new));
    }
    changed
}

fn canonical(value: &impl serde::Serialize) -> Vec<u8> {
    // Validated lines have a canonical form.
    ledger::canonical::to_bytes(value).unwrap_or_default()
}

fn certificates_of(lines: &[FilingLine]) -> Vec<Subject> {
    let all: BTreeSet<&Subject> = lines.iter().flat_map(|line| &line.certificates).collect();
    all.into_iter().cloned().collect()
}

/// The longest runs of lines that each fit in a part, which also reads the part before it.
fn chunks(lines: &[FilingLine]) -> Vec<&[FilingLine]> {
    let mut chunks = Vec::new();
    let mut first = 0;
    let mut bytes = 1;
    let mut read: BTreeSet<&Subject> = BTreeSet::new();
    for (index, line) in lines.iter().enumerate() {
        let size = canonical(line).len() + 1;
        let named = line.certificates.iter().chain([&line.product]);
        bytes += size;
        read.extend(named.clone());
        if index > first && (bytes > MAX_PART_BYTES || read.len() >= ledger::limits::READS) {
            chunks.push(&lines[first..index]);
            (first, bytes, read) = (index, size + 1, named.collect());
        }
    }
    chunks.push(&lines[first..]);
    chunks
}

/// See [`crate::parts::split`].
pub(crate) fn split(payload: &Payload, author: &Party, id: &str) -> Result<Option<Split>> {
    let Some(declaration) = declaration_of(payload).filter(|declaration| declaration.parts.is_none()) else {
        return Ok(None);
    };
    if payload.access_set(author).is_ok() && canonical(declaration).len() <= MAX_INLINE_BYTES {
        return Ok(None);
    }
    let validated = declaration.validate_up_to(MAX_LINES);
    validated.map_err(|violation| violation.with_prefix("declaration"))?;
    let sections = chunks(&declaration.lines);
    let Some(count) = u8::try_from(sections.len()).ok().filter(|count| *count <= MAX_PARTS) else {
        let fitting: usize = sections.iter().take(MAX_PARTS.into()).map(|lines| lines.len()).sum();
        let violation = Violation::new("shared.list-length", "declaration.lines");
        return Err(violation.with("least", 1).with("most", fitting));
    };
    let part = |(index, lines): (u8, &[FilingLine])| {
        let id = id.to_owned();
        let lines = lines.to_vec();
        Payload::DeclarationPart(DeclarationPart { id, index, lines })
    };
    let parts = DeclarationParts {
        certificates: certificates_of(&declaration.lines),
        lines: Parts {
            count,
            digest: Hash::of(&canonical(&declaration.lines)),
            first: 1,
            id: id.to_owned(),
            owner: *author,
        },
    };
    Ok(Some(Split {
        parts: (1..=count).zip(sections).map(part).collect(),
        closing: with_lines(payload, Vec::new(), Some(parts)),
    }))
}

/// Reads the lines from their parts and checks the digest.
fn read_lines(parts: &Parts, lookup: &Lookup<'_>) -> Result<Vec<FilingLine>> {
    let mut lines = Vec::new();
    for subject in parts.subjects() {
        let missing = || Violation::new("shared.no-such-subject", "").with("subject", &subject);
        let state = lookup(&subject).ok_or_else(missing)?;
        let State::DeclarationPart(part) = &*state else {
            return Err(mismatch());
        };
        lines.extend_from_slice(&part.lines);
    }
    if Hash::of(&canonical(&lines)) == parts.digest {
        Ok(lines)
    } else {
        Err(mismatch())
    }
}

/// See [`crate::parts::join`].
pub(crate) fn join(payload: &Payload, lookup: &Lookup<'_>) -> Option<Payload> {
    let parts = declaration_of(payload)?.parts.as_ref()?;
    Some(with_lines(payload, read_lines(&parts.lines, lookup).ok()?, None))
}

/// Checks that a closing record binds its author's parts and states their certificates.
pub(super) fn check_closing(meta: &RecordMeta<'_>, parts: &DeclarationParts, ctx: &Context<'_>) -> Result<()> {
    let lookup = |subject: &Subject| ctx.entries.get(subject).map(|entry| Arc::clone(&entry.state));
    let lines = read_lines(&parts.lines, &lookup)?;
    check::list(&lines, 1, MAX_LINES, "declaration.lines")?;
    if parts.lines.owner == *meta.party && certificates_of(&lines) == parts.certificates {
        Ok(())
    } else {
        Err(mismatch())
    }
}
