//! The private field in which a credit proof answers an inquiry, and what the review says of it.

use base::convert::{decode_base64, encode_base64};
use base::error::Result;
use ledger::credit_proof::{CreditProof, ScoreRole};
use serde_json::json;
use systems::credit::records::CreditAnswered;
use systems::shared::goods::PartyRef;
use workspace::hooks::effects::party_effect;
use workspace::hooks::system::SigningContext;
use workspace::records::compose::PrivateValues;
use workspace::signing::types::SigningEffect;

const FIELD: &str = "proof";

/// The private fields of an answer with this proof. The value is an object, since only those are split when long.
pub(crate) fn write(proof: &[u8]) -> PrivateValues {
    PrivateValues::from([(FIELD.to_owned(), json!({ "file": encode_base64(proof) }))])
}

/// The proof among an answer's private fields. A malformed field gives no bytes, which fail the first check.
pub(crate) fn read(private: &PrivateValues) -> Option<Vec<u8>> {
    let text = private.get(FIELD)?["file"].as_str().unwrap_or_default();
    Some(decode_base64(text, FIELD).unwrap_or_default())
}

/// What the inquirer learns, read from the proof that is about to be sent.
pub(super) fn signing_effects(signing: &SigningContext<'_>, answer: &CreditAnswered) -> Result<Vec<SigningEffect>> {
    let proof = signing
        .private
        .and_then(read)
        .and_then(|bytes| CreditProof::parse(&bytes).ok());
    let (Some(proof), Some(inquirer)) = (proof, answer.inquiry.owner()) else {
        return Ok(Vec::new());
    };
    let code = match proof.statement.role {
        ScoreRole::Overall => "consequence.proof-overall",
        ScoreRole::Seller => "consequence.proof-seller",
        ScoreRole::Buyer => "consequence.proof-buyer",
    };
    let effect = party_effect(signing.workspace, code, &PartyRef::Party(inquirer))?;
    Ok(vec![
        effect
            .with_value("points", proof.at_least)
            .with_value("until", proof.valid_until()),
    ])
}
