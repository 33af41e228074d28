//! Reads the PNG and JPEG pictures that documents carry: logo, stamp and signature.

use crate::form;
use crate::page::{Cell, Paper, Sheet};
use base::i18n::Language;
use krilla::image::Image;
use ledger::Time;
use std::sync::Arc;

const PNG_START: &[u8] = b"\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR";
const JPEG_START: &[u8] = b"\xff\xd8\xff";

/// A decoded picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Picture {
    pub(crate) file: Arc<Vec<u8>>,
    pub(crate) image: Image,
}

impl Picture {
    /// Three such pictures fit one sealed value.
    pub const MAX_BYTES: usize = 200 * 1024;
    /// Bounds the memory for decoding; 1,200 pixels print 10 cm at 300 dpi.
    pub const MAX_SIDE_PIXELS: u32 = 1_200;

    /// Decodes a file; `None` if it is of another format or too large.
    pub fn parse(file: Vec<u8>) -> Option<Self> {
        if file.len() > Self::MAX_BYTES {
            return None;
        }
        let fits = |side: u32| (1..=Self::MAX_SIDE_PIXELS).contains(&side);
        let file = Arc::new(file);
        let image = if let Some(header) = file.strip_prefix(PNG_START) {
            // Decoding allocates whatever the header claims.
            let side = |at: usize| Some(u32::from_be_bytes(header.get(at..at + 4)?.try_into().ok()?));
            (fits(side(0)?) && fits(side(4)?)).then(|| Image::from_png(Arc::clone(&file).into(), false))?
        } else {
            file.starts_with(JPEG_START)
                .then(|| Image::from_jpeg(Arc::clone(&file).into(), false))?
        };
        let image = image.ok()?;
        let (width, height) = image.size();
        (fits(width) && fits(height)).then_some(Self { file, image })
    }

    /// Whether both kinds of file take it. Damage to its pixels, or colours that PDF/A lacks a profile for, show only
    /// when a file is written.
    pub fn is_printable(&self) -> bool {
        let mut sheet = Sheet::form("Test", "", Paper::Portrait);
        sheet.add_form_title(Cell::from("Test").with_picture(Some(self), [50, 50]));
        form::to_pdf(&sheet, Language::En, Time::MIN, None).is_ok()
            && rust_xlsxwriter::Image::new_from_buffer(&self.file).is_ok()
    }

    /// Its size when scaled to fit these bounds.
    pub(crate) fn fitted(&self, bounds: [u16; 2]) -> [f32; 2] {
        let (width, height) = self.image.size();
        let [width, height] = [width as f32, height as f32];
        let scale = (f32::from(bounds[0]) / width).min(f32::from(bounds[1]) / height);
        [width * scale, height * scale]
    }
}
