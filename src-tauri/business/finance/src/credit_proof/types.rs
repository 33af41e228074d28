//! Types of the calls that prove a minimum credit score and check such a proof.

use base::replies::GeneratedFile;
use ledger::credit_proof::ScoreRole;
use serde::{Deserialize, Serialize};
use systems::credit::records::Purpose;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// What a proof is to say, or what a verifier requires of one. A verifier requires nothing by an absent member.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct CreditProofTerms {
    /// The threshold, 0 to 1,000; needed to prove.
    pub at_least: Option<u32>,
    /// The verifier's did:key, or a name that both sides use for it; needed to prove. In a check it defaults to ours.
    pub verifier: Option<String>,
    /// Which score; `overall` by default.
    #[ts(optional, type = "\"overall\" | \"seller\" | \"buyer\"")]
    pub role: Option<ScoreRole>,
    /// The purpose; `trade` by default.
    pub purpose: Option<Purpose>,
    /// A text that the verifier chose for this occasion.
    pub challenge: Option<String>,
    /// The firm's did:key; only in a check.
    pub firm: Option<String>,
}

/// The outcome of checking a credit proof.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct CreditProofCheck {
    /// Whether it holds.
    pub holds: bool,
    /// The first failed check, by its name in section 38 of the protocol.
    pub refusal: Option<String>,
    /// What it says; null if it is unreadable, forged or of an unknown network.
    pub claim: Option<CreditProofClaim>,
}

/// What an authentic credit proof says.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct CreditProofClaim {
    /// The firm's did:key.
    pub firm: String,
    /// The name that the firm has published; empty if it is unlisted.
    pub name: LocalText,
    /// The threshold.
    pub at_least: u16,
    /// Whether every firm has that score, even one without any history.
    pub trivial: bool,
    /// Which score.
    #[ts(type = "\"overall\" | \"seller\" | \"buyer\"")]
    pub role: ScoreRole,
    /// The name of the scoring model.
    pub model: String,
    /// For whom it was made.
    pub verifier: String,
    /// For what it was made.
    pub purpose: String,
    /// The verifier's challenge; empty if there is none.
    pub challenge: String,
    /// The network's name.
    pub network: String,
    /// Whether the network's clock is set by hand, as in a demonstration.
    pub simulated: bool,
    /// The height as of which the score was computed.
    #[ts(type = "number")]
    pub height: u64,
    /// The witnessed time of that block.
    pub time: String,
    /// The last moment at which it holds.
    pub until: String,
    /// The did:keys of the operators whose validators signed.
    pub signers: Vec<String>,
}

/// A new credit proof.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CreditProofFile {
    /// The file for the verifier.
    pub file: GeneratedFile,
    /// What the verifier will find.
    pub check: CreditProofCheck,
}
