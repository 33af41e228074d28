//! Lets several products have a lot of the same number.
//!
//! The rules know a lot by its firm and number. If another product already has lot `261214`, that of article `PC-200`
//! is stored as `261214 (PC-200)`. People still see `261214`.

use crate::supply_chain::links::product_of;
use base::error::Result;
use ledger::Subject;
use systems::SubjectType;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;

/// The stored number of a lot whose plain number is taken by another product. `product` is the article number.
pub fn qualified_number(number: &str, product: &str) -> String {
    format!("{number} ({product})")
}

/// A lot's stored number without the article number that [`qualified_number`] may have added.
pub fn plain_number(lot: &Subject, product: &str) -> String {
    let number = number_of(lot);
    number
        .strip_suffix(&qualified_number("", product))
        .unwrap_or(&number)
        .to_owned()
}

/// The product of our lot with this stored number, unless there is none or it is void.
fn holder(workspace: &Workspace, number: &str) -> Result<Option<Subject>> {
    match SubjectType::Lot.subject(&workspace.party(), number) {
        Ok(lot) if workspace.pending().state(&lot)?.is_some_and(|state| !state.is_vacant()) => {
            product_of(workspace, &lot)
        }
        _ => Ok(None),
    }
}

/// The number under which a product's lot is or will be stored. `is_promised` says that the plain number, although
/// still free, is about to go to another product.
pub fn stored_number(workspace: &Workspace, product: &Subject, number: &str, is_promised: bool) -> Result<String> {
    let qualified = qualified_number(number, &number_of(product));
    // A lot that is stored under the qualified number keeps it, even if the plain number has become free.
    let is_qualified = match holder(workspace, number)? {
        Some(holder) => holder != *product,
        None => is_promised || holder(workspace, &qualified)?.is_some(),
    };
    Ok(if is_qualified { qualified } else { number.to_owned() })
}
