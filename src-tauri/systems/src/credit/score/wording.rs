//! The reasons of a credit score in three languages. Each is a heading plus a count, which avoids plural forms.

use super::deal::Mark;
use super::{Model, Reason};
use crate::shared::goods::LocalText;

fn local_text(en: String, zh: String, de: String) -> LocalText {
    LocalText {
        en: Some(en),
        zh: Some(zh),
        de: Some(de),
    }
}

/// The reason for the base points.
pub(super) fn base_reason() -> LocalText {
    local_text(
        "Where every firm begins".to_owned(),
        "每家企业的起始分".to_owned(),
        "Damit beginnt jede Firma".to_owned(),
    )
}

/// The note on entries that the firm contests.
pub(super) fn contested_reason(times: usize) -> LocalText {
    local_text(
        format!("Entries that the firm contests; they count until they are struck: {times}"),
        format!("企业提出异议的记录，撤销前仍然计分：{times}"),
        format!("Einträge, denen die Firma widerspricht; sie zählen, bis sie gestrichen sind: {times}"),
    )
}

/// The reason for a component based on `times` orders or invoices.
pub(super) fn reason_text(reason: Reason, times: u32, model: Model) -> LocalText {
    counted_text(reason_heading(reason, model), times)
}

/// The count in a text of the first model, if it states this reason. Its reports identify reasons only by their text.
pub(super) fn stated_times(text: &LocalText, reason: Reason) -> Option<u32> {
    let [heading, ..] = reason_heading(reason, Model::One);
    text.en
        .as_deref()?
        .strip_prefix(heading)?
        .strip_prefix(": ")?
        .parse()
        .ok()
}

/// What to display for a text of the first model that claims more than was checked.
pub(super) fn reworded(text: &LocalText) -> Option<LocalText> {
    if let Some(times) = stated_times(text, Reason::Uncorroborated) {
        let heading = [
            "Promises kept that do not count: the partner has no separate chain of trade to an operator",
            "已履行但不计分的承诺：该伙伴与运营方之间没有独立的交易链",
            "Gehaltene Zusagen, die nicht zählen: Vom Partner führt keine eigene Handelskette zu einem Betreiber",
        ];
        return Some(counted_text(heading, times));
    }
    let heading = [
        "Refunds, penalties and awards; this report does not say whether awards were paid",
        "退款、违约金及裁决款；本报告未说明裁决款是否已支付",
        "Erstattungen, Vertragsstrafen und zuerkannte Beträge; ob diese bezahlt wurden, sagt der Bericht nicht",
    ];
    stated_times(text, Reason::Mark(Mark::Remedied)).map(|times| counted_text(heading, times))
}

fn counted_text([en, zh, de]: [&str; 3], times: u32) -> LocalText {
    local_text(
        format!("{en}: {times}"),
        format!("{zh}：{times}"),
        format!("{de}: {times}"),
    )
}

const fn reason_heading(reason: Reason, model: Model) -> [&'static str; 3] {
    match (reason, model) {
        (Reason::Mark(mark), _) => mark_heading(mark),
        (Reason::Uncorroborated, Model::Two) => [
            "Promises kept to partners that do not count yet; they count once an operator other than the firm vouches for them",
            "对暂不计分的伙伴履行的承诺；待本企业以外的运营方认可该伙伴后计分",
            "Zusagen an Partner gehalten, die noch nicht zählen; sie zählen, sobald ein Betreiber außer der Firma selbst sie anerkennt",
        ],
        (Reason::Uncorroborated, Model::One) => [
            "Promises kept to partners that no outsider bears out; they count once these have traded with others",
            "对尚无第三方佐证的伙伴履行的承诺；待其与他人完成交易后计分",
            "Zusagen an Partner gehalten, für die kein Außenstehender steht; sie zählen, sobald diese mit anderen gehandelt haben",
        ],
    }
}

const fn mark_heading(mark: Mark) -> [&'static str; 3] {
    match mark {
        Mark::Delivered => [
            "Orders delivered and taken by the buyer",
            "已交付并由买方验收的订单",
            "Aufträge geliefert und vom Käufer angenommen",
        ],
        Mark::InTime => [
            "Delivered in time, as others say",
            "经他方证实按时交付",
            "Pünktlich geliefert, wie andere sagen",
        ],
        Mark::Paid => [
            "Invoices paid, as both sides say",
            "双方确认已付清的发票",
            "Rechnungen bezahlt, wie beide Seiten sagen",
        ],
        Mark::PaidInTime => [
            "Paid in time, as the payee says",
            "经收款方证实按时付款",
            "Pünktlich bezahlt, wie der Empfänger sagt",
        ],
        Mark::Repaid => [
            "Advances repaid to lenders",
            "已向出资方偿还的预付款",
            "Vorschüsse an Geldgeber zurückgezahlt",
        ],
        Mark::Remedied => [
            "Made good between the two sides; counts neither way",
            "双方已协商解决，不加分也不扣分",
            "Zwischen beiden Seiten bereinigt; zählt weder dafür noch dagegen",
        ],
        Mark::AwardOpen => [
            "Awards not yet paid; they count against the firm after 30 days",
            "尚未支付的裁决款；30天后计为不良记录",
            "Zuerkannte Beträge, noch nicht bezahlt; nach 30 Tagen zählen sie gegen die Firma",
        ],
        Mark::AwardOverdue => [
            "Awards overdue, or paid by a guarantor and not repaid",
            "逾期未付或由担保人代偿后未偿还的裁决款",
            "Zuerkannte Beträge, überfällig oder vom Bürgen bezahlt und nicht erstattet",
        ],
        Mark::Late => [
            "Orders delivered late",
            "逾期交付的订单",
            "Aufträge verspätet geliefert",
        ],
        Mark::Held => [
            "Goods held by an authority for a cause the firm gave",
            "因企业自身原因被主管机关扣留的货物",
            "Von einer Behörde aus Gründen festgehalten, die bei der Firma liegen",
        ],
        Mark::PaidLate => ["Invoices paid late", "逾期支付的发票", "Rechnungen verspätet bezahlt"],
        Mark::Overdue => [
            "Invoices that the firm says it owes, overdue and not paid",
            "企业承认所欠、已逾期未付的发票",
            "Rechnungen, die die Firma anerkannt und trotz Fälligkeit nicht bezahlt hat",
        ],
        Mark::Defaulted => [
            "Loans that the lender declared in default",
            "被出资方宣布违约的借款",
            "Darlehen, deren Ausfall der Darlehensgeber erklärt hat",
        ],
        Mark::Disputed => [
            "Orders in dispute; one partner alone does not count",
            "存在争议的订单；仅与一家伙伴有争议时不扣分",
            "Strittige Aufträge; ein Partner allein zählt nicht",
        ],
    }
}
