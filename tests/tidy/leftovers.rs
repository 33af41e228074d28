//! The lint rule for unfinished code.

use super::tree::Source;
use test_support::has_word;

/// No to-do markers, disabled tests or debugging leftovers.
pub mod unfinished {
    use super::super::tree::{Example, Offence, Tree};
    use super::unfinished_marker;

    pub const BAD: Example = &[("ui/src/a.test.ts", "it.skip('later', () => {});\n")];
    pub const GOOD: Example = &[("src/a.rs", "fn a() { rows.iter().skip(1); }\n")];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for source in tree
            .sources
            .iter()
            .filter(|source| !source.path.starts_with("tests/tidy"))
        {
            for (number, line) in source.text.lines().enumerate() {
                found.extend(
                    unfinished_marker(source, line).map(|word| source.offence(number, format!("{word} is left over"))),
                );
            }
        }
        found
    }
}

fn unfinished_marker(source: &Source, line: &str) -> Option<&'static str> {
    let code = source.is_script() || matches!(source.extension(), "rs" | "py" | "sh" | "css" | "sql");
    let anywhere: &[&str] = if code {
        &["TODO", "FIXME", "XXX"]
    } else {
        &["TODO", "FIXME"]
    };
    let rust: &[&str] = if source.extension() == "rs" {
        // `cargo xtask test` checks the reason of an ignored test.
        &["dbg!", "#[ignore]"]
    } else {
        &[]
    };
    let words = if source.path.starts_with("docs/") {
        &[]
    } else {
        anywhere
    };
    if let Some(word) = words.iter().chain(rust).find(|word| has_word(line, word)) {
        return Some(word);
    }
    let off = [
        "it.skip(",
        "test.skip(",
        "describe.skip(",
        "it.only(",
        "test.only(",
        "describe.only(",
        "it.todo(",
    ];
    off.into_iter().find(|call| source.is_script() && line.contains(call))
}
