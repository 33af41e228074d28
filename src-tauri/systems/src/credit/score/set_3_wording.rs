//! The reasons as reports of the first model store them. Validators sign these bytes, so they never change.

use super::deal::Mark;
use super::wording::{self, Heading};

pub(super) const BASE: Heading = [
    "Where every firm begins",
    "每家企业的起始分",
    "Damit beginnt jede Firma",
];

pub(super) const CONTESTED: Heading = [
    "Entries that the firm contests; they count until they are struck",
    "企业提出异议的记录，撤销前仍然计分",
    "Einträge, denen die Firma widerspricht; sie zählen, bis sie gestrichen sind",
];

pub(super) const UNCORROBORATED: Heading = [
    "Promises kept to partners that no outsider bears out; they count once these have traded with others",
    "对尚无第三方佐证的伙伴履行的承诺；待其与他人完成交易后计分",
    "Zusagen an Partner gehalten, für die kein Außenstehender steht; sie zählen, sobald diese mit anderen gehandelt haben",
];

/// The marks that are displayed under the heading of the second model.
pub(super) const REWORDED_MARKS: [Mark; 7] = [
    Mark::Delivered,
    Mark::InTime,
    Mark::Paid,
    Mark::PaidInTime,
    Mark::Held,
    Mark::Overdue,
    Mark::Disputed,
];

pub(super) const fn mark_heading(mark: Mark) -> Heading {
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
        // The first model never gives these.
        Mark::Unconfirmed | Mark::Unanswered | Mark::Undelivered => wording::mark_heading(mark),
    }
}
