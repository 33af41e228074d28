//! Counts the statuses that an import will sign, so that a person can compare them with what they expect.

use crate::files::field_values::code_of;
use crate::files::types::readings::ReadingTotal;
use base::i18n::{self, Language};
use formats::status_words::StatusKind;
use parcels::tracking::ParcelIntake;
use shipping::tracking::types::{StatusLine, StatusOutcome};
use std::collections::BTreeMap;

pub(in crate::files) fn status_total(label: String, code: String, count: u32) -> ReadingTotal {
    ReadingTotal {
        name: "status".to_owned(),
        label,
        value: count.to_string(),
        unit: code,
    }
}

/// The new events of freight by their kind, and the parcels by the status that they will have.
pub(super) fn of_statuses(lines: &[StatusLine], intake: &ParcelIntake, language: Language) -> Vec<ReadingTotal> {
    let mut kinds = BTreeMap::<StatusKind, u32>::new();
    for line in lines.iter().filter(|line| line.outcome == StatusOutcome::New) {
        let kind = line.reported.as_ref().map_or(line.event.kind, |status| status.kind);
        *kinds.entry(kind).or_default() += 1;
    }
    let total = |prefix: &str, code: String, count: u32| {
        status_total(i18n::translate(language, &format!("{prefix}{code}"), &[]), code, count)
    };
    let of_freight = kinds
        .iter()
        .map(|(kind, count)| total("tracking.kinds.", code_of(kind), *count));
    let of_parcels = intake
        .statuses
        .iter()
        .map(|(status, count)| total("parcels.status.", code_of(status), *count));
    of_freight.chain(of_parcels).collect()
}
