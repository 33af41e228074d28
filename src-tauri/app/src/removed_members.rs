//! Tells a program that sends a member of the previous release what to do instead.

use base::error::{ErrorCode, UserError};

/// The members that asked for a check or a result which every caller gets.
const REMOVED: &[&str] = &[
    // Every call
    "guarded",
    // Imports
    "ask_columns",
    "ask_stock",
    "edited_cells_only",
    "eta_only",
    // Trade and finance
    "as_printed",
    "basis",
    "by_cost",
    "combine",
    "deduct_reductions",
    "learn_series",
    "propose_vat",
    "require_due",
    "require_unique_number",
    "road_in_europe",
    "skip_doubtful",
    "with_figures",
    "with_packed",
    // Parcels, customs and shipping
    "ask_key",
    "ask_refunds",
    "deduct_unknown",
];

/// Turns the complaint about an unknown member into advice, if that member was removed.
pub(crate) fn explain(error: UserError) -> UserError {
    let complaint = error.values.get("what").filter(|_| error.code == ErrorCode::BadCall);
    let is_named = |name: &str| complaint.is_some_and(|text| text.contains(&format!("unknown field `{name}`")));
    match REMOVED.iter().find(|name| is_named(name)) {
        Some(name) => ErrorCode::RemovedOption.at(name).with("name", name),
        None => error,
    }
}
