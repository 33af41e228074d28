//! A firm with a shop, stock and orders.
