//! Scenarios for the expiry, renewal and revocation of clerks' mandates.

use super::{
    advance_days, expect_state, grant_step, name_kit_step, replace_root_step, revoke_step, same_block, updates_profile,
};
use crate::parties::tests::grant_body;
use crate::testing::{Scenario, Step};
use serde_json::{Value, json};

pub(super) fn scenarios() -> Vec<Scenario> {
    let mut until = grant_body("K", json!(["*"]));
    until["until"] = json!("2026-03-31T12:00:00.000Z");
    let other = grant_body("K", json!(["logistics.*"]));
    vec![
        Scenario(
            "a clerk's mandate ends, the root key does not",
            vec![
                Step("", "M", "parties.mandate-granted", until.clone(), ""),
                advance_days(30),
                updates_profile("M/K", ""),
                advance_days(1),
                updates_profile("M/K", "shared.mandate"),
                updates_profile("M", ""),
                advance_days(3_650),
                name_kit_step("M", "E", ""),
                advance_days(3_650),
                replace_root_step("M/E", "R", ""),
                updates_profile("M/R", ""),
            ],
        ),
        Scenario(
            "an ended mandate is granted anew",
            vec![
                Step("", "M", "parties.mandate-granted", until.clone(), ""),
                Step("", "M", "parties.mandate-granted", other, "parties.key-known"),
                advance_days(31),
                grant_step("M", "K", ""),
                updates_profile("M/K", ""),
            ],
        ),
        Scenario(
            "an active mandate is extended without using more space",
            vec![
                Step("", "M", "parties.mandate-granted", until.clone(), ""),
                Step("", "M", "parties.mandate-granted", until, "parties.key-known"),
                grant_step("M", "K", ""),
                expect_state("/keys/1/until", Value::Null),
                expect_state("/keys/2", Value::Null),
                advance_days(31),
                updates_profile("M/K", ""),
            ],
        ),
        Scenario(
            "a revoked clerk counts to the end of the block",
            vec![
                grant_step("M", "K", ""),
                updates_profile("M/K", ""),
                revoke_step("M", "K", ""),
                same_block(),
                updates_profile("M/K", ""),
                updates_profile("M/K", "shared.mandate"),
            ],
        ),
    ]
}
