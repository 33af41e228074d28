//! Record bodies of the supply-chain system: products, lots, items, processing, inspections and recalls.

mod goods;
mod publication;
mod quality;
mod series;

pub use goods::*;
pub use publication::*;
pub use quality::*;
pub use series::*;

use crate::shared::codes::Gtin;
use crate::shared::context::{Result, Violation};

/// Parses a GTIN written as digits only.
pub(crate) fn parse_gtin(text: &str, field: &str) -> Result<Gtin> {
    let plain = text.bytes().all(|byte| byte.is_ascii_digit());
    Gtin::parse(text)
        .ok()
        .filter(|_| plain)
        .ok_or_else(|| Violation::new("supply-chain.gtin", field))
}
