//! The proof-of-work stamp with which a request to an open network is paid (`docs/protocol.md`, section 42).

use crate::error::Result;
use ledger::{Hash, Time};
use std::sync::LazyLock;
use std::time::{Duration, Instant};

const DOMAIN: &[u8; 16] = b"sealroad-stamp.1";
/// The hash of the body, a time and a nonce.
const STAMP_BYTES: usize = 48;
/// The domain, the network id, the length of the body and the stamp.
const PREIMAGE_BYTES: usize = 56 + STAMP_BYTES;
/// The difficulty is the price of this many bytes, and of every shorter body.
const UNIT_BYTES: u64 = 1_024;
/// How far a stamp's time may be from that of the validator's newest block.
pub const STAMP_LIFETIME_MILLIS: u64 = 60 * 60 * 1000;
/// Hashes between two looks at the clock.
const TRIES_AT_ONCE: u32 = 4_096;

/// What a stamp must satisfy at the newest block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StampTerms {
    /// The network id.
    pub network: Hash,
    /// The difficulty in force.
    pub difficulty: u32,
    /// The block's time, so that nobody's clock matters.
    pub time: Time,
}

/// The expected number of hashes that a stamp for a body of this length takes.
fn work(difficulty: u32, length: u64) -> u64 {
    let units = length.max(UNIT_BYTES).saturating_mul(2_u64.saturating_pow(difficulty));
    units / UNIT_BYTES
}

fn leading_number(hash: &Hash) -> u64 {
    hash.0
        .first_chunk()
        .map_or(u64::MAX, |bytes| u64::from_be_bytes(*bytes))
}

/// A proof of work for one body.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Stamp([u8; STAMP_BYTES]);

impl Stamp {
    /// Reads the stamp in a query string.
    #[must_use]
    pub fn from_query(query: &str) -> Option<Self> {
        let mut bytes = [0; STAMP_BYTES];
        hex::decode_to_slice(query.strip_prefix("stamp=")?, &mut bytes).ok()?;
        Some(Self(bytes))
    }

    /// The query string that carries it.
    #[must_use]
    pub fn to_query(&self) -> String {
        format!("stamp={}", hex::encode(self.0))
    }

    fn preimage(&self, network: &Hash, length: u64) -> [u8; PREIMAGE_BYTES] {
        let mut bytes = [0; PREIMAGE_BYTES];
        bytes[..16].copy_from_slice(DOMAIN);
        bytes[16..48].copy_from_slice(network.as_bytes());
        bytes[48..56].copy_from_slice(&length.to_be_bytes());
        bytes[56..].copy_from_slice(&self.0);
        bytes
    }

    /// Whether it is current and pays for a body of this length. It takes one hash, and not the body.
    #[must_use]
    pub fn pays(&self, terms: &StampTerms, length: u64) -> bool {
        let time = self.0[32..].first_chunk().map_or(0, |bytes| i64::from_be_bytes(*bytes));
        let hash = Hash::of(&self.preimage(&terms.network, length));
        time.abs_diff(terms.time.millis()) <= STAMP_LIFETIME_MILLIS
            && leading_number(&hash) <= u64::MAX / work(terms.difficulty, length)
    }

    /// Whether it was made for this body.
    #[must_use]
    pub fn covers(&self, body: &[u8]) -> bool {
        self.0.starts_with(Hash::of(body).as_bytes())
    }
}

/// The search for a stamp, which can be interrupted and resumed.
pub struct StampSearch {
    preimage: [u8; PREIMAGE_BYTES],
    nonce: u64,
    target: u64,
}

impl StampSearch {
    /// Begins at a random nonce, because a validator takes each stamp once.
    ///
    /// # Errors
    /// If the operating system has no randomness.
    pub fn new(terms: &StampTerms, body: &[u8]) -> Result<Self> {
        let mut stamp = Stamp([0; STAMP_BYTES]);
        stamp.0[..32].copy_from_slice(Hash::of(body).as_bytes());
        stamp.0[32..40].copy_from_slice(&terms.time.millis().to_be_bytes());
        let length = body.len() as u64;
        Ok(Self {
            preimage: stamp.preimage(&terms.network, length),
            nonce: u64::from_be_bytes(crate::random()?),
            target: u64::MAX / work(terms.difficulty, length),
        })
    }

    fn try_some(&mut self) -> Option<Stamp> {
        for _ in 0..TRIES_AT_ONCE {
            self.preimage[PREIMAGE_BYTES - 8..].copy_from_slice(&self.nonce.to_be_bytes());
            if leading_number(&Hash::of(&self.preimage)) <= self.target {
                return self.preimage.last_chunk().copied().map(Stamp);
            }
            self.nonce = self.nonce.wrapping_add(1);
        }
        None
    }

    /// Searches for about this long. Once it has found a stamp, it returns the same one at once.
    pub fn run(&mut self, limit: Duration) -> Option<Stamp> {
        let started = Instant::now();
        loop {
            let found = self.try_some();
            if found.is_some() || started.elapsed() >= limit {
                return found;
            }
        }
    }
}

/// The time of [`TRIES_AT_ONCE`] hashes here: the best of several runs, since other threads interrupt some.
static TRIES_DURATION: LazyLock<Duration> = LazyLock::new(|| {
    let mut search = StampSearch {
        preimage: [0; PREIMAGE_BYTES],
        nonce: 0,
        target: 0,
    };
    let runs = (0..4).map(|_| {
        let started = Instant::now();
        std::hint::black_box(search.try_some());
        started.elapsed()
    });
    runs.min().unwrap_or_default()
});

/// How long this machine takes on average to stamp this many bytes.
#[must_use]
pub fn stamping_time(difficulty: u32, length: u64) -> Duration {
    let runs = work(difficulty, length).div_ceil(TRIES_AT_ONCE.into());
    TRIES_DURATION.saturating_mul(u32::try_from(runs).unwrap_or(u32::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TERMS: StampTerms = StampTerms {
        network: Hash([1; 32]),
        difficulty: 14,
        time: Time::MIN,
    };

    fn stamp_for(body: &[u8]) -> Stamp {
        let mut search = StampSearch::new(&TERMS, body).unwrap();
        search.nonce = 0;
        let stamp = search.run(Duration::MAX).unwrap();
        assert_eq!(search.run(Duration::ZERO), Some(stamp));
        stamp
    }

    #[test]
    fn stamp_is_bound_to_network_body_length_time_and_difficulty() {
        let stamp = stamp_for(b"records");
        assert_eq!(Stamp::from_query(&stamp.to_query()), Some(stamp));
        assert!(stamp.pays(&TERMS, 7) && stamp.covers(b"records"));
        assert!(!stamp.pays(&TERMS, 8) && !stamp.pays(&TERMS, u64::MAX) && !stamp.covers(b"recorDs"));
        let later = |millis| StampTerms {
            time: Time::MIN.plus_millis(millis),
            ..TERMS
        };
        assert!(stamp.pays(&later(3_600_000), 7) && !stamp.pays(&later(3_600_001), 7));
        assert!(!stamp.pays(
            &StampTerms {
                network: Hash([2; 32]),
                ..TERMS
            },
            7
        ));
        assert!(!stamp.pays(
            &StampTerms {
                difficulty: 24,
                ..TERMS
            },
            7
        ));
        assert!(stamp.pays(&StampTerms { difficulty: 8, ..TERMS }, 7));
        for query in ["", "stamp=", "stamp=00", "stamp=zz"] {
            assert_eq!(Stamp::from_query(query), None);
        }
    }

    #[test]
    fn work_grows_with_size() {
        assert_eq!(
            [0, 1_024, 1_536, 65_536].map(|length| work(10, length)),
            [1_024, 1_024, 1_536, 65_536]
        );
        assert_eq!(work(11, 0), 2_048);
    }
}
