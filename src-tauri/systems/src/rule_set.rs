//! Versions of the rules. A block is validated under the set that its header names (protocol section 20).
//!
//! There is one copy of the rules. Where a later set differs, the code asks [`Alliance::rules`](crate::Alliance::rules).

use crate::Payload;
use crate::customs::parts::declaration_of;
use crate::marketplace::records::{Change, check_inline_lines, closing_of};
use crate::parties::records::Role;
use crate::parties::sealed::profile_of;
use crate::shared::context::{Result, require};
use ledger::{Hash, Kind};
use serde::{Deserialize, Deserializer};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// A version of the rules. A ledger only ever moves to a later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RuleSet {
    /// The rules of the first release. Frozen, in behaviour too: every block made under them must stay valid.
    One,
    /// Set 1 with the additions that `rule_set_2.json` lists. Frozen too.
    Two,
    /// Set 2 with the additions that `rule_set_3.json` lists. Frozen too.
    Three,
    /// Set 3 with the additions that `rule_set_4.json` lists. Frozen too.
    Four,
    /// Set 4 with another model of credit scores, and with no delay under a contract after its order is closed. Frozen too.
    Five,
    /// Set 5 with the additions that `rule_set_6.json` and the protocol list. Frozen too.
    Six,
}

static DOCUMENT_HASHES: LazyLock<[Hash; 6]> = LazyLock::new(|| RuleSet::ALL.map(|set| hash_of(&set.document())));

static CONTENTS: LazyLock<[Contents; 6]> = LazyLock::new(|| {
    let mut all = Contents::default();
    [
        include_str!("rule_set_1.json"),
        include_str!("rule_set_2.json"),
        include_str!("rule_set_3.json"),
        include_str!("rule_set_4.json"),
        include_str!("rule_set_5.json"),
        include_str!("rule_set_6.json"),
    ]
    .map(|text| {
        // The files are constants, which tests read.
        let added: Contents = serde_json::from_str(text).unwrap_or_default();
        all.kinds.extend(added.kinds);
        all.rules.extend(added.rules);
        all.clone()
    })
});

/// The record kinds and rule codes of a set.
#[derive(Clone, Debug, Default, Deserialize)]
struct Contents {
    kinds: BTreeSet<String>,
    rules: BTreeSet<String>,
}

fn hash_of(document: &Value) -> Hash {
    // The documents are constants, and a test pins their hashes.
    Hash::of(&ledger::canonical::to_bytes(document).unwrap_or_default())
}

impl RuleSet {
    /// Every set this program has, oldest first.
    pub const ALL: [Self; 6] = [Self::One, Self::Two, Self::Three, Self::Four, Self::Five, Self::Six];
    /// The set under which new ledgers begin.
    pub const NEWEST: Self = Self::Six;

    /// Its number, from 1.
    #[must_use]
    pub const fn number(self) -> u32 {
        self as u32 + 1
    }

    /// The document that names it.
    #[must_use]
    pub fn document(self) -> Value {
        match self {
            Self::One => serde_json::from_str(include_str!("rule_set_1.json")).unwrap_or_default(),
            Self::Two => json!({ "extends": hash_of(&Self::One.document()), "form": "sealroad-rules.2" }),
            Self::Three => json!({ "extends": hash_of(&Self::Two.document()), "form": "sealroad-rules.3" }),
            Self::Four => json!({ "extends": hash_of(&Self::Three.document()), "form": "sealroad-rules.4" }),
            Self::Five => json!({ "extends": hash_of(&Self::Four.document()), "form": "sealroad-rules.5" }),
            Self::Six => json!({ "extends": hash_of(&Self::Five.document()), "form": "sealroad-rules.6" }),
        }
    }

    /// The hash of its document: `rules` in a header.
    #[must_use]
    pub fn hash(self) -> Hash {
        DOCUMENT_HASHES[self as usize]
    }

    /// The set that a header names; none if this program lacks it.
    #[must_use]
    pub fn from_hash(hash: &Hash) -> Option<Self> {
        Self::ALL.into_iter().find(|set| set.hash() == *hash)
    }

    /// Its record kinds, with those of the sets before it.
    #[must_use]
    pub fn kinds(self) -> &'static BTreeSet<String> {
        &CONTENTS[self as usize].kinds
    }

    /// Its rule codes, with those of the sets before it.
    #[must_use]
    pub fn rule_codes(self) -> &'static BTreeSet<String> {
        &CONTENTS[self as usize].rules
    }

    /// Rejects an identifier that came with a later set, by the rule that earlier programs name.
    pub(crate) fn check_identifiers(self, payload: &Payload) -> Result<()> {
        let profile = profile_of(payload).filter(|_| self < Self::Three);
        let mut identifiers = profile.iter().flat_map(|profile| &profile.identifiers).enumerate();
        identifiers.try_for_each(|(index, identifier)| {
            let field = format!("profile.identifiers.{index}.value");
            require(!identifier.needs_set_3(), "parties.identifier", &field)
        })
    }

    /// Rejects a payload that a node with only this rule set could not parse.
    ///
    /// # Errors
    /// `shared.rule-set`, or the rule by which such a node refuses the value.
    pub fn check_payload(self, payload: &Payload) -> Result<()> {
        self.check_identifiers(payload)?;
        let is_later_change = Change::of(payload).is_some_and(Change::needs_set_3);
        require(!is_later_change || self >= Self::Three, "shared.rule-set", "change")?;
        let corrects_source = matches!(payload, Payload::GoodsCorrected(correction) if correction.has_source());
        require(!corrects_source || self >= Self::Three, "shared.rule-set", "origin")?;
        check_inline_lines(payload)?;
        check_known_kinds(self.kinds(), payload)?;
        let voids_known_kind = payload
            .voided()
            .is_none_or(|original| self.kinds().contains(original.kind_text()));
        require(voids_known_kind, "shared.rule-set", "original")?;
        let is_dated = matches!(payload, Payload::Invoiced(invoice) if invoice.payment_period.is_some());
        require(!is_dated || self >= Self::Three, "shared.rule-set", "payment_period")?;
        let has_other_orders = matches!(payload, Payload::Invoiced(invoice) if invoice.needs_set_3());
        require(!has_other_orders || self >= Self::Three, "shared.rule-set", "order")?;
        let answers_as_partner = matches!(payload, Payload::InvoiceAnswered(answer) if answer.partner.is_some());
        require(!answers_as_partner || self >= Self::Three, "shared.rule-set", "partner")?;
        let cites_movements = crate::logistics::records::cited_by(payload).is_some();
        require(!cites_movements || self >= Self::Four, "shared.rule-set", "cites")?;
        if let Some(member) = unstated_making(payload.voided().unwrap_or(payload)) {
            require(self >= Self::Six, "shared.rule-set", member)?;
        }
        let replaces_review = matches!(payload, Payload::Reviewed(review) if review.replaces.is_some());
        require(!replaces_review || self >= Self::Six, "shared.rule-set", "replaces")?;
        let corrects_slip = matches!(payload, Payload::CustomsDecided(decision) if decision.corrects.is_some());
        require(!corrects_slip || self >= Self::Six, "shared.rule-set", "corrects")?;
        let names_forwarder = crate::logistics::plan::names_forwarder(payload.voided().unwrap_or(payload));
        require(!names_forwarder || self >= Self::Six, "shared.rule-set", "forwarder")?;
        match self {
            Self::One => {
                if let Payload::PartnerNamed(partner) = payload {
                    require(!partner.profile.country.is_empty(), "shared.country", "profile.country")?;
                }
                require(!has_later_regime(payload), "shared.rule-set", "declaration.regime")?;
                let borrows = profile_of(payload).is_some_and(|profile| profile.roles.contains(&Role::Borrower));
                require(!borrows, "shared.rule-set", "profile.roles")?;
                require(!has_later_members(payload), "shared.rule-set", "")
            }
            _ => Ok(()),
        }
    }
}

/// Deserialises an optional member added after set 1. It rejects `null`, which would hide the member from
/// [`RuleSet::check_payload`] although a set 1 node rejects the body.
pub(crate) fn deserialize_later_member<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    from: D,
) -> Result<Option<T>, D::Error> {
    T::deserialize(from).map(Some)
}

/// Whether a body of a kind of set 1 has a member that came with set 2.
fn has_later_members(payload: &Payload) -> bool {
    match payload {
        _ if closing_of(payload).is_some() || payload.is_reported() => true,
        Payload::ProductDefined(product) => product.tariff.is_some(),
        Payload::ContractOffered(offered) => offered.third_party.is_some(),
        Payload::ContractAccepted(accepted) => accepted.facts.is_some(),
        Payload::Ordered(ordered) => ordered.order.is_some(),
        Payload::Invoiced(invoiced) => invoiced.after_departure.is_some(),
        Payload::Enquired(enquired) => enquired.group.is_some(),
        Payload::Listed(listed) => listed.page.needs_set_2(),
        Payload::ListingChanged(changed) => changed.page.needs_set_2(),
        Payload::CreditAnswered(answer) => answer.proved.is_some(),
        Payload::OrderEntered(entered) => entered.quotation.is_some(),
        Payload::Recalled(recall) => recall.remedies.is_some() || recall.contact.is_some(),
        Payload::EventCaptured(event) => event.retracts.is_some(),
        Payload::ShipmentPlanned(plan) => plan.needs_set_2(),
        Payload::Packed(packed) => {
            packed.reserved.is_some() || packed.packages.iter().any(|package| package.count.is_some())
        }
        _ if declaration_of(payload).is_some_and(|declaration| declaration.parts.is_some()) => true,
        Payload::Processed(processed) => processed.reservations.is_some(),
        Payload::PartnerNamed(partner) if partner.id.is_some() => true,
        other => profile_of(other).is_some_and(|profile| profile.visibility.is_some() || profile.contacts.is_some()),
    }
}

/// The member by which a body leaves the day or place of a lot's making unstated.
const fn unstated_making(payload: &Payload) -> Option<&'static str> {
    match payload {
        Payload::LotMade(made) if made.at.is_none() || made.counted.is_some() => Some("at"),
        Payload::LotMade(made) if made.place.is_none() => Some("place"),
        Payload::GoodsCorrected(correction) if correction.counted.is_some() => Some("counted"),
        _ => None,
    }
}

fn has_later_regime(payload: &Payload) -> bool {
    match payload {
        Payload::FilingMade(filing) => filing.declaration.regime.needs_set_2(),
        Payload::FilingAmended(amended) => amended.declaration.regime.needs_set_2(),
        _ => false,
    }
}

fn check_known_kinds(kinds: &BTreeSet<String>, payload: &Payload) -> Result<()> {
    require(kinds.contains(payload.kind_text()), "shared.rule-set", "")?;
    let Payload::MandateGranted(mandate) = payload else {
        return Ok(());
    };
    mandate.kinds.iter().enumerate().try_for_each(|(index, pattern)| {
        let covers = |kind: &String| kind.parse::<Kind>().is_ok_and(|kind| kind.matches(pattern));
        let field = format!("kinds.{index}");
        require(kinds.iter().any(covers), "parties.kinds-pattern", &field)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::party;

    #[test]
    fn hashes_are_pinned() {
        let pinned = [
            "5eb9a47fa10a858cfd59bdb487304ab5865656e91971775b59af95b916a9379c",
            "8ffd37bcf659002038271d0b06ef422096040e613557ceb0322aa9848ffd5a32",
            "68aed8f1264470e095893b6e2e11bcdc1ffd8a1f597384924476ef773940a709",
            "9c102de174185ff7b615bb6d8b22edd4309e03a7610560d82c7d8186b30b1053",
            "18f903e2e98555c75b03373bc960f152cfbc9ff4d15b51aef202a557b5d0ab0e",
            "df8d869bfcee4d50e48212096b32f2bf5cfd68407dac2e83313c56078858f1cc",
        ];
        assert_eq!(RuleSet::ALL.map(|set| set.hash().to_string()), pinned);
        for set in RuleSet::ALL {
            assert_eq!(RuleSet::from_hash(&set.hash()), Some(set));
        }
        assert_eq!(RuleSet::from_hash(&Hash::of(b"a later set")), None);
    }

    #[test]
    fn additions_are_pinned() {
        let lists = [
            include_str!("rule_set_2.json"),
            include_str!("rule_set_3.json"),
            include_str!("rule_set_4.json"),
            include_str!("rule_set_5.json"),
            include_str!("rule_set_6.json"),
        ];
        assert_eq!(
            lists.map(|list| hash_of(&serde_json::from_str(list).unwrap()).to_string()),
            [
                "af1c40586b12c1336cf808940542b395c453d72e17ef8939f0ad8beded0523bf",
                "b0aa54f54fd35896fbfa2ade7adc3a10ff82736eb604675354a2e2d9d346a2d1",
                "9ae4b810e07c663eaf0e0c699c2b368dbe7bb07338a291411094bb2716f503ec",
                "d85bcea63c82845069d802748651e6ff978534fd5d369ea10219dd8f3a074ef2",
                "4f9572ebb4f30376bf0963cbafa1abd49ff84995ac80daf0224e307cc3964de4"
            ]
        );
        assert_eq!(RuleSet::ALL.map(|set| set.kinds().len()), [90, 126, 137, 140, 140, 140]);
    }

    /// A set includes those before it, so nothing is removed, and nothing is added without a new set.
    #[test]
    fn newest_set_lists_exactly_the_kinds_and_rules() {
        let listed = RuleSet::NEWEST;
        let kinds: BTreeSet<String> = crate::KINDS.iter().map(|kind| (*kind).to_owned()).collect();
        let rules: BTreeSet<String> = crate::rules().map(|rule| rule.code.to_owned()).collect();
        let differing = kinds
            .symmetric_difference(listed.kinds())
            .chain(rules.symmetric_difference(listed.rule_codes()));
        assert_eq!(
            differing.collect::<Vec<_>>(),
            Vec::<&String>::new(),
            "see the rule-set gate in the README of `systems`"
        );
    }

    #[test]
    fn rejects_kind_outside_set_in_record_and_mandate() {
        let payload = |kind: &str, body: Value| serde_json::from_value(json!({"kind": kind, "body": body})).unwrap();
        let revoked: Payload = payload(
            "parties.mandate-revoked.1",
            json!({"key": party("K"), "reason": "lost"}),
        );
        let granted: Payload = payload(
            "parties.mandate-granted.1",
            json!({"key": party("K"), "label": "Clerk", "holder": "clerk", "kinds": ["parties.*", "parties.mandate-revoked"]}),
        );
        let mut kinds = RuleSet::One.kinds().clone();
        assert_eq!(
            (check_known_kinds(&kinds, &revoked), check_known_kinds(&kinds, &granted)),
            (Ok(()), Ok(()))
        );
        kinds.remove("parties.mandate-revoked.1");
        assert_eq!(check_known_kinds(&kinds, &revoked).unwrap_err().rule, "shared.rule-set");
        let refused = check_known_kinds(&kinds, &granted).unwrap_err();
        assert_eq!(
            (refused.rule, refused.field.as_str()),
            ("parties.kinds-pattern", "kinds.1")
        );
    }
}
