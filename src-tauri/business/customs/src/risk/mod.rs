//! The risk model: trained on an authority's labelled declarations, it gives each declaration a sum of points. Nothing
//! here needs a ledger.

mod fit;
pub mod model;
pub(crate) mod prices;
pub mod table;
pub mod train;
pub(crate) mod types;

pub use model::Model;
pub use table::Declarations;
pub use train::{TrainOptions, train};
