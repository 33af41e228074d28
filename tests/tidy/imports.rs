//! Resolves the paths in a crate's product code to the files that define what they name.

use super::rust;
use super::tree::{Source, Tree};
use std::collections::{BTreeMap, BTreeSet};

/// A module's path from the crate root.
pub type ModulePath = Vec<String>;

/// Re-exports are followed this deep, which also ends loops of glob imports.
const MAX_DEPTH: usize = 8;

/// A path in one file that names something defined in another.
pub struct Import<'a> {
    pub source: &'a Source,
    /// Zero-based.
    pub line: usize,
    pub path: String,
    pub from: ModulePath,
    pub to: ModulePath,
}

struct Module<'a> {
    source: &'a Source,
    /// The names that its `use` declarations bind, each with its path; a glob binds `*`.
    bindings: Vec<(String, String)>,
    items: BTreeSet<&'a str>,
}

enum Target {
    Module(ModulePath),
    /// An item of this module.
    Item(ModulePath),
    OtherCrate,
}

/// The modules of one crate, a file each, without its tests.
pub struct Crate<'a>(BTreeMap<ModulePath, Module<'a>>);

impl<'a> Crate<'a> {
    /// Reads the crate whose sources are in `folder`, given with a trailing slash.
    pub fn read(tree: &'a Tree, folder: &str) -> Self {
        let module = |source: &'a Source| {
            let parts = source.path.strip_prefix(folder)?.trim_end_matches(".rs").split('/');
            let path = parts.filter(|part| !matches!(*part, "mod" | "lib")).map(str::to_owned);
            let uses = rust::use_declarations(&source.product).into_iter();
            let bindings = uses.map(|(_, path, name)| (name, path)).collect();
            let items = defined_names(&source.product);
            Some((
                path.collect(),
                Module {
                    source,
                    bindings,
                    items,
                },
            ))
        };
        let product = tree.rust_sources().filter(|source| !rust::is_test_file(&source.path));
        Self(product.filter_map(module).collect())
    }

    /// Whether a module has submodules. Its own file then counts as a file in its folder.
    pub fn is_folder(&self, module: &[String]) -> bool {
        let mut others = self.0.keys();
        others.any(|other| other.len() > module.len() && other.starts_with(module))
    }

    /// Every import between two files.
    pub fn imports(&self) -> Vec<Import<'a>> {
        let mut imports = Vec::new();
        for (from, module) in &self.0 {
            for (line, path) in rust::named_paths(&module.source.product) {
                if let Target::Module(to) | Target::Item(to) = self.resolve(from, &path, MAX_DEPTH)
                    && to != *from
                {
                    let source = module.source;
                    let from = from.clone();
                    imports.push(Import {
                        source,
                        line,
                        path,
                        from,
                        to,
                    });
                }
            }
        }
        imports
    }

    fn resolve(&self, from: &[String], path: &str, depth: usize) -> Target {
        let mut module = from.to_vec();
        for (index, name) in path.split("::").enumerate() {
            match name {
                "crate" => module.clear(),
                "super" => drop(module.pop()),
                "self" | "*" => {}
                _ => match self.look_up(&module, name, depth) {
                    Some(Target::Module(inner)) => module = inner,
                    Some(target) => return target,
                    None if index == 0 => return Target::OtherCrate,
                    // Defined by a macro.
                    None => return Target::Item(module),
                },
            }
        }
        Target::Module(module)
    }

    /// Resolves a name in a module to a submodule, an imported name, an item of its own, or one behind a glob.
    fn look_up(&self, path: &[String], name: &str, depth: usize) -> Option<Target> {
        let inner = [path, &[name.to_owned()]].concat();
        if self.0.contains_key(&inner) {
            return Some(Target::Module(inner));
        }
        let module = self.0.get(path)?;
        let depth = depth.checked_sub(1)?;
        if let Some((_, imported)) = module.bindings.iter().find(|(bound, _)| bound == name) {
            return Some(self.resolve(path, imported, depth));
        }
        if module.items.contains(name) {
            return Some(Target::Item(path.to_vec()));
        }
        let mut globs = module
            .bindings
            .iter()
            .filter(|(bound, glob)| bound == "*" && !glob.starts_with(name));
        globs.find_map(|(_, glob)| match self.resolve(path, glob, depth) {
            Target::Module(other) => self.look_up(&other, name, depth),
            Target::Item(_) | Target::OtherCrate => None,
        })
    }
}

/// The names that follow an item keyword.
fn defined_names(code: &str) -> BTreeSet<&str> {
    const KEYWORDS: [&str; 7] = ["fn", "struct", "enum", "trait", "type", "const", "static"];
    let words = code.split(|c: char| !(c.is_alphanumeric() || c == '_' || c == '\''));
    let pairs = words.clone().zip(words.skip(1));
    pairs
        .filter(|(word, _)| KEYWORDS.contains(word))
        .map(|(_, name)| name)
        .collect()
}
