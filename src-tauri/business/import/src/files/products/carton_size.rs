//! Reads the dimensions of a carton, in one cell or in three, in any unit of length.

use crate::files::field_values::size_text;
use crate::files::report::notes::{CENTIMETRES, VOLUME};
use crate::files::rows::parser::RowParser;
use formats::units::{Dimension, Measure};
use formats::values::{self, Decimal};
use trade::shipments::types::Dimensions;

const SIDES: [&str; 3] = ["length", "width", "height"];

/// Units of length are given in micrometres.
const MILLIMETRE: i128 = 1_000;
const CENTIMETRE: i128 = 10_000;

/// A number and its unit, if one is written.
type Side = (Decimal, Option<i128>);

/// `60`, `35,5 cm`, `24"`, `L60` or `60(L)`.
fn parse_measure(text: &str, dimension: Dimension) -> Option<Side> {
    let is_label = |c: char| "LWHBDT长宽高:() ".contains(c);
    let text = text.trim_start_matches(is_label).replace(',', ".");
    let (number, unit) = text.split_at(
        text.find(|c: char| !c.is_ascii_digit() && c != '.')
            .unwrap_or(text.len()),
    );
    let unit = match unit.trim_matches(is_label) {
        "" => None,
        "\"" | "''" | "″" | "”" | "in" => Some(Measure::parse("inch")?.size_in(dimension)?),
        bare => Some(
            Measure::parse(unit.trim())
                .or_else(|| Measure::parse(bare))?
                .size_in(dimension)?,
        ),
    };
    Some((values::stored_decimal(number)?, unit))
}

fn millimetres(side: Decimal, unit: i128) -> Option<u32> {
    // No side of a carton is under 10 mm, so `1.200 mm` has a thousands separator and means 1200 mm.
    if unit == MILLIMETRE && side.scale > 0 && side.digits < 10_i64.pow(u32::from(side.scale) + 1) {
        return u32::try_from(side.digits * 10_i64.pow(3_u32.checked_sub(side.scale.into())?)).ok();
    }
    let divisor = 10_i128.pow(u32::from(side.scale) + 3);
    u32::try_from((i128::from(side.digits).checked_mul(unit)? + divisor / 2) / divisor).ok()
}

impl RowParser<'_> {
    fn unit_in_header(&self, field: &str) -> Option<i128> {
        self.conventions.header(field)?.unit?.size_in(Dimension::Length)
    }

    /// A side without a unit has that of its header or of another side, else centimetres.
    pub(in crate::files) fn parse_size(&mut self) -> Option<Dimensions> {
        let whole = self.given_text("size");
        let line = self.line.to_string();
        // A size column may hold a volume (`0.12 cbm`), which gives no sides. The three columns are then tried.
        let volume = whole.as_deref().and_then(|text| parse_measure(text, Dimension::Volume));
        let (field, text, fields) = match whole.filter(|_| volume.is_none()) {
            Some(text) => ("size", text, ["size"; 3]),
            None if SIDES.iter().any(|side| self.given_text(side).is_some()) => (
                "length",
                SIDES.map(|side| self.text(side).unwrap_or_default()).join(" × "),
                SIDES,
            ),
            None => {
                if volume.is_some() {
                    self.add_note("size", &line, VOLUME);
                }
                return None;
            }
        };
        let narrow = values::to_half_width(&text);
        let sides = narrow
            .split(['x', 'X', '×', '*'])
            .map(|side| parse_measure(side, Dimension::Length));
        let sides = sides
            .collect::<Option<Vec<Side>>>()
            .filter(|sides| sides.len() == 3)
            .unwrap_or_default();
        let written = sides.iter().rev().find_map(|(_, unit)| *unit);
        let common = written.or_else(|| fields.iter().find_map(|field| self.unit_in_header(field)));
        let lengths = sides.iter().zip(fields).map(|((side, unit), field)| {
            let header = self.unit_in_header(field).filter(|_| field != "size");
            millimetres(*side, unit.or(header).or(common).unwrap_or(CENTIMETRE))
        });
        let [Some(length_mm), Some(width_mm), Some(height_mm)] = lengths.collect::<Vec<_>>()[..] else {
            self.discard_cell(field, &text, "import.bad-size");
            return None;
        };
        if common.is_none() {
            self.add_note("size", &line, CENTIMETRES);
        }
        Some(Dimensions {
            length_mm,
            width_mm,
            height_mm,
        })
    }

    /// The size of a product's usual carton, as it is stored.
    pub(in crate::files) fn parse_usual_size(&mut self) -> Option<String> {
        self.parse_size().map(size_text)
    }
}
