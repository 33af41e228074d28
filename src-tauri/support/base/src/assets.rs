//! The files that the UI's build supplies: the UI itself, the standalone pages and the fonts for PDFs. `build.rs` decides
//! whether they are part of the program or are read from the checkout.

use std::borrow::Cow;
use std::path::{Component, Path};

/// Paths below `ui`, and their contents.
type Table = &'static [(&'static str, &'static [u8])];
pub type File = Option<Cow<'static, [u8]>>;

// Two tables, so that the linker drops `INTERFACE` from the desktop program, in which Tauri embeds the UI.
include!(concat!(env!("OUT_DIR"), "/assets.rs"));

/// A file of the built UI, for a browser.
pub fn ui_file(name: &str) -> File {
    find(INTERFACE, &format!("dist/{name}")).or_else(|| page(name))
}

/// A standalone page: `verify.html`, `passport.html`, or the script `parcel.js`.
pub fn page(name: &str) -> File {
    find(DOCUMENTS, &format!("dist/{name}"))
}

/// The Latin and the Chinese font.
pub fn fonts() -> [File; 2] {
    FONTS.map(|path| find(DOCUMENTS, path))
}

fn find(table: Table, path: &str) -> File {
    let Some(checkout) = CHECKOUT else {
        let (_, bytes) = table.iter().find(|(name, _)| *name == path)?;
        return Some(Cow::Borrowed(bytes));
    };
    let is_plain = |part: Component<'_>| matches!(part, Component::Normal(_));
    if !Path::new(path).components().all(is_plain) {
        return None;
    }
    std::fs::read(Path::new(checkout).join(path)).ok().map(Cow::Owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_of_the_built_ui_are_found() {
        assert!(ui_file("index.html").is_some());
        assert!(ui_file("verify.html").is_some());
        for name in ["../package.json", "assets/../../package.json", "assets", ""] {
            assert!(ui_file(name).is_none(), "{name}");
        }
    }
}
