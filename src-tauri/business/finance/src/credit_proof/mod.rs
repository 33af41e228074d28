//! Proves that our credit score is at least a threshold, in a file or as the answer to an inquiry, and checks such
//! proofs. A proof hides the score itself. Its *binding* names the verifier, purpose and challenge, so it cannot be
//! used elsewhere.

pub mod calls;
mod check;
mod inquiry;
pub mod types;

pub use check::check;

use base::error::{ErrorCode, Result, UserError};
use base::replies::GeneratedFile;
use check::check_file;
use inquiry::{check_answer, review_answer};
use ledger::credit_proof::{Binding, ScoreRole};
use ledger::limits::{CREDIT_PROOF_TEXT, MAX_SCORE};
use ledger::{Hash, Subject};
use node::NodeError;
use systems::credit::records::Purpose;
use types::{CreditProofCheck, CreditProofFile, CreditProofTerms};
use workspace::device;
use workspace::open_ledger::Workspace;

/// The name of a purpose in a proof.
const fn purpose_name(purpose: Purpose) -> &'static str {
    match purpose {
        Purpose::Trade => "trade",
        Purpose::Finance => "finance",
        Purpose::Guarantee => "guarantee",
    }
}

fn parse_threshold(points: u32) -> Result<u16> {
    let threshold = u16::try_from(points).ok().filter(|points| *points <= MAX_SCORE);
    threshold.ok_or_else(|| ErrorCode::ProofThreshold.at("at_least").with("value", points))
}

/// A text of a binding, without the spaces around it.
fn parse_text(text: &str, field: &str) -> Result<String> {
    let text = text.trim();
    let fits = text.chars().count() <= CREDIT_PROOF_TEXT && ledger::canonical::to_bytes(&text).is_ok();
    if !fits {
        return Err(ErrorCode::ProofText.at(field).with("expected", CREDIT_PROOF_TEXT));
    }
    Ok(text.to_owned())
}

/// Makes a proof. Returns its bytes and what its verifier will find.
fn prove(workspace: &Workspace, terms: &CreditProofTerms) -> Result<(Vec<u8>, CreditProofCheck)> {
    let at_least = terms.at_least.ok_or_else(|| ErrorCode::ProofThreshold.at("at_least"))?;
    let at_least = parse_threshold(at_least)?;
    let binding = Binding {
        challenge: parse_text(terms.challenge.as_deref().unwrap_or_default(), "challenge")?,
        purpose: purpose_name(terms.purpose.unwrap_or(Purpose::Trade)).to_owned(),
        salt: Hash(node::random()?),
        verifier: parse_text(terms.verifier.as_deref().unwrap_or_default(), "verifier")?,
    };
    if binding.verifier.is_empty() {
        return Err(ErrorCode::ProofNoVerifier.at("verifier"));
    }
    // A firm that is not yet on the ledger has no score for validators to sign.
    if workspace
        .confirmed_state(&Subject::party(&workspace.party()))?
        .is_none()
    {
        return Err(ErrorCode::ProofRefused.into());
    }
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    if !device::may_read(workspace, "credit")? {
        return Err(ErrorCode::ProofRefused.into());
    }
    let score = (workspace.party(), terms.role.unwrap_or(ScoreRole::Overall));
    let proof = match workspace.node.prove_credit(score, at_least, &binding) {
        Ok(Ok(proof)) => proof,
        // The validators have answered, but our score of `points` is below the threshold.
        Ok(Err(points)) => {
            let error = ErrorCode::ProofBelow.at("at_least");
            return Err(error.with("value", at_least).with("score", points));
        }
        Err(NodeError::AttestationRefused) => return Err(ErrorCode::ProofRefused.into()),
        Err(error) => return Err(error.into()),
    };
    let bytes = proof.to_bytes().map_err(UserError::bad_reply)?;
    let checked = check::check_here(workspace, &bytes, terms)?;
    Ok((bytes, checked))
}

/// Makes a proof as a file. One that does not hold is returned too, with the reason.
pub(crate) fn prove_to_file(workspace: &Workspace, terms: &CreditProofTerms) -> Result<CreditProofFile> {
    let (bytes, check) = prove(workspace, terms)?;
    let today = workspace::query::days::today(workspace).to_string();
    Ok(CreditProofFile {
        file: GeneratedFile::inline(format!("credit-proof-{today}.json"), &bytes),
        check,
    })
}
