//! Checks a credit proof against an anchor, or against the networks that are trusted here.
//! A proof shows that a score reaches a threshold without revealing it. An *anchor* identifies a network and its
//! validators.

use super::types::{CreditProofCheck, CreditProofClaim, CreditProofTerms};
use super::{parse_threshold, purpose_name};
use base::convert::{decode_base64, parse_anchor};
use base::error::{ErrorCode, Result};
use ledger::credit_proof::{CreditProof, Expectation, Refusal};
use ledger::{Anchor, Clock, Header, Party, Time};
use node::{Clock as _, SystemClock};
use systems::shared::goods::LocalText;
use workspace::local::trusted_networks::{TrustStore, trusted_anchors};
use workspace::open_ledger::Workspace;

/// The score of a firm without any history; none is lower.
const LOWEST_SCORE: u16 = 200;

fn refused(refusal: Refusal) -> CreditProofCheck {
    CreditProofCheck {
        holds: false,
        refusal: Some(refusal.code().to_owned()),
        claim: None,
    }
}

/// Checks a proof offline. `known` are headers of the anchor's network that the verifier trusts.
///
/// # Errors
/// If the terms are malformed or name no verifier. A bad file is no error.
pub fn check(
    bytes: &[u8],
    (anchor, known): (&Anchor, &[Header]),
    terms: &CreditProofTerms,
    now: Time,
) -> Result<CreditProofCheck> {
    let verifier = terms.verifier.as_deref().map(str::trim).filter(|name| !name.is_empty());
    let parse_firm = |text: &str| {
        let error = |_| ErrorCode::ProofFirm.at("firm").with("value", text);
        text.parse::<Party>().map_err(error)
    };
    let expected = Expectation {
        anchor,
        known,
        now,
        verifier: verifier.ok_or_else(|| ErrorCode::ProofNoVerifier.at("verifier"))?,
        firm: terms.firm.as_deref().map(parse_firm).transpose()?,
        role: terms.role,
        at_least: terms.at_least.map(parse_threshold).transpose()?,
        purpose: terms.purpose.map(purpose_name),
        challenge: terms.challenge.as_deref().map(str::trim),
    };
    let Ok(proof) = CreditProof::parse(bytes) else {
        return Ok(refused(Refusal::Form));
    };
    Ok(match proof.check(&expected) {
        // What a forged proof claims is not shown. A genuine one shows its claim even if it misses our terms.
        Err(refusal) if refusal.is_inauthentic() => refused(refusal),
        outcome => CreditProofCheck {
            holds: outcome.is_ok(),
            refusal: outcome.err().map(|refusal| refusal.code().to_owned()),
            claim: Some(claim_of(&proof)),
        },
    })
}

/// Checks a proof of our own network, by its clock and the validators that we know.
pub(super) fn check_here(workspace: &Workspace, bytes: &[u8], terms: &CreditProofTerms) -> Result<CreditProofCheck> {
    let anchor = workspace.node.anchor();
    let known = workspace.node.headers_naming_validators()?;
    check(bytes, (&anchor, &known), terms, workspace.clock.now())
}

/// Checks a file against the given anchor, or else against the trusted network that it is of.
pub(crate) fn check_file(
    store: &TrustStore<'_>,
    workspace: Option<&Workspace>,
    (file, anchor): (&str, Option<&str>),
    mut terms: CreditProofTerms,
) -> Result<CreditProofCheck> {
    let bytes = decode_base64(file, "file")?;
    let anchors = match anchor {
        Some(anchor) => vec![parse_anchor(&decode_base64(anchor, "anchor")?)?],
        None => trusted_anchors(store)?.into_iter().map(|(anchor, _)| anchor).collect(),
    };
    let Ok(proof) = CreditProof::parse(&bytes) else {
        return Ok(refused(Refusal::Form));
    };
    let Some(anchor) = anchors.iter().find(|anchor| *anchor.genesis() == proof.block.genesis) else {
        return Ok(refused(Refusal::Network));
    };
    if terms.verifier.is_none() {
        terms.verifier = workspace.map(|workspace| workspace.party().to_string());
    }
    match workspace.filter(|workspace| workspace.node.network() == anchor.network()) {
        Some(workspace) => check_here(workspace, &bytes, &terms),
        None => check(&bytes, (anchor, &[]), &terms, SystemClock.now()),
    }
}

fn claim_of(proof: &CreditProof) -> CreditProofClaim {
    let statement = &proof.statement;
    let block = &proof.block;
    let head = &proof.block.head;
    let name = |language: &str| statement.name.get(language).cloned();
    let set = block.validators(head.height);
    let signers = proof
        .attestation
        .signatures
        .iter()
        .filter_map(|signature| set.get(&signature.key));
    CreditProofClaim {
        firm: statement.firm.to_string(),
        name: LocalText {
            en: name("en"),
            zh: name("zh"),
            de: name("de"),
        },
        at_least: proof.at_least,
        trivial: proof.at_least <= LOWEST_SCORE,
        role: statement.role,
        model: statement.model.clone(),
        verifier: proof.binding.verifier.clone(),
        purpose: proof.binding.purpose.clone(),
        challenge: proof.binding.challenge.clone(),
        network: block.genesis.name().to_owned(),
        simulated: block.genesis.clock() == Clock::Simulated,
        height: head.height,
        time: head.time.to_string(),
        until: proof.valid_until().to_string(),
        signers: signers.map(|validator| validator.party.to_string()).collect(),
    }
}
