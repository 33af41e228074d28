//! Re-exports the reply types of all calls for [`crate::call`].

pub use crate::contracts_reply::*;
pub use crate::credit_reply::*;
pub use crate::customs_reply::*;
pub use crate::direct_exchange_reply::*;
pub use crate::documents_reply::*;
pub use crate::export_reply::*;
pub use crate::gazetteer::calls::{PlaceList, PlaceLocation, PlaceMatch, PlaceQuery};
pub use crate::goods_reply::*;
pub use crate::import_reply::*;
pub use crate::keys_reply::*;
pub use crate::market_reply::*;
pub use crate::network_reply::*;
pub use crate::record_reply::*;
pub use crate::reply::*;
pub use crate::tariff::TariffLine;
