//! The consumer's page and its return requests.
