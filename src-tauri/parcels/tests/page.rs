//! Tests the consumer's page and its return requests.
