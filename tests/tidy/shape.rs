//! Lint rules for the length of TypeScript functions (clippy checks Rust's) and for unfinished code.

use super::tree::{Source, has_word};

const MAX_FUNCTION_LINES: usize = 70;

/// The same limit for TypeScript. The formatter aligns the closing brace with the function's first line.
pub mod script_function_length {
    use super::super::tree::{Example, Offence, Tree};
    use super::{MAX_FUNCTION_LINES, opens_function};

    pub const BAD: Example = &[("ui/src/long.ts", include_str!("long_example_ts.txt"))];
    pub const GOOD: Example = &[("ui/src/short.ts", "export function one() {\n  return 1;\n}\n")];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for source in tree.scripts() {
            let lines: Vec<&str> = source.text.lines().collect();
            for (number, line) in lines.iter().enumerate().filter(|(_, line)| opens_function(line)) {
                let indent = &line[..line.len() - line.trim_start().len()];
                let closes = |line: &&str| line.strip_prefix(indent).is_some_and(|rest| rest.starts_with('}'));
                let length = lines[number + 1..]
                    .iter()
                    .position(closes)
                    .map_or(0, |length| length + 2);
                if length > MAX_FUNCTION_LINES {
                    found.push(source.offence(
                        number,
                        format!("a function of {length} lines, at most {MAX_FUNCTION_LINES}"),
                    ));
                }
            }
        }
        found
    }
}

/// Matches named functions and named arrow functions. A test `describe` block does not count.
fn opens_function(line: &str) -> bool {
    let line = line.trim();
    let named = [
        "function ",
        "export function ",
        "async function ",
        "export async function ",
        "export default function ",
    ];
    let arrow = line.ends_with("=> {") && (line.starts_with("const ") || line.starts_with("export const "));
    line.ends_with('{') && (named.iter().any(|start| line.starts_with(start)) || arrow)
}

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
