//! The Pedersen commitment to a score, and the Bulletproofs+ proof that it is at least a threshold.

use std::fmt;

use curve25519_dalek::ristretto::{CompressedRistretto, RistrettoPoint};
use curve25519_dalek::scalar::Scalar;
use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};
use tari_bulletproofs_plus::commitment_opening::CommitmentOpening;
use tari_bulletproofs_plus::generators::pedersen_gens::ExtensionDegree;
use tari_bulletproofs_plus::range_parameters::RangeParameters;
use tari_bulletproofs_plus::range_proof::VerifyAction;
use tari_bulletproofs_plus::range_statement::RangeStatement;
use tari_bulletproofs_plus::range_witness::RangeWitness;
use tari_bulletproofs_plus::ristretto::{RistrettoRangeProof, create_pedersen_gens_with_extension_degree};
use tari_bulletproofs_plus::{PedersenGens, Transcript};

use crate::limits::MAX_SCORE;

/// The proof shows that the score less the threshold has this many bits, and so is not negative.
const BITS: usize = 16;
/// The length of a proof for [`BITS`] bits: one byte, six elements, and two for each of four rounds.
pub(super) const PROOF_BYTES: usize = 449;

fn generators() -> PedersenGens<RistrettoPoint> {
    create_pedersen_gens_with_extension_degree(ExtensionDegree::DefaultPedersen)
}

/// The secret that hides a score in its commitment: 64 random bytes, drawn by the caller for one proof.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Blinding(#[serde(with = "crate::text::hex_bytes")] pub [u8; 64]);

impl Blinding {
    fn scalar(&self) -> Scalar {
        Scalar::from_bytes_mod_order_wide(&self.0)
    }

    /// The commitment to a score of zero.
    fn mask(&self) -> RistrettoPoint {
        generators().g_base_vec[0] * self.scalar()
    }
}

impl fmt::Debug for Blinding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Blinding(…)")
    }
}

/// A Pedersen commitment to a score: a compressed ristretto255 point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ScoreCommitment(#[serde(with = "crate::text::hex_bytes")] [u8; 32]);

impl ScoreCommitment {
    /// Commits to a score.
    #[must_use]
    pub fn new(score: u16, blinding: &Blinding) -> Self {
        let point = generators().h_base * Scalar::from(score) + blinding.mask();
        Self(point.compress().to_bytes())
    }

    /// The score that this commits to under `blinding`, found by trying each, so that it need not be sent.
    #[must_use]
    pub fn open(&self, blinding: &Blinding) -> Option<u16> {
        let point = self.point()?;
        let step = generators().h_base;
        let candidates = std::iter::successors(Some(blinding.mask()), |candidate| Some(*candidate + step));
        let found = (0..=MAX_SCORE)
            .zip(candidates)
            .find(|(_, candidate)| *candidate == point);
        found.map(|(score, _)| score)
    }

    fn point(&self) -> Option<RistrettoPoint> {
        CompressedRistretto(self.0).decompress()
    }
}

/// That a commitment hides at least a threshold. A proof of it holds for this context only.
pub(super) struct Claim {
    pub(super) at_least: u16,
    pub(super) commitment: ScoreCommitment,
    pub(super) context: Vec<u8>,
}

impl Claim {
    /// The library appends the generators, the commitment and the threshold.
    fn transcript(&self) -> Transcript {
        let mut transcript = Transcript::new(b"sealroad-credit-proof.1");
        transcript.append_message(b"attested", &self.context);
        transcript
    }

    fn statement(&self) -> Option<RangeStatement<RistrettoPoint>> {
        let parameters = RangeParameters::init(BITS, 1, generators()).ok()?;
        let least = vec![Some(u64::from(self.at_least))];
        RangeStatement::init(parameters, vec![self.commitment.point()?], least, None).ok()
    }

    /// `None` if the claim is false or the commitment is another one.
    pub(super) fn prove(&self, score: u16, blinding: &Blinding, rng: &mut impl CryptoRng) -> Option<[u8; PROOF_BYTES]> {
        let opening = CommitmentOpening::new(u64::from(score), vec![blinding.scalar()]);
        let statement = self.statement()?;
        let witness = RangeWitness::init(vec![opening]).ok()?;
        let proof = RistrettoRangeProof::prove_with_rng(&mut self.transcript(), &statement, &witness, rng).ok()?;
        proof.to_bytes().try_into().ok()
    }

    pub(super) fn is_proved_by(&self, proof: &[u8; PROOF_BYTES]) -> bool {
        let (Some(statement), Ok(proof)) = (self.statement(), RistrettoRangeProof::from_bytes(proof)) else {
            return false;
        };
        let transcripts = &mut [self.transcript()];
        RistrettoRangeProof::verify_batch(transcripts, &[statement], &[proof], VerifyAction::VerifyOnly).is_ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::vectors::CountingRng;

    /// A prover may skip the check in `CreditProof::prove`.
    #[test]
    fn a_false_claim_has_no_proof_with_the_true_score_or_a_better_one() {
        let blinding = Blinding([9; 64]);
        let prove = |at_least, score| {
            let claim = Claim {
                at_least,
                commitment: ScoreCommitment::new(640, &blinding),
                context: b"attested".to_vec(),
            };
            claim.prove(score, &blinding, &mut CountingRng(0))
        };
        assert!(prove(640, 640).is_some());
        assert_eq!(prove(641, 640), None);
        assert_eq!(prove(641, 900), None);
    }
}
