//! Reads the receipts (回执) of China's cross-border e-commerce system, edition 202205. Signatures are not checked.

use super::types::{AnsweredMessage, CustomsOutcome, CustomsReceipt};
use crate::messages::MAX_FILE_BYTES;
use crate::messages::xml::{self, Element};
use base::error::{ErrorCode, Result, UserError};
use chrono::NaiveDateTime;
use ledger::Time;
use std::collections::BTreeSet;

const BEIJING_OFFSET_MILLIS: i64 = 8 * 3_600_000;
/// Characters kept of a remark, and of a number or status.
const MAX_INFO_CHARS: usize = 1_000;
const MAX_NUMBER_CHARS: usize = 80;
/// A message holds at most 100 documents.
const MAX_DOCUMENTS: usize = 100;

/// For each kind of receipt: the names that identify it, separated by spaces (its own element and the root elements of
/// the messages that it answers), the answered message, and the element that holds that message's number.
#[rustfmt::skip]
const KINDS: [(&str, AnsweredMessage, &str); 6] = [
    ("OrderReturn CEB303Message CEB311Message", AnsweredMessage::Order, "orderNo"),
    ("ReceiptsReturn CEB403Message CEB411Message", AnsweredMessage::Payment, "orderNo"),
    ("PaymentReturn", AnsweredMessage::Payment, "payTransactionId"),
    ("LogisticsReturn LogisticsStatusReturn CEB505Message CEB511Message", AnsweredMessage::Waybill, "logisticsNo"),
    ("InventoryReturn CEB603Message CEB621Message", AnsweredMessage::Declaration, "copNo"),
    ("InvtCancelReturn CEB605Message CEB623Message", AnsweredMessage::Withdrawal, "copNo"),
];

/// The receipts in a file.
pub fn read(bytes: &[u8]) -> Result<Vec<CustomsReceipt>> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(UserError::relayed("format.large"));
    }
    // Only China Customs writes these files, and their few words are too short to detect an encoding by.
    let encoding = std::str::from_utf8(bytes).is_err().then_some("gb18030");
    let text = match formats::text::decode(bytes, encoding, formats::text::IfUnsure::Detect) {
        // A picture is no receipt in a wrong encoding.
        Err(_) if !bytes.trim_ascii_start().starts_with(b"<") => return Err(ErrorCode::FilingsNoReceipts.into()),
        decoded => decoded?.text,
    };
    if !text.trim_start().starts_with('<') {
        return Err(ErrorCode::FilingsNoReceipts.into());
    }
    let root = xml::parse(&text)?;
    let mut found = Vec::new();
    for node in &root.children {
        if let Some(status) = node.child_text("returnStatus") {
            found.extend(receipts_of(node, status)?);
        }
    }
    if found.is_empty() {
        Err(ErrorCode::FilingsNoReceipts.into())
    } else {
        Ok(found)
    }
}

/// One receipt; for a format error (CEB900), one for each document of the message that it quotes.
fn receipts_of(node: &Element, status: &str) -> Result<Vec<CustomsReceipt>> {
    let name = node.child_text("oriMessageType").unwrap_or(&node.name);
    let kind = KINDS
        .into_iter()
        .find(|(names, ..)| names.split(' ').any(|known| known == name));
    let (_, answers, member) = kind.unwrap_or(("", AnsweredMessage::Other, "copNo"));
    let mut numbers = quoted_numbers(node.child_text("oriBizMessage").unwrap_or_default(), member);
    if numbers.is_empty() {
        numbers.insert(clean(node.child_text(member).unwrap_or_default(), MAX_NUMBER_CHARS));
    }
    let time = node.child_text("returnTime").unwrap_or_default();
    let unreadable = || {
        UserError::relayed("format.value")
            .at("returnTime")
            .with("found", clean(time, 40))
    };
    let at = parse_time(time).ok_or_else(unreadable)?;
    let receipt = |number| CustomsReceipt {
        answers,
        number,
        status: clean(status, MAX_NUMBER_CHARS),
        outcome: outcome(status),
        at,
        info: clean(node.child_text("returnInfo").unwrap_or_default(), MAX_INFO_CHARS),
        list_number: node.child_text("invtNo").map(|number| clean(number, MAX_NUMBER_CHARS)),
    };
    Ok(numbers.into_iter().map(receipt).collect())
}

/// The texts of an element in a quoted message, which may be too damaged to parse.
fn quoted_numbers(message: &str, member: &str) -> BTreeSet<String> {
    let tags = message.split('<').filter_map(|part| part.split_once('>'));
    let tags = tags.filter(|(tag, _)| !tag.starts_with('/') && tag.rsplit(':').next() == Some(member));
    let numbers = tags.take(MAX_DOCUMENTS).map(|(_, text)| clean(text, MAX_NUMBER_CHARS));
    numbers.filter(|number| !number.is_empty()).collect()
}

fn clean(text: &str, most: usize) -> String {
    let plain = text.trim().chars().map(|c| if c.is_control() { ' ' } else { c });
    plain.take(most).collect()
}

/// `yyyyMMddHHmmssSSS` in Beijing time, with or without separators and milliseconds.
fn parse_time(text: &str) -> Option<Time> {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    let local = NaiveDateTime::parse_from_str(digits.get(..14)?, "%Y%m%d%H%M%S").ok()?;
    let millis: i64 = digits.get(14..17).unwrap_or("0").parse().ok()?;
    Time::from_millis(local.and_utc().timestamp_millis() + millis - BEIJING_OFFSET_MILLIS).ok()
}

/// What a receipt's `returnStatus` means for the goods. An unknown status counts as pending.
fn outcome(status: &str) -> CustomsOutcome {
    match status.parse::<i64>() {
        // Negative codes are processing errors; 4 is a failed transmission, and 100 a return by customs.
        Ok(..0 | 4 | 100) => CustomsOutcome::Rejected,
        // Inspection, detention or suspension; 700 sends the goods back.
        Ok(500..=600 | 700) => CustomsOutcome::Held,
        Ok(800 | 899) => CustomsOutcome::Released,
        _ => CustomsOutcome::Pending,
    }
}
