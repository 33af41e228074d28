//! The risk model: trained on an authority's labelled declarations, it gives each declaration a sum of points. Nothing
//! here needs a ledger (decision 0065).

mod fit;
mod model;
pub(crate) mod prices;
pub(crate) mod table;
#[cfg(test)]
pub(crate) mod tests;
mod train;

pub(crate) use model::Pattern;
pub use model::{Model, Score};
pub use table::Declarations;
pub use train::{TrainOptions, train};
