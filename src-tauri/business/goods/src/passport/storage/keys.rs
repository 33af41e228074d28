//! Maps a file of the site to the addresses at which it is opened, and to its keys in a bucket.

use serde::{Deserialize, Serialize};

/// How a host finds the page of a directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Lookup {
    /// It serves the directory's `index.html`.
    IndexDocument,
    /// It serves only exact keys, so the page is also stored under each of its addresses.
    ExactKey,
}

/// The address of a file as labels have it, below the base URL: a GS1 Digital Link has no closing slash.
pub(super) fn printed_address(path: &str) -> &str {
    match path.strip_suffix("/index.html") {
        Some(directory) if directory.starts_with("01/") => directory,
        Some(directory) => &path[..=directory.len()],
        None => path,
    }
}

impl Lookup {
    /// The keys under which a file is stored. The printed address is written last, so that reading it back shows that
    /// the others were written too.
    pub(super) fn keys(self, path: &str) -> Vec<&str> {
        let mut keys = vec![path];
        if self == Self::ExactKey
            && let Some(directory) = path.strip_suffix("/index.html")
        {
            // Forwarders lead to `DIRECTORY/`, but never to `01/GTIN/10/LOT/21/SERIAL/`.
            let is_unit = directory.split('/').count() == 6;
            if !is_unit {
                keys.push(&path[..=directory.len()]);
            }
            keys.push(printed_address(path));
            keys.dedup();
        }
        keys
    }
}

pub(super) fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("json") => "application/json",
        _ => "text/plain; charset=utf-8",
    }
}

#[cfg(test)]
mod tests {
    use super::Lookup;

    #[test]
    fn a_host_without_index_documents_gets_a_key_for_each_address() {
        for (path, copies) in [
            ("01/4/10/A/index.html", vec!["01/4/10/A/", "01/4/10/A"]),
            ("01/4/10/A/21/7/index.html", vec!["01/4/10/A/21/7"]),
            ("l/3f9a1c-A/index.html", vec!["l/3f9a1c-A/"]),
            ("t/abc.html", vec![]),
        ] {
            assert_eq!(Lookup::IndexDocument.keys(path), [path]);
            assert_eq!(Lookup::ExactKey.keys(path), [vec![path], copies].concat());
        }
    }
}
