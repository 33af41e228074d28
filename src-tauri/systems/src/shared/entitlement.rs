//! Determines which of a firm's private fields and messages a device may read, from its mandate (section 24 of
//! `docs/protocol.md`).

use crate::sealed_texts::TEXTS_FIELD;
use ledger::Kind;

/// The scope of prices and amounts.
pub const PRICES_SCOPE: &str = "marketplace";
/// The systems whose records rest on prices, goods and shipments.
const TRADE_SYSTEMS: [&str; 4] = [PRICES_SCOPE, "contracts", "customs", "credit"];
/// The other systems whose private fields are restricted.
const GOODS_SYSTEMS: [&str; 2] = ["logistics", "supply-chain"];
/// Private fields that hold money, in whichever record.
const MONEY_FIELDS: [&str; 3] = ["amount", "freight", "prices"];

/// The scope of a private field: its record's system, unless it holds money. Every device reads the sealed texts, as it
/// reads the records that they are part of.
#[must_use]
pub fn field_scope<'a>(kind: &'a Kind, name: &str) -> &'a str {
    if MONEY_FIELDS.contains(&name) {
        PRICES_SCOPE
    } else if name == TEXTS_FIELD {
        "parties"
    } else {
        kind.system()
    }
}

/// The scope of a mail topic or of a mandate's pattern: the text before its first dot.
#[must_use]
pub fn scope_of(name: &str) -> &str {
    name.split_once('.').map_or(name, |(scope, _)| scope)
}

/// Whether a mandate for these kinds lets its device read a scope. Every device reads the scopes that are not a business
/// system's, such as the names of parties.
#[must_use]
pub fn may_read(kinds: &[String], scope: &str) -> bool {
    let is_basis_of_trade = scope == PRICES_SCOPE || GOODS_SYSTEMS.contains(&scope);
    let is_restricted = is_basis_of_trade || TRADE_SYSTEMS.contains(&scope);
    kinds.iter().map(|pattern| scope_of(pattern)).any(|system| {
        !is_restricted || system == "*" || system == scope || (is_basis_of_trade && TRADE_SYSTEMS.contains(&system))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn readable(kinds: &[&str]) -> String {
        let kinds: Vec<String> = kinds.iter().map(|kind| (*kind).to_owned()).collect();
        let scopes = "parties supply-chain logistics marketplace contracts customs credit".split(' ');
        let scopes: Vec<&str> = scopes.filter(|scope| may_read(&kinds, scope)).collect();
        scopes.join(" ")
    }

    #[test]
    fn device_reads_what_its_work_needs() {
        assert_eq!(readable(&["*"]).split(' ').count(), 7);
        assert_eq!(readable(&["logistics.*"]), "parties logistics");
        assert_eq!(
            readable(&["logistics.departed", "supply-chain.*"]),
            "parties supply-chain logistics"
        );
        assert_eq!(
            readable(&["customs.*"]),
            "parties supply-chain logistics marketplace customs"
        );
        assert_eq!(readable(&[]), "");
    }

    #[test]
    fn freight_of_a_shipment_is_a_price() {
        let kind: Kind = "logistics.shipment-planned.1".parse().unwrap();
        assert_eq!(field_scope(&kind, "freight"), PRICES_SCOPE);
        assert_eq!(field_scope(&kind, "document.1"), "logistics");
    }
}
