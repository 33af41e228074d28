//! Tests that a caller who repeats `sign` learns what the first attempt has signed.

use crate::testing::network::Machine;
use crate::testing::{TestFolder, app_with_firm, product_payload};
use base::error::UserError;
use base::i18n::Language;
use serde_json::{Value, json};

fn firm() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

fn sign_call(firm: &Machine, numbers: &[&str]) -> Value {
    let payloads = Vec::from_iter(numbers.iter().map(|number| product_payload(number)));
    let review = firm.call(json!({ "call": "review", "payloads": payloads }));
    json!({ "call": "sign", "review": review["review"], "draft": null })
}

fn refusal(firm: &Machine, sign: &Value) -> UserError {
    let error: UserError = serde_json::from_value(firm.app().call(sign.clone()).unwrap_err()).unwrap();
    assert_eq!(error.code, "review-gone");
    error
}

#[test]
fn a_repeat_names_the_records_for_a_week_and_across_restarts() {
    let mut firm = firm();
    let signed = sign_call(&firm, &["A", "B"]);
    let never_signed = sign_call(&firm, &["C"]);
    let result = firm.call(signed.clone());
    let ids = [0, 1].map(|position| result["records"][position][0].as_str().unwrap());
    for day in [0, 6] {
        firm.start_on_day(day);
        firm.call(sign_call(&firm, &[&format!("DAY{day}")]));
        let error = refusal(&firm, &signed);
        assert_eq!(error.values["records"], ids.join(" "));
        assert!(error.message(Language::En).contains("signed already"));
        assert!(refusal(&firm, &never_signed).values.is_empty());
    }
    firm.start_on_day(8);
    firm.call(sign_call(&firm, &["LATER"]));
    assert!(refusal(&firm, &signed).values.is_empty());
}

#[test]
fn a_repeat_during_the_first_attempt_waits_for_its_outcome() {
    let firm = firm();
    let sign = sign_call(&firm, &["A"]);
    let outcomes = std::thread::scope(|scope| {
        let attempts = [(); 4].map(|()| scope.spawn(|| firm.app().call(sign.clone())));
        attempts.map(|attempt| attempt.join().unwrap())
    });
    let [Ok(signed)] = Vec::from_iter(outcomes.iter().filter(|outcome| outcome.is_ok()))[..] else {
        panic!("{outcomes:?}");
    };
    for repeat in outcomes.iter().filter_map(|outcome| outcome.as_ref().err()) {
        assert_eq!(repeat["values"]["records"], signed["records"][0][0]);
    }
}
