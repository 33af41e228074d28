//! Applies what people have decided about the columns of a sheet, and tells what each column came to mean. A meaning is
//! a field, "ignore" or a way of reading without a field. It is confirmed once a person has seen and accepted it, and
//! chosen if a person picked it. Decisions belong to a layout: a kind of sheet with a set of headers.

use super::{shop_fields, store};
use crate::files::source::{ImportContent, ImportFile, milestones};
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use formats::answers::question_id;
use formats::fields::SheetKind;
use formats::table::{self, Mapping};
use node::LocalStore;
use std::sync::Arc;

/// Begins the id of a column's reading.
pub(in crate::files) const MEANING: &str = "meaning";
pub(super) const IGNORE: &str = "ignore";
/// A column without a field, which its reader judges by its header and cells.
const BY_CONTENT: &str = "by-content";
/// The kind of every shop's layout.
const SHOP: &str = "shop";

/// What a column came to mean in a pass.
pub(in crate::files) struct ColumnReading {
    pub(in crate::files) meaning: String,
    pub(in crate::files) is_confirmed: bool,
}

pub(in crate::files) fn layout_of(file: &ImportFile, headers: &[String]) -> String {
    let kind = if file.shop.is_some() { SHOP } else { file.content.name() };
    store::layout_id(kind, headers)
}

/// The meanings that a column of a layout can be given.
pub(super) fn choices(layout: &str) -> Vec<String> {
    let mut meanings = vec![IGNORE];
    match SheetKind::from_name(store::kind_of(layout)) {
        Some(sheet) => {
            if sheet == SheetKind::Events {
                meanings.push(BY_CONTENT);
            }
            meanings.extend(sheet.fields().iter().map(|field| field.name));
        }
        None => meanings.extend(shop_fields::column_fields()),
    }
    meanings.into_iter().map(str::to_owned).collect()
}

/// Whether a meaning is a way of reading a column that has no field.
fn is_fieldless(meaning: &str) -> bool {
    i18n::catalog(Language::En).contains_key(&format!("import.meaning.{meaning}"))
}

/// Loads the decisions for a file, and changes its mapping by them. If the caller gave a mapping (`has_mapping`),
/// only the caller's answers change it, and stored decisions do not.
pub(in crate::files) fn apply_decisions(
    local_store: &LocalStore,
    file: &mut ImportFile,
    has_mapping: bool,
) -> Result<()> {
    let is_seen = file.options.confirm == Some(true);
    let holds_unconfirmed = file.options.confirmed_only == Some(true) && !is_seen;
    let ImportContent::Sheet(sheet, table) = file.content.clone() else {
        file.answers
            .set_decisions(store::status_decisions(local_store, holds_unconfirmed)?);
        return Ok(());
    };
    let layout = layout_of(file, &table.headers);
    let mut decisions = store::decisions(local_store, &layout, &table.headers)?;
    decisions.holds_unconfirmed = holds_unconfirmed;
    let offered = choices(&layout);
    let mut given = Vec::new();
    for header in &table.headers {
        let Some(meaning) = file.answers.answer_to(&question_id(MEANING, header)) else {
            continue;
        };
        decisions.chosen_columns.remove(header);
        if offered.contains(&meaning) || is_fieldless(&meaning) {
            given.push((header.clone(), meaning));
        } else if !meaning.is_empty() {
            return Err(ErrorCode::ImportNoSuchField.at("answers").with("value", meaning));
        }
    }
    if file.shop.is_none() {
        if !has_mapping {
            for (header, meaning) in &decisions.chosen_columns {
                assign(&mut file.mapping, sheet, header, meaning);
            }
        }
        for (header, meaning) in &given {
            assign(&mut file.mapping, sheet, header, meaning);
        }
    }
    decisions.chosen_columns.extend(given);
    // A column that was guessed from its values stops holding back the rows once a person has seen or decided it.
    file.guessed_columns.retain(|header| {
        let field = file.mapping.columns.get(header);
        let is_decided = decisions.chosen_columns.contains_key(header) || decisions.columns.get(header) == field;
        field.is_some() && !is_seen && !is_decided
    });
    file.answers.set_decisions(decisions);
    Ok(())
}

/// Gives a column its meaning. Another column with that field loses it, unless the field takes several.
fn assign(mapping: &mut Mapping, sheet: SheetKind, header: &str, meaning: &str) {
    mapping.columns.remove(header);
    if sheet.public_field(meaning).is_some() {
        mapping
            .columns
            .retain(|_, field| field != meaning || sheet.takes_several(meaning));
        mapping.columns.insert(header.to_owned(), meaning.to_owned());
    }
}

fn is_ignored(file: &ImportFile, header: &str) -> bool {
    !file.mapping.columns.contains_key(header) && file.answers.chosen_meaning(header).as_deref() == Some(IGNORE)
}

/// Empties the columns that a person has set aside, so that no reader finds them by their cells.
pub(in crate::files) fn without_ignored(file: &ImportFile) -> ImportContent {
    let ImportContent::Sheet(sheet, table) = &file.content else {
        return file.content.clone();
    };
    let ignored: Vec<bool> = table.headers.iter().map(|header| is_ignored(file, header)).collect();
    let mut table = Arc::clone(table);
    if ignored.contains(&true) {
        for (_, cells) in &mut Arc::make_mut(&mut table).rows {
            let kept = (0..ignored.len()).map(|column| cells.get(column).filter(|_| !ignored[column]));
            *cells = kept.map(Option::unwrap_or_default).collect();
        }
    }
    ImportContent::Sheet(*sheet, table)
}

/// The reading of each column of a file that has been read.
pub(in crate::files) fn readings(file: &ImportFile) -> Vec<ColumnReading> {
    let ImportContent::Sheet(_, table) = &file.content else {
        return Vec::new();
    };
    let milestones = milestones::milestone_headers(file);
    let decisions = file.answers.decisions();
    let describe = |(column, header): (usize, &String)| {
        let named = file.answers.meaning_of(header);
        let meaning = match named.as_ref().or(file.mapping.columns.get(header)) {
            _ if is_ignored(file, header) => IGNORE,
            Some(meaning) => meaning.as_str(),
            None if milestones.contains(header) => "milestone",
            None if file.shop.is_none() && file.answers.is_read(header) => BY_CONTENT,
            None => IGNORE,
        };
        // A column that is recognised by its cells may have nothing to tell on another day.
        let is_empty = || table.rows.iter().all(|(_, cells)| cells.text(column).is_empty());
        let is_idle =
            |known: &str| meaning == IGNORE && !is_ignored(file, header) && (is_fieldless(known) || is_empty());
        // "By content" confirms whatever the reader makes of the column, short of a field.
        let is_left_to_reader = |known: &str| known == BY_CONTENT && meaning != IGNORE && is_fieldless(meaning);
        let known = decisions.columns.get(header);
        ColumnReading {
            meaning: meaning.to_owned(),
            is_confirmed: known.is_some_and(|known| known == meaning || is_idle(known) || is_left_to_reader(known)),
        }
    };
    table.headers.iter().enumerate().map(describe).collect()
}

/// Makes all rows wait for a column that was recognised by its values alone or, where only confirmed readings count, for
/// any unconfirmed one. Returns whether any row waits.
pub(in crate::files) fn hold_unconfirmed(file: &ImportFile) -> bool {
    let decisions = file.answers.decisions();
    let (ImportContent::Sheet(_, table), true) = (&file.content, decisions.holds_unconfirmed) else {
        let guessed = table::join_names(file.guessed_columns.iter().cloned());
        let is_held = !guessed.is_empty();
        if is_held {
            file.answers.hold_for_columns(guessed);
        }
        return is_held;
    };
    let columns = table.headers.iter().zip(readings(file));
    let new =
        columns.filter(|(header, column)| !column.is_confirmed && !decisions.chosen_columns.contains_key(*header));
    let headers = table::join_names(new.map(|(header, _)| header.clone()));
    if headers.is_empty() {
        return file.answers.readings().iter().any(|reading| !reading.is_confirmed);
    }
    file.answers.hold_for_columns(headers);
    true
}
