//! Tests shipping a selection, its tracking numbers and the confirmation for the shop.
