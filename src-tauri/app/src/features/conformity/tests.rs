//! Tests certificates, claims and tickets.
