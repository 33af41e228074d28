//! Check cases with one defect each, and the findings it must produce.

use super::CheckCase;
use serde_json::json;

pub(super) fn cases() -> Vec<CheckCase> {
    [
        money_cases(),
        goods_cases(),
        tariff_cases(),
        legal_cases(),
        other_cases(),
    ]
    .concat()
}

fn money_cases() -> Vec<CheckCase> {
    check_cases! {
        "a line declared at a tenth": parcel {
            "declaration.lines.1.price": "4", "declaration.lines.1.total": "4", "declaration.goods": "64",
        } => ["amount.line"];
        "goods declared at half, without lines": container {
            "declaration.lines": [], "declaration.goods": "10000",
        } => ["amount.goods"];
        "more was paid than the order says": container {"payments.0.amount": "45000"} => ["amount.paid"];
        "five times as much was paid as is declared": parcel {
            "orders": [], "payments.0.amount": "530",
        } => ["amount.declared"];
        "a consumer paid less": parcel {"payments.0.amount": "90"} => ["amount.less"];
        "freight left out": retail {"declaration.freight": "0"} => ["amount.carriage"];
        "a line that does not multiply": parcel {"orders.0.lines.0.price": "2"} => ["arithmetic.line"];
        "a published sample: 100 times 20 is 200": retail {
            "declaration.lines.0.quantity": "100", "declaration.lines.0.price": "20",
            "declaration.lines.0.total": "200", "orders.0.lines.0.quantity": "100", "orders.0.lines.0.price": "20",
            "orders.0.lines.0.total": "2000", "orders.0.goods": "12345678912345.12345",
            "declaration.lines.0.measures": [],
        } => ["arithmetic.line", "arithmetic.sum", "amount.line", "amount.less"];
        "lines that do not sum up": parcel {"declaration.goods": "80"} => ["arithmetic.sum"];
        "an order whose total is another": parcel {
            "orders.0.total": "86", "payments.0.amount": "86",
        } => ["arithmetic.paid"];
        "a line in another currency": retail {"orders.0.lines.0.currency": "USD"} => ["currency.line"];
        "dollars declared as yen": container {"declaration.currency": "JPY"} => ["currency.same"];
        "no rate": container {
            "declaration.currency": "USD", "declaration.goods": "23000", "declaration.lines.0.total": "23000",
        } => ["currency.rate"];
        "paid in another currency": container {
            "payments.0.currency": "USD", "payments.0.amount": "24035",
        } => ["currency.paid"];
        "a negative quantity": parcel {
            "declaration": null, "packed": [], "orders.0.lines.0.quantity": "-5", "orders.0.lines.0.total": null,
        } => ["zero.line"];
        "nothing was paid": container {"payments.0.amount": "0"} => ["zero.cell"];
        "a gift without value": parcel {
            "declaration.lines.+": {
                "number": 3, "item": "GI-1", "tariff": "482010", "description": "Notebook of paper", "quantity": "1",
                "total": "0", "merchant": "GI-1", "manufacturer": "GI-1", "no_standard": true
            },
            "packed.+": {"item": "GI-1", "quantity": "1"},
        } => ["zero.gift"];
    }
}

fn goods_cases() -> Vec<CheckCase> {
    check_cases! {
        "net above gross": parcel {"declaration.lines.1.gross": "0.05"} => ["mass.net"];
        "lines heavier than the whole": container {"declaration.lines.0.gross": "2500"} => ["mass.sum"];
        "half the mass of the waybill": container {"waybill.gross": "2500"} => ["mass.waybill"];
        "a package less": container {"declaration.packages": 49} => ["packages.waybill"];
        "goods that are not declared": parcel {
            "packed.+": {"item": "PH-2", "quantity": "1", "unit": "H87"},
        } => ["quantity.hidden"];
        "fewer declared than packed": parcel {"packed.0.quantity": "8"} => ["quantity.packed"];
        "tonnes are packed, as many kilograms declared": container {
            "packed.0.unit": "TNE", "declaration.lines.0.unit": "KGM", "orders.0.lines.0.unit": "KGM",
        } => ["quantity.packed"];
        "declared and not sent": parcel {"packed": [{"item": "TS-1", "quantity": "5"}]} => ["quantity.absent"];
        "more declared than ordered": retail {
            "declaration.lines.0.quantity": "4", "declaration.lines.0.price": null,
            "declaration.lines.0.total": "399.6", "declaration.lines.0.measures": [],
        } => ["quantity.more"];
        "fewer declared than ordered": retail {
            "declaration.lines.0.quantity": "1", "declaration.lines.0.total": "99.9",
            "declaration.lines.0.measures": [],
        } => ["quantity.less"];
        "ordered and in no line": retail {
            "orders.0.lines.+": {"number": 2, "item": "SC-4", "quantity": "1", "total": "0"},
        } => ["quantity.left"];
        "two quantities in one unit": retail {"declaration.lines.0.measures.0.quantity": "200"} => ["quantity.unit"];
        "another origin than traced": container {"declaration.lines.0.origin": "VN"} => ["origin.traced"];
        "part of it from elsewhere": container {
            "packed.0.quantity": "600",
            "packed.+": {"item": "product:T-9", "quantity": "400", "unit": "H87", "origin": "VN"},
        } => ["origin.mixed"];
        "origin and dispatch differ, untraced": container {
            "packed": [], "declaration.lines.0.origin": "VN",
        } => ["origin.dispatch"];
        "numbers with a gap": parcel {"declaration.lines.1.number": 3} => ["numbering.gap"];
        "a number twice": parcel {"orders.0.lines.1.number": 1} => ["numbering.gap"];
    }
}

fn tariff_cases() -> Vec<CheckCase> {
    check_cases! {
        "gifts": parcel {"declaration.lines.1.description": "Gifts"} => ["description.vague"];
        "a parcel, in Chinese": retail {"waybill.description": "包裹"} => ["description.vague"];
        "three general words": parcel {
            "waybill.description": "Clothes, accessories & 2 toys",
        } => ["description.vague"];
        "one letter": retail {"declaration.lines.0.description": "v"} => ["description.vague"];
        "knitted goods in the chapter of woven ones": parcel {
            "declaration.lines.0.tariff": "620520",
        } => ["tariff.words"];
        "diapers as semiconductors": retail {
            "declaration.lines.0.tariff": "8541401000", "declaration.lines.0.description": "花王纸尿裤",
            "orders.0.lines.0.description": null,
        } => ["tariff.words"];
        "sold as a watch, declared as a plastic part": parcel {
            "declaration.lines.1.tariff": "392690", "declaration.lines.1.description": "Band of plastic",
        } => ["tariff.words"];
        "cotton by its lot, polyester by its code": parcel {
            "declaration.lines.0.tariff": "611030", "declaration.lines.0.description": "Pullover",
        } => ["tariff.material"];
        "cotton under other materials": parcel {"declaration.lines.0.tariff": "610990"} => ["tariff.others"];
        "silk by its name, wool by its code": retail {
            "declaration.lines.0.tariff": "6214200000",
        } => ["tariff.material"];
        "four digits in H7": parcel {"declaration.lines.0.tariff": "6109"} => ["tariff.digits"];
    }
}

fn legal_cases() -> Vec<CheckCase> {
    check_cases! {
        "a toy without certificate": container {"certificates": []} => ["certificate.missing"];
        "a revoked certificate": container {
            "certificates.0.revoked": true,
        } => ["certificate.revoked", "certificate.missing"];
        "an expired certificate": container {
            "certificates.0.until": "2026-11-30",
        } => ["certificate.expired", "certificate.missing"];
        "a revoked certificate that the declaration leaves out": parcel {
            "certificates": [{"number": "C-1", "standard": "OEKO-TEX 100", "revoked": true, "covers": ["TS-1"]}],
        } => ["certificate.revoked"];
        "an expired certificate that the declaration leaves out": parcel {
            "certificates": [{"number": "C-1", "standard": "OEKO-TEX 100", "until": "2026-11-30", "covers": ["TS-1"]}],
        } => ["certificate.expired"];
        "a certificate from tomorrow": container {
            "certificates.0.from": "2026-12-02",
        } => ["certificate.early", "certificate.missing"];
        "a certificate of other goods": container {
            "certificates.0.covers": ["product:T-8"],
        } => ["certificate.scope", "certificate.missing"];
        "no product identifiers": parcel {
            "declaration.lines.0.manufacturer": null, "declaration.lines.0.standard": null,
        } => ["identifiers.missing"];
        "a standard number, and none": parcel {"declaration.lines.0.no_standard": true} => ["identifiers.both"];
        "a wrong check digit": parcel {"declaration.lines.0.standard": "4006381333932"} => ["identifiers.digit"];
        "a number as long as a story": parcel {
            "declaration.lines.0.manufacturer": ("8".repeat(65)),
        } => ["identifiers.long"];
        "a code that ended on 1 July 2026": parcel {"declaration.procedures": ["C07", "F48"]} => ["procedure.gone"];
        "a European code in China": retail {"declaration.procedures": ["F49"]} => ["procedure.regime"];
        "two ways of paying tax": parcel {"declaration.procedures": ["F48", "F53"]} => ["procedure.together"];
        "no way of paying tax": parcel {
            "declaration.procedures": [], "declaration.lines.0.tariff": "6109100010",
            "declaration.lines.1.tariff": "9102110000",
        } => ["procedure.missing"];
        "IOSS without its number": parcel {"declaration.ioss": null} => ["procedure.ioss"];
        "IOSS with another number": parcel {"declaration.ioss": "DE123456789"} => ["procedure.ioss-form"];
        "low value of EUR 20,000": container {
            "declaration.regime": "eu-h7", "declaration.procedures": ["F53"],
        } => ["procedure.value"];
        "the same in dollars, without a rate": container {
            "declaration.regime": "eu-h7", "declaration.procedures": ["F53"],
            "declaration.currency": "USD", "orders.0.currency": "USD", "payments.0.currency": "USD",
        } => ["procedure.rate"];
        "and with one": container {
            "declaration.regime": "eu-h7", "declaration.procedures": ["F53"],
            "declaration.currency": "USD", "orders.0.currency": "USD", "payments.0.currency": "USD", "declaration.euro": "0.87",
        } => ["procedure.value"];
        "a mode that is none": retail {"declaration.mode": "0101"} => ["procedure.mode"];
        "no order": retail {"orders": []} => ["papers.order"];
        "no waybill": retail {"waybill": null} => ["papers.waybill"];
        "no payment, when it was needed": retail {
            "payments": [], "declaration.date": "2024-12-14",
        } => ["papers.payment"];
    }
}

fn other_cases() -> Vec<CheckCase> {
    let before = |order: &str, euros: &str| {
        json!([{"number": "LRN-0", "date": "2026-11-29", "transport_document": "LX123456771CN", "order": order,
            "consignee": {"name": "Anna Mueller", "address": "Hauptstr. 1, Düsseldorf"}, "euros": euros}])
    };
    check_cases! {
        "another order's number": parcel {"declaration.order": "W-2001"} => ["number.order"];
        "another waybill": parcel {"waybill.number": "LX123456771CN"} => ["number.transport"];
        "another consignee": parcel {"waybill.consignee.name": "Peter Schulz"} => ["party.consignee"];
        "another consignee of the same name": parcel {"waybill.consignee.name": "Peter Müller"} => ["party.partly"];
        "another consignee, in Chinese": retail {
            "orders.0.consignee.name": "焦洪宇", "waybill.consignee": {"name": "李小可"},
        } => ["party.consignee"];
        "another seller": retail {
            "payments.0.payee.number": "6101960XYZ", "waybill.sender": null, "declaration.exporter": null,
        } => ["party.seller"];
        "somebody else paid": retail {
            "orders.0.buyer": {"name": "Jean Dupont"}, "payments.0.payer": {"name": "Li Wei"},
        } => ["party.payer"];
        "a transport document used before": parcel {
            "earlier": [{"number": "LRN-0", "date": "2026-11-20", "transport_document": "LX 123456785 CN"}],
        } => ["transport.used"];
        "no transport document": parcel {"declaration.transport_document": null} => ["transport.missing"];
        "one order in two parcels": parcel {"earlier": (before("W 1001", "140"))} => ["split.order"];
        "two orders in three days": parcel {"earlier": (before("W-0999", "60"))} => ["split.buyer"];
    }
}
