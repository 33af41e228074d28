//! The application identifiers (AIs) of the GS1 General Specifications, section 3.2, with the length of their data.
//!
//! Only the data needed to split a scan is listed. No AI is a prefix of another.

/// The data that follows an AI.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Format {
    /// Digits only.
    pub(super) numeric: bool,
    /// Minimum length.
    pub(super) min: usize,
    /// Maximum length.
    pub(super) max: usize,
}

const fn numeric_format(min: usize, max: usize) -> Format {
    Format {
        numeric: true,
        min,
        max,
    }
}

const fn text_format(min: usize, max: usize) -> Format {
    Format {
        numeric: false,
        min,
        max,
    }
}

/// Each format with its AIs, single or as inclusive ranges. Measures are in [`MEASURE_AIS`].
const FORMATS: &[(Format, &str)] = &[
    (numeric_format(1, 1), "4321-4323 7252"),
    (numeric_format(2, 2), "20 7241"),
    (numeric_format(3, 3), "422 424 426"),
    (numeric_format(4, 4), "3940-3943 8111"),
    (numeric_format(6, 6), "11-13 15-17 3950-3955 4326 7006 8005"),
    (numeric_format(8, 8), "7250"),
    (numeric_format(10, 10), "4324 4325 7003"),
    (numeric_format(12, 12), "7251"),
    (numeric_format(13, 13), "410-417 7001"),
    (numeric_format(14, 14), "01-03 8001"),
    (numeric_format(15, 15), "8040 8041"),
    (numeric_format(17, 17), "402"),
    (numeric_format(18, 18), "00 8006 8017 8018 8026"),
    (numeric_format(20, 20), "4309"),
    (numeric_format(32, 32), "8042"),
    (numeric_format(1, 4), "7004"),
    (numeric_format(1, 6), "242"),
    (numeric_format(1, 8), "30 37"),
    (numeric_format(1, 10), "8019"),
    (numeric_format(1, 12), "8011"),
    (numeric_format(1, 15), "3900-3909 3920-3929"),
    (numeric_format(3, 15), "423 425"),
    (numeric_format(4, 18), "3910-3919 3930-3939"),
    (numeric_format(6, 10), "7011"),
    (numeric_format(6, 12), "7007"),
    (numeric_format(8, 12), "8008"),
    (numeric_format(13, 25), "255"),
    (numeric_format(18, 20), "8043"),
    (text_format(2, 2), "4307 4317"),
    (text_format(3, 3), "7258"),
    (text_format(4, 4), "7040"),
    (text_format(1, 2), "7010"),
    (text_format(1, 3), "427 7008"),
    (text_format(1, 4), "7041"),
    (text_format(1, 10), "7009 7255"),
    (text_format(1, 12), "7005"),
    (
        text_format(1, 20),
        "10 21 22 243 254 420 4318 7020-7022 710-717 7240 8002 8012",
    ),
    (text_format(1, 25), "7242 8013 8014 8020"),
    (text_format(1, 28), "235"),
    (
        text_format(1, 30),
        "240 241 250 251 400 401 403 4308 4319 7002 7023 8004 8010 90",
    ),
    (text_format(1, 34), "8007"),
    (text_format(1, 35), "4300 4301 4310 4311 4320"),
    (text_format(1, 40), "7253 7254 7259"),
    (text_format(1, 50), "8009"),
    (text_format(1, 70), "4302-4306 4312-4316 7257 8110 8112 8200"),
    (text_format(1, 90), "7256 8030 91-99"),
    (text_format(3, 30), "7230-7239"),
    (text_format(4, 12), "421"),
    (text_format(4, 30), "7030-7039"),
    (text_format(6, 7), "4330-4333"),
    (text_format(13, 30), "253"),
    (text_format(14, 30), "8003"),
];

/// Trade and logistic measures of six digits. A fourth digit of the AI, 0 to 5, places the decimal point.
const MEASURE_AIS: &str = "310-316 320-337 340-357 360-369";

fn list_contains(list: &str, ai: &str) -> bool {
    list.split(' ').any(|range| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        first.len() == ai.len() && (first..=last).contains(&ai)
    })
}

/// The format of an AI, if there is such an AI.
pub(super) fn format_of(ai: &str) -> Option<Format> {
    if !ai.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    if let Some((measure, "0" | "1" | "2" | "3" | "4" | "5")) = ai.split_at_checked(3)
        && list_contains(MEASURE_AIS, measure)
    {
        return Some(numeric_format(6, 6));
    }
    let found = FORMATS.iter().find(|(_, list)| list_contains(list, ai));
    found.map(|(format, _)| *format)
}

/// The AI at the start of a text.
pub(super) fn leading_ai(text: &str) -> Option<(&str, Format)> {
    (2..=4).find_map(|length| {
        let ai = text.get(..length)?;
        Some((ai, format_of(ai)?))
    })
}

impl Format {
    /// Whether a value has this format.
    pub(super) fn matches(self, value: &str) -> bool {
        let allowed = |byte: u8| byte.is_ascii_digit() || !self.numeric && byte.is_ascii_graphic();
        (self.min..=self.max).contains(&value.len()) && value.bytes().all(allowed)
    }
}
