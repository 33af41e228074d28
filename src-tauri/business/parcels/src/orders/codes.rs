//! Finds the parcel that a scanned or pasted code names.

use base::error::Result;
use customs::cases::receipts::QUOTED_AS;
use ledger::Subject;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use trade::consumers;
use workspace::open_ledger::Workspace;

/// The lengths of barcodes that add routing data, such as postcode and service, to a tracking number.
const ROUTED_LENGTHS: RangeInclusive<usize> = 22..=34;
/// The lengths of the numbers within them.
const NUMBER_LENGTHS: [usize; 4] = [12, 14, 20, 22];

/// The only order whose tracking number is a part of this barcode.
fn order_in_barcode(workspace: &Workspace, code: &str) -> Result<Option<Subject>> {
    let characters = Vec::from_iter(code.chars().filter(char::is_ascii_alphanumeric));
    if !ROUTED_LENGTHS.contains(&characters.len()) {
        return Ok(None);
    }
    let parts = NUMBER_LENGTHS.into_iter().flat_map(|length| characters.windows(length));
    let mut found = BTreeSet::<Subject>::new();
    for digits in parts.filter(|part| part.iter().all(char::is_ascii_digit)) {
        found.extend(consumers::by_tracking(workspace, &String::from_iter(digits))?);
    }
    Ok(if found.len() == 1 { found.pop_first() } else { None })
}

/// The token in the address of a consumer's page, on whichever website.
fn page_token(address: &str) -> Option<&str> {
    let path = address.split(['?', '#']).next()?;
    let (_, file) = path.rsplit_once('/')?;
    Some(file.strip_suffix(".html").unwrap_or(file)).filter(|token| !token.is_empty())
}

/// The order with this tracking number, carrier's barcode, address of its page, or reference of its 9610 declaration.
pub fn order_with_code(workspace: &Workspace, code: &str) -> Result<Option<Subject>> {
    if let Some(order) = consumers::by_tracking(workspace, code)? {
        return Ok(Some(order));
    }
    if let Some(token) = page_token(code) {
        return consumers::by_token(workspace, token);
    }
    // China's customs quote the declared order number. If two shops have declared the same, it names neither order.
    let mut quoted = QUOTED_AS.subjects(workspace, &code.to_uppercase())?;
    if quoted.is_empty() {
        return order_in_barcode(workspace, code);
    }
    Ok(if quoted.len() == 1 { quoted.pop() } else { None })
}
