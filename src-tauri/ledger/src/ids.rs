//! Identifier types: parties, subjects and record kinds (sections 2 and 3 of `docs/protocol.md`).

use std::cell::RefCell;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt::{self, Write as _};
use std::str::FromStr;
use std::sync::{Arc, LazyLock};

use crate::hash::Hash;
use crate::keys::{DID_LENGTH, PublicKey};
use crate::limits::{SUBJECT_MAX, SUBJECT_MIN};

pub use crate::time::{Time, TimeError};

/// Why an identifier is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IdError {
    /// Too short or too long.
    #[error("wrong length")]
    Length,
    /// Neither `type:party:local` nor `scheme:code` with a known scheme.
    #[error("not a subject")]
    Subject,
    /// The party inside a subject is not a did:key.
    #[error("no did:key where the party stands")]
    Party,
    /// An invalid character.
    #[error("character out of place")]
    Character,
    /// Not `system.kind.form`.
    #[error("not a kind")]
    Kind,
}

/// A firm, person or authority: the did:key of the root key it was founded with, unchanged by later keys.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Party(PublicKey);

impl Party {
    /// The party founded with `root`.
    #[must_use]
    pub const fn of(root: PublicKey) -> Self {
        Self(root)
    }

    /// The root key it was founded with.
    #[must_use]
    pub const fn root_key(&self) -> &PublicKey {
        &self.0
    }
}

impl fmt::Display for Party {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Debug for Party {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl FromStr for Party {
    type Err = crate::keys::KeyError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self)
    }
}

crate::text::serde_as_text!(Party, "a did:key of a party");

/// The id of the thing that records are about: `type:party:local` or `scheme:code`. Ordered as byte strings.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Subject(Arc<str>);

/// Most comparisons are of different types or of one interned text, and need no call of `memcmp`.
impl Ord for Subject {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        if Arc::ptr_eq(&self.0, &other.0) {
            return Ordering::Equal;
        }
        match (self.0.as_bytes().first_chunk(), other.0.as_bytes().first_chunk()) {
            (Some(one), Some(other)) if one != other => u64::from_be_bytes(*one).cmp(&u64::from_be_bytes(*other)),
            _ => self.0.cmp(&other.0),
        }
    }
}

impl PartialOrd for Subject {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// The parts of a [`Subject`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SubjectParts<'a> {
    /// Owned by a party: only its records may create it.
    Owned {
        /// `lot`, `shipment`, `party` …
        type_name: &'a str,
        /// The owner.
        party: Party,
        /// The party's own number for it, percent-encoded.
        local: &'a str,
    },
    /// A public code without an owner.
    Code {
        /// `gs1`, `container`, `tracking` or `alliance`.
        scheme: &'a str,
        /// The code, percent-encoded.
        code: &'a str,
    },
}

/// The schemes of public codes, including `alliance` for subjects that the validators govern together (section 13).
pub const SCHEMES: [&str; 4] = ["gs1", "container", "tracking", "alliance"];

/// A party's identity subjects, cached because each of its records needs them.
struct PartySubjects {
    keys: Subject,
    member: Subject,
}

/// Parties cached per thread before the cache is cleared: about 2 MiB.
const MAX_CACHED_PARTIES: usize = 8192;

thread_local! {
    static PARTY_SUBJECTS: RefCell<BTreeMap<Party, PartySubjects>> = const { RefCell::new(BTreeMap::new()) };
}

impl PartySubjects {
    fn with_cached(party: &Party, take: impl Fn(&Self) -> Subject) -> Subject {
        PARTY_SUBJECTS.with_borrow_mut(|cached| {
            if cached.len() >= MAX_CACHED_PARTIES && !cached.contains_key(party) {
                cached.clear();
            }
            take(cached.entry(*party).or_insert_with(|| {
                let name = party.root_key().multibase();
                Self {
                    keys: Subject(["party:did:key:", &name, ":self"].concat().into()),
                    member: Subject(["alliance:member/", &name].concat().into()),
                }
            }))
        })
    }
}

impl Subject {
    /// Builds `type:party:local`, percent-encoding `local` where needed.
    ///
    /// # Errors
    /// If `type_name` is not `[a-z][a-z-]{1,19}`, `local` is empty or the whole is longer than 200 characters.
    pub fn owned(type_name: &str, party: &Party, local: &str) -> Result<Self, IdError> {
        let mut text = String::with_capacity(SUBJECT_MAX);
        // Writing to a string cannot fail.
        let _written = write!(text, "{type_name}:{party}:");
        percent_encode(local, text).parse()
    }

    /// Builds `scheme:code`, percent-encoding `code` where needed.
    ///
    /// # Errors
    /// If the scheme is not one of [`SCHEMES`], `code` is empty or the whole is longer than 200 characters.
    pub fn code(scheme: &str, code: &str) -> Result<Self, IdError> {
        percent_encode(code, format!("{scheme}:")).parse()
    }

    /// `party:PARTY:self`, the subject that holds a party's keys.
    #[must_use]
    pub fn party(party: &Party) -> Self {
        PartySubjects::with_cached(party, |of| of.keys.clone())
    }

    /// `alliance:validators`, whose state's `set` is the validator set decided on (section 13).
    #[must_use]
    pub fn validators() -> Self {
        // Cached, because every record needs it.
        static VALIDATORS: LazyLock<Subject> = LazyLock::new(|| Subject("alliance:validators".into()));
        VALIDATORS.clone()
    }

    /// `alliance:member/Z`, a party's membership status; Z is the party's did:key after `did:key:` (section 13).
    #[must_use]
    pub fn member(party: &Party) -> Self {
        PartySubjects::with_cached(party, |of| of.member.clone())
    }

    /// `alliance:validator/Z`, the offences of a vote key; Z is the key's did:key after `did:key:` (section 13).
    #[must_use]
    pub fn validator(key: &PublicKey) -> Self {
        Self(format!("alliance:validator/{}", key.multibase()).into())
    }

    /// The text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The subject's key in the index: SHA-256 of its bytes (section 2).
    #[must_use]
    pub fn index_key(&self) -> Hash {
        Hash::of(self.0.as_bytes())
    }

    /// Splits it into its parts.
    #[must_use]
    pub fn parts(&self) -> SubjectParts<'_> {
        // Every constructor yields text that `split` accepts, so the fallback is unreachable.
        split_subject(&self.0).unwrap_or(SubjectParts::Code {
            scheme: "",
            code: &self.0,
        })
    }

    /// Its type, such as `lot` in `lot:did:key:…:L-1`, or the scheme of a public code.
    #[must_use]
    pub fn type_name(&self) -> &str {
        split_at_colon(&self.0).map_or("", |(first, _)| first)
    }

    /// The party that owns it, if one does.
    #[must_use]
    pub fn owner(&self) -> Option<Party> {
        // The text is valid, and a code has no colon, so it cannot be taken for a did:key.
        split_at_colon(&self.0)?.1.get(..DID_LENGTH)?.parse().ok()
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Debug for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl FromStr for Subject {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        PARSED_SUBJECTS.with_borrow_mut(|read| {
            read.resize(CACHE_SLOTS, None);
            match &mut read[cache_slot(text)] {
                Some(cached) if cached.as_str() == text => Ok(cached.clone()),
                other => {
                    split_subject(text)?;
                    Ok(other.insert(Self(text.into())).clone())
                }
            }
        })
    }
}

/// Slots in the per-thread, direct-mapped cache of parsed subjects: about 110 KiB.
const CACHE_SLOTS: usize = 1024;

thread_local! {
    /// Interns parsed subjects. The records of a trade repeat the same few, so each is validated and allocated once for
    /// all records and states. The cache affects only speed.
    static PARSED_SUBJECTS: RefCell<Vec<Option<Subject>>> = const { RefCell::new(Vec::new()) };
}

/// Returns a text's cache slot (multiplicative hashing; Knuth, TAOCP 3, 6.4). A collision only causes the text to be
/// parsed again.
fn cache_slot(text: &str) -> usize {
    let bytes = text.as_bytes();
    let words = bytes.as_chunks::<8>().0.iter().chain(bytes.last_chunk());
    let mixed = words.fold(0_u64, |mixed, word| {
        (mixed.rotate_left(26) ^ u64::from_le_bytes(*word)).wrapping_mul(0x9E37_79B9_7F4A_7C15)
    });
    usize::try_from(mixed >> (u64::BITS - CACHE_SLOTS.ilog2())).unwrap_or_default()
}

crate::text::serde_as_text!(Subject, "a subject");

/// In JSON a subject is its text.
#[cfg(feature = "bindings")]
impl ts_rs::TS for Subject {
    type WithoutGenerics = Self;
    type OptionInnerType = Self;

    fn name(config: &ts_rs::Config) -> String {
        <String as ts_rs::TS>::name(config)
    }

    fn inline(config: &ts_rs::Config) -> String {
        <String as ts_rs::TS>::inline(config)
    }
}

/// Like `split_once(':')`, whose search is slow to start for a colon that is a few bytes away.
fn split_at_colon(text: &str) -> Option<(&str, &str)> {
    let at = text.bytes().position(|byte| byte == b':')?;
    Some((text.get(..at)?, text.get(at + 1..)?))
}

fn split_subject(text: &str) -> Result<SubjectParts<'_>, IdError> {
    if !(SUBJECT_MIN..=SUBJECT_MAX).contains(&text.len()) {
        return Err(IdError::Length);
    }
    let (first, rest) = split_at_colon(text).ok_or(IdError::Subject)?;
    if split_at_colon(rest).is_none() {
        return if SCHEMES.contains(&first) {
            check_encoded(rest).map(|code| SubjectParts::Code { scheme: first, code })
        } else {
            Err(IdError::Subject)
        };
    }
    let lower = first.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
    if !(2..=20).contains(&first.len()) || !lower || first.starts_with('-') {
        return Err(IdError::Subject);
    }
    let party = rest
        .get(..DID_LENGTH)
        .ok_or(IdError::Party)?
        .parse()
        .map_err(|_| IdError::Party)?;
    let local = rest
        .get(DID_LENGTH..)
        .and_then(|rest| rest.strip_prefix(':'))
        .ok_or(IdError::Subject)?;
    Ok(SubjectParts::Owned {
        type_name: first,
        party,
        local: check_encoded(local)?,
    })
}

fn is_unreserved(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"._~/-".contains(&byte)
}

fn check_encoded(text: &str) -> Result<&str, IdError> {
    let good = !text.is_empty() && text.bytes().all(|byte| is_unreserved(byte) || byte == b'%');
    if good { Ok(text) } else { Err(IdError::Character) }
}

/// Percent-encodes (RFC 3986, 2.1) every byte that a subject cannot hold, including `%`, and appends it to `out`.
fn percent_encode(text: &str, mut out: String) -> String {
    for byte in text.bytes() {
        if is_unreserved(byte) {
            out.push(char::from(byte));
        } else {
            out.push_str(&format!("%{byte:02X}"));
        }
    }
    out
}

/// Percent-decodes a subject's `local` or `code`; malformed input is left as it is.
#[must_use]
pub fn decode(text: &str) -> String {
    let bytes = text.as_bytes();
    let mut out = Vec::with_capacity(bytes.len());
    let mut i = 0;
    while let Some(&byte) = bytes.get(i) {
        let coded = text
            .get(i + 1..i + 3)
            .and_then(|digits| u8::from_str_radix(digits, 16).ok());
        match (byte, coded) {
            (b'%', Some(value)) => {
                out.push(value);
                i += 3;
            }
            _ => {
                out.push(byte);
                i += 1;
            }
        }
    }
    String::from_utf8(out).unwrap_or_else(|_| text.to_owned())
}

/// System, kind and form number of a record: `logistics.departed.1`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Kind {
    text: Arc<str>,
    system: u8,
    name: u8,
    form: u16,
}

impl Kind {
    /// The whole text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// `logistics` of `logistics.departed.1`.
    #[must_use]
    pub fn system(&self) -> &str {
        self.text.get(..usize::from(self.system)).unwrap_or_default()
    }

    /// `departed` of `logistics.departed.1`.
    #[must_use]
    pub fn name(&self) -> &str {
        self.text
            .get(usize::from(self.system) + 1..usize::from(self.name))
            .unwrap_or_default()
    }

    /// `1` of `logistics.departed.1`; 1–999.
    #[must_use]
    pub const fn form(&self) -> u16 {
        self.form
    }

    /// `logistics.departed` of `logistics.departed.1`.
    #[must_use]
    pub fn without_form(&self) -> &str {
        self.text.get(..usize::from(self.name)).unwrap_or_default()
    }

    /// Whether a mandate's pattern covers this kind: `*`, `logistics.*` or `logistics.departed` (section 3).
    #[must_use]
    pub fn matches(&self, pattern: &str) -> bool {
        pattern == "*" || pattern == self.without_form() || pattern.strip_suffix(".*") == Some(self.system())
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl fmt::Debug for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl FromStr for Kind {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        let mut parts = text.split('.');
        let (Some(system), Some(name), Some(form), None) = (parts.next(), parts.next(), parts.next(), parts.next())
        else {
            return Err(IdError::Kind);
        };
        let form = parse_form_number(form).ok_or(IdError::Kind)?;
        if !is_lowercase_name(system, 24) || !is_lowercase_name(name, 40) {
            return Err(IdError::Kind);
        }
        let ends = (u8::try_from(system.len()), u8::try_from(system.len() + 1 + name.len()));
        let (Ok(system), Ok(name)) = ends else {
            return Err(IdError::Kind);
        };
        Ok(Self {
            text: text.into(),
            system,
            name,
            form,
        })
    }
}

crate::text::serde_as_text!(Kind, "system.kind.form");

/// Returns whether `text` matches `[a-z-]{2,max_len}`.
pub(crate) fn is_lowercase_name(text: &str, max_len: usize) -> bool {
    (2..=max_len).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-')
}

/// Parses a form number: `[1-9][0-9]{0,2}`.
pub(crate) fn parse_form_number(text: &str) -> Option<u16> {
    let digits =
        (1..=3).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit()) && !text.starts_with('0');
    if digits { text.parse().ok() } else { None }
}

#[cfg(test)]
mod tests {
    use super::{CACHE_SLOTS, IdError, Party, Subject};

    #[test]
    fn subjects_are_ordered_as_their_texts() {
        let texts = [
            "gs1:2",
            "gs1:10000",
            "gs1:1000",
            "gs1:0999",
            "container:2",
            "container:10",
            "tracking:1",
        ];
        for (one, other) in texts.iter().flat_map(|one| texts.iter().map(move |other| (one, other))) {
            let [first, second] = [one, other].map(|text| text.parse::<Subject>().unwrap());
            assert_eq!(first.cmp(&second), one.cmp(other));
        }
    }

    #[test]
    fn only_owned_subjects_have_an_owner() {
        let party = Party::of(crate::SecretKey::from_seed(&[1; 32]).public());
        let lot = Subject::owned("lot", &party, "L 1").unwrap();
        assert_eq!(lot.as_str(), format!("lot:{party}:L%201"));
        assert_eq!((lot.type_name(), lot.owner()), ("lot", Some(party)));
        let code = Subject::code("tracking", &format!("{party}:1")).unwrap();
        assert_eq!((code.type_name(), code.owner()), ("tracking", None));
        assert_eq!(Subject::member(&party).owner(), None);
    }

    #[test]
    fn subject_cache_does_not_change_results() {
        // More subjects than cache slots, so that valid and invalid ones collide in every slot.
        for number in (0..4 * CACHE_SLOTS)
            .chain(0..4 * CACHE_SLOTS)
            .flat_map(|number| [number; 2])
        {
            let good = format!("container:{number}");
            assert_eq!(good.parse::<Subject>().unwrap().as_str(), good);
            assert_eq!(
                format!("container:{number} ").parse::<Subject>(),
                Err(IdError::Character)
            );
        }
    }
}
