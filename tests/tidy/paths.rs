//! Lint rules for paths in documents and sources.

/// Every path that a document names exists.
pub mod named_paths_exist {
    use super::super::tree::{Example, Offence, Tree};

    pub const BAD: Example = &[
        ("README.md", "See [the protocol](docs/gone.md).\n"),
        ("docs/protocol.md", ""),
    ];
    pub const GOOD: Example = &[
        (
            "README.md",
            "See [the protocol](docs/protocol.md#1), `docs/protocol.md`, [W3C](https://w3.org/a) and `a/b`.\n",
        ),
        ("docs/protocol.md", "Written to `target/screenshots/`.\n"),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let top = |path: &str| !path.contains('/') || path.starts_with("docs/");
        let mut found = Vec::new();
        for source in tree
            .sources
            .iter()
            .filter(|source| source.extension() == "md" && top(&source.path))
        {
            let folder = source.path.rsplit_once('/').map_or("", |(folder, _)| folder);
            for (number, line) in source.text.lines().enumerate() {
                let links = super::local_link_targets(line).filter_map(|link| super::resolve_link(folder, link));
                let named = super::inline_code(line)
                    .filter(|word| super::is_path(tree, word))
                    .map(str::to_owned);
                let missing = links.chain(named).filter(|path| !super::path_exists(tree, path));
                found.extend(missing.map(|path| source.offence(number, format!("{path} does not exist"))));
            }
        }
        found
    }
}

use super::tree::Tree;

/// Build outputs, which exist only after a run.
const BUILD_OUTPUTS: &[&str] = &["target", "ui/dist", "ui/node_modules", "gen", "permissions"];

fn path_exists(tree: &Tree, path: &str) -> bool {
    let path = path.trim_end_matches('/');
    let built = BUILD_OUTPUTS.iter().any(|built| {
        path.strip_prefix(built)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    });
    path.is_empty() || built || path.contains("generated") || tree.paths.contains(path)
}

/// The targets of Markdown links that stay inside the checkout.
fn local_link_targets(line: &str) -> impl Iterator<Item = &str> {
    line.split("](")
        .skip(1)
        .filter_map(|rest| rest.split(')').next())
        .filter(|link| !link.contains(':') && !link.starts_with('#'))
}

fn resolve_link(folder: &str, link: &str) -> Option<String> {
    let mut parts: Vec<&str> = folder.split('/').filter(|part| !part.is_empty()).collect();
    for part in link.split('#').next()?.split('/') {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()),
            part => parts.push(part),
        }
    }
    Some(parts.join("/"))
}

fn inline_code(line: &str) -> impl Iterator<Item = &str> {
    line.split('`').skip(1).step_by(2)
}

/// Inline code counts as a repository path when its first folder is in the repository.
fn is_path(tree: &Tree, word: &str) -> bool {
    let plain = word.chars().all(|c| c.is_ascii_alphanumeric() || "._-/@".contains(c));
    let first = word.split('/').next().unwrap_or_default();
    plain && word.contains('/') && (tree.paths.contains(first) || BUILD_OUTPUTS.contains(&first))
}

/// No file names a folder of a developer's machine.
pub mod no_machine_paths {
    use super::super::tree::{Example, Offence, Tree};

    const MACHINE_PREFIXES: &[&str] = &[
        concat!("/wo", "rk/"),
        concat!("/ro", "ot/"),
        concat!("/ho", "me/"),
        concat!("/Us", "ers/"),
        concat!("/tm", "p/"),
    ];
    pub const BAD: Example = &[("src/a.rs", concat!("const A: &str = \"/ho", "me/me/x\";\n"))];
    pub const GOOD: Example = &[(
        "src/a.rs",
        concat!("const A: &str = \"net/wo", "rk/x\"; // https://a/ho", "me/\n"),
    )];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for source in &tree.sources {
            for (number, line) in source.text.lines().enumerate() {
                for start in MACHINE_PREFIXES {
                    let begins =
                        |at: usize| !line[..at].ends_with(|c: char| c.is_alphanumeric() || "/._-}".contains(c));
                    if line.match_indices(start).any(|(at, _)| begins(at)) {
                        found.push(source.offence(number, format!("{start} is this machine's")));
                    }
                }
            }
        }
        found
    }
}
