//! Says what differs between two states of a document. It compares their faces, so data that the document does not
//! show never outdates it, and whatever a layout adds is compared too.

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

/// A row is named by its article number, or else by its first cell.
fn add_table(facts: &mut Vec<(String, String)>, table: &Section, language: Language) {
    let heads: Vec<String> = table.head.iter().map(|cell| text_of(&cell.lines)).collect();
    let article = translate(language, "paper.article", &[]);
    let article = heads.iter().position(|head| *head == article).unwrap_or_default();
    for (index, row) in table.rows.iter().enumerate() {
        let naming = if index + table.sums < table.rows.len() {
            article
        } else {
            0
        };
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

/// Each value of a face in reading order, by its label and by how often that label came before.
fn facts_of(sheet: &Sheet, language: Language) -> Vec<((String, u32), String)> {
    let mut facts = Vec::new();
    for section in &sheet.sections {
        if section.kind == SectionKind::Grid {
            add_table(&mut facts, section, language);
            continue;
        }
        facts.extend(section.rows.iter().flatten().map(|cell| match cell.lines.as_slice() {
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

fn in_language(documents: [&TradeDocument; 2], language: Language) -> String {
    let sheets = documents.map(|document| document.build_sheet(Languages::only(language)));
    let [issued, present] = sheets.each_ref().map(|sheet| facts_of(sheet, language));
    let mut issued = BTreeMap::from_iter(issued);
    let mut lines = Vec::new();
    for (key, now) in present {
        let before = issued.remove(&key).unwrap_or_else(|| "–".to_owned());
        lines.extend((before != now).then(|| format!("{}: {before} → {now}", key.0)));
    }
    // A vessel's name takes the place of the mode, which has not changed for that.
    let modes = documents.map(|document| document.consignment.transport.as_ref().map(|transport| transport.mode));
    if modes[0] == modes[1] {
        issued.remove(&(translate(language, "paper.transport-mode", &[]), 0));
    }
    lines.extend(
        issued
            .into_iter()
            .map(|((label, _), before)| format!("{label}: {before} → –")),
    );
    if !pictures(&sheets[0]).eq(pictures(&sheets[1])) {
        lines.push(translate(language, "papers.differs.pictures", &[]));
    }
    if lines.len() > MAX_NAMED {
        let more = lines.split_off(MAX_NAMED).len().to_string();
        lines.push(translate(language, "papers.differs.more", &[("number", &more)]));
    }
    lines.join("\n")
}

/// One difference in each line; `None` if the faces are equal in all languages.
pub(super) fn between(issued: &TradeDocument, present: &TradeDocument) -> Option<LocalText> {
    let mut found = in_each_language(|language| in_language([issued, present], language));
    // A name may have changed in one language only.
    let any = found.texts().find(|text| !text.is_empty())?.to_owned();
    for text in [&mut found.en, &mut found.zh, &mut found.de].into_iter().flatten() {
        if text.is_empty() {
            text.clone_from(&any);
        }
    }
    Some(found)
}
