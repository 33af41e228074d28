//! Pins the reports of the earlier models to those that release 0.3.0 calculates.

use super::super::{AsOf, Model};
use super::market::day;
use super::random_market::{FIRMS, random_market};
use crate::credit::report::CreditReport;
use ledger::Hash;

#[test]
fn earlier_models_give_the_released_reports_byte_for_byte() {
    let mut reports = Vec::new();
    for seed in 0..20 {
        let (market, _) = random_market(seed, 60);
        let graph = market.graph_fixture();
        for profile in FIRMS.map(|firm| market.profile(firm)) {
            for (on, model) in [(115, Model::One), (115, Model::Two), (400, Model::Two)] {
                let as_of = AsOf {
                    height: 1,
                    time: day(on),
                };
                reports.push(graph.with_graph(|graph| CreditReport::new(&profile, graph, as_of, model)));
            }
        }
    }
    let bytes = ledger::canonical::to_bytes(&reports).unwrap();
    assert_eq!(
        Hash::of(&bytes).to_string(),
        "ed3663d20b2c5fe34347197d72b64106e6a91ccdb28e130cddccd9a8b97eaf0d"
    );
}
