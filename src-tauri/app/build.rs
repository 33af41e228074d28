//! Build script that hashes the sources, so that a read model which other code has calculated is built anew.

use std::hash::{DefaultHasher, Hasher as _};
use std::path::Path;
use std::{fs, io};

/// The source folders of this crate and of those of ours that it depends on. Any of them can affect a derived row.
fn source_folders() -> io::Result<Vec<String>> {
    println!("cargo::rerun-if-changed=Cargo.toml");
    let manifest = fs::read_to_string("Cargo.toml")?;
    let workspace = fs::read_to_string("../../Cargo.toml")?;
    let folder_of = |name: &str| {
        let (_, rest) = workspace.split_once(&format!("\n{name} = {{ path = \""))?;
        Some(format!("../../{}/src", rest.split_once('"')?.0))
    };
    let dependencies = manifest
        .lines()
        .skip_while(|line| *line != "[dependencies]")
        .skip(1)
        .take_while(|line| !line.starts_with('['))
        .filter_map(|line| line.split_once(['.', ' ', '=']))
        .filter_map(|(name, _)| folder_of(name));
    Ok(dependencies.chain(["src".to_owned()]).collect())
}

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
    let sources = source_folders()?;
    for folder in sources.into_iter().chain(["../../assets".to_owned()]) {
        println!("cargo::rerun-if-changed={folder}");
        hash_folder(Path::new(&folder), &mut hasher)?;
    }
    println!("cargo::rustc-env=SOURCE_HASH={:016x}", hasher.finish());
    Ok(())
}
