//! A grant lets another firm read one subject. This module decides who may give one, says what giving it means, and
//! lists the grants given and received.

pub mod calls;
mod lists;
mod readers;
mod sign_preview;
pub mod types;

pub use lists::{add_home_entries, grants_of_subject};

use base::error::{ErrorCode, Result, UserError};
use chrono::NaiveDate;
use ledger::{Party, Record, Subject, Time};
use lists::grants_page;
use std::collections::BTreeSet;
use systems::grants::is_grantable;
use systems::{KindId, Payload, SubjectType};
use workspace::hooks::system::{AvailableAction, SigningContext};
use workspace::hooks::traits::{DerivationHooks, ReviewHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::query::days::firm_zone;
use workspace::read_model::Derivation;
use workspace::reads::Lookups;
use workspace::signing::types::SigningEffect;

/// The system of grants.
pub struct Grants;

impl DerivationHooks for Grants {
    fn derived_types(&self) -> &'static [SubjectType] {
        lists::NEWS.types
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        lists::derive(derivation)
    }
}

impl SigningHooks for Grants {
    /// Refuses a grant of a subject to which we are no party. The ledger would accept it, but it would have no effect.
    fn check(&self, workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
        let Payload::GrantGiven(grant) = payload else {
            return Ok(None);
        };
        // A subject that an earlier record of the same signing writes may have no state yet to name its parties.
        let is_new = earlier.iter().any(|record| record.subjects().contains(&grant.subject));
        let may_grant = is_new || parties_to(workspace, &grant.subject)?.contains(&workspace.party());
        Ok((!may_grant).then(|| ErrorCode::GrantNotAParty.at("subject").with("value", &grant.subject)))
    }
}

impl ReviewHooks for Grants {
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::GrantGiven(_) => Some("consequence.grant-irreversible"),
            Payload::GrantEnded(_) => Some("consequence.grant-renewable"),
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }
}

/// The firms whose grant of a subject has effect, as far as this node knows.
fn parties_to(workspace: &Workspace, subject: &Subject) -> Result<BTreeSet<Party>> {
    // A firm can consent before its first trade creates its credit file.
    if systems::is_sink(subject) {
        return Ok(subject.owner().into_iter().collect());
    }
    let Some(state) = workspace.pending().entry(subject)?.map(|entry| entry.state) else {
        return Ok(BTreeSet::new());
    };
    Lookups::run(|lookups| {
        systems::access::parties(subject, &state, &|other| {
            lookups.value(workspace.confirmed_state(other))
        })
    })
}

/// The action that shares a subject, if we are a party to it and there is anybody to share it with.
pub fn share_action(workspace: &Workspace, subject: &Subject) -> Result<Option<AvailableAction>> {
    if !workspace.is_alliance() || !is_grantable(subject) {
        return Ok(None);
    }
    let is_party = parties_to(workspace, subject)?.contains(&workspace.party());
    Ok(is_party.then_some((KindId::GrantGiven, None)))
}

/// Parses the last day of a grant, `2027-03-31`, as that day's last moment in the firm's time zone.
///
/// # Errors
/// `grant-bad-day`.
pub fn parse_last_day(text: &str) -> Result<Time> {
    let day = NaiveDate::parse_from_str(text.trim(), "%Y-%m-%d").ok();
    let end = day.and_then(|day| {
        day.and_hms_milli_opt(23, 59, 59, 999)?
            .and_local_timezone(firm_zone())
            .latest()
    });
    end.and_then(|end| Time::from_millis(end.timestamp_millis()).ok())
        .ok_or_else(|| ErrorCode::GrantBadDay.at("until").with("value", text))
}
