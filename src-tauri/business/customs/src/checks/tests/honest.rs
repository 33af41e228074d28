//! Check cases for truthful filings, some untidy, that must produce no findings.

use super::CheckCase;
use serde_json::json;

pub(super) fn cases() -> Vec<CheckCase> {
    [sale_cases(), goods_cases()].concat()
}

fn sale_cases() -> Vec<CheckCase> {
    check_cases! {
        "a parcel under IOSS": parcel {} => [];
        "toys by rail": container {} => [];
        "a parcel out of China": retail {} => [];
        "names and numbers in other notations": parcel {
            "declaration.consignee.name": "MUELLER, ANNA M.", "waybill.consignee.name": "A. Muller",
            "payments.0.order": "Invoice for w 1001", "declaration.transport_document": "LX 123 456 785 CN",
        } => [];
        "a third of ten": parcel {
            "orders.0.lines.0": {"number": 1, "item": "TS-1", "quantity": "3", "price": "20", "total": "60"},
            "declaration.lines.0.quantity": "3", "declaration.lines.0.price": "20.003",
            "declaration.lines.0.total": "60.01", "packed.0.quantity": "3",
        } => [];
        "a carrier that rounds up to the half kilogram": parcel {"waybill.gross": "1.5"} => [];
        "a scale that is two percent off": container {"waybill.gross": "1275"} => [];
        "a part of the order, the rest comes later": container {
            "orders.0.lines.0.quantity": "4000", "orders.0.lines.0.total": "80000", "orders.0.goods": "80000",
            "orders.0.total": "80900",
        } => [];
        "a deposit of a third between firms": container {"payments.0.amount": "6966.66"} => [];
        "two part payments": container {
            "payments.0.amount": "900", "payments.+": {"order": "PO-77", "amount": "20000", "currency": "eur"},
        } => [];
        "prices with tax in the shop, without it at the border": parcel {
            "orders.0.tax": "15.97", "declaration.lines.0.price": "10.084", "declaration.lines.0.total": "50.42",
            "declaration.lines.1.price": "33.61", "declaration.lines.1.total": "33.61", "declaration.goods": "84.03",
        } => [];
        "ten percent off": parcel {
            "orders.0.discount": "10", "orders.0.total": "96", "payments.0.amount": "96",
            "declaration.lines.0.price": "10.8", "declaration.lines.0.total": "54", "declaration.lines.1.price": "36",
            "declaration.lines.1.total": "36", "declaration.goods": "90",
        } => [];
        "ordered in dollars, declared in euros": container {
            "orders.0.currency": "USD", "payments.0.currency": "USD", "declaration.rate": "0.87",
            "declaration.goods": "17360", "declaration.lines.0.total": "17360",
        } => [];
        "ordered in tonnes, and half of it sent in kilograms": container {
            "orders.0.lines.0.quantity": "2", "orders.0.lines.0.unit": "TNE", "packed.0.unit": "KGM", "declaration.lines.0.unit": "KGM",
            "declaration.goods": "10000", "declaration.lines.0.total": "10000",
        } => [];
        "yuan are renminbi": retail {"payments.0.currency": "RMB"} => [];
        "last year's certificate beside this year's": container {
            "certificates.+": {"number": "T:0", "standard": "EN 71-3:2019", "until": "2025-12-31", "covers": ["product:T-9"]},
        } => [];
        "a name in Chinese and in Latin letters": parcel {"waybill.consignee.name": "安娜·穆勒"} => [];
    }
}

fn goods_cases() -> Vec<CheckCase> {
    check_cases! {
        "forty cartons on two pallets": container {"waybill.packages": 2, "waybill.package_kind": "PX"} => [];
        "made in Vietnam, sent from China, traced": container {
            "declaration.lines.0.origin": "VN", "packed.0.origin": "VN",
        } => [];
        "goods of two orders in one parcel": parcel {
            "orders.0.lines": [{"item": "TS-1", "quantity": "5", "total": "60"}], "orders.0.goods": "60",
            "orders.0.total": "66",
            "orders.+": {
                "number": "W-1002", "goods": "40", "freight": "0", "total": "40", "currency": "EUR",
                "lines": [{"item": "wa-7", "quantity": "1", "total": "40"}]
            },
        } => [];
        "one item in two lines, by lots of two countries": container {
            "declaration.lines.0.quantity": "600", "declaration.lines.0.total": "12000",
            "declaration.lines.0.net": "660", "declaration.lines.0.gross": "750",
            "declaration.lines.+": {
                "item": "product:T-9", "tariff": "9503004900", "description": "Wooden toy train", "origin": "VN",
                "quantity": "400", "unit": "H87", "total": "8000", "net": "440", "gross": "500"
            },
            "packed.0.quantity": "600",
            "packed.+": {"item": "product:T-9", "quantity": "400", "unit": "H87", "origin": "VN"},
        } => [];
        "the same buyer again after two weeks": parcel {
            "earlier": [{"number": "LRN-0", "date": "2026-11-17", "consignee": {"name": "Anna Müller"}, "euros": "120"}],
        } => [];
        "another Anna Müller": parcel {
            "earlier": [{
                "number": "LRN-0", "date": "2026-11-30",
                "consignee": {"name": "Anna Müller", "address": "Gartenweg 7, 01067 Dresden"}, "euros": "120"
            }],
        } => [];
        "the declaration itself, amended": parcel {
            "earlier": [{
                "number": "LRN-1", "date": "2026-12-01", "transport_document": "LX123456785CN",
                "consignee": {"name": "Anna Müller"}, "euros": "100"
            }],
        } => [];
        "a transport number used again after a year": parcel {
            "earlier": [{"number": "LRN-0", "date": "2025-11-30", "transport_document": "LX123456785CN"}],
        } => [];
        "a dog's toy of rubber": parcel {
            "declaration.lines.1.tariff": "401699", "declaration.lines.1.description": "Dog toy, rubber",
            "orders.0.lines.1.description": "Toy for dogs",
        } => [];
        "a watch strap is no watch": parcel {
            "declaration.lines.1.tariff": "911390", "declaration.lines.1.description": "Watch strap, leather",
            "orders.0.lines.1.description": "Strap for a watch",
        } => [];
        "goods by their kind, in a general word and a telling one": parcel {
            "declaration.lines.1.description": "Accessories: watch of steel",
            "waybill.description": "Toys and T-shirts, cotton",
        } => [];
        "no order, and a payment with tax and duty in it": parcel {"orders": [], "payments.0.amount": "132"} => [];
        "an order read alone": parcel {"declaration": null, "waybill": null, "payments": [], "packed": []} => [];
        "one more as a gift, without a price": retail {
            "orders.0.lines.+": {
                "number": 2, "item": "SC-3", "quantity": "1", "unit": "H87", "price": "0", "total": "0"
            },
            "declaration.lines.0.quantity": "4", "declaration.lines.0.price": "74.925",
            "declaration.lines.0.measures": [],
        } => [];
        "no product identifiers before 1 November 2026": parcel {
            "declaration.date": "2026-10-31", "declaration.lines.0.merchant": null,
            "declaration.lines.0.manufacturer": null, "declaration.lines.0.standard": null,
        } => [];
    }
}
