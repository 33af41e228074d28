//! The calls that search places and the tariff.

use crate::call::Host;
use crate::calls;
use crate::local::settings;
use base::convert::check_limit;
use base::error::Result;
use formats::gazetteer::types::{PlaceList, PlaceLocation, PlaceMatch, PlaceQuery, TariffLine};
use formats::{gazetteer, tariff};

calls!(
    /// Search the tariff nomenclature (HS 2022), best match first.
    fn tariff(
        host: &dyn Host,
        /// Keywords in any supported language, or a tariff code or its prefix.
        text: String,
        /// 1–100.
        limit: u32,
    ) -> Result<Vec<TariffLine>> {
        let (language, limit) = (settings::language(host.local_store())?, check_limit(limit, 100)?);
        Ok(tariff::search(&text, language, limit as usize))
    }

    /// Places of UN/LOCODE, best first.
    fn places(_host: &dyn Host, #[serde(flatten)] query: PlaceQuery) -> Result<Vec<PlaceMatch>> {
        gazetteer::calls::search_places(&query)
    }

    /// Coordinates and time zones of places.
    fn locate(_host: &dyn Host, #[serde(flatten)] list: PlaceList) -> Result<Vec<PlaceLocation>> {
        Ok(gazetteer::calls::locate(&list))
    }
);
