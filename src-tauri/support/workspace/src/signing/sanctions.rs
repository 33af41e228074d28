//! Refuses to sign past a sanctions hit that nobody has seen.
//!
//! Sealroad does not know the firm's licences, so whoever was shown a hit may sign all the same, and says so. Work that
//! signs in one step shows nothing, and waits until the hit is cleared.

use super::types::SigningEffect;
use base::error::{ErrorCode, Result};

/// The code of the effect that warns of an open hit.
pub const HIT: &str = "consequence.sanctions-hit";

/// Fails with the first open hit among these effects.
pub fn require_no_hit(effects: &[SigningEffect]) -> Result<()> {
    let Some(hit) = effects.iter().find(|effect| effect.code == HIT) else {
        return Ok(());
    };
    let error = ErrorCode::SanctionsOpenHit.at("despite_sanctions");
    Err(hit
        .values
        .iter()
        .fold(error, |error, (name, value)| error.with(name, value)))
}
