//! Keeps the books of our stock: derives its moves, and builds its counts and scrap.

pub(super) mod arrival;
pub mod counts;
pub mod items;
pub mod loss;
pub mod overdrawn;
pub(crate) mod packings;
pub mod shelves;
pub mod stock;
