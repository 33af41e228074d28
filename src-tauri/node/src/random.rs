//! The operating system's randomness.

use crate::error::{NodeError, Result};

/// Random bytes from the operating system.
///
/// # Errors
/// If the operating system has no randomness.
pub fn random<const N: usize>() -> Result<[u8; N]> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(|_| NodeError::Randomness)?;
    Ok(bytes)
}
