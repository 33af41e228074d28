//! Stateful validation of party records, and the mandate check that every record must pass.

use super::capacity::Budget;
use super::records::{MandateGranted, MandateRevoked, PartnerLinked, RecoveryNamed, RootReplaced};
use super::sealed::{PROFILE_FIELD, profile_of};
use super::state::{Mandate, PartyState};
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, owned_by, require};
use crate::shared::rules::rule;
use crate::{Payload, State};
use ledger::{Kind, PublicKey, Record, Subject};

fn author_state<'a>(meta: &RecordMeta<'_>, ctx: &Context<'a>) -> Option<&'a PartyState> {
    party_state(&Subject::party(meta.party), ctx)
}

fn party_state<'a>(party: &Subject, ctx: &Context<'a>) -> Option<&'a PartyState> {
    match ctx.state(party) {
        Some(State::Party(party)) => Some(party),
        _ => None,
    }
}

/// Requires that the signing key has a mandate for this kind in the party subject `author`, or that the record is a
/// registration signed by the root key.
pub(crate) fn require_mandate(record: &Record, author: &Subject, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    let meta = RecordMeta::from_record(record);
    match (party_state(author, ctx), payload) {
        (None, Payload::Registered(_)) => require(meta.key == meta.party.root_key(), "shared.mandate", "proof"),
        (None, _) => Err(Violation::new("shared.not-registered", "party")),
        (Some(party), _) => {
            let may_sign = |kind: &Kind| party.may_sign(meta.party, meta.key, kind, ctx.height, ctx.time);
            // One kind of void serves a whole system, of which a key may sign only a part.
            let mandated =
                may_sign(record.kind()) && payload.voided().is_none_or(|original| may_sign(&original.kind()));
            require(mandated, "shared.mandate", "proof")
        }
    }
}

/// Whether a record revokes one of its author's active keys; a suspended firm may still lock out a thief. The kit is
/// exempt, so that a thief cannot lock the firm out for good.
pub(crate) fn revokes_own_key(author: &Subject, payload: &Payload, ctx: &Context<'_>) -> bool {
    let active = |party: &PartyState, key| {
        let mut active = party.keys.iter().filter(|mandate| mandate.revoked.is_none());
        party.kit_key() != Some(key) && active.any(|mandate| mandate.key == *key)
    };
    match payload {
        Payload::RootReplaced(_) => true,
        Payload::MandateRevoked(record) => party_state(author, ctx).is_some_and(|party| active(party, &record.key)),
        _ => false,
    }
}

/// Validates a party record against the current state.
pub(crate) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    check_sealed(meta, payload)?;
    match payload {
        Payload::MandateGranted(record) => check_mandate_granted(meta, record, ctx),
        Payload::MandateRevoked(record) => check_mandate_revoked(meta, record, ctx),
        Payload::RootReplaced(record) => check_root_replaced(meta, record, ctx),
        Payload::RecoveryNamed(record) => check_recovery_named(meta, record, ctx),
        Payload::AccountStated(_) => {
            let root = author_state(meta, ctx).and_then(PartyState::root_key);
            require(root == Some(meta.key), "parties.account-root-only", "proof")
        }
        Payload::PartnerAmended(record) => record.target_state(meta, ctx).map(drop),
        Payload::PartnerMerged(record) => super::merge::check(meta, record, ctx),
        Payload::PartnerLinked(record) => check_partner_linked(meta, record, ctx),
        _ => Ok(()),
    }
}

/// Requires that a body holds nothing that its profile calls sealed, and that a sealed name is committed to. Only the
/// amendment of a partner may do without, so that an erased one can be archived.
fn check_sealed(meta: &RecordMeta<'_>, payload: &Payload) -> Result<()> {
    let Some(profile) = profile_of(payload) else {
        return Ok(());
    };
    let is_sealed = *profile == profile.public_part() && payload.partner().is_none_or(|partner| partner.id.is_none());
    require(is_sealed, "parties.sealed", "profile")?;
    let needs_name = profile.is_unlisted() && !matches!(payload, Payload::PartnerAmended(_));
    let has_name = meta.commitment(PROFILE_FIELD).is_some();
    require(!needs_name || has_name, "shared.name-missing", "profile.name")
}

fn check_mandate_granted(meta: &RecordMeta<'_>, record: &MandateGranted, ctx: &Context<'_>) -> Result<()> {
    let Some(party) = author_state(meta, ctx) else {
        return Ok(());
    };
    require(party.root_key() == Some(meta.key), "parties.root-only", "proof")?;
    require(
        record.until.is_none_or(|until| until > ctx.time),
        "parties.until-past",
        "until",
    )?;
    if party.keys.iter().any(|mandate| mandate.is_renewed_by(record, ctx.time)) {
        return Ok(());
    }
    let mut before = party.keys.iter().filter(|mandate| mandate.key == record.key);
    require(
        !before.clone().any(|mandate| mandate.is_active(ctx.time)),
        "parties.key-known",
        "key",
    )?;
    require(before.all(Mandate::is_granted), "parties.key-used", "key")?;
    require_room(party, &Mandate::from_grant(record, ctx.height), Budget::GRANT, ctx)
}

fn require_room(party: &PartyState, new: &Mandate, budget: Budget, ctx: &Context<'_>) -> Result<()> {
    require(
        budget.remaining(party, new, ctx.alliance.rules) > 0,
        "parties.mandates-full",
        "key",
    )
}

/// Requires a key that this party never used, so a root key or kit is not confused with another mandate.
fn require_unused_key(party: &PartyState, key: &PublicKey) -> Result<()> {
    let used = party.keys.iter().any(|mandate| mandate.key == *key);
    require(!used, "parties.key-used", "key")
}

fn check_mandate_revoked(meta: &RecordMeta<'_>, record: &MandateRevoked, ctx: &Context<'_>) -> Result<()> {
    let Some(party) = author_state(meta, ctx) else {
        return Ok(());
    };
    let root = party.root_key();
    require(root != Some(&record.key), "parties.root-stays", "key")?;
    let by_root_or_itself = root == Some(meta.key) || *meta.key == record.key;
    require(by_root_or_itself, "parties.root-only", "proof")?;
    let ends = |mandate: &Mandate| mandate.revoked.is_none() || mandate.is_earlier_theft(record.suspected_since);
    let known = party
        .keys
        .iter()
        .any(|mandate| mandate.key == record.key && ends(mandate));
    require(known, "parties.key-unknown", "key")
}

fn check_root_replaced(meta: &RecordMeta<'_>, record: &RootReplaced, ctx: &Context<'_>) -> Result<()> {
    let Some(party) = author_state(meta, ctx) else {
        return Ok(());
    };
    // Uses the keys in the current state, not those still valid for the rest of this block, so of two replacements in
    // one block (thief and owner) the second fails.
    let entitled = [party.root_key(), party.kit_key()].contains(&Some(meta.key));
    require(entitled, "parties.root-only", "proof")?;
    require_unused_key(party, &record.key)?;
    let by_kit = party.kit_key() == Some(meta.key);
    let budget = if by_kit { Budget::RECOVERY } else { Budget::ROTATION };
    require_room(party, &Mandate::for_root_key(record.key, ctx.height), budget, ctx)
}

fn check_recovery_named(meta: &RecordMeta<'_>, record: &RecoveryNamed, ctx: &Context<'_>) -> Result<()> {
    let Some(party) = author_state(meta, ctx) else {
        return Ok(());
    };
    require(party.root_key() == Some(meta.key), "parties.root-only", "proof")?;
    require_unused_key(party, &record.key)?;
    require_room(party, &Mandate::for_recovery_kit(record, ctx.height), Budget::KIT, ctx)
}

fn check_partner_linked(meta: &RecordMeta<'_>, record: &PartnerLinked, ctx: &Context<'_>) -> Result<()> {
    require(owned_by(&record.partner, meta.party), "shared.not-yours", "partner")?;
    require(record.party != *meta.party, "parties.linked-to-itself", "party")?;
    match ctx.require_state(&record.partner, "partner")? {
        State::Partner(partner) if partner.merged.is_some() => Err(Violation::new("parties.merged", "partner")),
        State::Partner(partner) => require(partner.linked.is_none(), "parties.already-linked", "partner"),
        _ => Ok(()),
    }
}

/// The catalogue of party rules.
pub const RULES: &[Rule] = &[
    rule!(
        "parties.identifier",
        "An identifier must pass its register's own check.",
        "GB 32100-2015; ISO 17442-1:2020; GS1 General Specifications, check digit; Regulation (EU) 2015/2446 (EORI); EU VAT Directive 2006/112/EC Article 215"
    ),
    rule!(
        "parties.sealed",
        "What a profile calls sealed, and every contact person, is in private fields and not in the body.",
        "protocol section 27; Regulation (EU) 2016/679, Articles 17 and 25"
    ),
    rule!(
        "parties.kinds-pattern",
        "A mandate names kinds that exist.",
        "protocol section 3, Mandate"
    ),
    rule!(
        "parties.root-only",
        "The current root key decides who may sign; another key may only revoke itself, and a recovery kit only replace the root key.",
        "protocol section 3, Mandate; docs/papers.md"
    ),
    rule!(
        "parties.account-root-only",
        "Only the root key states or withdraws a bank account, so that a clerk's key cannot divert payments.",
        "protocol section 32"
    ),
    rule!(
        "parties.until-past",
        "A mandate cannot expire in the past.",
        "protocol section 3, Mandate"
    ),
    rule!(
        "parties.key-known",
        "A key has one active mandate. Only its expiry can change; another scope needs a revocation first.",
        "protocol section 3, Mandate"
    ),
    rule!(
        "parties.key-unknown",
        "Only a key with a mandate can be revoked; for a revoked key, only a theft or an earlier theft date can be recorded.",
        "protocol section 3, Mandate"
    ),
    rule!(
        "parties.mandates-full",
        "Old mandates remain because old records depend on them, and a state is limited to 16 KiB.",
        "protocol section 7"
    ),
    rule!(
        "parties.root-stays",
        "Without a root key a party could never sign again, so it is replaced, not revoked.",
        "protocol section 2, Party"
    ),
    rule!(
        "parties.key-used",
        "A root key or recovery kit is a dedicated key that has no other use for this party, before or after.",
        "protocol section 3, Mandate; NIST SP 800-57 part 1 rev. 5, 5.2 (one key, one use)"
    ),
    rule!(
        "parties.kit-apart",
        "A recovery kit is named by its own record, because there is one at a time and it names root keys only.",
        "protocol section 3, Mandate"
    ),
    rule!(
        "parties.already-linked",
        "A partner is linked to one party only.",
        "integrated and unified information"
    ),
    rule!(
        "parties.linked-to-itself",
        "A party cannot be its own partner.",
        "docs/papers.md"
    ),
    rule!(
        "parties.merged",
        "A merged partner stands for one other, which is not itself.",
        "protocol section 21"
    ),
    rule!(
        "parties.merge-linked",
        "A merge does not move a member's business to another firm.",
        "protocol section 21"
    ),
];
