//! Selects the Chinese export modes (customs supervision codes) that fit a sale.

use crate::packs::{Buyer, ExportMode, Packs};
use formats::day::Day;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The properties of a sale that determine its export mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ExportSale")]
pub struct Sale {
    /// The kind of buyer.
    pub buyer: Buyer,
    /// Sold on a platform or in a shop online.
    pub online: bool,
    /// The value of the goods, in fen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub fen: Option<i64>,
}

/// An applicable export mode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ExportChoice {
    /// The mode, with its requirements.
    pub mode: ExportMode,
    /// Whether a simplified declaration list suffices instead of a full declaration; `None` if the value is needed and
    /// unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub list: Option<bool>,
}

/// The export modes that apply on `day`, best first. None applies to goods that a consumer buys in person and carries
/// home.
#[must_use]
pub fn choose_export_modes(sale: &Sale, day: Day, packs: &Packs) -> Vec<ExportChoice> {
    let fits_sale = |mode: &&ExportMode| {
        let fits_channel = sale.online || !mode.online;
        mode.rule.is_in_force(day) && mode.buyers.contains(&sale.buyer) && fits_channel
    };
    let choice = |mode: &ExportMode| ExportChoice {
        mode: mode.clone(),
        list: match mode.list_up_to {
            Some(limit) => sale.fen.map(|fen| fen <= limit),
            // Without a value limit, an e-commerce mode always allows the simplified list, and any other never does.
            None => Some(mode.online),
        },
    };
    packs.cn.iter().filter(fits_sale).map(choice).collect()
}
