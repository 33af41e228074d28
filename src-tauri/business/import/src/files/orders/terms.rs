//! Reads the terms of sale that both a customer's row and an order may state. These are the currency, the Incoterm with
//! its place, and the payment terms. Payment terms are kept as text and, if they are understood, also as a schedule of
//! what is due when.

use crate::files::field_values::FieldEntries;
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use base::convert::in_language;
use base::i18n::Language;
use formats::cell_value::ImportValue;
use formats::units::Dimension;
use formats::{countries, currencies, incoterms, places};
use ledger::DAY_MILLIS;
use trade::orders::payment_terms::{self, PaymentTerms};
use trade::orders::types::CustomerTerms;

const AS_WRITTEN: &str = "as-written";
const DAY_SECONDS: i128 = DAY_MILLIS as i128 / 1000;

/// The terms of a partner.
pub(in crate::files) fn read(group: &mut RowGroup<'_>) -> CustomerTerms {
    let mut terms = read_delivery_and_payment(group);
    let row = group.stating("currency");
    let country = row.text("country").and_then(|text| countries::parse_exact(&text));
    if let Some(text) = row.given_text("currency")
        && currencies::parse(&text).is_none()
        && row
            .ask_for_text("currency", "currency", &text, &[], currencies::parse)
            .is_none()
    {
        row.discard_cell("currency", &text, "import.currency-unknown");
    } else {
        terms.currency = row.stated_currency(&[], &[&country.unwrap_or_default()], None);
    }
    terms
}

/// The Incoterm, its place and the payment terms, as far as the rows state them.
pub(in crate::files) fn read_delivery_and_payment(group: &mut RowGroup<'_>) -> CustomerTerms {
    let mut terms = CustomerTerms::default();
    let row = group.stating("incoterm");
    terms.incoterm = ["price", "amount"]
        .iter()
        .find_map(|field| row.conventions.header(field)?.incoterm);
    if let Some(text) = row.given_text("incoterm") {
        match incoterms::parse_cell(&text)
            .or_else(|| row.ask_for_text("incoterm", "incoterm", &text, &[], incoterms::parse_cell))
        {
            Some((incoterm, place)) => {
                terms.incoterm = Some(incoterm);
                terms.place = place.map(|place| places::parse(&place, false).0);
            }
            None => row.discard_cell("incoterm", &text, "import.incoterm-unknown"),
        }
    }
    terms.place = group.stating("place").parse_place("place").or(terms.place);
    let row = group.stating("payment_terms");
    if let Some(text) = payment_text(row) {
        if let Some(meant) = explain_payment(row, &text) {
            let read = PaymentTerms::parse(&meant);
            terms.schedule = read.as_ref().and_then(PaymentTerms::schedule);
            if terms.schedule.is_none() && !read.is_some_and(|read| read.needs_no_schedule()) {
                row.warn("payment_terms", &text, "import.terms-as-written");
            }
            // Without a schedule, only the text can carry the user's explanation.
            let is_enough = terms.schedule.is_some() || meant == text;
            terms.payment_text = Some(if is_enough { text } else { format!("{meant} ({text})") });
        } else {
            row.warn("payment_terms", &text, "import.schedule-unknown");
            terms.payment_text = Some(text);
        }
    }
    terms
}

/// The payment terms of a row. A bare number under a header of days or weeks is a net term: `30` is "Net 30 days".
pub(in crate::files) fn payment_text(row: &RowParser<'_>) -> Option<String> {
    let text = row.given_text("payment_terms")?;
    let seconds = row
        .conventions
        .header("payment_terms")
        .and_then(|header| header.unit?.size_in(Dimension::Time));
    let days = seconds.map(|seconds| seconds / DAY_SECONDS).or(row
        .header_has("payment_terms", "days tage ziel frist 天 账期")
        .then_some(1));
    Some(match (text.parse::<u8>(), days) {
        (Ok(count), Some(days @ (1 | 7))) if count.to_string() == text => {
            format!("Net {} days", i128::from(count) * days)
        }
        _ => text,
    })
}

/// The text itself if it is understood or to be printed as it is, or else what the user says that it means.
fn explain_payment(row: &RowParser<'_>, text: &str) -> Option<String> {
    let understood = |meant: &str| PaymentTerms::parse(meant).map(|_| meant.to_owned());
    let answered = |answer: &str| {
        if answer == AS_WRITTEN {
            Some(text.to_owned())
        } else {
            understood(answer)
        }
    };
    understood(text).or_else(|| row.ask_for_text("payment_terms", "payment-terms", text, &[AS_WRITTEN], answered))
}

/// The terms by field, as the preview shows them.
pub fn entries(terms: &CustomerTerms, language: Language) -> FieldEntries {
    // A schedule is shown in its standard wording. The written text is needed without a schedule, or if the terms count
    // from the date of the bill of lading, which the standard wording would render as its copy.
    let is_needed = |text: &&str| {
        terms.schedule.is_none() || PaymentTerms::parse(text).is_some_and(|read| read.counts_from_bl_date())
    };
    let wording = payment_terms::wording(
        terms.schedule.as_deref(),
        terms.payment_text.as_deref().filter(is_needed),
    );
    let wording = wording.map(|wording| in_language(&wording, language).to_owned());
    vec![
        ("tax_number", terms.tax_number.clone().map(ImportValue::Text)),
        ("currency", terms.currency.clone().map(ImportValue::Text)),
        (
            "incoterm",
            terms
                .incoterm
                .map(|term| ImportValue::Text(format!("{term:?}").to_uppercase())),
        ),
        ("place", terms.place.clone().map(ImportValue::Place)),
        ("payment_terms", wording.map(ImportValue::Text)),
    ]
}
