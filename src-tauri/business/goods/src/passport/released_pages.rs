//! The passport pages of the releases, by which an earlier release's file is told from an edited one. The README of
//! `tests/fixtures/released` says how a release adds its own.

use ledger::Hash;

/// How a release fills its page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PageForm {
    /// The names of places and headings are part of the data.
    NamesInData,
    /// They are a script of their own.
    NamesInScript,
    /// Also, data with an address is signed.
    Signed,
}

/// The SHA-256 of each built `passport.html`, without its last line end. One page has all languages. The first release
/// had no passports.
const RELEASED_PAGES: [(&str, PageForm); 5] = [
    // 0.1.0 with rule set 2
    (
        "e034decf074810948c52cd487accdbd4949e8aa0eb1b199c0f63ad0d274de984",
        PageForm::NamesInData,
    ),
    // 0.2.0
    (
        "9f0410c49d54e01578a7b5e810542a2611032fbf2b18929905c4dc1569f86dc3",
        PageForm::NamesInData,
    ),
    // 0.3.0
    (
        "6c3d3ef0e646224d52ff6d5c54e02d9130ef15e8af87cb5f2af20131eceecf9d",
        PageForm::NamesInData,
    ),
    // 0.4.0
    (
        "2f0413823d83d70c85632f18ac981e57b45bb3583f1d28347a8cd7146ea6cac9",
        PageForm::NamesInData,
    ),
    // 0.5.0
    (
        "f633ffc39e53aad44bbd33c65a35a94d1d281ee3d2273d16b987920917484d3e",
        PageForm::NamesInScript,
    ),
];

/// `None` if no release has built this page.
pub(super) fn form_of(template: &str) -> Option<PageForm> {
    let hash = Hash::of(template.as_bytes()).to_string();
    let released = RELEASED_PAGES.into_iter().find(|(known, _)| *known == hash);
    released.map(|(_, form)| form)
}
