//! Checks that `docs/faults.md` has a row for every fault and that each test it names exists.

use std::collections::BTreeSet;
use std::path::Path;

/// Numbers of the rows that cover network faults.
fn required_rows() -> BTreeSet<u32> {
    (1..=29).chain([32]).collect()
}

/// Extracts the test references, written as `path::name` with the path relative to the repository root.
fn test_references(text: &str) -> Vec<(&str, &str)> {
    let spans = text.split('`').skip(1).step_by(2);
    spans.filter_map(|span| span.split_once(".rs::")).collect()
}

/// Lists the missing or duplicate rows and the missing tests of a document.
fn find_problems(text: &str, source: impl Fn(&str) -> Option<String>) -> Vec<String> {
    let mut problems = Vec::new();
    let table = text.lines().filter_map(|line| line.strip_prefix("| "));
    let numbers: Vec<u32> = table.filter_map(|line| line.split_once(' ')?.0.parse().ok()).collect();
    for row in required_rows() {
        let found = numbers.iter().filter(|number| **number == row).count();
        if found != 1 {
            problems.push(format!("row {row} is there {found} times"));
        }
    }
    for (path, name) in test_references(text) {
        let is_there = source(&format!("{path}.rs")).is_some_and(|source| {
            source.contains(&format!("fn {name}(")) || source.lines().any(|line| line.trim() == format!("{name}("))
        });
        if !is_there {
            problems.push(format!("{path}.rs has no test {name}"));
        }
    }
    problems
}

#[test]
fn every_fault_has_a_row_and_every_test_exists() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    let text = std::fs::read_to_string(root.join("docs/faults.md")).unwrap();
    let problems = find_problems(&text, |path| std::fs::read_to_string(root.join(path)).ok());
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(
        test_references(&text).len() > required_rows().len(),
        "tests are named in another form"
    );
}

#[test]
fn detects_missing_row_or_test() {
    let source = |path: &str| (path == "tests/a.rs").then(|| "fn one() {}".to_owned());
    let mut good = String::new();
    for row in required_rows() {
        good.push_str(&format!("| {row} | kill | `tests/a.rs::one` | held |\n"));
    }
    assert_eq!(find_problems(&good, source), Vec::<String>::new());
    let bad = [
        good.replace("| 7 |", "| 70 |"),
        format!("{good}| 7 | again | | |\n"),
        good.replacen("a.rs::one", "a.rs::on", 1),
        good.replacen("a.rs::one", "b.rs::one", 1),
    ];
    for text in bad {
        assert_eq!(find_problems(&text, source).len(), 1, "{text}");
    }
}
