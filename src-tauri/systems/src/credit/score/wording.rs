//! The reasons of a credit score in three languages. Each is a heading plus a count, which avoids plural forms.

use super::Reason;
use super::deal::Mark;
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
pub(super) fn reason_text(reason: Reason, times: u32) -> LocalText {
    let [en, zh, de] = reason_heading(reason);
    local_text(
        format!("{en}: {times}"),
        format!("{zh}：{times}"),
        format!("{de}: {times}"),
    )
}

const fn reason_heading(reason: Reason) -> [&'static str; 3] {
    match reason {
        Reason::Mark(mark) => mark_heading(mark),
        Reason::Uncorroborated => [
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
