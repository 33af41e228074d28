//! Lays out shipping labels after the GS1 Logistic Label Guideline: addresses, then data in words, then the barcode.

use super::Issuer;
use super::boxes::joined;
use super::model::{HandlingUnit, Waybill};
use crate::waybills::types::LabelStock;
use base::error::{ErrorCode, Result};
use print::code128::{Barcode, QUIET_ZONE};
use print::fonts::FontSet;
use print::layout::{MM, Page, TextLine};
use print::page::{Cell, Paper, Sheet, Style};
use print::writer::{self, Paginated, PdfMetadata};

/// The width and height of a label in millimetres. It fits a quarter of A4 and a roll of 100 × 150.
const LABEL: [f32; 2] = [100.0, 148.0];
const MARGIN: f32 = 5.0;
const WIDTH: f32 = LABEL[0] - 2.0 * MARGIN;
/// Module widths in millimetres, tried in turn: whole dots of a thermal printer with 8 in a millimetre. GS1 asks for at
/// least 0.495, and bars of at least 31.75.
const MODULES: [f32; 3] = [0.5, 0.375, 0.25];
const BAR_HEIGHT: f32 = 32.0;
const BAR_TOP: f32 = 104.0;

/// What the barcode of a label holds.
#[derive(Clone, Debug)]
pub(crate) enum LabelCode {
    Sscc(String),
    /// A mark of our own, in plain Code 128.
    Plain(String),
}

/// The label of a package or a pallet.
pub(crate) struct ShippingLabel<'a> {
    pub(crate) waybill: &'a Waybill,
    pub(crate) code: LabelCode,
    /// How many packages the shipment has; `None` on the label of a pallet.
    pub(crate) out_of: Option<usize>,
    pub(crate) unit: HandlingUnit,
}

/// Draws one label, in millimetres from its corner.
struct Canvas<'a> {
    page: &'a mut Page,
    fonts: &'a FontSet,
    corner: [f32; 2],
    /// The section that holds its text.
    section: usize,
}

impl Canvas<'_> {
    fn bar(&mut self, [x, y]: [f32; 2], size: [f32; 2]) {
        let at = [(self.corner[0] + x) * MM, (self.corner[1] + y) * MM];
        self.page.bars.push([at, size.map(|side| side * MM)]);
    }

    /// Writes a text in at most this many lines of this width, and returns where they end.
    fn write(&mut self, [x, mut y]: [f32; 2], (width, most): (f32, usize), style: Style, text: &str) -> f32 {
        let text = self.fonts.sanitize(text);
        let lines = self.fonts.wrap(&text, style.size(), width * MM);
        for (at, line) in lines.iter().enumerate().take(most) {
            y += style.leading() / MM;
            let cut = if at + 1 == most && lines.len() > most {
                "…"
            } else {
                ""
            };
            self.page.lines.push(TextLine {
                position: Some([self.section, 1, 0]),
                at: [
                    (self.corner[0] + x) * MM,
                    (self.corner[1] + y) * MM - 0.3 * style.size(),
                ],
                style,
                text: format!("{}{cut}", line.trim_end()),
            });
        }
        y
    }

    /// Writes a caption with a value below it, and returns where they end. Without a value it writes nothing.
    fn fact(&mut self, at: [f32; 2], room: (f32, usize), caption: &str, (style, value): (Style, &str)) -> f32 {
        if value.is_empty() {
            return at[1];
        }
        let below = self.write(at, (room.0, 1), Style::Compact, caption);
        self.write([at[0], below], room, style, value)
    }

    fn barcode(&mut self, code: &LabelCode) {
        let (barcode, digits) = match code {
            LabelCode::Sscc(sscc) => (Barcode::gs1(&format!("00{sscc}")), format!("(00) {sscc}")),
            LabelCode::Plain(mark) => (Barcode::text(mark), mark.clone()),
        };
        if let Some(barcode) = barcode {
            let needed = (barcode.modules + 2 * QUIET_ZONE) as f32;
            if let Some(module) = MODULES.into_iter().find(|module| needed * module <= LABEL[0]) {
                let left = (LABEL[0] - barcode.modules as f32 * module) / 2.0;
                for [first, width] in barcode.bars {
                    self.bar(
                        [left + first as f32 * module, BAR_TOP],
                        [width as f32 * module, BAR_HEIGHT],
                    );
                }
            }
        }
        let wide = self.fonts.unshaped_width(&digits, Style::FormTitle.size()) / MM;
        let left = ((LABEL[0] - wide) / 2.0).max(MARGIN);
        self.write(
            [left, BAR_TOP + BAR_HEIGHT + 0.5],
            (WIDTH, 1),
            Style::FormTitle,
            &digits,
        );
    }
}

impl Issuer {
    /// The labels as a PDF to be printed at full size.
    pub(crate) fn write_labels(&self, labels: &[ShippingLabel<'_>], stock: LabelStock) -> Result<Vec<u8>> {
        let fonts = FontSet::bundled().ok_or(ErrorCode::PapersNoLetters)?;
        let (size, corners): ([f32; 2], Vec<[f32; 2]>) = match stock {
            LabelStock::A4 => (
                [210.0, 297.0],
                vec![[2.5, 0.0], [107.5, 0.0], [2.5, 148.5], [107.5, 148.5]],
            ),
            LabelStock::Thermal => ([100.0, 150.0], vec![[0.0, 1.0]]),
        };
        let number = labels.first().map_or("", |label| label.waybill.view.number.as_str());
        let mut sheet = Sheet::form(&self.format().message("label.title"), number, Paper::Portrait);
        let mut pages = Vec::new();
        for labels in labels.chunks(corners.len()) {
            let mut page = Page::default();
            for (label, corner) in labels.iter().zip(&corners) {
                let section = sheet.sections.len();
                // The sections give the file its reading order and its one bookmark.
                match section {
                    0 => sheet.add_form_title(Cell::from(sheet.title.clone())),
                    _ => sheet.add_text(label.unit.number.to_string()),
                }
                let mut canvas = Canvas {
                    page: &mut page,
                    fonts,
                    corner: *corner,
                    section,
                };
                self.draw_label(&mut canvas, label);
            }
            pages.push(page);
        }
        let meta = PdfMetadata {
            language: self.words.first,
            time: self.time,
            code: None,
            evidence: None,
        };
        let paginated = Paginated {
            sheet: &sheet,
            pages,
            scale: 1.0,
            size: size.map(|side| side * MM),
        };
        writer::write_all(&[paginated], &meta)
    }

    fn draw_label(&self, canvas: &mut Canvas<'_>, label: &ShippingLabel<'_>) {
        let first = self.format();
        let waybill = label.waybill;
        let unit = &label.unit;
        let whole = WIDTH - 3.0;
        let half = WIDTH / 2.0 - 3.0;
        let right = LABEL[0] / 2.0;
        let fonts = canvas.fonts;
        // A caption is in both languages only if it fits its column.
        let caption = |code: &str| {
            let both = self.words.label(code);
            let fits = fonts.unshaped_width(&both, Style::Compact.size()) <= half * MM;
            if fits { both } else { first.message(code) }
        };
        let consignor = &waybill.consignor;
        let consignee = &waybill.consignee;
        let sender = [
            first.localize(&consignor.name),
            consignor.address.as_deref().unwrap_or_default(),
        ];
        canvas.fact(
            [MARGIN, 5.0],
            (whole, 2),
            &caption("consignor"),
            (Style::Plain, &joined(sender, ", ")),
        );
        let name = (Style::FormTitle, first.localize(&consignee.name));
        let below = canvas.fact([MARGIN, 20.0], (whole, 2), &caption("consignee"), name);
        let address = waybill.delivery_address.as_ref().or(consignee.address.as_ref());
        let address = address.cloned().unwrap_or_else(|| self.place(waybill.destination()));
        let lines = ((53.0 - below) * MM / Style::Plain.leading()) as usize;
        canvas.write([MARGIN, below], (whole, lines), Style::Plain, &address);
        let (kind, position) = match label.out_of {
            Some(count) => ("label.package", format!("{} / {count}", unit.number)),
            None => ("pallet", unit.number.to_string()),
        };
        let detail = match label.out_of {
            Some(_) => ("marks", unit.marks.concat()),
            None => ("package-count", unit.packages.to_string()),
        };
        let facts = [
            ("shipment", waybill.view.number.clone()),
            (kind, position),
            ("customer-reference", waybill.references.join(", ")),
            ("gross-weight", self.mass(unit.gross_grams)),
            ("document", waybill.document.clone().unwrap_or_default()),
            detail,
        ];
        for (at, (code, value)) in facts.iter().enumerate() {
            let fits = canvas.fonts.unshaped_width(value, Style::Heading.size()) <= half * MM;
            let style = if fits { Style::Heading } else { Style::Compact };
            let corner = [
                if at.is_multiple_of(2) { MARGIN } else { right },
                55.0 + (at / 2) as f32 * 10.5,
            ];
            canvas.fact(corner, (half, if fits { 1 } else { 2 }), &caption(code), (style, value));
        }
        canvas.write(
            [MARGIN, 87.5],
            (whole, 2),
            Style::Plain,
            &self.contents(unit).join("; "),
        );
        if matches!(label.code, LabelCode::Sscc(_)) {
            canvas.write([MARGIN, 98.5], (whole, 1), Style::Heading, &first.message("sscc"));
        }
        for y in [19.0, 54.0, 97.5] {
            canvas.bar([MARGIN, y], [WIDTH, 0.25]);
        }
        canvas.barcode(&label.code);
    }
}
