//! Returns, refunds, recalls to consumers and erasure.
