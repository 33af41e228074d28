//! Lint rules for constructs that are banned in product code: panics, impurity in the pure crates, and test-only items.

/// Product code does not panic: errors are values, so user data never depends on an assumption.
pub mod no_panics {
    use super::super::tree::{Example, Offence, Tree};
    use test_support::has_word;

    const BANNED: &[&str] = &[".unwrap()", ".expect(", "panic!", "todo!", "unimplemented!"];
    pub const BAD: Example = &[("src/a.rs", "fn a() { read().unwrap(); }\n")];
    pub const GOOD: Example = &[(
        "src/a.rs",
        "// never panic!\nfn a() { b(\".unwrap()\", '\"'); }\n#[cfg(test)]\nmod tests { fn t() { a().unwrap(); } }\n",
    )];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for source in tree.rust_sources() {
            let mut exempt_until = 0;
            for (number, line) in source.product.lines().enumerate() {
                // A reviewed assumption carries its reason in an `#[expect]` attribute.
                if line.contains("#[expect(clippy::expect_used, reason") {
                    exempt_until = number + 4;
                }
                if number < exempt_until {
                    continue;
                }
                // A parser's own `expect` method returns an error value.
                let line = line.replace("self.expect(", "");
                let hits = BANNED.iter().filter(|word| has_word(&line, word));
                found.extend(hits.map(|word| source.offence(number, format!("{word} outside a test"))));
            }
        }
        found
    }
}

/// `ledger`, `consensus` and `systems` are deterministic on every machine and at any time.
pub mod pure_crates {
    use super::super::tree::{Example, Offence, Tree};
    use test_support::has_word;

    #[rustfmt::skip]
    const BANNED: &[&str] = &[
        "HashMap", "HashSet", "SystemTime", "time::Instant", "Instant::now", "std::fs", "std::net", "std::env", "std::thread", "std::process",
        "std::io", "rand::", "getrandom", "OsRng", "Utc::now", "Local::now", "async fn", ".await", "rusqlite", "tokio",
    ];
    const PURE_CRATES: &[&str] = &[
        "src-tauri/ledger/src/",
        "src-tauri/consensus/src/",
        "src-tauri/systems/src/",
    ];
    pub const BAD: Example = &[("src-tauri/ledger/src/a.rs", "use std::collections::HashMap;\n")];
    pub const GOOD: Example = &[
        (
            "src-tauri/ledger/src/a.rs",
            "// a HashMap would not do\nuse std::collections::BTreeMap;\n",
        ),
        ("src-tauri/node/src/a.rs", "use std::fs;\n"),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for source in tree
            .rust_sources()
            .filter(|source| PURE_CRATES.iter().any(|pure| source.path.starts_with(pure)))
        {
            for (number, line) in source.product.lines().enumerate() {
                let hits = BANNED.iter().filter(|word| has_word(line, word));
                found.extend(hits.map(|word| source.offence(number, format!("{word} in a pure crate"))));
            }
        }
        found
    }
}

/// `#[cfg(test)]` applies only to modules, so that the tested code is the product code.
pub mod test_code_apart {
    use super::super::tree::{Example, Offence, Tree};

    pub const BAD: Example = &[("src/a.rs", "#[cfg(test)]\nconst LIMIT: u32 = 3;\n")];
    pub const GOOD: Example = &[("src/a.rs", "#[cfg(test)]\n#[path = \"a_tests.rs\"]\nmod tests;\n")];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for source in tree.rust_sources() {
            let lines: Vec<&str> = source.code.lines().map(str::trim).collect();
            for (number, _) in lines
                .iter()
                .enumerate()
                .filter(|(_, line)| line.starts_with("#[cfg(test)]"))
            {
                let same = lines[number].trim_start_matches("#[cfg(test)]");
                let next = std::iter::once(same).chain(lines[number + 1..].iter().copied());
                let item = next
                    .map(str::trim)
                    .find(|line| !line.is_empty() && !line.starts_with("#["));
                if !item.is_some_and(|item| {
                    item.starts_with("mod ") || item.starts_with("pub mod ") || item.starts_with("pub(crate) mod ")
                }) {
                    found.push(source.offence(number, "cfg(test) on something other than a module"));
                }
            }
        }
        found
    }
}

/// `cargo xtask test` runs no doc tests, since looking for them compiles every crate again.
pub mod no_doc_tests {
    use super::super::tree::{Example, Offence, Tree};

    pub const BAD: Example = &[("src/a.rs", "/// ```\n/// a();\n/// ```\n")];
    pub const GOOD: Example = &[("src/a.rs", "//! ```text\n//! a\n//! ```\n")];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let is_fence = |line: &str| {
            ["/// ```", "//! ```"]
                .iter()
                .any(|fence| line.trim_start().starts_with(fence))
        };
        let mut found = Vec::new();
        for source in tree.rust_sources() {
            let openings = source
                .text
                .lines()
                .enumerate()
                .filter(|(_, line)| is_fence(line))
                .step_by(2);
            for (number, _) in openings.filter(|(_, line)| !line.ends_with("text")) {
                found.push(source.offence(number, "an example that no test runs; make it a unit test".to_owned()));
            }
        }
        found
    }
}

/// A lint that a whole crate allows under `test` is hidden when Clippy checks the library with its unit tests.
pub mod same_lints_under_test {
    use super::super::tree::{Example, Offence, Tree};

    pub const BAD: Example = &[("src/a.rs", "#![cfg_attr(\n    test,\n    allow(clippy::panic)\n)]\n")];
    pub const GOOD: Example = &[("src/a.rs", "#[cfg(test)]\n#[allow(clippy::panic)]\nmod tests;\n")];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for source in tree.rust_sources() {
            for (start, _) in source.code.match_indices("cfg_attr(") {
                let attribute: String = source.code[start..].split_whitespace().take(3).collect();
                if attribute.starts_with("cfg_attr(test,allow(") {
                    let number = source.code[..start].matches('\n').count();
                    found.push(source.offence(number, "allow this lint on the test module instead"));
                }
            }
        }
        found
    }
}
