//! Maps columns such as `ETA Hamburg`. Only the rows tell whether that place ends the route or lies on the way.

use super::Header;
use crate::places;
use crate::status_words::{self, Context, StatusKind};
use crate::table::{Mapping, Table};

/// The field and the place of a header that names an ETA or ETD at a place.
pub(super) fn forecast_at_place(header: &Header) -> Option<(&'static str, String)> {
    let phrase = status_words::read(&header.name, &Context::default());
    let [said] = &phrase.statements[..] else { return None };
    let field = match said.kind {
        StatusKind::Eta => "eta",
        StatusKind::Etd => "departs",
        _ => return None,
    };
    Some((field, said.place.clone().filter(|_| phrase.assumed.is_empty())?))
}

pub(super) fn map_forecasts(table: &Table, mapping: &mut Mapping) {
    for (column, header) in table.headers.iter().enumerate() {
        let column_of = |field: &str| {
            let is_mapped = |header: &String| mapping.columns.get(header).is_some_and(|mapped| mapped == field);
            table.headers.iter().position(is_mapped)
        };
        if mapping.columns.contains_key(header) {
            continue;
        }
        let Some((field, place)) = forecast_at_place(&Header::parse(header)) else {
            continue;
        };
        let (None, Some(end)) = (column_of(field), column_of(if field == "eta" { "to" } else { "from" })) else {
            continue;
        };
        let dated = table.rows.iter().filter(|(_, row)| !row.text(column).is_empty());
        let ends: std::collections::BTreeSet<&str> = dated.map(|(_, row)| row.text(end)).collect();
        let place = places::parse(&place, false).0;
        if !ends.is_empty()
            && ends
                .iter()
                .all(|end| status_words::is_nearby(&place, &places::parse(end, true).0))
        {
            mapping.columns.insert(header.clone(), field.to_owned());
        }
    }
}
