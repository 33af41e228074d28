//! Length-prefixed framing of several messages in one body: a four-byte big-endian length, then the bytes.

use bytes::Bytes;

/// Size of the length prefix, in bytes.
pub const PREFIX_BYTES: usize = 4;
/// Maximum messages per body.
pub const MAX_MESSAGES: usize = 4096;

/// Why a body is not a sequence of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FrameError {
    /// The body ends within a message or a length prefix.
    #[error("cut off")]
    Truncated,
    /// A message exceeds the size limit.
    #[error("a message of {0} bytes")]
    TooLarge(usize),
    /// More messages than [`MAX_MESSAGES`].
    #[error("too many messages")]
    TooMany,
    /// The body has no message, or an empty one.
    #[error("an empty message")]
    Empty,
}

/// Frames messages in order. None may be longer than `u32::MAX`.
#[must_use]
pub fn encode<'a>(messages: impl Iterator<Item = &'a Bytes> + Clone) -> Bytes {
    let size = messages.clone().map(|message| PREFIX_BYTES + message.len()).sum();
    let mut body = Vec::with_capacity(size);
    for message in messages {
        let length = u32::try_from(message.len()).unwrap_or(u32::MAX);
        body.extend_from_slice(&length.to_be_bytes());
        body.extend_from_slice(message);
    }
    body.into()
}

/// Splits a body into its messages without copying.
///
/// # Errors
/// Unless the body is exactly 1 to [`MAX_MESSAGES`] complete messages of 1 to `max_len` bytes each.
pub fn decode(body: &Bytes, max_len: usize) -> Result<Vec<Bytes>, FrameError> {
    let mut messages = Vec::new();
    let mut at = 0;
    while at < body.len() {
        let Some(length) = body[at..].first_chunk::<PREFIX_BYTES>() else {
            return Err(FrameError::Truncated);
        };
        let length = usize::try_from(u32::from_be_bytes(*length)).unwrap_or(usize::MAX);
        if length == 0 {
            return Err(FrameError::Empty);
        }
        if length > max_len {
            return Err(FrameError::TooLarge(length));
        }
        if messages.len() == MAX_MESSAGES {
            return Err(FrameError::TooMany);
        }
        at += PREFIX_BYTES;
        let end = at.checked_add(length).filter(|end| *end <= body.len());
        let end = end.ok_or(FrameError::Truncated)?;
        messages.push(body.slice(at..end));
        at = end;
    }
    if messages.is_empty() {
        return Err(FrameError::Empty);
    }
    Ok(messages)
}

#[cfg(test)]
#[path = "frames_tests.rs"]
mod tests;
