//! Fonts, shaping and line breaking (UAX #14) for PDFs. Two fonts together cover our three languages; only
//! left-to-right text is supported.

use base::assets;
use krilla::geom::Point;
use krilla::surface::Surface;
use krilla::text::{Font, GlyphId, KrillaGlyph};
use rustybuzz::ttf_parser::OutlineBuilder;
use rustybuzz::{Direction, Script, ShapePlan, UnicodeBuffer, script};
use std::borrow::Cow;
use std::collections::HashMap;
use std::sync::LazyLock;
use unicode_linebreak::{BreakOpportunity, linebreaks};
use unicode_normalization::UnicodeNormalization as _;

static FONTS: LazyLock<Option<FontSet>> = LazyLock::new(|| {
    let [latin, han] = assets::fonts();
    let latin = LoadedFont::new(latin?, script::LATIN)?;
    let han = LoadedFont::new(han?, script::HAN)?;
    Some(FontSet([latin, han]))
});

/// The characters up to the end of Latin Extended-B, whose widths are looked up in advance.
const LATIN_END: char = '\u{250}';

/// The glyphs of the texts that one file has drawn. A batch of sheets repeats most of its lines.
pub(crate) type ShapedRuns<'t> = HashMap<&'t str, Vec<KrillaGlyph>>;

struct LoadedFont {
    font: Font,
    shaper: rustybuzz::Face<'static>,
    /// Cached, since building it takes longer than shaping a line.
    plan: ShapePlan,
    script: Script,
    /// By code point.
    latin_advances: Vec<Option<f32>>,
}

impl LoadedFont {
    fn new(file: Cow<'static, [u8]>, script: Script) -> Option<Self> {
        let file: &'static [u8] = match file {
            Cow::Borrowed(file) => file,
            Cow::Owned(file) => file.leak(),
        };
        let shaper = rustybuzz::Face::from_slice(file, 0)?;
        let plan = ShapePlan::new(&shaper, Direction::LeftToRight, Some(script), None, &[]);
        let mut font = Self {
            font: Font::new(file.into(), 0)?,
            shaper,
            plan,
            script,
            latin_advances: Vec::new(),
        };
        font.latin_advances = ('\0'..LATIN_END).map(|letter| font.advance_width(letter)).collect();
        Some(font)
    }

    /// A character's advance width, in ems.
    fn advance_width(&self, character: char) -> Option<f32> {
        if let Some(known) = self.latin_advances.get(character as usize) {
            return *known;
        }
        let glyph = self.shaper.glyph_index(character)?;
        let units = self.shaper.glyph_hor_advance(glyph).unwrap_or_default();
        Some(f32::from(units) / self.units_per_em())
    }

    fn units_per_em(&self) -> f32 {
        self.shaper.units_per_em() as f32
    }

    fn shape(&self, text: &str) -> Vec<KrillaGlyph> {
        let mut buffer = UnicodeBuffer::new();
        buffer.push_str(text);
        buffer.set_direction(Direction::LeftToRight);
        buffer.set_script(self.script);
        let shaped = rustybuzz::shape_with_plan(&self.shaper, &self.plan, buffer);
        let infos = shaped.glyph_infos();
        let em = self.units_per_em();
        let places = shaped.glyph_positions().iter().enumerate();
        let glyph = |(at, place): (usize, &rustybuzz::GlyphPosition)| {
            let own = infos[at].cluster;
            let next = infos[at..].iter().map(|info| info.cluster).find(|next| *next != own);
            let range = own as usize..next.map_or(text.len(), |next| next as usize);
            let [advance, x, y] = [place.x_advance, place.x_offset, place.y_offset].map(|units| units as f32 / em);
            KrillaGlyph::new(GlyphId::new(infos[at].glyph_id), advance, x, y, 0.0, range, None)
        };
        places.map(glyph).collect()
    }
}

/// Whether the bundled fonts have every letter of a text.
pub fn is_printable(text: &str) -> bool {
    let has_all = |fonts: &FontSet| !text.nfc().any(|letter| letter.is_alphabetic() && fonts.lacks(letter));
    text.is_ascii() || FontSet::bundled().is_none_or(has_all)
}

/// A font fallback chain: the first font that has a character draws it.
pub struct FontSet([LoadedFont; 2]);

impl FontSet {
    /// The fonts bundled with the program.
    pub fn bundled() -> Option<&'static Self> {
        FONTS.as_ref()
    }

    fn font_for(&self, character: char) -> Option<&LoadedFont> {
        self.0.iter().find(|font| font.advance_width(character).is_some())
    }

    fn lacks(&self, character: char) -> bool {
        // Private-use characters differ between fonts.
        let is_private = matches!(character, '\u{e000}'..='\u{f8ff}' | '\u{f0000}'..);
        !character.is_ascii() && (is_private || self.font_for(character).is_none())
    }

    /// Removes invisible characters, and writes those that no font has in Latin letters between brackets. PDF/A rejects
    /// a whole document for one missing glyph.
    pub fn sanitize(&self, text: &str) -> String {
        let visible = |character: char| match character {
            '\n' => Some('\n'),
            '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' => None,
            '\u{fe00}'..='\u{fe0f}' | '\u{feff}' => None,
            // No font has the diameter sign, for which drawings use this letter too.
            '⌀' => Some('Ø'),
            character if character.is_control() => Some(' '),
            character => Some(character),
        };
        let text: String = text.chars().filter_map(visible).collect();
        if !text.chars().any(|character| self.lacks(character)) {
            return text;
        }
        let characters: Vec<char> = text.nfc().collect();
        let printed = |run: &[char]| match (self.lacks(run[0]), String::from_iter(run)) {
            (false, run) => run,
            (true, run) => match any_ascii::any_ascii(&run).as_str() {
                "" => "[?]".to_owned(),
                latin => format!("[{latin}]"),
            },
        };
        characters
            .chunk_by(|a, b| self.lacks(*a) == self.lacks(*b))
            .map(printed)
            .collect()
    }

    /// Splits a text into runs of one font each; a space joins the preceding run.
    fn split_runs<'t>(&self, text: &'t str) -> Vec<(&LoadedFont, &'t str)> {
        let mut runs: Vec<(&LoadedFont, &'t str)> = Vec::new();
        let mut start = 0;
        for (at, character) in text.char_indices() {
            let end = at + character.len_utf8();
            let font = self.font_for(character).unwrap_or(&self.0[0]);
            match runs.last_mut() {
                Some((last, run)) if character == ' ' || std::ptr::eq(*last, font) => *run = &text[start..end],
                _ => {
                    start = at;
                    runs.push((font, &text[at..end]));
                }
            }
        }
        runs
    }

    /// A character's advance width in the font that draws it, in ems.
    fn advance(&self, character: char) -> f32 {
        let mut advances = self.0.iter().filter_map(|font| font.advance_width(character));
        advances.next().unwrap_or_default()
    }

    /// The sum of a line's advances. Shaping adds at most a negligible amount, and is much slower.
    pub fn unshaped_width(&self, text: &str, size: f32) -> f32 {
        text.chars().map(|character| self.advance(character)).sum::<f32>() * size
    }

    /// Traces a character's outline, and returns the units in its em and its advance in ems.
    pub fn trace(&self, character: char, outline: &mut dyn OutlineBuilder) -> (f32, f32) {
        let font = self.font_for(character).unwrap_or(&self.0[0]);
        if let Some(glyph) = font.shaper.glyph_index(character) {
            font.shaper.outline_glyph(glyph, outline);
        }
        (font.units_per_em(), self.advance(character))
    }

    /// Draws a line at the given position.
    pub(crate) fn draw<'t>(
        &self,
        surface: &mut Surface<'_>,
        [mut x, y]: [f32; 2],
        size: f32,
        text: &'t str,
        shaped: &mut ShapedRuns<'t>,
    ) {
        for (font, run) in self.split_runs(text) {
            // A run's first character decides its font.
            let glyphs = shaped.entry(run).or_insert_with(|| font.shape(run)).as_slice();
            surface.draw_glyphs(Point::from_xy(x, y), glyphs, font.font.clone(), run, size, false);
            x += glyphs.iter().map(|glyph| glyph.x_advance * size).sum::<f32>();
        }
    }

    /// Wraps a text to the given width, splitting any word that is too wide by itself.
    pub fn wrap<'t>(&self, text: &'t str, size: f32, max_width: f32) -> Vec<&'t str> {
        let advance = |character: char| self.advance(character) * size;
        let wide = |text: &str| self.unshaped_width(text, size);
        if !text.is_empty() && !text.contains('\n') && wide(text) <= max_width {
            return vec![text];
        }
        let mut lines = Vec::new();
        let mut start = 0;
        let mut end = 0;
        let mut filled = 0.0;
        for (next, how) in linebreaks(text) {
            let piece = &text[end..next];
            if filled + wide(piece.trim_end()) > max_width && end > start {
                lines.push(&text[start..end]);
                (start, filled) = (end, 0.0);
            }
            if wide(piece.trim_end()) > max_width {
                for (at, character) in piece.char_indices() {
                    if filled + advance(character) > max_width && end + at > start {
                        lines.push(&text[start..end + at]);
                        (start, filled) = (end + at, 0.0);
                    }
                    filled += advance(character);
                }
            } else {
                filled += wide(piece);
            }
            end = next;
            if how == BreakOpportunity::Mandatory {
                lines.push(text[start..end].trim_end_matches('\n'));
                (start, filled) = (end, 0.0);
            }
        }
        lines
    }
}
