//! Tests of the route table and the refusal codes.

use super::*;
use std::collections::BTreeSet;

#[test]
fn route_table_lists_every_path_once_in_order() {
    let limits = Limits::default();
    for (place, route) in limits.routes.iter().enumerate() {
        assert_eq!(route.path as usize, place);
        assert_eq!(
            limits.route_for_url(route.url).map(|found| found.path),
            Some(route.path)
        );
        assert!(route.url.starts_with("/v1/"));
        assert!(route.method == Method::POST || route.max_request == 0);
        assert!(route.per_minute >= route.burst && route.burst > 0);
        assert!(route.timeout > limits.grace);
    }
    assert_eq!(limits.route_for_url("/v1/"), None);
}

#[test]
fn refusal_codes_are_unique_and_round_trip() {
    let codes: BTreeSet<&str> = Refusal::ALL.iter().map(|refusal| refusal.code()).collect();
    assert_eq!(codes.len(), Refusal::ALL.len());
    for refusal in Refusal::ALL {
        assert_eq!(Refusal::from_code(refusal.code()), Some(refusal));
        assert!((400..600).contains(&refusal.status()));
        assert!(refusal.status() < 500 || refusal.penalty() == 0);
    }
}
