//! The trade of the test: a lot made of a supplier's cotton and sold to 300 customers.

use super::network::{Alliance, OPERATORS, party, subject};
use ledger::Subject;
use ledger::disclosure::Audience;
use serde_json::{Value, json};

pub const MAKER: &str = "Xi'an Home Textiles";
pub const SUPPLIER: &str = "Huaxin Cotton";
pub const CUSTOMERS: usize = 300;
/// The first customers are members; the others are the maker's partners without a key.
const MEMBERS: usize = 12;
/// The volume of the lot.
pub const MADE: i64 = 987_654;

pub fn lot() -> Subject {
    subject("lot", MAKER, "L-2041")
}

pub fn customer_name(number: usize) -> String {
    format!("Customer-{number:03}")
}

pub fn customer(number: usize) -> Audience {
    if number < MEMBERS {
        Audience::Party(party(&customer_name(number)))
    } else {
        Audience::Partner(subject("partner", MAKER, &customer_name(number)))
    }
}

pub fn shipment(number: usize) -> Subject {
    subject("shipment", MAKER, &format!("Sale-{number:03}"))
}

fn profile(name: &str) -> Value {
    json!({"name": {"en": name}, "country": "DE", "identifiers": [], "roles": ["buyer"]})
}

fn day(day: u32) -> Value {
    json!({"time": format!("2026-01-{day:02}T04:00:00.000Z"), "zone": "+08:00"})
}

fn place(name: &str, locode: &str) -> Value {
    json!({"name": name, "locode": locode})
}

fn amount(value: i64, unit: &str) -> Value {
    json!({"value": value, "scale": 0, "unit": unit})
}

fn plan(number: &str, from: &str, consignee: Value) -> Value {
    let legs = json!([{"from": place("Xi'an", "CNXIA"), "to": place("Duisburg", "DEDUI"), "mode": "rail"}]);
    json!({"number": number, "consignor": {"party": party(from)}, "consignee": consignee, "legs": legs})
}

fn packing(shipment: &Subject, goods: &Subject, quantity: Value) -> Value {
    let packages = json!([{"mark": "1/1", "kind": "CT", "contents": [{"subject": goods, "quantity": quantity}]}]);
    json!({"shipment": shipment, "packages": packages, "place": place("Xi'an", "CNXIA"), "at": day(10)})
}

fn deliver(alliance: &Alliance, holder: &str, shipment: &Subject) {
    let origin = place("Xi'an", "CNXIA");
    let destination = place("Duisburg", "DEDUI");
    for (kind, place) in [("logistics.departed", &origin), ("logistics.arrived", &destination)] {
        let moved = json!({"shipment": shipment, "place": place, "at": day(11), "mode": "rail"});
        alliance.submit(holder, kind, moved);
    }
    let delivered = json!({"shipment": shipment, "place": destination, "at": day(12), "packages": 1});
    alliance.submit(holder, "logistics.delivered", delivered);
}

fn admit(alliance: &Alliance) {
    let register = |name: &str| alliance.sign(name, "parties.registered", json!({"profile": profile(name)}));
    alliance.confirm(OPERATORS.map(register).to_vec());
    let mut members: Vec<String> = (0..MEMBERS).map(customer_name).collect();
    members.extend([MAKER, SUPPLIER].map(str::to_owned));
    let mut votes = Vec::new();
    for member in &members {
        let vote = json!({"party": party(member), "standing": "admitted", "reason": "known to us"});
        let operators = OPERATORS[..2].iter();
        votes.extend(operators.map(|operator| alliance.sign(operator, "alliance.member-voted", vote.clone())));
    }
    alliance.confirm(votes);
    alliance.confirm(members.iter().map(|name| register(name)).collect());
}

fn make(alliance: &Alliance) {
    let cotton = json!({"number": "Combed", "name": {"en": "Huaxin combed cotton"}, "unit": "KGM", "hs": "520100"});
    let cover = json!({"number": "DC-1", "name": {"en": "Duvet cover", "zh": "被套"}, "unit": "H87", "hs": "630221"});
    let defined = [(SUPPLIER, cotton), (MAKER, cover)];
    alliance.confirm(
        defined
            .map(|(owner, body)| alliance.sign(owner, "supply-chain.product-defined", body))
            .to_vec(),
    );
    let bale = subject("lot", SUPPLIER, "Bale-7");
    let inbound = subject("shipment", SUPPLIER, "Inbound");
    let made = json!({"number": "Bale-7", "product": subject("product", SUPPLIER, "Combed"), "origin": "CN",
        "quantity": amount(500_000, "KGM"), "place": place("Huaxin mill", "CNXIA"), "at": day(5)});
    alliance.submit(SUPPLIER, "supply-chain.lot-made", made);
    let planned = plan("Inbound", SUPPLIER, json!({"party": party(MAKER)}));
    alliance.submit(SUPPLIER, "logistics.shipment-planned", planned);
    alliance.submit(
        SUPPLIER,
        "logistics.packed",
        packing(&inbound, &bale, amount(500_000, "KGM")),
    );
    deliver(alliance, SUPPLIER, &inbound);
    let inputs = json!([{"lot": bale, "quantity": amount(500_000, "KGM"), "received_in": inbound}]);
    let product = subject("product", MAKER, "DC-1");
    let outputs = json!([{"number": "L-2041", "product": product, "quantity": amount(MADE, "H87")}]);
    let processed = json!({"inputs": inputs, "outputs": outputs, "place": place("Xi'an", "CNXIA"), "at": day(6)});
    alliance.submit(MAKER, "supply-chain.processed", processed);
}

/// Runs the trade up to the delivery to customer 0.
pub fn run(alliance: &Alliance) {
    admit(alliance);
    make(alliance);
    let named = |name: String| json!({"number": name, "profile": profile(&name)});
    let partners = (MEMBERS..CUSTOMERS).map(customer_name).map(named);
    alliance.confirm(
        partners
            .map(|body| alliance.sign(MAKER, "parties.partner-named", body))
            .collect(),
    );
    let plans = (0..CUSTOMERS).map(|number| {
        let consignee = match customer(number) {
            Audience::Party(party) => json!({"party": party}),
            partner => json!({"partner": partner}),
        };
        let body = plan(&format!("Sale-{number:03}"), MAKER, consignee);
        alliance.sign(MAKER, "logistics.shipment-planned", body)
    });
    alliance.confirm(plans.collect());
    let packings = (0..CUSTOMERS).map(|number| packing(&shipment(number), &lot(), amount(40, "H87")));
    alliance.confirm(
        packings
            .map(|body| alliance.sign(MAKER, "logistics.packed", body))
            .collect(),
    );
    deliver(alliance, MAKER, &shipment(0));
}

/// The supplier recalls the cotton, and the maker the lot for another reason.
pub fn recall(alliance: &Alliance) {
    let recall = |owner: &str, goods: Subject, hazard: &str, reason: &str| {
        let reason = json!({"en": reason});
        let instruction = json!({"en": "Stop selling"});
        let body = json!({"about": [goods], "hazard": hazard, "reason": reason, "instruction": instruction});
        alliance.submit(owner, "supply-chain.recalled", body);
    };
    recall(
        SUPPLIER,
        subject("lot", SUPPLIER, "Bale-7"),
        "serious",
        "Huaxin found pesticide",
    );
    recall(MAKER, lot(), "quality", "The zip may jam");
}
