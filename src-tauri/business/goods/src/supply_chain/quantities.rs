//! Writes quantities for people to read.

use base::i18n::{Language, translate};
use systems::shared::goods::{LocalText, Quantity};

/// A quantity with the name of its unit, for a sentence of a review.
pub fn quantity_text(quantity: &Quantity) -> LocalText {
    let written = quantity.to_string();
    let (digits, unit) = written.split_once(' ').unwrap_or_default();
    let text = |language, point: &str| {
        let unit = translate(language, &format!("units.{unit}"), &[]);
        Some(format!("{} {unit}", digits.replace('.', point)))
    };
    LocalText {
        en: text(Language::En, "."),
        zh: text(Language::Zh, "."),
        de: text(Language::De, ","),
    }
}
