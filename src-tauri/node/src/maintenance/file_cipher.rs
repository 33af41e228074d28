//! Decrypts the files of an encrypted backup of release 0.4.0: XChaCha20-Poly1305 in the STREAM construction.
//!
//! A file is a random nonce followed by chunks. The last chunk is the one that is not full; the file's name is the
//! associated data of each.

use aead_stream::DecryptorBE32;
use chacha20poly1305::{Key, XChaCha20Poly1305};
use std::io::{self, Read, Write};

const CHUNK_BYTES: usize = 1 << 16;
const TAG_BYTES: usize = 16;
const NONCE_BYTES: usize = 19;

/// Returns whether the chunk is full.
fn read_chunk(from: &mut dyn Read, chunk: &mut Vec<u8>, size: usize) -> io::Result<bool> {
    chunk.clear();
    Ok(Read::take(from, size as u64).read_to_end(chunk)? == size)
}

fn altered(_: aead_stream::aead::Error) -> io::Error {
    io::ErrorKind::InvalidData.into()
}

/// Decrypts a file of a backup.
///
/// # Errors
/// `InvalidData` or `UnexpectedEof` if it was altered, renamed or cut short; or if reading or writing fails.
pub fn decrypt(key: &[u8; 32], name: &str, from: &mut dyn Read, to: &mut dyn Write) -> io::Result<()> {
    let mut nonce = [0_u8; NONCE_BYTES];
    from.read_exact(&mut nonce)?;
    let mut stream = DecryptorBE32::<XChaCha20Poly1305>::new(&Key::from(*key), &nonce.into());
    let mut chunk = Vec::new();
    while read_chunk(from, &mut chunk, CHUNK_BYTES + TAG_BYTES)? {
        stream
            .decrypt_next_in_place(name.as_bytes(), &mut chunk)
            .map_err(altered)?;
        to.write_all(&chunk)?;
    }
    stream
        .decrypt_last_in_place(name.as_bytes(), &mut chunk)
        .map_err(altered)?;
    to.write_all(&chunk)
}
