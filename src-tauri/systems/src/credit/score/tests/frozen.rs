//! Pins the reports of each model to those that its release calculates.

use super::super::{AsOf, Model};
use super::market::day;
use super::random_market::{FIRMS, random_market};
use crate::credit::report::CreditReport;
use ledger::Hash;

/// The hash of the reports of random markets, by each model on its day.
fn hash_of_reports(models: &[(i64, Model)]) -> String {
    let mut reports = Vec::new();
    for seed in 0..20 {
        let (market, _) = random_market(seed, 60);
        let graph = market.graph_fixture();
        for profile in FIRMS.map(|firm| market.profile(firm)) {
            for &(on, model) in models {
                let as_of = AsOf {
                    height: 1,
                    time: day(on),
                };
                reports.push(graph.with_graph(|graph| CreditReport::new(&profile, graph, as_of, model)));
            }
        }
    }
    let bytes = ledger::canonical::to_bytes(&reports).unwrap();
    Hash::of(&bytes).to_string()
}

#[test]
fn model_of_set_5_gives_the_released_reports_byte_for_byte() {
    assert_eq!(
        hash_of_reports(&[(115, Model::Three), (400, Model::Three)]),
        "48a480e4e49e8248a88dc27557bb5ee8a674a7b607c5a27374b2a22af2c1912c"
    );
}

#[test]
fn earlier_models_give_the_released_reports_byte_for_byte() {
    assert_eq!(
        hash_of_reports(&[(115, Model::One), (115, Model::Two), (400, Model::Two)]),
        "ed3663d20b2c5fe34347197d72b64106e6a91ccdb28e130cddccd9a8b97eaf0d"
    );
}
