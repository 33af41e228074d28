//! Reads the status of an order, a line or an invoice as a whole phrase. The phrase must consist of known words only,
//! so `order cancelled` is understood and `cancellation requested` is asked about. The word lists hold spelling keys
//! (lower case, without accents) in English, German and Chinese.

use super::group::RowGroup;
use super::money::is_among;
use super::parser::RowParser;
use base::i18n::{self, Language};
use formats::answers::Question;
use formats::spelling::{is_han, spelling_key, tokenize};
use std::collections::BTreeSet;
use std::sync::LazyLock;
use systems::marketplace::state::OrderStage;

/// What a status means for the import.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::files) enum Status {
    /// A draft or quotation.
    NoOrder,
    Order,
    Cancelled,
}

const TOPIC: &str = "order-status";
const CHOICES: [&str; 3] = ["open", "cancelled", "draft"];

const CANCELLED: &str = "cancelled canceled cancel cancellation cxl void voided deleted rejected declined withdrawn reversed \
    storno storniert annulliert abgebrochen abgesagt abgelehnt geloscht gestrichen entfallt 作废 取消 撤销 撤单 删除 拒绝";
const DRAFT: &str = "draft quotation quote quoted enquiry inquiry angebot entwurf anfrage 草稿 报价单 报价 询价 暂存";
const ACCEPTED: &str = "open new active ok confirmed approved accepted acknowledged agreed ordered released submitted booked \
    posted locked sale salesorder offen neu aktiv bestatigt freigegeben angenommen beauftragt bestellt erfasst gebucht auftrag \
    verkaufsauftrag 确认 审核 审批 批准 通过 下单 接单 生效 正常 有效 签约 新";
/// The steps of fulfilling an order. Any of them, done or still to do, shows that the order is in force.
const PROGRESS: &str = "processing processed process progress production produced packed picked ship shipped shipping shipment \
    dispatched sent transit deliver delivered delivery received fulfilled unfulfilled unshipped backorder backordered bill billed \
    invoice invoiced paid unpaid payment deposit settled due overdue outstanding partial late complete completed done finished closed \
    bearbeitung arbeit produktion fertigung versandt versendet versandbereit geliefert ausgeliefert teilgeliefert zugestellt \
    erhalten berechnet fakturiert abgerechnet bezahlt unbezahlt teilbezahlt ausgeglichen beglichen fallig uberfallig gemahnt \
    erledigt abgeschlossen 生产 备货 排产 执行 进行 处理 发货 出货 出库 出运 装船 交付 交货 签收 收到 开票 付款 收款 回款 付清 结清 \
    结算 到期 逾期 完成 完工 收 付";
/// The steps after which nothing is left to ship.
const FINISHED: &str = "shipped dispatched delivered fulfilled complete completed done finished closed versandt versendet \
    geliefert ausgeliefert zugestellt erledigt abgeschlossen 发货 出货 出库 出运 交付 交货 签收 完成";
/// Words that may accompany `FINISHED` without weakening it.
const WHOLLY: &str = "fully completely and invoiced billed paid komplett vollstandig und berechnet bezahlt 全部";
const PARTLY: &str = "partly partially part partial teilweise teilgeliefert 部分";
/// Words that say how far a step of `PROGRESS` has come.
const DEGREES: &str = "not yet to be and for in being ready awaiting pending past partly partially part fully completely nicht noch \
    zu und teilweise komplett vollstandig 未 待 等待 中 部分 全部";
/// Words that do not change a status.
const FILLERS: &str = "order line item sales by the customer buyer position vom durch kunde kunden 已 订单 客户 行";

/// The states, in our own lists, of orders and invoices that are in force.
const OWN_STATES: &str = "ordered agreed packed underway delivered received late willbelate orderclosed orderreceived \
    invoiceopen invoicelate invoiceclosed invoiceincredit owed disputed reported settled pledged partpaid";

/// The spelling key of each status label in our own lists, in every language, with the state that it names.
static LABELS: LazyLock<Vec<(String, &'static str)>> = LazyLock::new(|| {
    let messages = [Language::En, Language::Zh, Language::De]
        .into_iter()
        .flat_map(i18n::catalog);
    messages
        .filter_map(|(key, label)| key.strip_prefix("states.").map(|state| (spelling_key(label), state)))
        .collect()
});

/// Whether every word of a text is in one of the lists, and at least one in the first list. Chinese, which has no
/// spaces, is split at the longest word that matches.
fn consists_of(text: &str, lists: &[&str]) -> bool {
    let mut has_first = false;
    for token in tokenize(text) {
        let mut rest = token.as_str();
        while !rest.is_empty() {
            let words = lists
                .iter()
                .enumerate()
                .flat_map(|(list, words)| words.split_whitespace().map(move |word| (list, word)));
            let found =
                words.filter(|(_, word)| rest == *word || (rest.starts_with(*word) && word.starts_with(is_han)));
            let Some((list, word)) = found.max_by_key(|(_, word)| word.len()) else {
                return false;
            };
            has_first |= list == 0;
            rest = &rest[word.len()..];
        }
    }
    has_first
}

pub(in crate::files) fn is_finished(text: &str) -> bool {
    let key = spelling_key(text);
    consists_of(text, &[FINISHED, WHOLLY, FILLERS])
        || LABELS
            .iter()
            .any(|(label, state)| *label == key && is_among("delivered orderclosed orderreceived", state))
}

/// Whether a status says that some goods have left, and others not.
pub(in crate::files) fn is_partly_finished(text: &str) -> bool {
    consists_of(text, &[PARTLY, FINISHED, FILLERS])
}

/// Whether free text says that something was cancelled, and not that it may or must not be.
pub(in crate::files) fn reports_cancellation(remark: &str) -> bool {
    const DONE: &str = "cancelled canceled cxl cxld voided storniert storno annulliert 取消 作废 退关 退舱 撤单";
    const UNREAL: &str =
        "not if unless be nicht kein wenn falls werden 不可 不得 不能 不予 不取消 未取消 如 若 可 否则 有权";
    remark.split([',', ';', '.', '，', '；', '。']).any(|clause| {
        let tokens = tokenize(clause);
        let is_in_clause = |word: &str| {
            tokens.iter().any(|token| token == word) || (word.starts_with(is_han) && clause.contains(word))
        };
        let has = |words: &str| words.split(' ').any(is_in_clause);
        (has(DONE) && !has(UNREAL)) || consists_of(clause, &[CANCELLED, FILLERS])
    })
}

impl Status {
    fn parse(text: &str) -> Option<Self> {
        let key = spelling_key(text);
        let is_label = |states: &str| {
            LABELS
                .iter()
                .any(|(label, state)| *label == key && is_among(states, state))
        };
        // A question mark shows that the author was unsure, so the user is asked.
        if text.contains(['?', '？']) {
            None
        } else if is_label("declined cancelled") || consists_of(text, &[CANCELLED, FILLERS, "auftrag"]) {
            Some(Self::Cancelled)
        } else if is_label("enquired quoted") || consists_of(text, &[DRAFT, FILLERS, "sent gesendet 发送"]) {
            Some(Self::NoOrder)
        } else {
            let stands = is_label(OWN_STATES)
                || is_among(ACCEPTED, text)
                || consists_of(text, &[ACCEPTED, PROGRESS, FILLERS])
                || consists_of(text, &[PROGRESS, DEGREES, FILLERS]);
            stands.then_some(Self::Order)
        }
    }

    pub(in crate::files) const fn of_stage(stage: OrderStage) -> Self {
        match stage {
            OrderStage::Enquired | OrderStage::Quoted => Self::NoOrder,
            OrderStage::Declined | OrderStage::Cancelled => Self::Cancelled,
            _ => Self::Order,
        }
    }

    /// Accounts for the rows of a document that is skipped for this status.
    pub(in crate::files) fn leave_out(self, group: &RowGroup<'_>) {
        let reason = if self == Self::Cancelled {
            "cancelled"
        } else {
            "not-final"
        };
        for row in &group.rows {
            row.answers.leave_out(row.line, reason);
        }
    }

    /// The status that a cell states. `None` if it states none, or while the question about it is open.
    fn of_cell(row: &mut RowParser<'_>, field: &str) -> Option<Self> {
        let text = row.given_text(field)?;
        // A column such as `Cancelled` holds yes or no, and "no" says nothing about the status.
        if row.header_has(field, "cancel storn 取消 作废")
            && is_among("yes y true ja x 1 是 no n nein 0 否 未作废", &text)
        {
            return is_among("yes y true ja x 1 是", &text).then_some(Self::Cancelled);
        }
        let proposal = match Self::parse(&text) {
            Some(Self::Order) => "open",
            Some(Self::Cancelled) => "cancelled",
            Some(Self::NoOrder) => "draft",
            None => return Self::parse(&row.ask(field, TOPIC, &text, &CHOICES)?),
        };
        let question = Question {
            topic: TOPIC,
            value: &text,
            column: row.column(field),
            row: Some(row.line),
            choices: &CHOICES,
            accepts_text: false,
            is_remembered: true,
        };
        let chosen = row.answers.propose(question, proposal);
        Self::parse(chosen.as_deref().unwrap_or(proposal))
    }

    /// The status of a document, and the rows that alone are cancelled or not yet ordered. A row without a number has
    /// the status of the first.
    pub(in crate::files) fn read(group: &mut RowGroup<'_>) -> (Self, BTreeSet<u32>) {
        let mut first = None;
        let mut all = Vec::new();
        let mut is_cancelled = false;
        for row in &mut group.rows {
            let inherited = first.filter(|_| row.cell("number").is_none());
            let status = Self::of_cell(row, "status").or(inherited).unwrap_or(Self::Order);
            first.get_or_insert(status);
            // A line's own status counts only in a document that is in force.
            let of_line = Self::of_cell(row, "line_status").filter(|_| status == Self::Order);
            let status = of_line.unwrap_or(status);
            // A remark about a cancellation may mean the document, this row or neither, so the user decides.
            let remark = row
                .text("remarks")
                .filter(|text| status == Self::Order && reports_cancellation(text));
            let answer = remark.and_then(|text| row.ask("remarks", "remark", &text, &["document", "row", "text"]));
            is_cancelled |= answer.as_deref() == Some("document");
            let is_dropped = answer.as_deref() == Some("row");
            all.push((row.line, if is_dropped { Self::Cancelled } else { status }));
        }
        if is_cancelled {
            return (Self::Cancelled, BTreeSet::new());
        }
        // A document is an order if any row is, and cancelled only if all rows are.
        let has = |wanted: &Self| all.iter().any(|(_, status)| status == wanted);
        let status = [Self::Order, Self::NoOrder]
            .into_iter()
            .find(has)
            .unwrap_or(Self::Cancelled);
        let left_out = all.iter().filter(|(_, own)| *own != status).map(|(row, _)| *row);
        (status, left_out.collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_status_is_read_whole() {
        for (expected, texts) in [
            (
                Some(Status::Order),
                "To Deliver and Bill|Sales Order|noch nicht geliefert|已审核|部分发货",
            ),
            (
                Some(Status::Cancelled),
                "Cancelled by customer|客户已取消|Position storniert",
            ),
            (Some(Status::NoOrder), "Quotation Sent|暂存"),
            (
                None,
                "not cancelled|partly cancelled|cancellation requested|not confirmed|待审核|取消发货|Cancelled?",
            ),
        ] {
            texts
                .split('|')
                .for_each(|text| assert_eq!(Status::parse(text), expected, "{text}"));
        }
    }
}
