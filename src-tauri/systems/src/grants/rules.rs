//! Validates the records that give and end grants.

use super::records::{GrantEnded, GrantGiven, grant_subject};
use super::state::{GrantState, MAX_GRANTS, is_in_force};
use crate::shared::context::{Context, RecordMeta, Result, Rule, require};
use crate::shared::rules::rule;
use crate::{Payload, State};
use ledger::Party;

/// Validates a record against the rules of grants.
pub(crate) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    match payload {
        Payload::GrantGiven(record) => check_grant(meta, record, ctx),
        Payload::GrantEnded(record) => check_end(meta, record, ctx),
        _ => Ok(()),
    }
}

fn grants_to<'a>(meta: &RecordMeta<'_>, reader: &Party, ctx: &Context<'a>) -> Option<&'a GrantState> {
    match ctx.state(&grant_subject(meta.party, reader))? {
        State::Grant(grants) => Some(grants),
        _ => None,
    }
}

fn check_grant(meta: &RecordMeta<'_>, record: &GrantGiven, ctx: &Context<'_>) -> Result<()> {
    require(is_in_force(record.until, ctx.time), "grants.over", "until")?;
    let fits = grants_to(meta, &record.reader, ctx)
        .is_none_or(|grants| grants.covers(&record.subject, ctx.time) || grants.count(ctx.time) < MAX_GRANTS);
    require(fits, "grants.full", "reader").map_err(|violation| violation.with("most", MAX_GRANTS))
}

fn check_end(meta: &RecordMeta<'_>, record: &GrantEnded, ctx: &Context<'_>) -> Result<()> {
    let is_granted =
        grants_to(meta, &record.reader, ctx).is_some_and(|grants| grants.covers(&record.subject, ctx.time));
    require(is_granted, "grants.not-granted", "subject")
}

/// The rules of grants.
pub const RULES: &[Rule] = &[
    rule!(
        "grants.own",
        "A party reads its own subjects without a grant.",
        "protocol section 26"
    ),
    rule!(
        "grants.over",
        "A grant that has already expired would never be in force.",
        "protocol section 26"
    ),
    rule!(
        "grants.full",
        "The grants in force from one owner to one reader must fit in a state.",
        "protocol sections 7 and 26"
    ),
    rule!(
        "grants.not-granted",
        "Only a grant that is in force can be ended, so that a mistaken end does not pass for a real one.",
        "protocol section 26"
    ),
];
