//! Lint rules for the allowed dependencies between crates and systems. `ui/src/app/imports.test.ts` has the
//! rules of the UI.

use super::{
    rust,
    tree::{Offence, Source, Tree},
};

/// A new dependency between our crates needs a decision record (docs/decisions).
pub mod crate_edges {
    use super::super::tree::{Example, Offence, Tree};

    /// Each manifest, with the workspace crates that it may depend on.
    const ALLOWED_DEPENDENCIES: &[(&str, &[&str])] = &[
        ("src-tauri/ledger/Cargo.toml", &[]),
        ("src-tauri/systems/Cargo.toml", &["ledger"]),
        ("src-tauri/consensus/Cargo.toml", &["ledger"]),
        ("src-tauri/transport/Cargo.toml", &["ledger"]),
        (
            "src-tauri/node/Cargo.toml",
            &["ledger", "consensus", "systems", "transport", "sqlite-cipher"],
        ),
        (
            "src-tauri/tools/bench/Cargo.toml",
            &["ledger", "systems", "node", "app", "sim"],
        ),
        ("src-tauri/tools/sim/Cargo.toml", &["ledger", "systems", "node", "base"]),
        (
            "src-tauri/cli/Cargo.toml",
            &["ledger", "systems", "node", "app", "bench", "sim"],
        ),
        ("src-tauri/tools/xtask/Cargo.toml", &[]),
        ("src-tauri/tools/no-bindings/Cargo.toml", &[]),
        ("src-tauri/tools/sqlite-cipher/Cargo.toml", &[]),
        (
            "src-tauri/tools/workspace-features/Cargo.toml",
            &["node", "app", "sealroad"],
        ),
        ("tests/model/Cargo.toml", &["systems", "node", "app"]),
        ("tests/support/Cargo.toml", &[]),
        (
            "tests/Cargo.toml",
            &[
                "ledger",
                "consensus",
                "systems",
                "node",
                "app",
                "bench",
                "sim",
                "sealroad",
            ],
        ),
        ("tests/fuzz/Cargo.toml", &["sealroad-tests"]),
        ("Cargo.toml", &["app"]),
    ];
    /// The crates of the application. Each may depend on lower levels, `ledger`, `systems` and `node`.
    pub const LEVELS: &[&[&str]] = &[
        &["base"],
        &["formats"],
        &["print"],
        &["workspace"],
        &["goods", "membership"],
        &["trade"],
        &["shipping", "customs", "finance", "recall"],
        &["parcels", "partner_files"],
        &["import"],
        &["app"],
    ];
    const WORKSPACE_CRATES: &[&str] = &[
        "ledger",
        "consensus",
        "systems",
        "transport",
        "node",
        "app",
        "bench",
        "sim",
        "sealroad",
        "xtask",
        "sealroad-tests",
        "sealroad-desktop",
    ];
    pub const BAD: Example = &[(
        "src-tauri/ledger/Cargo.toml",
        "[dependencies]\nsystems.workspace = true\n",
    )];
    pub const GOOD: Example = &[(
        "src-tauri/node/Cargo.toml",
        "[dependencies]\nledger.workspace = true\nserde = \"1\"\n",
    )];

    fn allowed_dependencies(manifest: &str) -> Option<Vec<&'static str>> {
        let is_its = |name: &&str| manifest.ends_with(&format!("/{name}/Cargo.toml"));
        if let Some(level) = LEVELS.iter().position(|names| names.iter().any(is_its)) {
            return Some([LEVELS[..level].concat(), vec!["ledger", "systems", "node"]].concat());
        }
        let (_, listed) = ALLOWED_DEPENDENCIES.iter().find(|(path, _)| *path == manifest)?;
        let mut allowed = listed.to_vec();
        // All users of `app` but the shell may also use its capabilities.
        if listed.contains(&"app") && manifest != "Cargo.toml" {
            allowed.extend(LEVELS.concat());
        }
        Some(allowed)
    }

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for source in tree.sources.iter().filter(|source| source.path.ends_with("Cargo.toml")) {
            let Some(allowed) = allowed_dependencies(&source.path) else {
                found.push(source.offence(0, "a crate that the rule on edges does not know"));
                continue;
            };
            let mut section = "";
            for (number, line) in source.text.lines().enumerate() {
                if line.starts_with('[') {
                    section = line.trim_matches(['[', ']']);
                }
                let name = line.split(['.', '=', ' ']).next().unwrap_or_default();
                let edge = section.ends_with("dependencies")
                    && section != "workspace.dependencies"
                    && (WORKSPACE_CRATES.contains(&name) || LEVELS.concat().contains(&name));
                if edge && !allowed.contains(&name) {
                    found.push(source.offence(number, format!("may not depend on {name}")));
                }
            }
        }
        found
    }

    #[test]
    fn a_capability_may_use_only_lower_levels() {
        let allowed = allowed_dependencies("src-tauri/business/shipping/Cargo.toml").unwrap();
        assert_eq!(
            ["trade", "customs", "import"].map(|name| allowed.contains(&name)),
            [true, false, false]
        );
    }
}

/// In the crates that it names, imports may form a cycle only among the plain files of one folder. Test code is exempt.
pub mod no_cycle_crosses_a_folder {
    use super::super::{
        imports::{Crate, Import},
        tree::{Example, Offence, Tree},
    };
    use std::collections::{BTreeMap, BTreeSet};

    const LAYERED_CRATES: &[&str] = &[
        "src-tauri/node/src/",
        "src-tauri/business/goods/src/",
        "src-tauri/business/membership/src/",
        "src-tauri/business/trade/src/",
        "src-tauri/business/shipping/src/",
        "src-tauri/business/customs/src/",
        "src-tauri/business/finance/src/",
        "src-tauri/business/recall/src/",
        "src-tauri/business/parcels/src/",
        "src-tauri/business/partner_files/src/",
        "src-tauri/business/import/src/",
        "src-tauri/app/src/",
    ];
    /// One direction hides behind a re-export, the other behind `super`.
    pub const BAD: Example = &[
        ("src-tauri/node/src/lib.rs", "pub use runtime::node::Node as Handle;\n"),
        ("src-tauri/node/src/runtime/mod.rs", "pub mod node;\n"),
        (
            "src-tauri/node/src/runtime/node.rs",
            "use super::super::store::Store;\npub struct Node;\n",
        ),
        ("src-tauri/node/src/store.rs", "pub struct Store(crate::Handle);\n"),
    ];
    pub const GOOD: Example = &[
        (
            "src-tauri/node/src/lib.rs",
            "pub use runtime::node::Node;\npub use store::*;\n",
        ),
        ("src-tauri/node/src/runtime/mod.rs", "pub mod driver;\npub mod node;\n"),
        (
            "src-tauri/node/src/runtime/driver.rs",
            "use super::node::Node;\npub struct Driver;\n",
        ),
        (
            "src-tauri/node/src/runtime/node.rs",
            "use super::driver::Driver;\nuse crate::Store;\npub struct Node;\n",
        ),
        (
            "src-tauri/node/src/store.rs",
            "pub struct Store;\n#[cfg(test)]\nuse crate::Node;\n",
        ),
    ];

    /// The two children of their closest common folder that an import connects. A folder's own file has its path.
    fn import_edge<'a>(import: &'a Import<'_>) -> (&'a [String], &'a [String]) {
        let common = import
            .from
            .iter()
            .zip(&import.to)
            .take_while(|(one, other)| one == other)
            .count();
        let child = |module: &'a [String]| &module[..module.len().min(common + 1)];
        (child(&import.from), child(&import.to))
    }

    fn reachable_from<T: Ord + Copy>(edges: &BTreeSet<(T, T)>, start: T) -> BTreeSet<T> {
        let mut reached = BTreeSet::new();
        let mut queue = vec![start];
        while let Some(next) = queue.pop() {
            let targets = edges.iter().filter(|(from, _)| *from == next).map(|(_, to)| *to);
            queue.extend(targets.filter(|to| reached.insert(*to)));
        }
        reached
    }

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for modules in LAYERED_CRATES.iter().map(|folder| Crate::read(tree, folder)) {
            let imports = modules.imports();
            let mut folders: BTreeMap<&[String], Vec<&Import<'_>>> = BTreeMap::new();
            for import in &imports {
                let (from, to) = import_edge(import);
                let folder = &from[..from.len().max(to.len()) - 1];
                folders.entry(folder).or_default().push(import);
            }
            for (folder, imports) in folders {
                let edges: BTreeSet<_> = imports.iter().map(|import| import_edge(import)).collect();
                let children: BTreeSet<_> = edges.iter().flat_map(|(from, to)| [*from, *to]).collect();
                let reach: BTreeMap<_, _> = children
                    .iter()
                    .map(|child| (*child, reachable_from(&edges, *child)))
                    .collect();
                let subfolders = children
                    .iter()
                    .filter(|child| **child != folder && modules.is_folder(child));
                let subfolders: Vec<_> = subfolders.collect();
                for import in imports {
                    let (from, to) = import_edge(import);
                    let on_cycle =
                        |subfolder: &&&&[String]| reach[**subfolder].contains(from) && reach[to].contains(**subfolder);
                    if let Some(subfolder) = subfolders.iter().find(on_cycle) {
                        let message = format!("{}: on a cycle through {}/", import.path, subfolder.join("/"));
                        found.push(import.source.offence(import.line, message));
                    }
                }
            }
        }
        found
    }
}

/// Only the shell uses Tauri.
pub mod tauri_stays_in_the_shell {
    use super::super::tree::{Example, Offence, Tree};

    const SHELL_FILES: &[&str] = &["src-tauri/main.rs", "src-tauri/build.rs", "src-tauri/e2e/empty/main.rs"];
    pub const BAD: Example = &[("src-tauri/app/src/a.rs", "use tauri::State;\n")];
    pub const GOOD: Example = &[("src-tauri/main.rs", "use tauri::State;\n")];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for source in tree
            .rust_sources()
            .filter(|source| !SHELL_FILES.contains(&source.path.as_str()))
        {
            for (number, line) in source.code.lines().enumerate() {
                if line
                    .split(|c: char| !(c.is_alphanumeric() || c == '_'))
                    .any(|word| word.starts_with("tauri") && !word.starts_with("tauri_stays"))
                {
                    found.push(source.offence(number, "only the shell says tauri"));
                }
            }
        }
        found
    }
}

/// Only `node` uses the database.
pub mod database_stays_in_node {
    use super::super::tree::{Example, Offence, Tree};
    use test_support::has_word;

    pub const BAD: Example = &[("src-tauri/app/src/a.rs", "use rusqlite::Connection;\n")];
    pub const GOOD: Example = &[("src-tauri/node/src/store/a.rs", "use rusqlite::Connection;\n")];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        let outside = |path: &str| !path.starts_with("src-tauri/node/") && path != "tests/tidy/purity.rs";
        for source in tree.rust_sources().filter(|source| outside(&source.path)) {
            let lines = source
                .product
                .lines()
                .enumerate()
                .filter(|(_, line)| has_word(line, "rusqlite"));
            found.extend(lines.map(|(number, _)| source.offence(number, "only node speaks to the database")));
        }
        found
    }
}

/// `app` lists every implementation of a hook under its trait. One that is missing there would never be called.
pub mod hooks_are_listed {
    use super::super::tree::{Example, Offence, Tree};
    use test_support::has_word;

    const LISTS_FILE: &str = "src-tauri/app/src/business_systems.rs";
    const LISTS_EXAMPLE: (&str, &str) = (LISTS_FILE, "pages: &[&trade::Sales],\nreview: &[&trade::Billing],\n");
    pub const BAD: Example = &[LISTS_EXAMPLE, ("src/a.rs", "impl PageHooks for Billing {}\n")];
    pub const GOOD: Example = &[LISTS_EXAMPLE, ("src/a.rs", "impl ReviewHooks for Billing {}\n")];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let file = tree.rust_sources().find(|source| source.path == LISTS_FILE).unwrap();
        let list_of = |topic: &str| {
            let starts = ["", "s"].map(|ending| format!("{}{ending}: &[", topic.to_lowercase()));
            let (_, rest) = starts.iter().find_map(|start| file.code.split_once(start))?;
            rest.split(']').next()
        };
        let mut found = Vec::new();
        for source in tree.rust_sources() {
            for (number, line) in source.product.lines().enumerate() {
                let Some((topic, rest)) = line.trim_start_matches("impl ").split_once("Hooks for ") else {
                    continue;
                };
                let system = rest.trim_end_matches([' ', '{', '}']);
                if !list_of(topic).is_some_and(|list| has_word(list, system)) {
                    found.push(source.offence(number, format!("list {system} for {topic}Hooks in {LISTS_FILE}")));
                }
            }
        }
        found
    }
}

/// Within `systems`, a system may use another's records but not its rules, state or view. Within a system the layers
/// are records, state, rules; `view` reads the first two, and only `lib.rs` reads it.
pub mod system_layers {
    use super::super::tree::{Example, Offence, Tree};

    pub const BAD: Example = &[
        (
            "src-tauri/systems/src/credit/rules.rs",
            "use crate::logistics::{records::Departed, state::Shipment};\n",
        ),
        ("src-tauri/systems/src/logistics/state.rs", "pub struct Shipment;\n"),
    ];
    pub const GOOD: Example = &[
        (
            "src-tauri/systems/src/credit/rules.rs",
            "use super::state::Score;\nuse crate::logistics::records::Departed;\n",
        ),
        (
            "src-tauri/systems/src/logistics/state.rs",
            "use super::records::Departed;\nuse crate::shared::time::Time;\n",
        ),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        super::check_system_layers(tree)
    }
}

const SYSTEMS_DIR: &str = "src-tauri/systems/src/";
/// The folders that, like the top-level files, compose the systems and are none themselves.
const COMPOSING: [&str; 2] = ["losers", "projection"];

fn check_system_layers(tree: &Tree) -> Vec<Offence> {
    let in_systems =
        |source: &&Source| source.path.starts_with(SYSTEMS_DIR) && !super::rust::is_test_file(&source.path);
    let systems: Vec<&str> = tree
        .rust_sources()
        .filter(in_systems)
        .filter_map(|source| {
            source.path[SYSTEMS_DIR.len()..]
                .split_once('/')
                .map(|(system, _)| system)
        })
        .filter(|system| *system != "shared" && !COMPOSING.contains(system))
        .collect();
    let mut found = Vec::new();
    for source in tree.rust_sources().filter(in_systems) {
        let inside = &source.path[SYSTEMS_DIR.len()..].trim_end_matches(".rs");
        let here: Vec<&str> = inside
            .split('/')
            .filter(|part| *part != "mod" && *part != "lib")
            .collect();
        for (line, path) in rust::named_paths(&source.product) {
            let target = resolve_path(&here, &path);
            let (Some(system), Some(part)) = (target.first(), target.get(1)) else {
                continue;
            };
            if systems.contains(&system.as_str())
                // Top-level files compose the systems, with one variant and one match arm each.
                && here.first().is_some_and(|own| systems.contains(own))
                && let Some(reason) = layer_violation(&here, system, part)
            {
                found.push(source.offence(line, format!("{path}: {reason}")));
            }
        }
    }
    found
}

/// Resolves a path from the crate root; empty for another crate's.
fn resolve_path(here: &[&str], path: &str) -> Vec<String> {
    let mut parts = path.split("::").peekable();
    let mut base: Vec<String> = here.iter().map(|part| (*part).to_owned()).collect();
    match parts.peek() {
        Some(&"crate") => {
            base.clear();
            parts.next();
        }
        Some(&"super") => {
            while parts.next_if_eq(&"super").is_some() {
                base.pop();
            }
        }
        Some(&"self") => {
            parts.next();
        }
        _ => return Vec::new(),
    }
    base.extend(parts.map(str::to_owned));
    base
}

fn layer_violation(here: &[&str], system: &str, part: &str) -> Option<&'static str> {
    let decides = matches!(part, "rules" | "state" | "view");
    match here {
        [own, ..] if *own != system => decides.then_some("another system's rules, state and view are private"),
        [_, "records", ..] if decides => Some("records may not import their system's rules, state or view"),
        [_, "state", ..] if matches!(part, "rules" | "view") => Some("a state may not import rules or views"),
        [_, "rules", ..] if part == "view" => Some("only lib.rs reads a view"),
        [_, "view", ..] if part == "rules" => Some("a view may not import rules"),
        _ => None,
    }
}

/// Each system reacts by itself to propagated records. So no system matches on another's state variant, but reads what
/// it publishes; and code that shows a record's effects treats all systems alike.
pub mod state_variants_stay_private {
    use super::super::{
        rust::named_paths,
        tree::{Example, Offence, Tree},
    };
    use std::collections::BTreeMap;

    /// Composes the systems' states.
    const STATES_FILE: &str = "src-tauri/systems/src/state.rs";
    /// Computes a record's effects.
    const EFFECTS_FILE: &str = "src-tauri/app/src/record_effects.rs";
    /// Renders them.
    const EFFECTS_UI_FILE: &str = "ui/src/features/app/ledger/RecordEffects.tsx";
    const STATES_EXAMPLE: (&str, &str) = (
        STATES_FILE,
        "use crate::logistics::state::ShipmentState;\nstates! {\n    Shipment(ShipmentState, Box<ShipmentState>) = 1,\n}\n",
    );
    pub const BAD: Example = &[
        STATES_EXAMPLE,
        (
            "src-tauri/systems/src/credit/rules.rs",
            "fn there(state: &State) -> bool {\n    matches!(state, State::Shipment(_))\n}\n",
        ),
    ];
    pub const GOOD: Example = &[
        STATES_EXAMPLE,
        (
            "src-tauri/systems/src/credit/rules.rs",
            "fn there(state: &State) -> bool {\n    state.shipment().is_some()\n}\n",
        ),
        (
            "src-tauri/systems/src/logistics/rules.rs",
            "fn there(state: &State) -> bool {\n    matches!(state, State::Shipment(_))\n}\n",
        ),
        (EFFECTS_FILE, "use systems::State;\n"),
    ];

    /// Maps each variant of the combined state to its system.
    fn state_owners(tree: &Tree) -> BTreeMap<&str, String> {
        let Some(states) = tree.sources.iter().find(|source| source.path == STATES_FILE) else {
            return BTreeMap::new();
        };
        let system_of = |(_, path): (usize, String)| {
            let (system, inside) = path.strip_prefix("crate::")?.split_once("::")?;
            let (_, name) = inside.rsplit_once("::")?;
            (system != "shared").then(|| (name.to_owned(), system.to_owned()))
        };
        let types: BTreeMap<String, String> = named_paths(&states.product).into_iter().filter_map(system_of).collect();
        let variant = |line| {
            let (variant, state) = str::trim(line).split_once('(')?;
            Some((variant, types.get(state.split(',').next()?)?.clone()))
        };
        states.product.lines().filter_map(variant).collect()
    }

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let owners = state_owners(tree);
        let mut found = Vec::new();
        for source in tree.rust_sources() {
            let inside = source.path.strip_prefix(super::SYSTEMS_DIR);
            let system = inside.and_then(|inside| Some(inside.split_once('/')?.0));
            let system = system.filter(|system| !super::COMPOSING.contains(system));
            if system.is_none() && source.path != EFFECTS_FILE {
                continue;
            }
            for (line, path) in named_paths(&source.product) {
                let (of, name) = path.rsplit_once("::").unwrap_or_default();
                let is_state = of == "State" || of.ends_with("::State");
                let owner = owners.get(name).filter(|_| is_state).map(String::as_str);
                let named = system.is_none()
                    && path
                        .split("::")
                        .any(|part| owners.values().any(|system| system == part));
                if named || owner.is_some_and(|owner| system != Some(owner)) {
                    found.push(source.offence(line, format!("{path}: use the facts it publishes, not its variant")));
                }
            }
        }
        for source in tree.scripts().filter(|source| source.path == EFFECTS_UI_FILE) {
            for (text, line) in source.product.lines().zip(1..) {
                let named = |name: &&&str| text.contains(&format!("\"{}\"", name.to_lowercase()));
                let named = owners.keys().find(named);
                found.extend(named.map(|name| source.offence(line, format!("{name}: render all systems alike"))));
            }
        }
        found
    }
}
