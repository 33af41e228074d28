//! Checks a contract's line weights against the order's prices. A weight is a line's share of the order's value, by
//! which a shortage is valued. Validators cannot see prices, so the review tells the signer whether the two match.

use base::error::Result;
use ledger::{Hash, Subject};
use systems::contracts::records::{Clause, ClauseAmount};
use systems::contracts::state::ContractState;
use systems::marketplace::records::Line;
use systems::shared::money::Prices;
use workspace::hooks::effects::{effect_message, load_order};
use workspace::open_ledger::Workspace;
use workspace::reads::Lookups;
use workspace::records::private::read_private_field;
use workspace::signing::types::SigningEffect;

/// The weights that the contract will use for these lines.
pub(super) fn line_weights(lines: &[Line]) -> Vec<u32> {
    lines.iter().map(Line::weight).collect()
}

/// The weights that a contract uses.
pub(super) fn contract_weights(workspace: &Workspace, contract: &ContractState) -> Result<Vec<u32>> {
    let Some(parts) = &contract.goods.parts else {
        return Ok(contract.goods.shares.clone());
    };
    Lookups::run(|lookups| {
        let lookup = |part: &Subject| lookups.value(workspace.pending().state(part));
        line_weights(&systems::parts::order_lines(&parts.lines, &lookup).unwrap_or_default())
    })
}

/// The prices of an order, if they are disclosed to us.
pub(super) fn order_prices(workspace: &Workspace, subject: &Subject) -> Result<Option<Prices>> {
    let record = load_order(workspace, subject)?.and_then(|order| order.prices?.parse::<Hash>().ok());
    record.map_or(Ok(None), |record| read_private_field(workspace, &record, "prices"))
}

/// Reports whether the weights match the prices; `None` if no clause uses them.
pub(super) fn weight_effect<'a>(
    mut clauses: impl Iterator<Item = &'a Clause>,
    weights: &[u32],
    prices: Option<Prices>,
) -> Option<SigningEffect> {
    // A single line has the whole value, whatever its weight.
    if weights.len() < 2 || !clauses.any(|clause| matches!(clause.owes, ClauseAmount::InProportion { .. })) {
        return None;
    }
    Some(if prices.is_some_and(|prices| match_prices(weights, &prices)) {
        effect_message("consequence.lines-weighed", [])
    } else {
        effect_message("consequence.lines-misweighed", [])
    })
}

/// Whether each weight is proportional to its price, within one basis point per line.
fn match_prices(weights: &[u32], prices: &Prices) -> bool {
    let whole: i128 = weights.iter().copied().map(i128::from).sum();
    let goods = i128::from(prices.goods_total());
    let near = |(weight, price): (&u32, &i64)| {
        let weight_share = i128::from(*weight) * 10_000 / whole.max(1);
        let price_share = i128::from(*price) * 10_000 / goods.max(1);
        weight_share.abs_diff(price_share) <= weights.len() as u128
    };
    weights.len() == prices.lines.len() && weights.iter().zip(&prices.lines).all(near)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weights_must_be_proportional_to_prices() {
        for (weights, lines, fits) in [
            (vec![6_991, 3_009], vec![406_120, 174_800], true),
            (vec![3_009, 6_991], vec![406_120, 174_800], false),
            (vec![1, 1], vec![406_120, 174_800], false),
            (vec![1, 1, 1], vec![500, 500, 500], true),
            (vec![9_999, 1], vec![500, 0], true),
            (vec![9_999, 1], vec![500], false),
        ] {
            let currency = "EUR".to_owned();
            let freight = 38_640;
            let prices = Prices {
                currency,
                freight,
                lines,
            };
            assert_eq!(match_prices(&weights, &prices), fits, "{weights:?} {prices:?}");
        }
    }
}
