//! Says what differs between two states of a document. It compares them as printed, so data that the document does not
//! show never outdates it, and whatever a layout adds is compared too.
//!
//! Each printed value is a fact: a label with its text. Facts are matched by label, giving `Net weight: 80 kg → 96 kg`.

use crate::papers::render::TradeDocument;
use crate::wording::{Languages, in_each_language};
use base::i18n::{Language, translate};
use print::page::{Cell, Section, SectionKind, Sheet, Style};
use print::picture::Picture;
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;

/// The differences that are named; the rest are counted.
const MAX_NAMED: usize = 12;

fn text_of(lines: &[(Style, String)]) -> String {
    let lines = lines.iter().flat_map(|(_, text)| text.lines()).map(str::trim);
    lines.filter(|line| !line.is_empty()).collect::<Vec<_>>().join(", ")
}

/// A printed value's label, and how often that label came before.
type FactKey = (String, u32);

/// Adds each cell under the label `row · column`. A row is named by its article number, or else by its first cell.
fn add_table(facts: &mut Vec<(String, String)>, table: &Section, language: Language) {
    let heads: Vec<String> = table.head.iter().map(|cell| text_of(&cell.lines)).collect();
    let article = translate(language, "paper.article", &[]);
    let article = heads.iter().position(|head| *head == article).unwrap_or_default();
    for (index, row) in table.rows.iter().enumerate() {
        // The last `sums` rows are totals, which have no article number.
        let is_total = index + table.sums >= table.rows.len();
        let naming = if is_total { 0 } else { article };
        let name = row.get(naming).map(|cell| text_of(&cell.lines)).unwrap_or_default();
        let mut column = 0;
        for (position, cell) in row.iter().enumerate() {
            if let Some(head) = heads.get(column).filter(|_| position != naming) {
                facts.push((format!("{name} · {head}"), text_of(&cell.lines)));
            }
            column += 1 + cell.extra_columns;
        }
    }
}

/// Each printed value, in reading order.
fn facts_of(sheet: &Sheet, language: Language) -> Vec<(FactKey, String)> {
    let mut facts = Vec::new();
    for section in &sheet.sections {
        if section.kind == SectionKind::Grid {
            add_table(&mut facts, section, language);
            continue;
        }
        facts.extend(section.rows.iter().flatten().map(|cell| match cell.lines.as_slice() {
            // A box begins with its label in muted type. Text without one counts as heading.
            [(Style::Muted, label), value @ ..] => (label.clone(), text_of(value)),
            lines => (translate(language, "papers.differs.heading", &[]), text_of(lines)),
        }));
    }
    let mut counts = BTreeMap::<String, u32>::new();
    let numbered = |(label, value): (String, String)| {
        let count = *counts.entry(label.clone()).and_modify(|count| *count += 1).or_default();
        ((label, count), value)
    };
    facts
        .into_iter()
        .filter(|(_, value)| !value.is_empty())
        .map(numbered)
        .collect()
}

fn pictures(sheet: &Sheet) -> impl Iterator<Item = &(Picture, [u16; 2])> {
    let cells = sheet.sections.iter().flat_map(|section| section.rows.iter().flatten());
    cells.flat_map(|cell: &Cell| &cell.pictures)
}

/// A line `label: before → now` for each difference.
fn in_language(issued: &TradeDocument, present: &TradeDocument, language: Language) -> String {
    let issued_sheet = issued.build_sheet(Languages::only(language));
    let present_sheet = present.build_sheet(Languages::only(language));
    let mut unmatched = BTreeMap::from_iter(facts_of(&issued_sheet, language));
    let mut lines = Vec::new();
    for (key, now) in facts_of(&present_sheet, language) {
        let before = unmatched.remove(&key).unwrap_or_else(|| "–".to_owned());
        if before != now {
            lines.push(format!("{}: {before} → {now}", key.0));
        }
    }
    // Once a vessel is named, its name is printed in place of the mode. That is no change of mode.
    let mode = |document: &TradeDocument| document.consignment.transport.as_ref().map(|transport| transport.mode);
    if mode(issued) == mode(present) {
        unmatched.remove(&(translate(language, "paper.transport-mode", &[]), 0));
    }
    for ((label, _), before) in unmatched {
        lines.push(format!("{label}: {before} → –"));
    }
    if !pictures(&issued_sheet).eq(pictures(&present_sheet)) {
        lines.push(translate(language, "papers.differs.pictures", &[]));
    }
    if lines.len() > MAX_NAMED {
        let more = lines.split_off(MAX_NAMED).len().to_string();
        lines.push(translate(language, "papers.differs.more", &[("number", &more)]));
    }
    lines.join("\n")
}

/// One difference in each line; `None` if both print the same in all languages.
pub(super) fn between(issued: &TradeDocument, present: &TradeDocument) -> Option<LocalText> {
    let mut found = in_each_language(|language| in_language(issued, present, language));
    // A name may have changed in one language only.
    let any = found.texts().find(|text| !text.is_empty())?.to_owned();
    for text in [&mut found.en, &mut found.zh, &mut found.de].into_iter().flatten() {
        if text.is_empty() {
            text.clone_from(&any);
        }
    }
    Some(found)
}
