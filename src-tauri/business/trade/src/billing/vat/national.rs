//! The member states' currencies and standard rates, and the days from which their domestic invoices must be e-invoices.

use crate::billing::types::Billed;
use crate::billing::vat_treatment::VatTreatment;
use crate::wording::{Languages, in_each_language};
use base::i18n::translate;
use formats::tax_numbers::vat_state;
use print::letterhead::Letterhead;
use serde::Deserialize;
use std::sync::LazyLock;
use systems::shared::goods::LocalText;
use systems::shared::money::Bps;

/// The country, the first day for large firms, and that for all. `docs/standards.md` has the sources.
const E_INVOICE_MANDATES: [(&str, &str, &str); 9] = [
    ("BE", "2026-01-01", "2026-01-01"),
    ("DE", "2027-01-01", "2028-01-01"),
    ("FR", "2026-09-01", "2027-09-01"),
    ("GR", "2026-02-02", "2026-10-01"),
    ("HR", "2026-01-01", "2026-01-01"),
    ("IT", "2019-01-01", "2019-01-01"),
    ("PL", "2026-02-01", "2026-04-01"),
    ("RO", "2024-07-01", "2024-07-01"),
    ("SK", "2027-01-01", "2027-01-01"),
];
/// A German invoice of up to this many euro cents may always be on paper (UStDV § 33).
const GERMAN_SMALL_AMOUNT: i64 = 25_000;

/// What invoices need of the rule pack for imports, so that the rates are kept in one place.
#[derive(Default, Deserialize)]
struct Pack {
    vat_rates: Vec<StandardRate>,
}

#[derive(Deserialize)]
struct StandardRate {
    country: String,
    rate: Bps,
    from: Option<String>,
    /// The first day on which it no longer applies.
    until: Option<String>,
}

static PACK: LazyLock<Pack> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../../../../assets/rules/eu-import.json")).unwrap_or_default()
});

pub(crate) fn standard_rate(country: &str, day: &str) -> Option<Bps> {
    let found = PACK.vat_rates.iter().find(|known| {
        known.country == vat_state(country)
            && known.from.as_deref().is_none_or(|from| from <= day)
            && known.until.as_deref().is_none_or(|until| day < until)
    });
    found.map(|known| known.rate)
}

/// The code and the usual sign of a member state's currency.
fn currency_of(country: &str) -> [&'static str; 2] {
    match country {
        "CZ" => ["CZK", "KČ"],
        "DK" => ["DKK", "KR"],
        "HU" => ["HUF", "FT"],
        "PL" => ["PLN", "ZŁ"],
        "RO" => ["RON", "LEI"],
        "SE" => ["SEK", "KR"],
        _ => ["EUR", "€"],
    }
}

/// Whether an invoice states its VAT only in a foreign currency (Directive 2006/112/EC, Article 230).
pub(super) fn lacks_national_amount(seller: &Letterhead, billed: &Billed, note: Option<&str>) -> bool {
    let names @ [code, _] = currency_of(&seller.country);
    let note = note.unwrap_or_default().to_uppercase();
    // The note may state the amount. It does if a figure stands beside the currency: "EUR 19", but not "EUR account".
    let is_digit = |letter: char| letter.is_ascii_digit();
    let mut mentions = names.iter().flat_map(|name| note.match_indices(*name));
    let has_amount = mentions.any(|(at, name)| {
        let after = note[at + name.len()..].trim_start_matches([' ', ':', '.', ')']);
        note[..at].trim_end().ends_with(is_digit) || after.starts_with(is_digit)
    });
    billed.currency != code && billed.calculation().taxes.iter().any(|group| group.tax != 0) && !has_amount
}

/// Says that an invoice between two firms of one state must be an e-invoice, if it must or may have to.
pub(crate) fn e_invoice_notice(seller: &Letterhead, buyer: &Letterhead, billed: &Billed) -> Option<LocalText> {
    let (country, large_from, all_from) = E_INVOICE_MANDATES
        .into_iter()
        .find(|(country, ..)| seller.country == *country && buyer.country == *country)?;
    let treatment = billed.supply.as_ref().map(|supply| supply.treatment);
    let is_small = country == "DE" && billed.currency == "EUR" && billed.total() <= GERMAN_SMALL_AMOUNT;
    let day = billed.day.as_str();
    // A mandate does not cover a supply outside the scope of the state's VAT.
    if day < large_from || is_small || treatment == Some(VatTreatment::OutsideScope) {
        return None;
    }
    // Between the two days the duty depends on the seller's size (in Germany, its turnover), which we do not know.
    let key = if day >= all_from {
        "billing.e-invoice.all"
    } else if country == "DE" {
        "billing.e-invoice.turnover"
    } else {
        "billing.e-invoice.large"
    };
    Some(in_each_language(|language| {
        let name = Languages::only(language).country(country);
        translate(language, key, &[("country", &name)])
    }))
}
