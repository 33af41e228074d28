//! Finds the unit of a new product where the file states it, and otherwise asks once for the whole file.

use crate::files::report::remark::Remark;
use crate::files::rows::parser::RowParser;
use formats::answers::Question;
use formats::units::Measure;
use formats::vocabulary;
use systems::shared::goods::Unit;

/// Not remembered, since the next file may hold other kinds of goods.
pub(in crate::files) fn question() -> Question<'static> {
    Question {
        topic: "no-unit",
        value: "all",
        choices: &["pcs", "set", "pair", "kg", "m"],
        accepts_text: true,
        ..Question::default()
    }
}

/// The unit of stock that is exactly this measure.
fn stock_unit(measure: Measure) -> Option<Unit> {
    use Unit::{GRM, H87, KGM, LTR, MTK, MTQ, MTR, PR, SET, TNE};
    let mut units = [H87, SET, PR, KGM, GRM, TNE, MTR, MTK, MTQ, LTR].into_iter();
    units.find(|unit| Measure::of(*unit) == measure)
}

impl RowParser<'_> {
    /// The unit that the user gives to the file's new products. Until then the row waits.
    pub(in crate::files) fn ask_for_unit(&mut self) -> Option<Unit> {
        let question = question();
        let unit = vocabulary::parse_unit(&self.ask_with("unit", question)?);
        if unit.is_none() {
            self.answers.reject(question.topic, question.value);
            self.push_error(Remark::open_question("unit", question.topic, question.value, ""));
        }
        unit
    }

    /// The unit of a product that this row of a document brings: that of its unit column, its quantity or its header.
    pub(in crate::files) fn unit_of_new_product(&mut self) -> Option<Unit> {
        let in_column = self.text("unit").and_then(|word| vocabulary::parse_unit(&word));
        let stated = in_column.or_else(|| self.counted_unit().and_then(stock_unit));
        stated.or_else(|| self.ask_for_unit())
    }
}
