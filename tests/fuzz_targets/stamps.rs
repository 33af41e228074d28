//! The fuzz target for stamps, and its seed.

use ledger::{Hash, Time};
use node::{Stamp, StampTerms};

/// Reads a stamp from a query string and checks it against extreme lengths.
pub fn fuzz_stamp(bytes: &[u8]) {
    let Some(stamp) = Stamp::from_query(&String::from_utf8_lossy(bytes)) else {
        return;
    };
    assert_eq!(Stamp::from_query(&stamp.to_query()), Some(stamp));
    for length in [0, 1 << 20, u64::MAX] {
        let pays = |difficulty| {
            let network = Hash([0; 32]);
            let time = Time::MIN;
            stamp.pays(
                &StampTerms {
                    network,
                    difficulty,
                    time,
                },
                length,
            )
        };
        assert!(pays(8) || !pays(24), "a harder stamp pays for an easier one");
    }
}

/// A stamp whose time is current.
pub fn seeds() -> Vec<Vec<u8>> {
    vec![format!("stamp={}{:016x}{:016x}", Hash([1; 32]), Time::MIN.millis(), 7).into_bytes()]
}
