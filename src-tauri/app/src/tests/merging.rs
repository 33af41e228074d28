//! Tests that every type of sealed details is registered, and what two concurrent versions of each come to.

use crate::business_systems::DETAILS;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;
use workspace::records::details::{Declaration, MergeRules};
use workspace::records::merge::Merger;
use workspace::roles::duties::Duty;

fn declarations() -> impl Iterator<Item = &'static Declaration> {
    DETAILS.iter().flat_map(|list| list.iter())
}

pub(super) fn rules(name: &str) -> MergeRules {
    declarations()
        .find(|declared| declared.name == name)
        .unwrap()
        .rules()
        .unwrap()
}

/// The product's Rust code in a folder.
fn read_sources(path: &Path) -> String {
    if path.is_dir() && !path.ends_with("tests") {
        let entries = std::fs::read_dir(path).unwrap();
        entries.map(|entry| read_sources(&entry.unwrap().path())).collect()
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        std::fs::read_to_string(path).unwrap()
    } else {
        String::new()
    }
}

#[test]
fn every_type_is_registered_under_a_name_of_its_own() {
    let mut names = BTreeSet::new();
    for declared in declarations() {
        assert!(names.insert(declared.name), "{} is registered twice", declared.name);
    }
    let sources = read_sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join(".."));
    let mut count = 0;
    for start in ["\nimpl Details for ", "\nimpl Publication for "] {
        for rest in sources.split(start).skip(1) {
            let body = rest.split("\n}").next().unwrap();
            // A name that is another constant is only counted.
            if let Some((_, literal)) = body.split_once("str = \"") {
                let name = literal.split('"').next().unwrap();
                assert!(names.contains(name), "add {name} to its capability's DETAILS");
            }
            count += usize::from(!body.contains("Merge::ReadOnly"));
        }
    }
    assert_eq!(count, names.len(), "a type is not registered, or shares its name");
}

#[test]
fn every_type_has_a_duty() {
    for declared in declarations().filter(|declared| !declared.is_publication) {
        let name = declared.name;
        assert!(Duty::of_field(name).is_some(), "add {name} to workspace::roles::duties");
    }
}

/// The merged value and the number of conflicts. The sides are the base, the late edit and the first edit.
fn merged(name: &str, sides: [Value; 3]) -> (Value, usize) {
    let rules = rules(name);
    let [base, ours, theirs] = sides.map(rules.to_fields);
    let mut merger = Merger::new(rules.shape);
    let value = (rules.to_value)(merger.merge(&base, &ours, &theirs));
    (value, merger.conflicts.len())
}

#[test]
fn concurrent_versions_merge_as_the_cases_say() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("../../../../tests/fixtures/merge-cases.json")).unwrap();
    for case in cases {
        let sides = ["base", "late", "first"].map(|side| case[side].clone());
        let (value, conflicts) = merged(case["details"].as_str().unwrap(), sides);
        assert_eq!(value, case["merged"], "{case}");
        assert_eq!(json!(conflicts), case["conflicts"], "{case}");
    }
}
