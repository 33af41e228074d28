//! Converts between China's customs codes and the ISO and UN/ECE codes used internally.
//!
//! Source: JGS-20 海关业务代码集. Covers only trade between China and Europe and its currencies; other codes pass through
//! unchanged. If several codes map to one standard code, the first is written.

/// ISO 4217.
pub(super) const CURRENCIES: &str = "142=CNY 300=EUR 502=USD 110=HKD 116=JPY 121=MOP 129=PHP 132=SGD 133=KRW 136=THB 143=TWD 302=DKK \
    303=GBP 326=NOK 330=SEK 331=CHF 501=CAD 601=AUD 609=NZD";

/// ISO 3166-1 alpha-2.
pub(super) const COUNTRIES: &str = "142=CN 110=HK 121=MO 143=TW 116=JP 133=KR 132=SG 108=CY 301=BE 302=DK 303=GB 304=DE 305=FR 306=IE \
    307=IT 308=LU 309=NL 310=GR 311=PT 312=ES 315=AT 316=BG 318=FI 321=HU 324=MT 326=NO 327=PL 328=RO 330=SE 331=CH 334=EE 335=LV \
    336=LT 350=SI 351=HR 352=CZ 353=SK 501=CA 502=US 601=AU";

/// UN/ECE Recommendation 20: 件, 个, 只, 台 and their like are all pieces there.
pub(super) const UNITS: &str = "011=H87 007=H87 001=H87 003=H87 008=H87 010=H87 012=H87 014=H87 015=H87 016=H87 017=H87 020=H87 035=KGM \
    036=GRM 070=TNE 030=MTR 032=MTK 033=MTQ 095=LTR 025=PR 006=SET";

/// UN/ECE Recommendation 21: cartons, drums, pallets.
pub(super) const PACKAGES: &str = "2=CT 3=DR 5=PX";

/// The standard code for a Chinese customs code.
pub(super) fn to_standard<'a>(table: &'static str, code: &'a str) -> &'a str {
    code_pairs(table)
        .find(|(chinese, _)| *chinese == code)
        .map_or(code, |(_, standard)| standard)
}

/// The Chinese customs code for a standard code; numeric codes are taken as already converted.
pub(super) fn to_chinese<'a>(table: &'static str, code: &'a str) -> Option<&'a str> {
    match code_pairs(table).find(|(_, standard)| *standard == code) {
        Some((chinese, _)) => Some(chinese),
        None if code.bytes().all(|byte| byte.is_ascii_digit()) => Some(code),
        None => None,
    }
}

fn code_pairs(table: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    table.split(' ').filter_map(|pair| pair.split_once('='))
}
