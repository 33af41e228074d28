//! Formats values in all three languages with the PDF conventions, for use in UI messages.

use crate::format::LocaleFormat;
use base::i18n::Language;
use systems::shared::goods::{LocalText, Place};
use systems::shared::money::{Bps, Money};

fn in_all_languages(value: impl Fn(&LocaleFormat) -> String) -> LocalText {
    let [en, zh, de] = [Language::En, Language::Zh, Language::De].map(|language| {
        Some(value(&LocaleFormat {
            language,
            utc_offset: |_| 0,
        }))
    });
    LocalText { en, zh, de }
}

/// An amount of money.
pub fn money(money: &Money) -> LocalText {
    in_all_languages(|f| f.money(money.amount, &money.currency))
}

/// A share of a contract's value as an amount, or as a percentage if the value is not disclosed to us.
pub fn share_of_value(share: Bps, value: Option<&Money>) -> LocalText {
    in_all_languages(|f| match value {
        Some(value) => f.money(share.of(value.amount), &value.currency),
        None => f.translate("part-of-value", &[("share", &f.percent(share))]),
    })
}

/// A place.
pub fn place(place: &Place) -> LocalText {
    in_all_languages(|f| f.place(place))
}
