//! Seals the passwords and tokens in the local store to our reading key.

use crate::keys::DECRYPTION_KEY;
use base::convert::{decode_base64, encode_base64};
use base::error::{ErrorCode, Result, UserError};
use ledger::sealing;
use node::Keystore;

/// The sealed text, in base64.
pub fn seal(keys: &Keystore, text: &str) -> Result<String> {
    let reader = keys.recipient_secret(DECRYPTION_KEY).ok_or(ErrorCode::NoKey)?;
    let sealed = node::seal(text.as_bytes(), &[reader.public()])?;
    Ok(encode_base64(&sealed.map_err(UserError::bad_reply)?))
}

/// The text, if these keys open it.
pub fn open(keys: &Keystore, sealed: &str) -> Option<String> {
    let sealed = decode_base64(sealed, "password").ok()?;
    let opened = sealing::open(&sealed, &keys.recipient_secret(DECRYPTION_KEY)?).ok()?;
    String::from_utf8(opened.to_vec()).ok()
}
