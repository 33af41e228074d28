//! Build script that hashes the sources, so that a read model which other code has calculated is built anew.

use std::hash::{DefaultHasher, Hasher as _};
use std::path::Path;
use std::{fs, io};

/// The crates whose code can affect a derived row.
const CRATES: [&str; 14] = [
    "systems",
    "node",
    "base",
    "formats",
    "workspace",
    "goods",
    "membership",
    "trade",
    "shipping",
    "customs",
    "finance",
    "recall",
    "parcels",
    "app",
];

fn hash_folder(folder: &Path, hasher: &mut DefaultHasher) -> io::Result<()> {
    let paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = paths.collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    for path in paths {
        if path.is_dir() {
            hash_folder(&path, hasher)?;
        } else {
            hasher.write(&fs::read(path)?);
        }
    }
    Ok(())
}

fn main() -> io::Result<()> {
    let mut hasher = DefaultHasher::new();
    let sources = CRATES.map(|name| format!("../{name}/src"));
    for folder in sources.into_iter().chain(["../../assets".to_owned()]) {
        println!("cargo::rerun-if-changed={folder}");
        hash_folder(Path::new(&folder), &mut hasher)?;
    }
    println!("cargo::rustc-env=SOURCE_HASH={:016x}", hasher.finish());
    Ok(())
}
