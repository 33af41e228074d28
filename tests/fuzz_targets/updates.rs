//! The fuzz target for the manifest of an update and its signature, and its seeds.

use app::updates::{Manifest, UpdateSource};
use std::path::{Component, Path};

const KEY: &str = include_str!("../fixtures/update/minisign.pub");
const MANIFEST: &[u8] = include_bytes!("../fixtures/update/update.json");
const SIGNATURE: &[u8] = include_bytes!("../fixtures/update/update.json.minisig");

fn source() -> UpdateSource {
    UpdateSource::new("http://127.0.0.1/update.json", KEY.lines().nth(1).unwrap()).unwrap()
}

/// Reads the input as a manifest and as a signature. No installer leaves its folder, and only what was signed verifies.
pub fn fuzz_update(bytes: &[u8]) {
    if let Ok(manifest) = Manifest::parse(bytes) {
        for installer in manifest.files.values() {
            let parts: Vec<_> = Path::new(&installer.name).components().collect();
            assert!(matches!(parts[..], [Component::Normal(_)]), "{installer:?}");
        }
        let written = serde_json::to_vec(&manifest).unwrap();
        assert_eq!(Manifest::parse(&written).unwrap(), manifest);
    }
    assert_eq!(source().verify(bytes, SIGNATURE).is_ok(), bytes == MANIFEST);
    assert!(source().verify(b"never signed", bytes).is_err());
}

/// A manifest, and its signature by the `minisign` program.
pub fn seeds() -> Vec<Vec<u8>> {
    source().verify(MANIFEST, SIGNATURE).unwrap();
    Manifest::parse(MANIFEST).unwrap();
    vec![MANIFEST.to_vec(), SIGNATURE.to_vec()]
}
