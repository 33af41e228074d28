//! Reads the *rule pack*, which says what each market requires of goods by HS code, and the firm's markets and
//! exemptions. The firm's own pack, if it has loaded one, replaces the bundled pack.

use crate::conformity::types::{ConformityPack, ConformityRule, ConformityRules};
use base::error::{ErrorCode, Result, UserError};
use formats::day::Day;
use formats::spelling::{is_han, tokenize};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::LazyLock;
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::places::country_name;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::{Rows, Shape};

const BUNDLED: &str = include_str!("../../../../../../assets/rules/conformity.json");
const MAX_PACK_BYTES: usize = 256 * 1024;
/// The market of a firm that has chosen none.
const DEFAULT_MARKET: &str = "EU";

/// The firm's own rules, if it has loaded any.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct CustomPack {
    pub(crate) pack: Option<ConformityPack>,
}

impl Details for CustomPack {
    const NAME: &'static str = "conformity_pack";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // A pack is one value: the rules of two packs are never mixed.
    const MERGE: Merge = Merge::Fields(&Shape::FLAT);
}

/// The firm's markets, and the rules that do not apply to its products.
#[derive(Default, Serialize, Deserialize)]
pub struct Choices {
    pub markets: Vec<String>,
    pub exemptions: Vec<Exemption>,
}

#[derive(Serialize, Deserialize)]
pub struct Exemption {
    pub product: String,
    pub rule: String,
    pub reason: String,
}

impl Details for Choices {
    const NAME: &'static str = "conformity_choices";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Two computers' exemptions are joined by product and rule. The list of markets is one value.
    const MERGE: Merge = Merge::Fields(&Shape::Group(&[(
        "exemptions",
        Shape::Rows(&Rows::by(&["product", "rule"])),
    )]));
}

/// The built-in rules.
pub fn bundled_pack() -> Result<&'static ConformityPack> {
    static PACK: LazyLock<Result<ConformityPack>> = LazyLock::new(|| parse_pack(BUNDLED.as_bytes()));
    PACK.as_ref().map_err(UserError::clone)
}

/// The rules in use, and the firm's choices.
pub fn load(workspace: &Workspace) -> Result<(ConformityRules, Choices)> {
    let us = Subject::party(&workspace.party());
    let custom = details::read::<CustomPack>(workspace, &us)?.unwrap_or_default().pack;
    let choices: Choices = details::read(workspace, &us)?.unwrap_or_default();
    let bundled = bundled_pack()?.clone();
    let edition = bundled.edition;
    let is_custom = custom.is_some();
    let pack = custom.unwrap_or(bundled);
    let mut markets = choices.markets.clone();
    markets.retain(|market| pack.markets.contains_key(market));
    if markets.is_empty() {
        // The default market, or the first of a pack that lacks it.
        let default = pack.markets.keys().min_by_key(|market| *market != DEFAULT_MARKET);
        markets.extend(default.cloned());
    }
    let rules = ConformityRules {
        pack,
        custom: is_custom,
        bundled: edition,
        markets,
    };
    Ok((rules, choices))
}

/// Reads a pack's file. A rule that could never apply or never be met is refused, since it would mislead.
pub fn parse_pack(bytes: &[u8]) -> Result<ConformityPack> {
    if bytes.len() > MAX_PACK_BYTES {
        return Err(ErrorCode::ConformityPackFile.with("what", "> 256 KiB"));
    }
    let bytes = formats::text::without_bom(bytes);
    let pack: ConformityPack =
        serde_json::from_slice(bytes).map_err(|error| ErrorCode::ConformityPackFile.with("what", error))?;
    let mut countries = pack.markets.values().flatten();
    if pack.markets.is_empty() || countries.any(|country| country_name(country).is_none()) {
        return Err(ErrorCode::ConformityPackFile.with("what", "markets"));
    }
    let mut ids = BTreeSet::new();
    for rule in &pack.rules {
        // A prefix of an HS code, of which six digits are international.
        let is_code = |code: &String| code.len() <= 6 && code.bytes().all(|byte| byte.is_ascii_digit());
        let has_words = rule.standards.iter().all(|standard| !split_words(standard).is_empty());
        let is_ordered = rule.from.zip(rule.until).is_none_or(|(from, until)| from < until);
        // A rule asks either for a certificate of some standards or for a supplier's claim, never for both.
        let checks = [
            ("id", !rule.id.is_empty() && ids.insert(rule.id.clone())),
            ("market", pack.markets.contains_key(&rule.market)),
            ("name", rule.name.texts().next().is_some()),
            ("hs", !rule.hs.is_empty() && rule.hs.iter().all(is_code)),
            ("except", rule.except.iter().all(is_code)),
            (
                "standards",
                has_words && rule.standards.is_empty() == rule.claim.is_some(),
            ),
            ("until", is_ordered),
        ];
        if let Some((member, _)) = checks.iter().find(|(_, holds)| !holds) {
            return Err(ErrorCode::ConformityPackRule
                .with("rule", &rule.id)
                .with("member", member));
        }
    }
    Ok(pack)
}

/// The words of a standard's name. Letters are split from digits, so that `EN60598` equals `EN 60598`.
fn split_words(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    for token in tokenize(text) {
        let letters: Vec<char> = token.chars().collect();
        let runs = letters.chunk_by(|one, next| !is_han(*one) && one.is_ascii_digit() == next.is_ascii_digit());
        found.extend(runs.map(|run| run.iter().collect::<String>()));
    }
    found
}

impl ConformityPack {
    /// The certificates that a market requires of goods on a day, or will within the time of warning.
    pub fn required_certificates(&self, market: &str, hs: Option<&str>, day: Day) -> Vec<&ConformityRule> {
        let of_market = self.rules.iter().filter(|rule| rule.market == market);
        of_market
            .filter(|rule| rule.claim.is_none() && rule.is_due(day) && rule.covers(hs))
            .collect()
    }
}

impl ConformityRule {
    /// Whether the rule applies to goods with this HS code.
    pub fn covers(&self, hs: Option<&str>) -> bool {
        let matches = |prefix: &String| hs.is_some_and(|hs| hs.starts_with(prefix.as_str()));
        self.hs.iter().any(matches) && !self.except.iter().any(matches)
    }

    /// Whether it is in force on this day, or begins within `WARNING_DAYS`. `until` is the first day without it.
    pub fn is_due(&self, day: Day) -> bool {
        self.from.is_none_or(|from| super::is_near(from, day)) && self.until.is_none_or(|until| day < until)
    }

    /// Whether a certificate's standard contains one of the rule's, word for word: `EN 60598-1` meets `EN 60598`.
    pub fn accepts(&self, standard: &str) -> bool {
        let text = split_words(standard);
        let mut phrases = self.standards.iter().map(|name| split_words(name));
        phrases.any(|phrase| !phrase.is_empty() && text.windows(phrase.len()).any(|part| part == phrase))
    }
}
