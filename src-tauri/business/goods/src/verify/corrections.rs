//! Lists what verified evidence shows as corrected, as all three verifiers do (protocol section 43).
//!
//! *Full evidence* holds the records themselves. Evidence *for an audience* holds only notices that validators attest.
//! A correction either voids a record, changes a lot's country of origin, or changes other details.

use super::subject_state;
use base::convert::in_language;
use base::i18n::{Language, translate};
use ledger::disclosure::Disclosure;
use ledger::{Evidence, Subject, Time};
use serde::Serialize;
use systems::projection::{AttestedFacts, NoticeKind};
use systems::shared::places::country_name;
use systems::supply_chain::records::CorrectionReason;
use systems::{Payload, State};
use ts_rs::TS;
use workspace::query::names::number_of;
use workspace::records::subjects::parse_payload;

/// A correction in a file.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ShownCorrection {
    /// `void`, `origin` or `details`.
    pub what: String,
    /// The day in UTC.
    pub day: String,
    /// The RecordId of what was wrong, in full evidence.
    pub record: Option<String>,
    /// Of an origin: the lot, unless it is withheld.
    pub lot: Option<Subject>,
    /// The origin that this lot has now.
    pub origin: Option<String>,
}

/// A correction with only its kind and day.
fn correction(is_void: bool, is_origin: bool, time: Time) -> ShownCorrection {
    let what = if is_void {
        "void"
    } else if is_origin {
        "origin"
    } else {
        "details"
    };
    ShownCorrection {
        what: what.to_owned(),
        day: time.to_string().chars().take(10).collect(),
        record: None,
        lot: None,
        origin: None,
    }
}

/// The corrections among the records of full evidence, in their order.
#[must_use]
pub fn of_evidence(evidence: &Evidence) -> Vec<ShownCorrection> {
    let found = evidence.records.iter().filter_map(|shown| {
        // `lot` is set only if the correction changes a lot's origin.
        let (record, reason, lot) = match parse_payload(&shown.record)? {
            Payload::GoodsCorrected(body) => (body.record, body.reason, body.origin.and(Some(body.about))),
            Payload::ShipmentCorrected(body) => (body.record, body.reason, None),
            other => (other.void()?.record, CorrectionReason::DidNotOccur, None),
        };
        let is_void = reason == CorrectionReason::DidNotOccur;
        let origin = match lot.as_ref().and_then(|lot| subject_state(evidence, lot)) {
            Some(State::Lot(state)) => state.origin,
            _ => None,
        };
        Some(ShownCorrection {
            record: Some(record.to_string()),
            lot: lot.clone(),
            origin,
            ..correction(is_void, lot.is_some(), shown.record.claimed())
        })
    });
    found.collect()
}

/// The corrections that the validators attest in evidence for an audience.
#[must_use]
pub fn of_disclosure(file: &Disclosure) -> Vec<ShownCorrection> {
    let facts = AttestedFacts::of(&file.statement).unwrap_or_default();
    let notices = facts
        .notices
        .iter()
        .filter(|notice| matches!(notice.kind, NoticeKind::Voiding | NoticeKind::Correction));
    let found = notices.map(|notice| {
        let is_origin = notice.corrects.as_deref() == Some("origin");
        let lot = facts
            .goods
            .iter()
            .find(|goods| is_origin && notice.names.contains(&goods.subject));
        ShownCorrection {
            lot: lot.map(|lot| lot.subject.clone()),
            origin: lot.and_then(|lot| lot.origin.clone()),
            ..correction(notice.kind == NoticeKind::Voiding, is_origin, notice.since)
        }
    });
    found.collect()
}

/// A sentence for each correction in full evidence.
#[must_use]
pub fn lines(evidence: &Evidence, language: Language) -> Vec<String> {
    let kinds = evidence
        .records
        .iter()
        .map(|shown| (shown.record.id().to_string(), shown.record.kind().without_form()));
    let kinds: std::collections::BTreeMap<String, &str> = kinds.collect();
    let line = |shown: ShownCorrection| {
        let record = shown.record.unwrap_or_default();
        let kind = kinds
            .get(&record)
            .map(|kind| translate(language, &format!("kinds.{kind}"), &[]))
            .unwrap_or_default();
        let lot = shown
            .lot
            .as_ref()
            .map(number_of)
            .unwrap_or_default()
            // The number comes from a stranger's file, and must not break or forge a printed line.
            .replace(char::is_control, " ");
        let country = shown.origin.as_deref().and_then(country_name).unwrap_or_default();
        let values = [
            ("day", shown.day.as_str()),
            ("kind", kind.as_str()),
            ("record", record.as_str()),
            ("lot", lot.as_str()),
            ("country", in_language(&country, language)),
        ];
        translate(language, &format!("verify.corrected.{}", shown.what), &values)
    };
    of_evidence(evidence).into_iter().map(line).collect()
}
