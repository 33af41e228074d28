//! The reasons of a credit score in three languages. Each is a heading plus a count, which avoids plural forms.
//!
//! Validators sign the reasons, so rewording one needs a new model.

use super::deal::Mark;
use super::{Model, Reason, set_3_wording, set_4};
use crate::shared::goods::LocalText;

/// English, Chinese and German.
pub(super) type Heading = [&'static str; 3];

const BASE: Heading = [
    "Starting score of every company",
    "每家企业的起始分",
    "Startwert jedes Unternehmens",
];

const CONTESTED: Heading = [
    "Entries that the company contests (they count until they are removed)",
    "企业提出异议的记录，撤销前仍然计分",
    "Einträge, denen das Unternehmen widerspricht (sie zählen bis zur Streichung)",
];

const NOT_VOUCHED_FOR: Heading = [
    "Deliveries and payments that count once an independent network operator vouches for the partner",
    "暂不计分的交付和付款（独立的网络运营方认可该伙伴后计分）",
    "Lieferungen und Zahlungen, die zählen, sobald ein unabhängiger Netzbetreiber den Partner anerkennt",
];

const UNCONFIRMED: Heading = [
    "Reported on time, but dated later by the partner (no effect on the score)",
    "已按时报告，但伙伴登记的日期较晚；不加分也不扣分",
    "Pünktlich gemeldet, vom Partner aber später datiert (ohne Einfluss auf die Bonität)",
];

const UNANSWERED: Heading = [
    "Orders received whose invoices are neither accepted nor paid (no effect on the score)",
    "已收货但发票既未承认也未支付的订单；不加分也不扣分",
    "Erhaltene Aufträge, deren Rechnungen weder anerkannt noch bezahlt sind (ohne Einfluss auf die Bonität)",
];

const UNDELIVERED: Heading = [
    "Orders not delivered in full 30 days after the deadline",
    "超过期限30天仍未全部交付的订单",
    "Aufträge, die 30 Tage nach dem Termin nicht vollständig geliefert sind",
];

const AWARD_OVERDUE: Heading = [
    "Awards overdue, or paid by a guarantor and not repaid",
    "逾期未付或由担保人代偿后未偿还的裁决款",
    "Zuerkannte Beträge, überfällig oder vom Bürgen bezahlt und nicht erstattet",
];

/// Displayed for the first model, which has no vouching.
const NO_OPERATOR_TRADE: Heading = [
    "Deliveries and payments that do not count because the partner has no independent trade link to a network operator",
    "不计分的交付和付款（该伙伴与网络运营方之间没有独立的交易关系）",
    "Lieferungen und Zahlungen, die nicht zählen, weil der Partner keine eigene Handelsverbindung zu einem Netzbetreiber hat",
];

/// Displayed for the first model, which takes every award for paid.
const REMEDY_UNCHECKED: Heading = [
    "Refunds, penalties and awards; this report does not say whether awards were paid",
    "退款、违约金及裁决款；本报告未说明裁决款是否已支付",
    "Erstattungen, Vertragsstrafen und zuerkannte Beträge; ob diese bezahlt wurden, sagt der Bericht nicht",
];

fn local_text(en: String, zh: String, de: String) -> LocalText {
    LocalText {
        en: Some(en),
        zh: Some(zh),
        de: Some(de),
    }
}

/// The reason for the base points.
pub(super) fn base_reason(model: Model) -> LocalText {
    let [en, zh, de] = match model {
        Model::One => set_3_wording::BASE,
        Model::Two | Model::Three => BASE,
    };
    local_text(en.to_owned(), zh.to_owned(), de.to_owned())
}

/// The note on entries that the firm contests.
pub(super) fn contested_reason(times: usize, model: Model) -> LocalText {
    let heading = match model {
        Model::One => set_3_wording::CONTESTED,
        Model::Two | Model::Three => CONTESTED,
    };
    counted_text(heading, u32::try_from(times).unwrap_or(u32::MAX))
}

/// The reason for a component based on `times` orders or invoices.
pub(super) fn reason_text(reason: Reason, times: u32, model: Model) -> LocalText {
    counted_text(reason_heading(reason, model), times)
}

/// The count in a text of the first model, if it states this reason. Its reports identify reasons only by their text.
pub(super) fn stated_times(text: &LocalText, reason: Reason) -> Option<u32> {
    count_after(text, reason_heading(reason, Model::One))
}

fn count_after(text: &LocalText, [heading, ..]: Heading) -> Option<u32> {
    text.en
        .as_deref()?
        .strip_prefix(heading)?
        .strip_prefix(": ")?
        .parse()
        .ok()
}

/// What to display for a text of the first model that is unclear, or claims more than was checked.
pub(super) fn reworded(text: &LocalText) -> Option<LocalText> {
    if *text == base_reason(Model::One) {
        return Some(base_reason(Model::Two));
    }
    let marks =
        set_3_wording::REWORDED_MARKS.map(|mark| (set_3_wording::mark_heading(mark), set_4::mark_heading(mark)));
    let others = [
        (set_3_wording::CONTESTED, CONTESTED),
        (set_3_wording::UNCORROBORATED, NO_OPERATOR_TRADE),
        (set_3_wording::mark_heading(Mark::Remedied), REMEDY_UNCHECKED),
    ];
    marks
        .into_iter()
        .chain(others)
        .find_map(|(stored, shown)| count_after(text, stored).map(|times| counted_text(shown, times)))
}

fn counted_text([en, zh, de]: Heading, times: u32) -> LocalText {
    local_text(
        format!("{en}: {times}"),
        format!("{zh}：{times}"),
        format!("{de}: {times}"),
    )
}

const fn reason_heading(reason: Reason, model: Model) -> Heading {
    match (reason, model) {
        (Reason::Mark(mark), Model::One) => set_3_wording::mark_heading(mark),
        (Reason::Mark(mark), Model::Two) => set_4::mark_heading(mark),
        (Reason::Mark(mark), Model::Three) => mark_heading(mark),
        (Reason::Uncorroborated, Model::One) => set_3_wording::UNCORROBORATED,
        (Reason::Uncorroborated, Model::Two | Model::Three) => NOT_VOUCHED_FOR,
    }
}

pub(super) const fn mark_heading(mark: Mark) -> Heading {
    match mark {
        Mark::Delivered => [
            "Orders delivered in full and accepted by the buyer",
            "已全部交付并由买方验收的订单",
            "Aufträge vollständig geliefert und vom Käufer angenommen",
        ],
        Mark::InTime => [
            "Delivered on time, confirmed by another company",
            "经他方证实按时交付",
            "Pünktlich geliefert, von einem anderen Unternehmen bestätigt",
        ],
        Mark::Paid => [
            "Invoices paid, confirmed by the payee",
            "收款方确认已付清的发票",
            "Rechnungen bezahlt, vom Empfänger bestätigt",
        ],
        Mark::PaidInTime => [
            "Paid on time, confirmed by the payee",
            "经收款方证实按时付款",
            "Pünktlich bezahlt, vom Empfänger bestätigt",
        ],
        Mark::Repaid => [
            "Advances repaid to lenders",
            "已向出资方偿还的预付款",
            "Vorschüsse an Geldgeber zurückgezahlt",
        ],
        Mark::Remedied => [
            "Problems that both sides settled (no effect on the score)",
            "双方已协商解决，不加分也不扣分",
            "Einvernehmlich gelöste Probleme (ohne Einfluss auf die Bonität)",
        ],
        Mark::Unconfirmed => UNCONFIRMED,
        Mark::Unanswered => UNANSWERED,
        Mark::AwardOpen => [
            "Awards not yet paid (they lower the score after 30 days)",
            "尚未支付的裁决款；30天后计为不良记录",
            "Zuerkannte Beträge, noch nicht bezahlt (sie senken die Bonität nach 30 Tagen)",
        ],
        Mark::AwardOverdue => AWARD_OVERDUE,
        Mark::Late => [
            "Orders delivered late",
            "逾期交付的订单",
            "Aufträge verspätet geliefert",
        ],
        Mark::Undelivered => UNDELIVERED,
        Mark::Held => [
            "Goods held by an authority through the company's fault",
            "因企业自身原因被主管机关扣留的货物",
            "Ware, die eine Behörde durch Verschulden des Unternehmens angehalten hat",
        ],
        Mark::PaidLate => ["Invoices paid late", "逾期支付的发票", "Rechnungen verspätet bezahlt"],
        Mark::Overdue => [
            "Accepted invoices that are overdue",
            "企业承认所欠、已逾期未付的发票",
            "Anerkannte Rechnungen, die überfällig sind",
        ],
        Mark::Defaulted => [
            "Loans that the lender declared in default",
            "被出资方宣布违约的借款",
            "Darlehen, deren Ausfall der Darlehensgeber erklärt hat",
        ],
        Mark::Disputed => [
            "Orders in dispute (no effect if all are with one partner)",
            "存在争议的订单；仅与一家伙伴有争议时不扣分",
            "Strittige Aufträge (ohne Einfluss, wenn alle denselben Partner betreffen)",
        ],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signed_reasons_are_pinned() {
        let marks = [
            Mark::Delivered,
            Mark::InTime,
            Mark::Paid,
            Mark::PaidInTime,
            Mark::Repaid,
            Mark::Remedied,
            Mark::AwardOpen,
            Mark::AwardOverdue,
            Mark::Late,
            Mark::Held,
            Mark::PaidLate,
            Mark::Overdue,
            Mark::Defaulted,
            Mark::Disputed,
        ];
        let mut headings = vec![BASE, CONTESTED, NOT_VOUCHED_FOR];
        headings.extend(marks.map(set_4::mark_heading));
        let text = headings.as_flattened().join("\n");
        assert_eq!(
            ledger::Hash::of(text.as_bytes()).to_string(),
            "f4cf3de033b698ef1f9c10f1658858545026226bf3ea60e707d7925d8ac0d478"
        );
    }
}
