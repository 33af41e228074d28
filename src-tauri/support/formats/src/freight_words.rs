//! Parses the cells of a forwarder's job sheet: service, container types, free time and the state of the job.
//! Each parser takes its whole text or nothing.

use crate::spelling::{is_han, spelling_key, tokenize};
use crate::vocabulary;
use systems::shared::goods::Mode;

/// A longer text is a remark.
const MAX_BYTES: usize = 120;
/// The most free days that are taken for a number of days.
pub const MAX_FREE_DAYS: u16 = 365;

const FULL_LOAD: &str = "fcl cy cycy fullcontainer fullcontainerload vollcontainer komplettcontainer 整箱 整柜";
const PART_LOAD: &str = "lcl cfs cfscfs lessthancontainerload sammelcontainer 拼箱 拼柜";
/// Also said of goods by air or road, so they imply no mode.
const GROUPAGE: &str = "groupage consol consolidation sammelgut stuckgut 散货";
const SERVICE_FILLERS: &str = "by per via mit freight cargo transport shipment shipping service export import \
    container direct direkt express economy standard charter block door to port fracht international \
    运输 出口 进口 国际 集装箱 直航 直飞 快线 专线";

const CANCELLED: &str = "cancelled canceled cancel cancellation cxl cxld cnl void voided storniert storno annulliert \
    abgesagt 取消 作废 退关 退舱 撤单";
const NOT_DEPARTED: &str = "open new active booked booking confirmed planned packed pending draft normal ok offen neu \
    aktiv gebucht bestatigt geplant gepackt angelegt erfasst 订舱 放舱 计划 装箱 确认 新建 接单 正常 待订舱 待开船 待发运";
const JOB_FILLERS: &str = "job booking shipment order by customer client shipper auftrag buchung sendung vom durch \
    kunde kunden 已 客户 订单 订舱 业务";

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Divides a text into the longest known words; none if anything is left over.
fn known_words(text: &str, is_known: impl Fn(&str) -> bool) -> Option<Vec<String>> {
    let mut units: Vec<String> = Vec::new();
    for token in tokenize(Some(text).filter(|text| text.len() <= MAX_BYTES)?) {
        let letters: Vec<char> = token.chars().collect();
        let runs = letters.chunk_by(|a, b| !is_han(*a) && a.is_ascii_digit() == b.is_ascii_digit());
        units.extend(runs.map(String::from_iter));
    }
    let mut words = Vec::new();
    let mut rest = units.as_slice();
    while let Some(first) = rest.first() {
        let longest = if first.starts_with(char::is_numeric) {
            1
        } else {
            rest.len().min(6)
        };
        let (word, after) = rest.split_at((1..=longest).rfind(|length| is_known(&rest[..*length].concat()))?);
        words.push(word.concat());
        rest = after;
    }
    Some(words)
}

/// What a cell such as `Sea FCL` or `拼箱` says.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Service {
    pub mode: Option<Mode>,
    /// `FCL` or `LCL`.
    pub load: Option<&'static str>,
    /// The words themselves speak of a container.
    pub is_containerised: bool,
}

pub fn parse_service(text: &str) -> Option<Service> {
    let lists = [FULL_LOAD, PART_LOAD, GROUPAGE, SERVICE_FILLERS];
    let mode_of = vocabulary::mode_named;
    let words = known_words(text, |word| {
        mode_of(word).is_some() || lists.iter().any(|list| is_in(list, word))
    })?;
    let has = |list: &str| words.iter().any(|word| is_in(list, word));
    // The list of modes has `海运整箱` as one word.
    let is_full = has(FULL_LOAD) || text.contains("整箱");
    let is_part = has(PART_LOAD) || text.contains("拼箱");
    let mut modes = words.iter().filter_map(|word| mode_of(word));
    let mode = modes.next();
    let load = match (is_full, is_part || has(GROUPAGE)) {
        (true, true) => return None,
        (true, false) => Some("FCL"),
        (false, is_shared) => is_shared.then_some("LCL"),
    };
    (modes.all(|other| Some(other) == mode) && (mode.is_some() || load.is_some())).then_some(Service {
        mode,
        load,
        is_containerised: is_full || is_part,
    })
}

fn says_only(text: &str, list: &str) -> bool {
    known_words(text, |word| is_in(list, word) || is_in(JOB_FILLERS, word))
        .is_some_and(|words| words.iter().any(|word| is_in(list, word)))
}

/// Whether a job's status says that it will not be shipped.
pub fn is_cancelled(text: &str) -> bool {
    says_only(text, CANCELLED)
}

/// Whether a job's status claims no movement.
pub fn is_before_departure(text: &str) -> bool {
    says_only(text, NOT_DEPARTED)
}

/// The days in `14 days`, `7 DEM + 14 DET` or `21 combined`, each with its field. Days without a word are those of
/// `field`. Working days are not understood, since nothing here knows a terminal's holidays.
pub fn parse_free_days(text: &str, field: &'static str) -> Option<Vec<(&'static str, u16)>> {
    const KINDS: [(&str, &str); 3] = [
        ("free_days", "dem demurrage 免堆 免堆期"),
        ("detention_days", "det detention 免箱 免箱期 免柜 免柜期"),
        ("combined_days", "combined merged kombiniert 合并 混合 混用"),
    ];
    const FILLERS: &str =
        "d day days calendar free time and at pod destination tag tage kalendertage frei und 天 日 自然日 目的港";
    let kind_of = |word: &str| KINDS.iter().find(|(_, list)| is_in(list, word)).map(|(kind, _)| *kind);
    let days_of = |word: &str| word.parse::<u16>().ok().filter(|days| *days <= MAX_FREE_DAYS);
    let text = Some(text.strip_suffix(".0").unwrap_or(text)).filter(|text| !text.contains(['-', '?', '<', '>']))?;
    let words = known_words(text, |word| {
        days_of(word).is_some() || kind_of(word).is_some() || is_in(FILLERS, word)
    })?;
    let days = Vec::from_iter(words.iter().filter_map(|word| days_of(word)));
    let kinds = Vec::from_iter(words.iter().filter_map(|word| kind_of(word)));
    match (&days[..], &kinds[..]) {
        ([days], []) => Some(vec![(field, *days)]),
        ([days], [kind]) => Some(vec![(*kind, *days)]),
        ([days], several) if several.contains(&"combined_days") => Some(vec![("combined_days", *days)]),
        ([first, second], [a, b]) if a != b => Some(vec![(*a, *first), (*b, *second)]),
        ([first, second], []) if field == "free_days" && text.contains('+') => {
            Some(vec![(field, *first), ("detention_days", *second)])
        }
        _ => None,
    }
}

/// Whether a text is a size and type such as `40'HC` or `22G1`.
pub fn is_container_type(text: &str) -> bool {
    let key = spelling_key(text);
    let kind = ["20", "22", "40", "42", "45"]
        .iter()
        .find_map(|size| key.strip_prefix(size));
    kind.is_some_and(|kind| {
        kind.chars().count() <= 4
            && !kind.starts_with(char::is_numeric)
            && !kind.contains('x')
            && !text.contains(['*', '×'])
    })
}

/// The count and type in `3x40HQ` or `40HQ*3`.
pub fn parse_counted_type(text: &str) -> Option<(usize, &str)> {
    let (left, right) = text.split_once(['x', 'X', '*', '×'])?;
    [(left, right), (right, left)]
        .into_iter()
        .find_map(|(count, kind)| Some((count.trim().parse().ok()?, kind.trim())).filter(|_| is_container_type(kind)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_service_is_read_whole() {
        for (text, mode, load) in [
            ("FCL", None, Some("FCL")),
            ("CFS/CFS", None, Some("LCL")),
            ("海运拼箱", Some(Mode::Vessel), Some("LCL")),
            ("海运出口整柜", Some(Mode::Vessel), Some("FCL")),
            ("Rail LCL", Some(Mode::Rail), Some("LCL")),
            ("Luftfracht Import", Some(Mode::Air), None),
        ] {
            let service = parse_service(text).unwrap();
            assert_eq!((service.mode, service.load), (mode, load), "{text}");
            assert_eq!(parse_service(&format!("{text} maybe")), None);
        }
        for text in ["Sea-Air", "not by air", "FCL/LCL", "Express", "海铁联运", ""] {
            assert_eq!(parse_service(text), None, "{text}");
        }
    }

    #[test]
    fn only_a_whole_cancellation_cancels() {
        for text in ["CXL", "Booking cancelled", "客户已取消", "vom Kunden storniert", "退关"] {
            assert!(is_cancelled(text), "{text}");
        }
        for text in [
            "not cancelled",
            "to be cancelled",
            "Flight cancelled",
            "取消查验",
            "Booking",
        ] {
            assert!(!is_cancelled(text), "{text}");
        }
    }

    #[test]
    fn free_days_keep_their_kind() {
        let read = |text| parse_free_days(text, "free_days");
        for text in ["7+14", "14 DET / 7 DEM", "免堆7天，免箱14天"] {
            let mut days = read(text).unwrap();
            days.sort_unstable();
            assert_eq!(days, [("detention_days", 14), ("free_days", 7)], "{text}");
        }
        assert_eq!(read("10 Tage"), Some(vec![("free_days", 10)]));
        assert_eq!(read("21 days combined"), Some(vec![("combined_days", 21)]));
        for text in ["5 working days", "2 weeks", "7-14", "7/14", "1.5", "-3", "46000"] {
            assert_eq!(read(text), None, "{text}");
        }
    }

    #[test]
    fn a_count_is_taken_off_one_type() {
        assert_eq!(["3x40HQ", "40HQ * 3"].map(parse_counted_type), [Some((3, "40HQ")); 2]);
        assert_eq!(["1x20GP+2x40HQ", "Box"].map(parse_counted_type), [None; 2]);
    }
}
