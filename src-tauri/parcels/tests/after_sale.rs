//! Tests returns, refunds, recalls to consumers and erasure.
