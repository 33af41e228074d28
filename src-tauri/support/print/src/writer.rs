//! Writes laid-out pages as PDF/A-3 (ISO 19005-3), which embeds fonts and evidence, and PDF/UA-1 (ISO 14289-1), for
//! screen readers. The output is deterministic.

use crate::columns::{Margins, first_columns};
use crate::fonts::{FontSet, ShapedRuns};
use crate::layout::{CellPosition, Page, QR_BOX, TextLine, paginate_to_fit};
use crate::page::{Cell, Section, SectionKind, Sheet, Style};
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use krilla::color::luma;
use krilla::configure::{Accessibility, Archival, ConfigurationBuilder};
use krilla::destination::XyzDestination;
use krilla::embed::{AssociationKind, EmbeddedFile, MimeType};
use krilla::geom::{Path, PathBuilder, Point, Rect, Size, Transform};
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
use std::num::{NonZeroU16, NonZeroU32};

/// Maximum size of embedded evidence; many mail programs accept only a few MiB.
pub const MAX_EVIDENCE_BYTES: usize = 2 * 1024 * 1024;
/// File name of the embedded evidence.
const EVIDENCE_FILE_NAME: &str = "evidence.json";

/// The file's metadata, QR code and attachment.
pub struct PdfMetadata<'a> {
    pub language: Language,
    /// The document's date.
    pub time: Time,
    /// The QR code's text and its alternative text.
    pub code: Option<[&'a str; 2]>,
    /// The evidence to embed.
    pub evidence: Option<&'a [u8]>,
}

pub fn internal_error(what: impl ToString) -> UserError {
    ErrorCode::ProgramFault.with("what", what)
}

/// A sheet with its pages.
pub struct Paginated<'a> {
    pub sheet: &'a Sheet,
    pub pages: Vec<Page>,
    pub scale: f32,
    /// The width and height of its pages, in points.
    pub size: [f32; 2],
}

impl<'a> Paginated<'a> {
    /// `footer` is as in [`paginate`](super::layout::paginate).
    pub fn new(sheet: &'a Sheet, footer: &[String; 2]) -> Result<Self> {
        let fonts = FontSet::bundled().ok_or(ErrorCode::PapersNoLetters)?;
        let (pages, scale) = paginate_to_fit(sheet, footer, fonts);
        let size = Margins::of(sheet.paper).page;
        Ok(Self {
            sheet,
            pages,
            scale,
            size,
        })
    }
}

/// Paginates a sheet and writes the file.
pub fn write(sheet: &Sheet, footer: &[String; 2], meta: &PdfMetadata<'_>) -> Result<Vec<u8>> {
    write_all(&[Paginated::new(sheet, footer)?], meta)
}

/// Writes sheets one after the other as one file, which takes the title of the first.
pub fn write_all(parts: &[Paginated<'_>], meta: &PdfMetadata<'_>) -> Result<Vec<u8>> {
    let fonts = FontSet::bundled().ok_or(ErrorCode::PapersNoLetters)?;
    let first = parts.first().ok_or_else(|| internal_error("no sheet"))?;
    let mut document = new_document(first.sheet, meta)?;
    let mut tree = TagTree::new();
    let mut outline = Outline::new();
    let mut written = 0;
    let mut shaped = ShapedRuns::new();
    for part in parts {
        let mut tagged: BTreeMap<CellPosition, Vec<Identifier>> = BTreeMap::new();
        let mut figure = None;
        add_bookmarks(&mut outline, part, written);
        for page in &part.pages {
            let size = PageSettings::from_wh(part.size[0], part.size[1]);
            let mut pdf_page = document.start_page_with(size.ok_or_else(|| internal_error("size of the page"))?);
            let mut surface = pdf_page.surface();
            surface.push_transform(&Transform::from_scale(part.scale, part.scale));
            if let (0, Some([text, alt_text])) = (written, meta.code) {
                let code = qr_path(text)?;
                figure = Some((surface.start_tagged(ContentTag::Other), alt_text));
                surface.set_fill(Some(grey_fill(0)));
                surface.draw_path(&code);
                surface.end_tagged();
            }
            surface.start_tagged(ContentTag::Artifact(Artifact::with_kind(ArtifactType::Layout)));
            draw_rules(&mut surface, page);
            fill_rectangles(&mut surface, 0, page.bars.iter().copied());
            draw_pictures(&mut surface, page);
            surface.end_tagged();
            draw_text(&mut surface, page, fonts, &mut shaped, &mut tagged);
            surface.pop();
            surface.finish();
            pdf_page.finish();
            written += 1;
        }
        add_tags(&mut tree, part.sheet, &tagged, figure);
    }
    document.set_tag_tree(tree);
    document.set_outline(outline);
    document.finish().map_err(internal_error)
}

fn new_document(sheet: &Sheet, meta: &PdfMetadata<'_>) -> Result<Document> {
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
    let language = match meta.language {
        Language::Zh => "zh-Hans",
        other => other.tag(),
    };
    let id = meta.code.map_or(sheet.title.as_str(), |[text, _]| text);
    let metadata = Metadata::new()
        .title(sheet.title.clone())
        .language(language.to_owned())
        .creator("Sealroad".to_owned())
        .creation_date(time)
        .document_id(format!("{id} {language}"));
    document.set_metadata(metadata);
    if let Some(evidence) = meta.evidence {
        if evidence.len() > MAX_EVIDENCE_BYTES {
            return Err(ErrorCode::PaperEvidenceTooLarge.into());
        }
        document.embed_file(EmbeddedFile {
            path: EVIDENCE_FILE_NAME.to_owned(),
            mime_type: MimeType::new("application/json"),
            description: Some(translate(meta.language, "paper.evidence", &[])),
            association_kind: AssociationKind::Data,
            data: evidence.to_vec().into(),
            modification_date: Some(time),
            compress: Some(true),
            location: None,
        });
    }
    Ok(document)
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

fn grey_fill(light: u8) -> Fill {
    Fill {
        paint: luma::Color::new(light).into(),
        ..Fill::default()
    }
}

/// The dark modules of a QR code in a square, with error correction M because printouts get creased.
pub fn qr_modules(text: &str, [left, top, side]: [f32; 3]) -> Result<Vec<[[f32; 2]; 2]>> {
    let code = QrCode::with_error_correction_level(text, EcLevel::M).map_err(internal_error)?;
    let module = side / code.width() as f32;
    let colors = code.to_colors();
    let dark = colors.iter().enumerate().filter(|(_, color)| **color == Color::Dark);
    let places = dark.map(|(at, _)| {
        let [x, y] = [at % code.width(), at / code.width()].map(|place| place as f32 * module);
        [[left + x, top + y], [module, module]]
    });
    Ok(places.collect())
}

fn qr_path(text: &str) -> Result<Path> {
    rectangles(qr_modules(text, QR_BOX)?.into_iter()).ok_or_else(|| internal_error("code"))
}

fn draw_rules(surface: &mut Surface<'_>, page: &Page) {
    let shaded = page.frames.iter().filter(|frame| frame.is_shaded);
    fill_rectangles(surface, 236, shaded.map(|frame| [frame.at, frame.size]));
    for (dark, light, thickness) in [(false, 205, 0.5), (true, 60, 0.8)] {
        let rules = page.rules.iter().filter(|rule| rule.dark == dark);
        fill_rectangles(surface, light, rules.map(|rule| [rule.from, [rule.length, thickness]]));
    }
    if let Some(path) = rectangles(page.frames.iter().map(|frame| [frame.at, frame.size])) {
        surface.set_fill(None);
        surface.set_stroke(Some(Stroke {
            paint: luma::Color::new(70).into(),
            width: 0.45,
            ..Stroke::default()
        }));
        surface.draw_path(&path);
        surface.set_stroke(None);
    }
}

/// One path of these corners and sizes; `None` if there are none.
fn rectangles(places: impl Iterator<Item = [[f32; 2]; 2]>) -> Option<Path> {
    let mut path = PathBuilder::new();
    for rectangle in places.filter_map(|[[x, y], [width, height]]| Rect::from_xywh(x, y, width, height)) {
        path.push_rect(rectangle);
    }
    path.finish()
}

fn fill_rectangles(surface: &mut Surface<'_>, light: u8, places: impl Iterator<Item = [[f32; 2]; 2]>) {
    if let Some(path) = rectangles(places) {
        surface.set_fill(Some(grey_fill(light)));
        surface.draw_path(&path);
    }
}

fn draw_pictures(surface: &mut Surface<'_>, page: &Page) {
    for placed in &page.pictures {
        if let Some(size) = Size::from_wh(placed.size[0], placed.size[1]) {
            surface.push_transform(&Transform::from_translate(placed.at[0], placed.at[1]));
            surface.draw_image(placed.picture.image.clone(), size);
            surface.pop();
        }
    }
}

fn draw_text<'t>(
    surface: &mut Surface<'_>,
    page: &'t Page,
    fonts: &FontSet,
    shaped: &mut ShapedRuns<'t>,
    tagged: &mut BTreeMap<CellPosition, Vec<Identifier>>,
) {
    for line in &page.lines {
        let id = surface.start_tagged(match line.position {
            Some(_) => ContentTag::Span(SpanTag::empty()),
            None => ContentTag::Artifact(Artifact::with_kind(ArtifactType::PaginationOther)),
        });
        if let Some(place) = line.position {
            tagged.entry(place).or_default().push(id);
        }
        let fill = grey_fill(match line.style {
            Style::Muted => 92,
            // A thermal printer would dither grey.
            Style::Label(..) => 0,
            _ => 24,
        });
        surface.set_stroke(line.style.is_bold().then(|| Stroke {
            paint: fill.paint.clone(),
            width: line.style.size() * 0.03,
            ..Stroke::default()
        }));
        surface.set_fill(Some(fill));
        fonts.draw(surface, line.at, line.style.size(), &line.text, shaped);
        surface.set_stroke(None);
        surface.end_tagged();
    }
}

/// Adds a sheet's structure to the tag tree, in reading order.
fn add_tags(
    tree: &mut TagTree,
    sheet: &Sheet,
    tagged: &BTreeMap<CellPosition, Vec<Identifier>>,
    figure: Option<(Identifier, &str)>,
) {
    let group =
        |tag: TagKind, ids: &[Identifier]| TagGroup::with_children(tag, ids.iter().map(|id| (*id).into()).collect());
    for (number, section) in sheet.sections.iter().enumerate() {
        let cells = |row: usize| tagged.range([number, row, 0]..[number, row + 1, 0]);
        let tag: TagKind = match section.kind {
            SectionKind::Title => Tag::Hn(NonZeroU16::MIN, Some(sheet.title.clone())).into(),
            SectionKind::Heading => Tag::Hn(NonZeroU16::MIN.saturating_add(1), Some(heading_text(section))).into(),
            SectionKind::Text | SectionKind::Boxes => Tag::P.into(),
            SectionKind::Table | SectionKind::Grid => {
                let mut table = TagGroup::new(Tag::Table);
                let rows = std::iter::once(&section.head).chain(&section.rows).enumerate();
                for (row, content) in rows.filter(|(_, content)| !content.is_empty()) {
                    let mut tags = TagGroup::new(Tag::TR);
                    for (cell, span) in column_spans(content, section.columns.len()).into_iter().enumerate() {
                        let ids = tagged.get(&[number, row, cell]).map_or(&[][..], Vec::as_slice);
                        tags.push(group(table_cell_tag(row == 0, span), ids));
                    }
                    table.push(tags);
                }
                tree.push(table);
                continue;
            }
        };
        for (_, ids) in (0..=section.rows.len()).flat_map(cells) {
            tree.push(group(tag.clone(), ids));
        }
        if let (SectionKind::Title, Some((id, alt_text))) = (section.kind, figure) {
            tree.push(group(Tag::Figure(Some(alt_text.to_owned())).into(), &[id]));
        }
    }
}

/// The columns that each cell of a row covers. Empty cells fill a short row, since all rows of a table must span the
/// same number (ISO 14289-1, 7.2).
fn column_spans(row: &[Cell], columns: usize) -> Vec<usize> {
    let drawn = first_columns(row).filter(|(first, _)| *first < columns);
    let mut spans: Vec<usize> = drawn
        .map(|(first, cell)| (1 + cell.extra_columns).min(columns - first))
        .collect();
    let missing = columns - spans.iter().sum::<usize>();
    spans.resize(spans.len() + missing, 1);
    spans
}

fn table_cell_tag(is_header: bool, span: usize) -> TagKind {
    let span = NonZeroU32::new(span as u32).filter(|_| span > 1);
    if is_header {
        Tag::TH(TableHeaderScope::Column).with_col_span(span).into()
    } else {
        Tag::TD.with_col_span(span).into()
    }
}

/// The text of a heading.
fn heading_text(section: &Section) -> String {
    let texts = section.rows.iter().flatten().flat_map(|cell| &cell.lines);
    texts.map(|(_, text)| text.as_str()).collect::<Vec<_>>().join(" ")
}

/// Adds the bookmarks for the title and headings of a sheet that follows this many pages.
fn add_bookmarks(outline: &mut Outline, part: &Paginated<'_>, before: usize) {
    for (number, section) in part.sheet.sections.iter().enumerate() {
        let is_of = |line: &&TextLine| line.position.is_some_and(|place| place[0] == number);
        let found = part.pages.iter().enumerate();
        let mut found = found.filter_map(|(page, marks)| Some((page, marks.lines.iter().find(is_of)?)));
        if matches!(section.kind, SectionKind::Title | SectionKind::Heading)
            && let Some((page, line)) = found.next()
        {
            let top = line.at[1] - line.style.leading();
            let above = Point::from_xy(line.at[0] * part.scale, top * part.scale);
            outline.push_child(OutlineNode::new(
                heading_text(section),
                XyzDestination::new(before + page, above),
            ));
        }
    }
}
