//! Says between which countries goods usually go by road, so that the proposals for sea freight do not fit.

use formats::tax_numbers::is_eu_member;

/// The European countries outside the EU that lorries serve from it.
const NEIGHBOURS: [&str; 15] = [
    "AD", "AL", "BA", "CH", "GB", "LI", "MC", "MD", "ME", "MK", "NO", "RS", "SM", "UA", "XK",
];

/// Within one country, and within Europe.
pub(crate) fn is_overland(from: Option<&str>, to: Option<&str>) -> bool {
    let is_european = |country: &str| is_eu_member(country) || NEIGHBOURS.contains(&country);
    from.zip(to)
        .is_some_and(|(from, to)| from == to || (is_european(from) && is_european(to)))
}
