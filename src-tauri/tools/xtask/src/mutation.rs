//! Deliberate bugs, and copies of the repository that contain them. Used by mutation testing and to test the fuzzer.

use std::{collections::BTreeMap, fs, path::Path};

use serde_json::Value;

use crate::{Result, paths, process::Cmd};

/// A text replacement in one source file.
pub struct Mutation {
    pub name: String,
    pub description: String,
    file: String,
    original: String,
    replacement: String,
    /// The whole JSON entry, for members that only one table has.
    pub entry: Value,
}

impl Mutation {
    fn apply(&self, source: &str) -> Result<String> {
        match source.matches(&self.original).count() {
            1 => Ok(source.replace(&self.original, &self.replacement)),
            _ => Err(format!(
                "{}: {} must contain {:?} exactly once",
                self.name, self.file, self.original
            )),
        }
    }
}

/// Reads a JSON array of mutations.
pub fn read_table(file: &str) -> Result<Vec<Mutation>> {
    let Value::Array(entries) = paths::read_json(file)? else {
        return Err(format!("{file} is not an array"));
    };
    let parse = |entry: Value| {
        Ok(Mutation {
            name: paths::json_string(&entry, "name")?,
            description: paths::json_string(&entry, "breaks")?,
            file: paths::json_string(&entry, "file")?,
            original: paths::json_string(&entry, "find")?,
            replacement: paths::json_string(&entry, "put")?,
            entry,
        })
    };
    entries.into_iter().map(parse).collect()
}

/// Makes `copy` mirror the repository with the mutations applied. Unchanged files are not touched, so builds in the copy
/// are incremental.
pub fn sync_copy(copy: &Path, mutations: &[Mutation]) -> Result {
    let tracked = Cmd::new("git ls-files -z --cached --others --exclude-standard", 1).read()?;
    let read = |file| Some((copy.join(file), fs::read(paths::repo(file)).ok()?));
    let mut files: BTreeMap<_, _> = tracked.split('\0').filter_map(read).collect();
    for mutation in mutations {
        let file = files.entry(copy.join(&mutation.file)).or_default();
        *file = mutation.apply(&String::from_utf8_lossy(file))?.into_bytes();
    }
    for file in paths::walk(copy, |_| false) {
        if !files.contains_key(&file) {
            fs::remove_file(&file).map_err(paths::io_error(&file))?;
        }
    }
    files.iter().try_for_each(|(file, bytes)| paths::write(file, bytes))
}

/// Fails if one of the `requested` names is not `known`.
pub fn check_names<'a>(requested: &[&str], known: impl Iterator<Item = &'a str>) -> Result {
    let known: Vec<&str> = known.collect();
    match requested.iter().find(|name| !known.contains(name)) {
        Some(name) => Err(format!("unknown name {name}; choose from {}", known.join(", "))),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The tables quote source text, so a refactoring breaks them long before anyone runs them.
    #[test]
    fn every_mutation_matches_its_source_file() {
        for table in [crate::mutants::MUTANTS_FILE, crate::fuzz::PLANTED_BUGS_FILE] {
            for mutation in read_table(table).unwrap() {
                mutation.apply(&paths::read(&mutation.file).unwrap()).unwrap();
            }
        }
    }
}
