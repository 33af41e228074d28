//! Renders clauses and calculation steps as text in three languages, shared by the UI, PDFs and the CLI.

use super::evaluate::Step;
use super::records::{Clause, ClauseAmount, Condition, Side};
use crate::shared::context::Lookup;
use crate::shared::goods::LocalText;
use crate::shared::money::Bps;
use crate::shared::places;
use crate::shared::row::name_of;
use crate::shared::state_parts::StoredPlace;
use ledger::{Party, Subject, Time};

/// The order's delivery terms that clauses refer to.
#[derive(Clone, Copy, Debug)]
pub struct Delivery<'a> {
    /// The delivery deadline.
    pub by: Time,
    pub place: &'a StoredPlace,
}

/// A text in English, Chinese and German.
struct Trilingual([String; 3]);

macro_rules! trilingual {
    ($en:tt, $zh:tt, $de:tt $(,)?) => {
        Trilingual([format!($en), format!($zh), format!($de)])
    };
}

impl Trilingual {
    fn append(mut self, more: Self) -> Self {
        let all = self.0.iter_mut().zip(more.0);
        all.for_each(|(text, more)| text.push_str(&more));
        self
    }
}

impl From<Trilingual> for LocalText {
    fn from(Trilingual([en, zh, de]): Trilingual) -> Self {
        Self {
            en: Some(en),
            zh: Some(zh),
            de: Some(de),
        }
    }
}

/// The short title of a clause.
#[must_use]
pub fn clause_title(when: &Condition) -> LocalText {
    let text = match when {
        Condition::Late { .. } => trilingual!("Late delivery", "逾期交货", "Verspätete Lieferung"),
        Condition::Unpaid { .. } => trilingual!("Late payment", "逾期付款", "Verspätete Zahlung"),
        Condition::Short {} => trilingual!("Missing goods", "短缺", "Fehlmenge"),
        Condition::Rejected {} => trilingual!("Rejected goods", "拒收", "Zurückgewiesene Ware"),
        Condition::Failed { .. } => trilingual!("Failed inspection", "检验不合格", "Nicht bestandene Prüfung"),
        Condition::Uncertified { .. } => trilingual!("Missing certificate", "缺少证书", "Fehlendes Zertifikat"),
        Condition::Due { debtor, .. } => match debtor {
            Side::Buyer => trilingual!("Deposit", "预付款", "Anzahlung"),
            Side::Seller => trilingual!("Deposit of the seller", "卖方保证金", "Kaution des Verkäufers"),
        },
    };
    text.into()
}

/// Formats a share as a percentage.
#[must_use]
pub fn share_text(share: Bps) -> LocalText {
    Trilingual(format_percent(share)).into()
}

/// The legal text of a clause, with party names resolved through `lookup`.
#[must_use]
pub fn clause_text(clause: &Clause, delivery: &Delivery<'_>, lookup: &Lookup<'_>) -> LocalText {
    if let (Condition::Due { debtor, by }, ClauseAmount::Once { share }) = (&clause.when, &clause.owes) {
        let [en, zh, de] = side_name(*debtor);
        let [at, at_zh, at_de] = format_time(*by);
        let [part, _, part_de] = format_percent(*share);
        let text = trilingual!(
            "The {en} pays {part} of the contract value by {at}.",
            "{zh}应于{at_zh}前支付合同总价的{part}。",
            "Der {de} zahlt bis zum {at_de} {part_de} des Vertragswerts.",
        );
        return text.into();
    }
    let when = condition_text(&clause.when, delivery, lookup);
    when.append(amount_text(clause))
        .append(exclusions_text(&clause.when))
        .into()
}

/// "If …", up to the comma.
fn condition_text(when: &Condition, delivery: &Delivery<'_>, lookup: &Lookup<'_>) -> Trilingual {
    match when {
        Condition::Late { .. } => {
            let [by, by_zh, by_de] = format_time(delivery.by);
            let [place, place_zh, place_de] = place_name(delivery.place);
            trilingual!(
                "If the goods have not all arrived at {place} by {by}, ",
                "如货物未于{by_zh}前全部运抵{place_zh}，",
                "Ist die Ware bis zum {by_de} nicht vollständig in {place_de} eingetroffen, ",
            )
        }
        Condition::Unpaid { .. } => trilingual!(
            "If an invoice is not paid when it is due, ",
            "如发票到期未付清，",
            "Ist eine Rechnung bei Fälligkeit nicht bezahlt, ",
        ),
        Condition::Short {} => trilingual!(
            "If fewer goods arrive than were ordered, ",
            "如到货数量少于订购数量，",
            "Trifft weniger Ware ein als bestellt, ",
        ),
        Condition::Rejected {} => trilingual!(
            "If the buyer rejects goods that are not as agreed, ",
            "如买方拒收不符合约定的货物，",
            "Weist der Käufer nicht vertragsgemäße Ware zurück, ",
        ),
        Condition::Failed { inspector } => {
            let [en, zh, de] = party_name(inspector, lookup);
            trilingual!(
                "If the goods fail an inspection by {en}, ",
                "如货物未通过{zh}的检验，",
                "Besteht die Ware eine Prüfung durch {de} nicht, ",
            )
        }
        Condition::Uncertified { standard, issuer, by } => {
            let [by, by_zh, by_de] = format_time(*by);
            let [from, from_zh, from_de] = match issuer.as_ref().map(|issuer| party_name(issuer, lookup)) {
                Some([en, zh, de]) => [format!(" from {en}"), format!("由{zh}签发的"), format!(" von {de}")],
                None => Default::default(),
            };
            trilingual!(
                "If valid {standard} certificates{from} for all the goods have not been shown by {by}, ",
                "如未于{by_zh}前出示{from_zh}涵盖全部货物的有效{standard}证书，",
                "Liegen bis zum {by_de} keine gültigen Zertifikate nach {standard}{from_de} für die gesamte Ware vor, ",
            )
        }
        Condition::Due { .. } => trilingual!("", "", ""),
    }
}

/// "the seller owes …", up to the full stop.
fn amount_text(clause: &Clause) -> Trilingual {
    let [en, zh, de] = side_name(clause.debtor());
    let goods = match clause.when {
        Condition::Rejected {} => ["rejected", "被拒收", "zurückgewiesenen"],
        _ => ["missing", "短缺", "fehlenden"],
    };
    match &clause.owes {
        ClauseAmount::Once { share } => {
            let [share, _, share_de] = format_percent(*share);
            trilingual!(
                "the {en} owes {share} of the contract value.",
                "{zh}应支付合同总价{share}的违约金。",
                "schuldet der {de} {share_de} des Vertragswerts.",
            )
        }
        ClauseAmount::PerDay { share, cap } => {
            let [share, _, share_de] = format_percent(*share);
            let [cap, _, cap_de] = format_percent(*cap);
            trilingual!(
                "the {en} owes {share} of the contract value for each started day of delay, at most {cap} in all.",
                "每逾期一日（不足一日按一日计），{zh}应支付合同总价{share}的违约金，累计不超过{cap}。",
                "schuldet der {de} für jeden angefangenen Tag {share_de} des Vertragswerts, insgesamt höchstens {cap_de}.",
            )
        }
        ClauseAmount::InProportion { times, cap } => {
            let [value, value_zh, value_de] = match *times {
                Bps::WHOLE => ["the value", "价值", "den Wert"].map(str::to_owned),
                times => {
                    let [times, _, times_de] = format_percent(times);
                    [
                        format!("{times} of the value"),
                        format!("价值的{times}"),
                        format!("{times_de} des Werts"),
                    ]
                }
            };
            let [which, which_zh, which_de] = goods;
            trilingual!(
                "the {en} owes {value} of the {which} goods",
                "{zh}应按{which_zh}货物{value_zh}赔付",
                "schuldet der {de} {value_de} der {which_de} Ware",
            )
            .append(cap_text(*cap))
        }
    }
}

/// The text for a cap; a cap of the whole contract value is omitted.
fn cap_text(cap: Bps) -> Trilingual {
    let [en, _, de] = format_percent(cap);
    match cap {
        Bps::WHOLE => trilingual!(".", "。", "."),
        _ => trilingual!(
            ", at most {en} of the contract value.",
            "，累计不超过合同总价的{en}。",
            ", höchstens {de} des Vertragswerts.",
        ),
    }
}

/// The sentences on days of grace and excused customs holds.
fn exclusions_text(when: &Condition) -> Trilingual {
    let (grace, held_apart) = match *when {
        Condition::Late { grace, held_apart } => (grace, held_apart),
        Condition::Unpaid { grace } => (grace, false),
        _ => (0, false),
    };
    let free = match grace {
        0 => trilingual!("", "", ""),
        1 => trilingual!(
            " The first day of delay is free.",
            "首日为宽限期，不计违约金。",
            " Der erste Tag ist frei."
        ),
        _ => trilingual!(
            " The first {grace} days of delay are free.",
            "前{grace}日为宽限期，不计违约金。",
            " Die ersten {grace} Tage sind frei."
        ),
    };
    if held_apart {
        free.append(trilingual!(
            " Time for which customs holds the goods through no fault of the seller does not count.",
            "非因卖方过错而被海关扣留的时间不计入逾期天数。",
            " Hält der Zoll die Ware ohne Verschulden des Verkäufers fest, zählt diese Zeit nicht."
        ))
    } else {
        free
    }
}

/// The text of one calculation step.
#[must_use]
pub fn step_text(when: &Condition, step: &Step) -> LocalText {
    let text = match *step {
        Step::Came { at } => event_text(when, format_time(at)),
        Step::Open { at } => pending_text(when, format_time(at)),
        Step::Held { minutes, still } => hold_text(minutes, still),
        Step::Condensed {} => trilingual!(
            "Customs held goods more than 24 times, which is more than a contract keeps one by one. Check this time against the decisions.",
            "海关扣留超过24次，超出合同可逐项保存的数量。请对照海关决定核对该时长。",
            "Der Zoll hielt Ware mehr als 24-mal fest; so viele Fälle führt ein Vertrag nicht einzeln. Prüfen Sie diese Zeit anhand der Entscheidungen.",
        ),
        Step::Cancelled { at } => {
            let [en, zh, de] = format_time(at);
            trilingual!(
                "The order was cancelled on {en}; nothing runs up after that.",
                "订单已于{zh}取消，此后不再累计。",
                "Die Bestellung wurde am {de} aufgehoben; danach läuft nichts mehr auf.",
            )
        }
        Step::Closed { at } => {
            let [en, zh, de] = format_time(at);
            trilingual!(
                "The order was closed on {en}; no delay runs up after that.",
                "订单已于{zh}结案，此后不再累计延误。",
                "Die Bestellung wurde am {de} abgeschlossen; danach läuft kein Verzug mehr auf.",
            )
        }
        Step::By { at } => {
            let [en, zh, de] = format_time(at);
            trilingual!("Due by {en}.", "期限：{zh}。", "Fällig bis zum {de}.")
        }
        Step::Days { started, free } => delay_text(started, free),
        Step::Uncounted {} => trilingual!(
            "The buyer has not yet counted all that is to come.",
            "买方尚未清点全部应到货物。",
            "Der Käufer hat noch nicht alles gezählt, was kommen soll.",
        ),
        Step::Part { share } => shortage_text(when, share),
        Step::Each { count, share, makes } => product_text(when, count, share, makes),
        Step::Cap { share } => {
            let [en, _, de] = format_percent(share);
            trilingual!("At most {en}.", "最高{en}。", "Höchstens {de}.")
        }
        Step::Met {} => trilingual!(
            "The creditor says that it is met.",
            "债权方已确认履行。",
            "Der Gläubiger bestätigt die Erfüllung."
        ),
        Step::Added { at } => {
            let [en, zh, de] = format_time(at);
            trilingual!(
                "An amendment added this clause on {en}; what happened before does not count.",
                "本条款于{zh}经合同变更加入，此前发生的不计。",
                "Ein Nachtrag hat diese Klausel am {de} hinzugefügt; was davor geschah, zählt nicht.",
            )
        }
        Step::Ended { share } => {
            let [en, _, de] = format_percent(share);
            trilingual!(
                "An amendment ended this clause when {en} had accrued.",
                "本条款已因合同变更而终止，当时累计{en}。",
                "Ein Nachtrag hat diese Klausel beendet, als {de} aufgelaufen waren.",
            )
        }
    };
    text.into()
}

fn product_text(when: &Condition, count: u32, share: Bps, makes: Bps) -> Trilingual {
    let [share, _, share_de] = format_percent(share);
    let [makes, _, makes_de] = format_percent(makes);
    // Days are counted in ones, goods in basis points.
    let [count, _, count_de] = match when {
        Condition::Short {} | Condition::Rejected {} => format_percent(Bps(count)),
        _ => [count.to_string(), String::new(), count.to_string()],
    };
    trilingual!(
        "{count} × {share} = {makes}",
        "{count} × {share} = {makes}",
        "{count_de} × {share_de} = {makes_de}"
    )
}

fn event_text(when: &Condition, [en, zh, de]: [String; 3]) -> Trilingual {
    match when {
        Condition::Unpaid { .. } => trilingual!("Paid on {en}.", "已于{zh}付清。", "Bezahlt am {de}."),
        Condition::Failed { .. } => trilingual!(
            "The goods failed the inspection on {en}.",
            "货物于{zh}未通过检验。",
            "Die Ware hat die Prüfung am {de} nicht bestanden.",
        ),
        _ => trilingual!(
            "The last of the goods arrived on {en}.",
            "最后一批货物于{zh}运抵。",
            "Die letzte Ware traf am {de} ein.",
        ),
    }
}

fn pending_text(when: &Condition, [en, zh, de]: [String; 3]) -> Trilingual {
    match when {
        Condition::Unpaid { .. } | Condition::Due { .. } => {
            trilingual!("Not paid as of {en}.", "截至{zh}未付清。", "Am {de} nicht bezahlt.")
        }
        Condition::Uncertified { .. } => trilingual!(
            "No such certificates were shown in time.",
            "未按期出示所需证书。",
            "Solche Zertifikate wurden nicht rechtzeitig vorgelegt.",
        ),
        _ => trilingual!(
            "As of {en} the goods had not all arrived.",
            "截至{zh}货物未全部运抵。",
            "Am {de} war die Ware nicht vollständig eingetroffen.",
        ),
    }
}

fn delay_text(started: u32, free: u32) -> Trilingual {
    let days = match started {
        1 => trilingual!(
            "1 started day late",
            "逾期1日（不足一日按一日计）",
            "1 angefangener Tag Verspätung"
        ),
        _ => trilingual!(
            "{started} started days late",
            "逾期{started}日（不足一日按一日计）",
            "{started} angefangene Tage Verspätung",
        ),
    };
    days.append(match free {
        0 => trilingual!(".", "。", "."),
        _ => trilingual!(
            ", {free} of them free.",
            "，其中{free}日为宽限期。",
            ", davon {free} frei."
        ),
    })
}

fn hold_text(minutes: i64, still: bool) -> Trilingual {
    let days = minutes / 1440;
    let hours = minutes / 60 % 24;
    let minutes = minutes % 60;
    let duration_text = trilingual!(
        "Customs held the goods for {days} d {hours} h {minutes} min through no fault of the seller; this does not count.",
        "非因卖方过错，海关扣留货物{days}天{hours}小时{minutes}分钟，不计入逾期。",
        "Der Zoll hielt die Ware {days} d {hours} h {minutes} min ohne Verschulden des Verkäufers fest; das zählt nicht.",
    );
    if still {
        duration_text.append(trilingual!(
            " They are still held.",
            "目前仍在扣留。",
            " Sie wird noch festgehalten."
        ))
    } else {
        duration_text
    }
}

fn shortage_text(when: &Condition, share: Bps) -> Trilingual {
    let [en, _, de] = format_percent(share);
    match when {
        Condition::Rejected {} => trilingual!(
            "{en} of the goods were rejected.",
            "{en}的货物被拒收。",
            "{de} der Ware wurden zurückgewiesen.",
        ),
        _ => trilingual!(
            "{en} of the goods are missing.",
            "短缺{en}的货物。",
            "{de} der Ware fehlen."
        ),
    }
}

const fn side_name(side: Side) -> [&'static str; 3] {
    match side {
        Side::Buyer => ["buyer", "买方", "Käufer"],
        Side::Seller => ["seller", "卖方", "Verkäufer"],
    }
}

/// Formats basis points as a percentage without trailing zeros.
fn format_percent(share: Bps) -> [String; 3] {
    let whole = share.0 / 100;
    let part = share.0 % 100;
    let part = format!("{part:02}");
    let number = match part.trim_end_matches('0') {
        "" => whole.to_string(),
        digits => format!("{whole}.{digits}"),
    };
    let german = format!("{}\u{A0}%", number.replace('.', ","));
    [format!("{number}%"), format!("{number}%"), german]
}

const MONTHS: [[&str; 2]; 12] = [
    ["January", "Januar"],
    ["February", "Februar"],
    ["March", "März"],
    ["April", "April"],
    ["May", "Mai"],
    ["June", "Juni"],
    ["July", "Juli"],
    ["August", "August"],
    ["September", "September"],
    ["October", "Oktober"],
    ["November", "November"],
    ["December", "Dezember"],
];

/// Formats a time in UTC, so that both sides read it alike. Seconds are shown only if not zero.
fn format_time(time: Time) -> [String; 3] {
    // `YYYY-MM-DDThh:mm:ss.mmmZ`
    let text = time.to_string();
    let number = |from: usize| {
        text.get(from..from + 2)
            .and_then(|digits| digits.parse::<usize>().ok())
            .unwrap_or_default()
    };
    let year = text.get(..4).unwrap_or_default();
    let month = number(5);
    let day = number(8);
    let clock = match number(17) {
        0 => text.get(11..16),
        _ => text.get(11..19),
    };
    let clock = clock.unwrap_or_default();
    let [english, german] = MONTHS.get(month.saturating_sub(1)).copied().unwrap_or_default();
    [
        format!("{day} {english} {year}, {clock} UTC"),
        format!("{year}年{month}月{day}日{clock}（UTC）"),
        format!("{day}. {german} {year} um {clock} Uhr (UTC)"),
    ]
}

/// A name in each language, or in whichever there is.
fn with_fallback(name: LocalText, otherwise: &str) -> [String; 3] {
    let any = name.texts().next().unwrap_or(otherwise).to_owned();
    [name.en, name.zh, name.de].map(|text| text.unwrap_or_else(|| any.clone()))
}

fn place_name(place: &StoredPlace) -> [String; 3] {
    with_fallback(places::localised_name(place), &place.name)
}

fn party_name(party: &Party, lookup: &Lookup<'_>) -> [String; 3] {
    with_fallback(name_of(&Subject::party(party), lookup), &party.to_string())
}
