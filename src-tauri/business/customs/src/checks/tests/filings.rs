//! Check cases for filings on the ledger, where a missing document or cost is also a finding.

use super::CheckCase;
use serde_json::json;

pub(super) fn cases() -> Vec<CheckCase> {
    [coverage_cases(), valuation_cases()].concat()
}

fn coverage_cases() -> Vec<CheckCase> {
    check_cases! {
        "everything is there": parcel {} => [];
        "no order": parcel {"orders": [], "payments": []} => ["amount.no-order"];
        "an order without prices": parcel {"orders.0.goods": null} => ["amount.no-prices"];
        "sealed values": parcel {"declaration.goods": null} => ["amount.no-values"];
        "a line that nobody ordered": parcel {"orders.0.lines.1.item": "WA-8"} => ["amount.no-line"];
        "nothing packed": parcel {"packed": []} => ["quantity.unpacked", "origin.unpacked"];
        "packed by mass, declared by the piece": parcel {"packed.0.unit": "KGM"} => ["quantity.uncompared"];
        "a lot without origin": parcel {"packed.0.origin": null} => ["origin.uncompared"];
        "a bare shipment": parcel {"waybill": {}} => ["mass.uncompared", "packages.uncompared", "number.uncompared"];
        "a certificate that is not here": parcel {"declaration.lines.0.certificates": ["C-9"]} => ["certificate.unknown"];
    }
}

fn valuation_cases() -> Vec<CheckCase> {
    check_cases! {
        "CIF is the value at the border": container {"declaration.incoterm": "CIF"} => [];
        "no Incoterm": container {} => ["valuation.no-incoterm"];
        "another Incoterm than ordered": container {
            "declaration.incoterm": "CIF", "orders.0.incoterm": "FOB",
        } => ["valuation.incoterm"];
        "ex works": container {"declaration.incoterm": "EXW"}
            => ["valuation.pre-carriage", "valuation.loading", "valuation.freight", "valuation.insurance"];
        "unloaded": container {"declaration.incoterm": "DPU"} => ["valuation.on-carriage", "valuation.unloading"];
        "duty paid": container {
            "declaration.incoterm": "DDP", "declaration.costs": {"on-carriage": "0"},
        } => ["valuation.duties"];
        "a negative cost": container {
            "declaration.incoterm": "CIF", "declaration.costs": {"additions": "-5"},
        } => ["valuation.amount"];
        "more deducted than invoiced": container {
            "declaration.incoterm": "DAP", "declaration.costs": {"on-carriage": "20001"},
        } => ["valuation.exceeded"];
        "invoiced freight is left out": container {
            "declaration.incoterm": "FOB", "declaration.freight": "900", "declaration.costs": {"freight": "0", "insurance": "0"},
        } => ["valuation.invoiced"];
    }
}
