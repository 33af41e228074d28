//! The form of a witness statement, its signature and its check (protocol section 37).
//!
//! A witness is a firm that handled another firm's goods, such as a carrier or an inspector. It signs what it did, and
//! the owner of the goods (the *brand*) shows that in their passport. A statement is no record, so that it has one form
//! on any ledger.

use base::error::{Result, UserError};
use ledger::{Hash, Party, PublicKey, SecretKey, Subject, canonical, verify_zip215};
use serde::{Deserialize, Serialize};

/// Precedes the signed text, so that no record or vote can pass for a statement.
const CONTEXT: &str = "sealroad witness statement 1\n";
/// Limits of a statement's JSON text, which comes from another firm.
const MAX_BYTES: usize = 1_200;
const MAX_DEPTH: usize = 4;

/// What a witness did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Act {
    Made,
    /// The goods passed.
    Inspected,
    Carried,
    /// By customs.
    Released,
    Received,
}

/// Where and when something happened, as far as the witness knows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    /// The local day, `YYYY-MM-DD`.
    pub day: String,
    pub locode: Option<String>,
    /// For a carrier, `departed` or `arrived`.
    pub what: Option<String>,
}

/// What a witness signs. It is public, and holds no quantity, price or name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Statement {
    pub act: Act,
    /// The owner of the goods, who alone can show the statement in a passport.
    pub brand: Party,
    pub key: PublicKey,
    /// The brand's lot, if the witness has seen which it was.
    pub lot: Option<Subject>,
    /// What all firms know the shipment by.
    pub shipment: Option<Hash>,
    pub stops: Vec<Stop>,
    /// The base URL whose `did:web` document lists `key`.
    pub website: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedStatement {
    /// In hex.
    pub signature: String,
    /// Its canonical text.
    pub statement: String,
}

impl Statement {
    pub fn sign(&self, key: &SecretKey) -> Result<SignedStatement> {
        let bytes = canonical::to_bytes(self).map_err(UserError::bad_reply)?;
        Ok(SignedStatement {
            signature: hex::encode(key.sign(&[CONTEXT.as_bytes(), &bytes].concat())),
            statement: String::from_utf8(bytes).map_err(UserError::bad_reply)?,
        })
    }
}

impl SignedStatement {
    /// The statement, if it is well formed, signed by its key, and about this lot or a shipment of the lot's owner.
    pub fn check(&self, lot: &Subject) -> Option<Statement> {
        let text = self.statement.as_bytes();
        if text.len() > MAX_BYTES || canonical::check(text, MAX_DEPTH).is_err() {
            return None;
        }
        let statement: Statement = serde_json::from_slice(text).ok()?;
        let signature: [u8; 64] = hex::decode(&self.signature).ok()?.try_into().ok()?;
        let is_about_it = match &statement.lot {
            Some(named) => named == lot,
            None => statement.shipment.is_some(),
        };
        // Encoding the signature again refuses upper-case hex, so that a signature has only one spelling.
        let is_valid = is_about_it
            && lot.owner() == Some(statement.brand)
            && hex::encode(signature) == self.signature
            && verify_zip215(&statement.key, &[CONTEXT.as_bytes(), text].concat(), &signature);
        is_valid.then_some(statement)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::Value;

    #[test]
    fn statements_are_judged_as_in_the_shared_cases() {
        let cases = include_str!("../../../../../../tests/fixtures/witness-cases.json");
        let cases: Vec<Value> = serde_json::from_str(cases).unwrap();
        assert!(cases.len() > 10);
        for case in cases {
            let lot = case["lot"].as_str().unwrap().parse().unwrap();
            let checked = SignedStatement::deserialize(&case).unwrap().check(&lot);
            assert_eq!(checked.is_some(), case["is_valid"], "{}", case["name"]);
        }
    }
}
