//! Cites in a void the consents that other firms have given, and finds all that a correction still needs.

use super::plan::Plan;
use super::types::Correcting;
use crate::open_ledger::Workspace;
use crate::query::names;
use crate::read_model::Role;
use base::convert::parse_subject;
use base::error::{Result, UserError};
use ledger::{Hash, Party, Subject};
use std::collections::BTreeMap;
use systems::shared::consent::{AskedVoid, ConsentStage, ConsentState, consent_subject};
use systems::shared::void::Void;
use systems::{State, SubjectType};

/// Our requests for consent, by the digest of each void in them.
pub const ASKED_FOR: Role = Role::new("consent-asked-for", &[SubjectType::Consent]);
/// Requests by us or to us that await an answer or their correction, by the id of each record to be voided.
pub const UNDER_CORRECTION: Role = Role::new("under-correction", &[SubjectType::Consent]);

/// The voids to which each firm has yet to agree.
pub type MissingConsents = BTreeMap<Party, Vec<AskedVoid>>;

/// Our unexpired request to a firm for this void that is at this stage.
pub fn request_at(
    workspace: &Workspace,
    party: &Party,
    void: &AskedVoid,
    stage: ConsentStage,
) -> Result<Option<Subject>> {
    for request in ASKED_FOR.subjects(workspace, &void.digest().to_string())? {
        if let Some(State::Consent(consent)) = workspace.pending().state(&request)?.as_deref()
            && (consent.party, consent.stage) == (*party, stage)
            && workspace.clock.now() <= consent.until
        {
            return Ok(Some(request));
        }
    }
    Ok(None)
}

/// Adds to a void what the rule `shared.void-consent` has missed in it, or fails with that refusal.
pub(super) fn cite(plan: &mut Plan, void: &mut Void, refusal: UserError) -> Result<()> {
    let partner = refusal.values.get("partner").map(|partner| parse_subject(partner));
    if let Some(partner) = partner.transpose()?.filter(|partner| !void.partners.contains(partner)) {
        void.partners.push(partner);
        return Ok(());
    }
    let Some(party) = refusal
        .values
        .get("party")
        .and_then(|party| party.parse::<Party>().ok())
    else {
        return Err(refusal);
    };
    let asked = AskedVoid::of(void);
    let given = request_at(plan.after(), &party, &asked, ConsentStage::Agreed)?;
    let given = given.and_then(|request| names::number_of(&request).parse::<Hash>().ok());
    let id = match given.filter(|id| !void.consents.contains(id)) {
        Some(id) => id,
        None if plan.assumed_consents.is_some() => assume(plan, party, asked)?,
        None => return Err(refusal.with("voided", void.record)),
    };
    void.consents.push(id);
    void.consents.sort();
    Ok(())
}

/// Notes a missing consent, and lets the plan go on with a stand-in that is on no ledger.
fn assume(plan: &mut Plan, party: Party, void: AskedVoid) -> Result<Hash> {
    let id = Hash(node::random()?);
    let now = plan.after().clock.now();
    let state = ConsentState::new(party, std::slice::from_ref(&void), ConsentStage::Agreed, now);
    plan.assume(consent_subject(&plan.after().party(), &id)?, State::Consent(state));
    let voids = plan.assumed_consents.get_or_insert_default().entry(party).or_default();
    if !voids.contains(&void) {
        voids.push(void);
    }
    Ok(id)
}

/// The consents that are missing to void or to replace a record. It fails if neither would succeed even with them.
pub fn missing(workspace: &Workspace, corrects: &Correcting) -> Result<MissingConsents> {
    let mut replacing = Plan::new(workspace);
    replacing.is_replaced = true;
    replacing.assumed_consents = Some(MissingConsents::new());
    let replaced = replacing.take_back_target(corrects);

    let mut voiding = Plan::new(workspace);
    voiding.assumed_consents = replacing.assumed_consents;
    let voided = voiding.take_back_target(corrects).and_then(|()| voiding.complete());

    replaced.or(voided)?;
    Ok(voiding.assumed_consents.unwrap_or_default())
}
