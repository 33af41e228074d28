//! Asks about an article number that only resembles one of ours. One answer serves all kinds of sheet. For example,
//! `CUP 2` may be the stored `CUP-2` or a new product. Guessing would duplicate or overwrite a product.

use super::catalog::{Catalog, Product};
use crate::files::report::remark::Remark;
use crate::files::rows::parsed::{InvalidRow, ParsedSheet};
use crate::files::source::ImportFile;
use formats::answers::{Answers, Question, question_id};
use goods::supply_chain::products::product_index::Match;
use systems::Payload;

pub(in crate::files) const SIMILAR_PRODUCT: &str = "similar-product";
pub(in crate::files) const NEW_PRODUCT: &str = "new-product";

/// The topic under which a text is asked about, and the numbers to offer. An answer under the `usual` topic stays valid.
pub(in crate::files) fn topic_and_choices<'a>(
    found: &Match<'a, Product>,
    usual: &'static str,
    text: &str,
    answers: &Answers,
) -> (&'static str, Vec<&'a str>) {
    match found {
        Match::Similar(all) if !answers.has_answer(&question_id(usual, text)) => (
            SIMILAR_PRODUCT,
            all.iter().copied().map(|product| product.number.as_str()).collect(),
        ),
        _ => (usual, Vec::new()),
    }
}

/// Asks whether the new numbers in a list of products are stored ones.
pub(in crate::files) fn ask_about_numbers(catalog: &Catalog, file: &ImportFile, sheet: &mut ParsedSheet) {
    sheet.valid.retain_mut(|row| {
        let Payload::ProductDefined(product) = &mut row.payload else {
            return true;
        };
        let mut choices = catalog.numbers_like(&product.number);
        if choices.is_empty() {
            return true;
        }
        choices.push(NEW_PRODUCT);
        let answer = file.answers.ask(Question {
            topic: SIMILAR_PRODUCT,
            value: &product.number,
            row: Some(row.row),
            choices: &choices,
            is_remembered: true,
            ..Question::default()
        });
        let Some(number) = answer else {
            sheet.invalid.push(InvalidRow {
                row: row.row,
                id: row.id.clone(),
                errors: vec![Remark::open_question("number", SIMILAR_PRODUCT, &product.number, "")],
                warnings: Vec::new(),
            });
            return false;
        };
        if number != NEW_PRODUCT {
            for price in sheet.prices.iter_mut().filter(|price| price.number == product.number) {
                price.number.clone_from(&number);
            }
            row.id.clone_from(&number);
            product.number = number;
        }
        true
    });
}

/// Whether a text has the form of an article number: one word with a digit.
pub(crate) fn is_like_code(text: &str) -> bool {
    text.is_ascii() && !text.contains(' ') && text.contains(|c: char| c.is_ascii_digit())
}
