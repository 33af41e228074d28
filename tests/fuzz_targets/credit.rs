//! The fuzz target for attested credit reports, and its seeds.

use super::assert_stable_round_trip;
use ledger::{Party, SecretKey, Time};
use node::{CreditQuestion, CreditStatement};
use serde_json::json;
use systems::credit::report::CreditReport;
use systems::credit::score::{AsOf, Model, Profile, TradeGraph};

/// Parses a question for a credit report and the statement that answers it.
pub fn fuzz_credit(bytes: &[u8]) {
    let question = |bytes: &[u8]| serde_json::from_slice::<CreditQuestion>(bytes);
    assert_stable_round_trip("question", bytes, question, |read| json!(read).to_string().into_bytes());
    let statement = |bytes: &[u8]| serde_json::from_slice::<CreditStatement>(bytes);
    assert_stable_round_trip("statement", bytes, statement, |read| {
        json!(read).to_string().into_bytes()
    });
}

/// One valid message of each kind.
pub fn seeds() -> Vec<Vec<u8>> {
    let party = Party::of(SecretKey::from_seed(&[1; 32]).public());
    let graph = TradeGraph {
        is_operator: &|_| false,
        partners: &|_| Vec::new(),
        vouchers: &|_| Vec::new(),
    };
    let as_of = AsOf {
        height: 1,
        time: Time::MIN,
    };
    let report = CreditReport::new(&Profile::new(party), &graph, as_of, Model::Three);
    let messages = [
        json!(CreditQuestion::Firm(party)),
        json!({ "inquiry": format!("inquiry:{party}:Q-1") }),
        json!(CreditStatement::Report(report)),
    ];
    messages.map(|message| message.to_string().into_bytes()).into()
}
