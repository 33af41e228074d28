//! Settles what each column of a shop's export means: as proposed, as the firm has chosen, or by a question. A *layout*
//! is a known platform's set of headers. A *custom* one is the firm's own, whose columns are guessed and therefore
//! checked against the rows.

use super::sheet::Export;
use crate::files::documents::context::Context;
use crate::files::readings::shop_fields::column_fields;
use crate::files::report::labels::field_label;
use base::i18n::Language;
use formats::answers::{Question, question_id};
use formats::shop_layouts::VALUE_FIELDS;

/// The fields whose columns are joined or added up.
const JOINED_FIELDS: &str = "status recipient billing_recipient address_2 discount total_tax charges items mark";
/// The fields whose column is asked for if the layout has one and the file does not.
const NEEDED_FIELDS: &str = "product quantity freight total recipient address postcode city country";
/// The fields whose column is always asked for if a custom layout lacks it.
const NEEDED_IN_CUSTOM: &str = "number product quantity recipient address postcode city country";
const TOPIC: &str = "shop-column";

impl Export<'_> {
    pub(super) fn settle_columns(&mut self, context: &Context<'_>) {
        let table = self.table;
        let answers = self.answers;
        if self.layout.is_custom() {
            self.platform.clone_from(&context.file.layout_id);
            super::buyers::note_answer(answers, &self.platform);
            // Confirmed meanings go first, so that guessing from this file's values cannot overturn them.
            let decisions = answers.decisions();
            for (column, header) in table.headers.iter().enumerate() {
                if let Some(meaning) = decisions.columns.get(header)
                    && self.field_of(column).is_none()
                {
                    self.assign(column, meaning);
                }
            }
            self.find_by_values(&context.catalog);
        }
        for (column, header) in table.headers.iter().enumerate() {
            if let Some(meaning) = answers.chosen_meaning(header) {
                self.assign(column, &meaning);
            }
        }
        self.ask_for_columns(context.language);
        self.infer_formats(&context.file.options);
        if self.layout.is_custom() {
            self.check_amounts();
            self.check_unread_amounts();
        }
        for (column, header) in table.headers.iter().enumerate() {
            if let Some(field) = self.field_of(column) {
                answers.read_as(header, field);
            } else if !self.layout.is_custom() {
                // A platform's layout knows which columns do not matter.
                answers.mark_read(header);
            }
        }
    }

    pub(super) fn field_of(&self, column: usize) -> Option<&'static str> {
        column_fields().find(|field| self.columns(field).contains(&column))
    }

    /// Gives a column another meaning. A meaning that names no field leaves the column unread.
    pub(super) fn assign(&mut self, column: usize, meaning: &str) {
        if self.field_of(column) == Some(meaning) {
            return;
        }
        for positions in self.columns.values_mut() {
            positions.retain(|at| *at != column);
        }
        if let Some(field) = column_fields().find(|field| *field == meaning) {
            let positions = self.columns.entry(field).or_default();
            if !JOINED_FIELDS.split(' ').any(|joined| joined == field) {
                positions.clear();
            }
            positions.push(column);
            positions.sort_unstable();
        }
    }

    pub(super) fn has_prices(&self) -> bool {
        VALUE_FIELDS.iter().any(|field| self.has(field))
    }

    /// Asks for the columns of missing fields. Shops rename and translate headers, and some let users choose columns.
    fn ask_for_columns(&mut self, language: Language) {
        let is_custom = self.layout.is_custom();
        let needed = if is_custom { NEEDED_IN_CUSTOM } else { NEEDED_FIELDS };
        for field in needed.split(' ') {
            // `columns` has a key for each field of the layout, even if the file lacks its column.
            if !self.has(field) && (is_custom || self.columns.contains_key(field)) {
                match self.ask_for_column(field, None, language) {
                    Some(column) if is_custom => self.assign(column, field),
                    found => self.columns.entry(field).or_default().extend(found),
                }
            }
        }
        // A platform's report without prices may complete stored orders, so only a new order raises this question.
        let answer = self
            .answers
            .answer_to(&question_id(TOPIC, &format!("{}/price", self.platform)));
        let is_answered = answer.is_some_and(|header| self.table.headers.contains(&header));
        if !self.has_prices()
            && (is_custom || is_answered)
            && let Some(column) = self.ask_for_column("price", None, language)
        {
            self.assign_price(column);
        }
    }

    /// Asks which column holds a field. Until the user answers, `row` waits, or every row if it is `None`.
    pub(super) fn ask_for_column(&self, field: &str, row: Option<u32>, language: Language) -> Option<usize> {
        let headers = &self.table.headers;
        let choices: Vec<&str> = ["ignore"]
            .into_iter()
            .chain(headers.iter().map(String::as_str))
            .collect();
        let answer = self.answers.require(Question {
            topic: TOPIC,
            value: &format!("{}/{field}", self.platform),
            column: &field_label(if field == "price" { "any_price" } else { field }, language),
            row,
            choices: &choices,
            is_remembered: true,
            ..Question::default()
        })?;
        headers.iter().position(|header| *header == answer)
    }
}
