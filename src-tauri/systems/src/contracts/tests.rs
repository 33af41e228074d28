//! Tests of the contracts system.

mod abuse;
mod amendments;
mod clause_text;
mod disputes;
mod due;
mod harness;
pub(crate) mod large;
mod late_delivery;
mod lifecycle;
mod limits;
mod order_changes;
mod order_status;
mod other_clauses;
mod partial_delivery;
mod propagation;
mod properties;
mod size;

/// All contract scenarios.
pub(crate) fn scenarios() -> Vec<crate::testing::Scenario> {
    let mut all = lifecycle::scenarios();
    all.extend(abuse::scenarios());
    all.extend(order_changes::scenarios());
    all.extend(amendments::scenarios());
    all.extend(disputes::scenarios());
    all.extend(limits::scenarios());
    all.extend(large::scenarios());
    all
}
