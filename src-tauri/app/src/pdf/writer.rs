//! Writes laid-out pages as PDF/A-3 (ISO 19005-3), which embeds fonts and evidence, and PDF/UA-1 (ISO 14289-1), for
//! screen readers. The output is deterministic.

use super::fonts::FontSet;
use super::layout::{CellPosition, PAGE_SIZE, Page, QR_BOX, TextLine};
use super::page::{Section, SectionKind, Sheet, Style};
use crate::error::{ErrorCode, Result, UserError};
use krilla::color::luma;
use krilla::configure::{Accessibility, Archival, ConfigurationBuilder};
use krilla::destination::XyzDestination;
use krilla::embed::{AssociationKind, EmbeddedFile, MimeType};
use krilla::geom::{Path, PathBuilder, Point, Rect};
use krilla::metadata::{DateTime, Metadata};
use krilla::outline::{Outline, OutlineNode};
use krilla::page::PageSettings;
use krilla::paint::{Fill, Stroke};
use krilla::surface::Surface;
use krilla::tagging::{
    Artifact, ArtifactType, ContentTag, Identifier, SpanTag, TableHeaderScope, Tag, TagGroup, TagKind, TagTree,
};
use krilla::{Document, SerializeSettings};
use ledger::Time;
use qrcode::{Color, EcLevel, QrCode};
use std::collections::BTreeMap;
use std::num::NonZeroU16;

/// The file's metadata, QR code and attachment.
pub(super) struct PdfMetadata<'a> {
    /// The language tag (RFC 3066).
    pub(super) language: &'a str,
    /// The time of the newest block at generation.
    pub(super) time: Time,
    /// The QR code's text and its alternative text.
    pub(super) code: [&'a str; 2],
    /// Name, description and content of the embedded file.
    pub(super) attachment: Option<(&'a str, String, &'a [u8])>,
}

fn internal_error(what: impl ToString) -> UserError {
    ErrorCode::ProgramFault.with("what", what)
}

/// Writes the file.
pub(super) fn write(sheet: &Sheet, pages: &[Page], meta: &PdfMetadata<'_>, fonts: &FontSet) -> Result<Vec<u8>> {
    let standards = ConfigurationBuilder::new()
        .with_archival_validator(Archival::A3_A)
        .with_accessibility_validator(Accessibility::UA1);
    let configuration = standards
        .finish()
        .map_err(|error| internal_error(format!("{error:?}")))?;
    let mut document = Document::new_with(SerializeSettings {
        configuration,
        ..SerializeSettings::default()
    });
    let time = pdf_date(meta.time);
    let metadata = Metadata::new()
        .title(sheet.title.clone())
        .language(meta.language.to_owned())
        .creator("Sealroad".to_owned())
        .creation_date(time)
        .document_id(format!("{} {}", meta.code[0], meta.language));
    document.set_metadata(metadata);
    if let Some((name, description, content)) = &meta.attachment {
        document.embed_file(EmbeddedFile {
            path: (*name).to_owned(),
            mime_type: MimeType::new("application/json"),
            description: Some(description.clone()),
            association_kind: AssociationKind::Data,
            data: content.to_vec().into(),
            modification_date: Some(time),
            compress: Some(true),
            location: None,
        });
    }
    let code = qr_path(meta.code[0])?;
    let mut tagged: BTreeMap<CellPosition, Vec<Identifier>> = BTreeMap::new();
    let mut picture = None;
    for (number, page) in pages.iter().enumerate() {
        let size =
            PageSettings::from_wh(PAGE_SIZE[0], PAGE_SIZE[1]).ok_or_else(|| internal_error("size of the page"))?;
        let mut pdf_page = document.start_page_with(size);
        let mut surface = pdf_page.surface();
        if number == 0 {
            picture = Some(surface.start_tagged(ContentTag::Other));
            surface.set_fill(Some(grey_fill(0)));
            surface.draw_path(&code);
            surface.end_tagged();
        }
        draw_page(&mut surface, page, fonts, &mut tagged)?;
        surface.finish();
        pdf_page.finish();
    }
    document.set_tag_tree(tag_tree(sheet, &tagged, picture, meta.code[1]));
    document.set_outline(build_outline(sheet, pages));
    document.finish().map_err(internal_error)
}

fn pdf_date(time: Time) -> DateTime {
    // `YYYY-MM-DDThh:mm:ss.mmmZ`
    let text = time.to_string();
    let two = |from: usize| text.get(from..from + 2).and_then(|two| two.parse().ok()).unwrap_or(0);
    let year = text.get(..4).and_then(|year| year.parse().ok()).unwrap_or(2000);
    let day = DateTime::new(year).month(two(5)).day(two(8));
    let clock = day.hour(two(11)).minute(two(14)).second(two(17));
    clock.utc_offset_hour(0).utc_offset_minute(0)
}

fn rectangle([x, y]: [f32; 2], [width, height]: [f32; 2]) -> Result<Rect> {
    Rect::from_xywh(x, y, width, height).ok_or_else(|| internal_error("a line on the page"))
}

fn grey_fill(light: u8) -> Fill {
    Fill {
        paint: luma::Color::new(light).into(),
        ..Fill::default()
    }
}

/// The QR code as one path, with error correction M because printouts get creased.
fn qr_path(text: &str) -> Result<Path> {
    let code = QrCode::with_error_correction_level(text, EcLevel::M).map_err(internal_error)?;
    let [left, top, side] = QR_BOX;
    let module = side / code.width() as f32;
    let mut path = PathBuilder::new();
    let colors = code.to_colors();
    for (at, _) in colors.iter().enumerate().filter(|(_, color)| **color == Color::Dark) {
        let [x, y] = [at % code.width(), at / code.width()].map(|place| place as f32 * module);
        path.push_rect(rectangle([left + x, top + y], [module, module])?);
    }
    path.finish().ok_or_else(|| internal_error("code"))
}

fn draw_page(
    surface: &mut Surface<'_>,
    page: &Page,
    fonts: &FontSet,
    tagged: &mut BTreeMap<CellPosition, Vec<Identifier>>,
) -> Result<()> {
    surface.start_tagged(ContentTag::Artifact(Artifact::with_kind(ArtifactType::Layout)));
    for rule in &page.rules {
        let mut path = PathBuilder::new();
        let (light, thick) = if rule.dark { (60, 0.8) } else { (205, 0.5) };
        path.push_rect(rectangle(rule.from, [rule.length, thick])?);
        surface.set_fill(Some(grey_fill(light)));
        surface.draw_path(&path.finish().ok_or_else(|| internal_error("a line on the page"))?);
    }
    surface.end_tagged();
    for line in &page.lines {
        let id = surface.start_tagged(match line.position {
            Some(_) => ContentTag::Span(SpanTag::empty()),
            None => ContentTag::Artifact(Artifact::with_kind(ArtifactType::PaginationOther)),
        });
        if let Some(place) = line.position {
            tagged.entry(place).or_default().push(id);
        }
        let fill = grey_fill(if line.style == Style::Muted { 92 } else { 24 });
        surface.set_stroke(line.style.is_bold().then(|| Stroke {
            paint: fill.paint.clone(),
            width: line.style.size() * 0.03,
            ..Stroke::default()
        }));
        surface.set_fill(Some(fill));
        fonts.draw(surface, line.at, line.style.size(), &line.text);
        surface.set_stroke(None);
        surface.end_tagged();
    }
    Ok(())
}

/// The tag tree: the document's structure in reading order.
fn tag_tree(
    sheet: &Sheet,
    tagged: &BTreeMap<CellPosition, Vec<Identifier>>,
    picture: Option<Identifier>,
    alt_text: &str,
) -> TagTree {
    let group =
        |tag: TagKind, ids: &[Identifier]| TagGroup::with_children(tag, ids.iter().map(|id| (*id).into()).collect());
    let mut tree = TagTree::new();
    for (number, section) in sheet.sections.iter().enumerate() {
        let cells = |row: usize| tagged.range([number, row, 0]..[number, row + 1, 0]);
        let tag: TagKind = match section.kind {
            SectionKind::Title => Tag::Hn(NonZeroU16::MIN, Some(sheet.title.clone())).into(),
            SectionKind::Heading => Tag::Hn(NonZeroU16::MIN.saturating_add(1), Some(heading_text(section))).into(),
            SectionKind::Text => Tag::P.into(),
            SectionKind::Table => {
                let mut table = TagGroup::new(Tag::Table);
                for row in 0..=section.rows.len() {
                    let tag: TagKind = match row {
                        0 => Tag::TH(TableHeaderScope::Column).into(),
                        _ => Tag::TD.into(),
                    };
                    let cells = cells(row).map(|(_, ids)| group(tag.clone(), ids).into());
                    table.push(TagGroup::with_children(Tag::TR, cells.collect()));
                }
                tree.push(table);
                continue;
            }
        };
        for (_, ids) in (0..=section.rows.len()).flat_map(cells) {
            tree.push(group(tag.clone(), ids));
        }
        if section.kind == SectionKind::Title {
            tree.push(group(Tag::Figure(Some(alt_text.to_owned())).into(), picture.as_slice()));
        }
    }
    tree
}

/// The text of a heading.
fn heading_text(section: &Section) -> String {
    let texts = section.rows.iter().flatten().flat_map(|cell| &cell.0);
    texts.map(|(_, text)| text.as_str()).collect()
}

/// The bookmarks for the title and headings.
fn build_outline(sheet: &Sheet, pages: &[Page]) -> Outline {
    let mut outline = Outline::new();
    for (number, section) in sheet.sections.iter().enumerate() {
        let is_of = |line: &&TextLine| line.position.is_some_and(|place| place[0] == number);
        let found = pages.iter().enumerate();
        let mut found = found.filter_map(|(page, marks)| Some((page, marks.lines.iter().find(is_of)?)));
        if let (SectionKind::Title | SectionKind::Heading, Some((page, line))) = (section.kind, found.next()) {
            let above = Point::from_xy(line.at[0], line.at[1] - line.style.leading());
            outline.push_child(OutlineNode::new(
                heading_text(section),
                XyzDestination::new(page, above),
            ));
        }
    }
    outline
}
