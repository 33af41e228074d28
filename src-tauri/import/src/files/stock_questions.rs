//! Asks what only a person knows about the stock that a row moves. A script is warned instead, unless it answers.

use super::context::Context;
use super::documents::{Document, changes_of};
use super::rows::RowParser;
use base::error::Result;
use chrono::NaiveDate;
use formats::answers::{Question, question_id};
use formats::fields::SheetKind;
use formats::table;
use goods::supply_chain::booking::booking_day;
use goods::supply_chain::late_entries;
use node::model::ReadModel;
use systems::Payload;
use trade::packing::{self, types::PackingInput};
use workspace::open_ledger::Workspace;
use workspace::read_model;

/// The answer to a question of yes or no. While it is open, the row waits or gets this warning.
fn ask(
    context: &Context<'_>,
    row: &mut RowParser<'_>,
    topic: &'static str,
    value: &str,
    warning: &'static str,
) -> Option<bool> {
    if context.file.options.ask_stock != Some(true) && !row.answers.has_answer(&question_id(topic, value)) {
        row.warn("", value, warning);
        return None;
    }
    let question = Question {
        topic,
        value,
        choices: &["yes", "no"],
        ..Question::default()
    };
    row.ask_with("", question).map(|answer| answer == "yes")
}

/// The stock counts that the documents of a sheet may precede.
pub(super) struct Counts<'a> {
    model: ReadModel<'a>,
    sheet: SheetKind,
}

impl<'a> Counts<'a> {
    /// None if the sheet moves no stock, or none was ever counted.
    pub(super) fn load(workspace: &'a Workspace, sheet: SheetKind) -> Result<Option<Self>> {
        if !matches!(sheet, SheetKind::Lots | SheetKind::Packing) {
            return Ok(None);
        }
        let model = read_model::current(workspace, &["lot", "shipment", "reservation"])?;
        let has_counts = !model.counted_since(None, NaiveDate::MIN)?.is_empty();
        Ok(has_counts.then_some(Self { model, sheet }))
    }

    /// Spares most rows of a long list of lots the trial of their records.
    fn may_follow(&self, context: &Context<'_>, document: &Document) -> Result<bool> {
        let Some(build) = &document.build else { return Ok(false) };
        if self.sheet == SheetKind::Packing {
            return Ok(true);
        }
        // The check of the document reports why it cannot be built.
        for (payload, _) in build(context.workspace).into_iter().flatten() {
            if let Payload::LotMade(lot) = payload {
                let day = booking_day(&lot.at);
                return Ok(day < context.today && !self.model.counted_since(Some(&lot.product), day)?.is_empty());
            }
        }
        Ok(false)
    }

    /// Whether the counts after a document included it, if there are any and the user has said.
    pub(super) fn ask(
        &self,
        context: &Context<'_>,
        row: &mut RowParser<'_>,
        document: &Document,
    ) -> Result<Option<bool>> {
        if !self.may_follow(context, document)? {
            return Ok(None);
        }
        let workspace = context.workspace;
        let day = late_entries::next_count_day(workspace, || changes_of(workspace, std::slice::from_ref(document)))?;
        Ok(day.and_then(|day| ask(context, row, "in-count", &day, "import.counted-later")))
    }
}

/// Names the expired lots that a script's packing may take, and asks before a lot is made although younger ones are there.
pub(super) fn check_packing(context: &Context<'_>, row: &mut RowParser<'_>, input: &PackingInput, takes_expired: bool) {
    // The check of the document reports why it cannot be built.
    let Ok(packing) = packing::unreviewed(context.workspace, input, takes_expired) else {
        return;
    };
    if takes_expired && !packing.expired.is_empty() {
        row.warn(
            "",
            &table::join_names(packing.expired.into_iter()),
            "import.expired-packed",
        );
    }
    for lot in packing.younger {
        if ask(context, row, "younger-lot", &lot, "import.younger-lot-left") == Some(false) {
            row.add_error("", &lot, "import.younger-lot");
        }
    }
}
