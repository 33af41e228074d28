//! Publications: what an owner tells everybody who gets evidence of its goods (protocol section 34).

use crate::shared::check;
use crate::shared::context::{AccessSet, Result, Violation, require};
use crate::shared::record_body::RecordBody;
use ledger::{Party, Subject, canonical};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use ts_rs::TS;

/// Maximum canonical bytes of a published value.
pub const MAX_PUBLISHED_BYTES: usize = 16_384;
/// Maximum nesting of a published value; a statement wraps it in further levels.
const MAX_PUBLISHED_DEPTH: usize = 6;

/// `supply-chain.published.1`: the owner's value for one topic of a product or lot. No rule reads it; statements show
/// the newest of each topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Published {
    /// The product or lot.
    #[ts(type = "string")]
    pub about: Subject,
    /// What it is, such as `passport`; 1–80 code points.
    pub topic: String,
    /// The content; `null` withdraws the topic.
    #[ts(type = "unknown")]
    pub value: Value,
    /// Whether statements also show it for the lots that are made from these goods, without naming them.
    pub travels: bool,
}

impl RecordBody for Published {
    fn validate(&self) -> Result<()> {
        check::subject(&self.about, &["product", "lot"], "about")?;
        check::text(&self.topic, 1, 80, "topic")?;
        let bytes = canonical::to_bytes_within(&self.value, MAX_PUBLISHED_DEPTH);
        let bytes = bytes.map_err(|_| Violation::new("supply-chain.published-form", "value"))?;
        require(
            bytes.len() <= MAX_PUBLISHED_BYTES,
            "supply-chain.published-size",
            "value",
        )
        .map_err(|violation| violation.with("size", bytes.len()).with("most", MAX_PUBLISHED_BYTES))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.about);
        Ok(())
    }
}
