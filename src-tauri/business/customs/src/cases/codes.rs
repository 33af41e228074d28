//! The code tables of the export declaration, and the Chinese texts that the form prints for them.
//!
//! Source: 进出口货物报关单填制规范 (GACC Announcement No. 18 of 2019) and its tables, as far as docs/standards.md says.

use crate::messages::ceb::known_units;
use crate::trade_documents::{DeclaredLine, Measure};
use systems::shared::goods::{Mode, Unit};
use systems::shared::order_terms::Incoterm;
use systems::shared::places;

/// The unit code of the kilogram (千克).
const KILOGRAM: &str = "035";
/// The unit codes that are preferred where several mean the same: piece (个), pair (双) and set (套).
const USUAL_UNITS: &[&str] = &["007", "025", "006"];
/// One mode for each code of 运输方式.
const MODES: [Mode; 4] = [Mode::Vessel, Mode::Rail, Mode::Truck, Mode::Air];

/// The mode of transport (运输方式).
pub(crate) const fn transport(mode: Mode) -> &'static str {
    match mode {
        Mode::Vessel | Mode::Barge => "水路运输(2)",
        Mode::Rail => "铁路运输(3)",
        Mode::Truck => "公路运输(4)",
        Mode::Air => "航空运输(5)",
    }
}

/// 运输方式 of mail. Express has no code of its own: a courier declares the mode in which it crosses the border.
pub(super) const POST: &str = "邮件运输(6)";

/// The mode that a printed 运输方式 names, unless it is [`POST`].
pub(crate) fn mode_of(text: &str) -> Option<Mode> {
    MODES.into_iter().find(|mode| transport(*mode) == text)
}

/// The printed 运输方式 for its code or for itself.
pub(crate) fn named_transport(text: &str) -> Option<&'static str> {
    let code = format!("({text})");
    let mut names = MODES.into_iter().map(transport).chain([POST]);
    names.find(|name| *name == text || name.ends_with(&code))
}

/// The terms of delivery (成交方式). The table has fewer terms than the Incoterms, so each Incoterm is mapped by the costs
/// that its price includes.
pub(crate) const fn terms(incoterm: Incoterm) -> &'static str {
    use Incoterm::{CFR, CIF, CIP, CPT, DAP, DDP, DPU, EXW, FAS, FCA, FOB};
    match incoterm {
        CIF | CIP | DAP | DPU | DDP => "CIF(1)",
        CFR | CPT => "C&F(2)",
        FCA | FAS | FOB => "FOB(3)",
        EXW => "EXW(7)",
    }
}

/// The kind of package (包装种类) for a code of UN/ECE Recommendation 21. China's table distinguishes by material, which
/// only some of the UN codes imply.
pub(super) fn package_kind(kind: &str) -> Option<&'static str> {
    match kind {
        "CT" => Some("纸制或纤维板制盒/箱(22)"),
        "BG" | "SA" | "BL" => Some("包/袋(06)"),
        _ => None,
    }
}

/// A country's Chinese name.
pub(crate) fn country(code: &str) -> String {
    let name = places::country_name(code).and_then(|name| name.zh);
    name.unwrap_or_else(|| code.to_owned())
}

/// The code of a unit that is given by its Chinese name or by three digits.
pub(crate) fn unit_code(text: &str) -> Option<String> {
    if text.eq_ignore_ascii_case("kg") || text == "公斤" {
        return Some(KILOGRAM.to_owned());
    }
    let named = known_units().iter().find(|unit| unit.name.zh.as_deref() == Some(text));
    let code = named.map(|unit| unit.code.as_str());
    code.or_else(|| is_digits(text, 3..=3).then_some(text))
        .map(str::to_owned)
}

/// The Chinese name of a unit, or else its code.
pub(crate) fn unit_name(code: &str) -> String {
    let known = known_units().iter().find(|unit| unit.code == code);
    known
        .and_then(|unit| unit.name.zh.clone())
        .unwrap_or_else(|| code.to_owned())
}

/// The code of a line's sales unit (成交计量单位). Several codes mean "piece", so a statutory unit that equals the line's
/// unit is preferred: lamps are not counted in 台 and 个 at once.
pub(crate) fn sales_unit(line: &DeclaredLine, measures: &[Measure]) -> Option<String> {
    let unit: Unit = base::json::from_value(line.unit.as_deref()?.into()).ok()?;
    // A unit with a factor counts something else than what was sold, even if both are pieces.
    let same = measures.iter().filter(|measure| measure.quantity == line.quantity);
    let statutory: Vec<&str> = same.filter_map(|measure| measure.unit.as_deref()).collect();
    let equal = || known_units().iter().filter(|known| known.equals == Some(unit));
    let among = |codes: &[&str]| equal().find(|known| codes.contains(&known.code.as_str()));
    let found = among(&statutory)
        .or_else(|| among(USUAL_UNITS))
        .or_else(|| equal().next());
    found.map(|known| known.code.clone())
}

/// Whether a text consists of so many digits.
pub fn is_digits(text: &str, count: std::ops::RangeInclusive<usize>) -> bool {
    count.contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// A typed or pasted text on one line.
pub fn tidy(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control());
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}
