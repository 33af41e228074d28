//! Fills and checks the header boxes of an export declaration.
//!
//! A value from the shipment's records overrides the user's input, which overrides a remembered value.
//!
//! The tables say which boxes each regime asks for: general trade (0110), e-commerce, and e-commerce from a bonded zone
//! (1210). An empty `Required` box is a problem. An empty `Messages` box is a warning, since only China's electronic
//! messages need it. `Useful` and `Rare` boxes may stay empty.

use super::Issues;
use super::remembered::{FirmDeclaration, wire_name};
use super::types::BoxNeed::{self, Messages, Rare, Required, Useful};
use crate::cases::codes::{is_digits, named_transport, tidy};
use crate::cases::form_details::{Boxes, text_of};
use crate::cases::types::DeclarationBox as B;
use base::error::{ErrorCode, UserError};
use formats::decimal::Decimal;
use systems::customs::records::Regime;
use systems::shared::codes::Uscc;

/// Characters of a box.
const MAX_CHARS: usize = 255;
/// Characters of a transport document's number in a filing.
const MAX_BILL_CHARS: usize = 70;

const GENERAL_TRADE: &[(B, BoxNeed)] = &[
    (B::CreditCode, Required),
    (B::ExitOffice, Required),
    (B::SourceRegion, Required),
    (B::Bill, Useful),
    (B::Conveyance, Useful),
    (B::Contract, Useful),
];

const E_COMMERCE: &[(B, BoxNeed)] = &[
    (B::CreditCode, Required),
    (B::Bill, Required),
    (B::Transport, Required),
    (B::Office, Messages),
    (B::Border, Messages),
    (B::PortCode, Messages),
    (B::Exchange, Messages),
    (B::Platform, Messages),
    (B::Carrier, Messages),
    (B::CarrierCode, Messages),
    (B::PlatformCode, Rare),
    (B::SourceRegion, Rare),
];

const BONDED_ZONE: &[(B, BoxNeed)] = &[(B::Zone, Messages), (B::ZoneCode, Messages), (B::Book, Messages)];

const EVERY_REGIME: &[(B, BoxNeed)] = &[
    (B::Packages, Required),
    (B::Gross, Required),
    (B::BrandType, Useful),
    (B::Preference, Useful),
    (B::CustomsCode, Rare),
    (B::PackageKind, Rare),
    (B::ExitPort, Rare),
    (B::Port, Rare),
    (B::Producer, Rare),
    (B::ProducerCode, Rare),
    (B::Agent, Rare),
    (B::AgentCode, Rare),
    (B::Licence, Rare),
    (B::Documents, Rare),
    (B::Remarks, Rare),
];

/// The boxes that are the same for all of a firm's consignments.
const OF_THE_FIRM: [B; 16] = [
    B::CreditCode,
    B::CustomsCode,
    B::SourceRegion,
    B::Producer,
    B::ProducerCode,
    B::Agent,
    B::AgentCode,
    B::Office,
    B::Exchange,
    B::Platform,
    B::PlatformCode,
    B::Carrier,
    B::CarrierCode,
    B::Zone,
    B::ZoneCode,
    B::Book,
];
/// The boxes that are the same for all consignments that leave China from one place.
const OF_THE_EXIT: [B; 3] = [B::ExitOffice, B::ExitPort, B::Border];
/// Each box that names a firm, with the box for that firm's registration code.
const NAMES_AND_CODES: [(B, B); 5] = [
    (B::Producer, B::ProducerCode),
    (B::Agent, B::AgentCode),
    (B::Platform, B::PlatformCode),
    (B::Carrier, B::CarrierCode),
    (B::Zone, B::ZoneCode),
];

/// The boxes that can be entered under a regime, given those that the records fill.
pub(super) fn asked(regime: Regime, recorded: &Boxes) -> Vec<(B, BoxNeed)> {
    let own = match regime {
        Regime::Cn0110 => GENERAL_TRADE.to_vec(),
        Regime::Cn1210 => [E_COMMERCE, BONDED_ZONE].concat(),
        _ => E_COMMERCE.to_vec(),
    };
    let all = own.into_iter().chain(EVERY_REGIME.iter().copied());
    all.filter(|(name, _)| !recorded.contains_key(name)).collect()
}

/// The entered values of the boxes that are asked.
pub(super) fn entered(typed: &Boxes, asked: &[(B, BoxNeed)]) -> Boxes {
    let value = |(name, _): &(B, BoxNeed)| Some((*name, tidy(typed.get(name)?)));
    asked.iter().filter_map(value).collect()
}

/// Puts `over` on top of `boxes`. A name that changes loses its code, unless a new one comes with it.
fn overlay(boxes: &mut Boxes, over: &Boxes) {
    for (name, code) in NAMES_AND_CODES {
        let names = boxes.get(&name).zip(over.get(&name));
        if names.is_some_and(|(old, new)| old != new) {
            boxes.remove(&code);
        }
    }
    boxes.extend(over.clone());
}

/// Merges layers of boxes, where a later layer overrides an earlier one, and then fills in the defaults.
pub(super) fn resolve(regime: Regime, layers: &[&Boxes]) -> Boxes {
    let mut boxes = Boxes::new();
    for layer in layers {
        overlay(&mut boxes, layer);
    }
    boxes.retain(|_, text| !text.is_empty());
    if let Some(name) = named_transport(text_of(&boxes, B::Transport)) {
        boxes.insert(B::Transport, name.to_owned());
    }
    let default_to = |boxes: &mut Boxes, name: B, other: B| {
        if let Some(text) = boxes.get(&other).cloned() {
            boxes.entry(name).or_insert(text);
        }
    };
    // Unless another firm is named, the shipper is the producer and, in e-commerce, also the declaring agent.
    default_to(&mut boxes, B::Producer, B::Shipper);
    if regime != Regime::Cn0110 {
        default_to(&mut boxes, B::Agent, B::Shipper);
        default_to(&mut boxes, B::Border, B::Office);
    }
    for (name, code) in NAMES_AND_CODES {
        let is_shipper = boxes.get(&name).is_some_and(|text| text == text_of(&boxes, B::Shipper));
        // The shipper's registration code is its `CreditCode` (Unified Social Credit Code).
        if is_shipper {
            default_to(&mut boxes, code, B::CreditCode);
        }
    }
    boxes
}

impl FirmDeclaration {
    /// The remembered boxes for goods that leave from a place.
    pub(super) fn boxes_at(&self, exit: &str) -> Boxes {
        let here = self.exits.iter().find(|(place, _)| place == exit);
        here.map(|(_, boxes)| boxes.clone()).unwrap_or_default()
    }

    /// Adds the entered boxes that apply to later declarations too. A firm's code is stored with the firm's name from
    /// `resolved`, so that it is not proposed for another firm.
    pub(super) fn with_entered(mut self, exit: &str, entered: &Boxes, resolved: &Boxes) -> Self {
        let only = |names: &[B]| -> Boxes {
            let value = |name: &B| Some((*name, entered.get(name)?.clone()));
            names.iter().filter_map(value).collect()
        };
        let mut ours = only(&OF_THE_FIRM);
        for (name, _) in NAMES_AND_CODES.iter().filter(|(_, code)| entered.contains_key(code)) {
            ours.insert(*name, text_of(resolved, *name).to_owned());
        }
        overlay(&mut self.boxes, &ours);
        self.boxes.retain(|_, text| !text.is_empty());
        let here = only(&OF_THE_EXIT);
        match self.exits.iter().position(|(place, _)| place == exit) {
            Some(at) => self.exits[at].1.extend(here),
            None if here.is_empty() => {}
            None => self.exits.push((exit.to_owned(), here)),
        }
        self
    }
}

/// Reports the boxes that are missing or malformed.
pub(super) fn check(boxes: &Boxes, asked: &[(B, BoxNeed)], issues: &mut Issues) {
    for (name, need) in asked {
        let field = format!("boxes.{}", wire_name(name));
        match (boxes.get(name), need) {
            (Some(text), _) => issues.problems.extend(fault(*name, text).map(|error| error.at(&field))),
            (None, Required) => issues.problems.push(ErrorCode::DeclarationMissing.at(&field)),
            (None, Messages) => issues.warnings.push(ErrorCode::DeclarationForMessages.at(&field)),
            (None, Useful | Rare) => {}
        }
    }
}

/// What is wrong with the text of a box.
pub fn fault(name: B, text: &str) -> Option<UserError> {
    let most = if name == B::Bill { MAX_BILL_CHARS } else { MAX_CHARS };
    if let Some(error) = too_long(text, most) {
        return Some(error);
    }
    let is_code = |length| text.len() == length && text.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let (is_good, code) = match name {
        B::CreditCode => (Uscc::parse(text).is_ok(), ErrorCode::DeclarationCreditCode),
        B::CustomsCode => (is_code(10), ErrorCode::DeclarationCustomsCode),
        B::Office | B::Border => (is_digits(text, 4..=4), ErrorCode::DeclarationOffice),
        B::Transport => (named_transport(text).is_some(), ErrorCode::DeclarationTransport),
        B::PortCode => (is_digits(text, 3..=4), ErrorCode::DeclarationPort),
        B::Packages => (count(text).is_some(), ErrorCode::DeclarationNumber),
        B::Gross => (grams(text).is_some(), ErrorCode::DeclarationNumber),
        B::BrandType => (
            matches!(text.as_bytes(), [b'0'..=b'4']),
            ErrorCode::DeclarationBrandType,
        ),
        B::Preference => (
            matches!(text.as_bytes(), [b'0'..=b'2']),
            ErrorCode::DeclarationBrandType,
        ),
        _ => return None,
    };
    (!is_good).then(|| code.with("value", text))
}

/// The error for a text with more than `most` characters.
pub(super) fn too_long(text: &str, most: usize) -> Option<UserError> {
    let found = text.chars().count();
    (found > most).then(|| ErrorCode::DeclarationTooLong.with("found", found).with("most", most))
}

/// A positive whole number.
pub(super) fn count(text: &str) -> Option<u32> {
    text.parse().ok().filter(|count| *count > 0)
}

/// A positive mass in kilograms, as grams.
pub(super) fn grams(text: &str) -> Option<i64> {
    Decimal::parse(text).ok()?.to_minor(3).filter(|grams| *grams > 0)
}
