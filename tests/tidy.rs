//! Repository lint rules. Each rule is a function over the sources with an example that it must reject; both run as
//! tests.

mod tidy {
    pub mod architecture;
    pub mod imports;
    pub mod leftovers;
    pub mod paths;
    pub mod purity;
    pub mod rust;
    pub mod translations;
    pub mod tree;
}

use tidy::tree::{Example, Offence, Tree};
use tidy::{architecture, leftovers, paths, purity, translations};

fn assert_holds(rule: fn(&Tree) -> Vec<Offence>) {
    let offences = rule(Tree::repository());
    let lines: Vec<String> = offences.iter().map(ToString::to_string).collect();
    assert!(lines.is_empty(), "{} places:\n{}", lines.len(), lines.join("\n"));
}

fn assert_rejects(rule: fn(&Tree) -> Vec<Offence>, bad: Example, good: Example) {
    assert!(
        !rule(&Tree::example(bad)).is_empty(),
        "the rule accepts its bad example"
    );
    let wrong: Vec<String> = rule(&Tree::example(good)).iter().map(ToString::to_string).collect();
    assert!(
        wrong.is_empty(),
        "the rule rejects its good example: {}",
        wrong.join("; ")
    );
}

macro_rules! rules {
    ($($module:ident :: $rule:ident),* $(,)?) => {$(
        mod $rule {
            #[test]
            fn holds() {
                super::assert_holds(super::$module::$rule::check);
            }
            #[test]
            fn rejects_its_bad_example() {
                super::assert_rejects(
                    super::$module::$rule::check,
                    super::$module::$rule::BAD,
                    super::$module::$rule::GOOD,
                );
            }
        }
    )*};
}

rules! {
    leftovers::unfinished,
    purity::no_panics,
    purity::pure_crates,
    purity::no_doc_tests,
    purity::same_lints_under_test,
    purity::test_code_apart,
    architecture::crate_edges,
    architecture::no_cycle_crosses_a_folder,
    architecture::tauri_stays_in_the_shell,
    architecture::database_stays_in_node,
    architecture::hooks_are_listed,
    architecture::system_layers,
    architecture::state_variants_stay_private,
    paths::named_paths_exist,
    paths::no_machine_paths,
    translations::same_guide,
    translations::same_keys,
    translations::translated,
    translations::unique_keys,
}
