//! Asks for the origin of a new lot where neither its row nor its product settles it.

use crate::files::documents::context::Context;
use crate::files::products::catalog::Product;
use crate::files::report::remark::Remark;
use crate::files::rows::parser::RowParser;
use base::error::Result;
use formats::countries;
use goods::supply_chain::lots::origin::Origin;
use std::collections::BTreeSet;

const UNKNOWN: &str = "origin";

pub(super) struct LotOrigin {
    pub(super) country: String,
    /// All countries other than the product's own that the user has confirmed for it in this file. Set only on the lot
    /// that adds one, so that each confirmation is signed once.
    pub(super) confirmed: Option<BTreeSet<String>>,
}

/// What a row itself says about the origin.
pub(super) struct OriginClues<'a> {
    pub(super) stated: Option<String>,
    /// The country of the stated place of making.
    pub(super) made_in: Option<&'a str>,
}

pub(super) fn ask_unknown(row: &mut RowParser<'_>, article: &str, made_in: Option<&str>) -> Option<String> {
    let proposals = Vec::from_iter(made_in);
    let country = row.ask_for_text("origin", UNKNOWN, article, &proposals, countries::parse_cell);
    if country.is_none() {
        row.push_error(Remark::open_question("origin", UNKNOWN, article, ""));
    }
    country
}

/// The lot's origin; `None` while a question is open. If row and product disagree, the user chooses between them.
pub(super) fn read(
    context: &mut Context<'_>,
    row: &mut RowParser<'_>,
    product: &Product,
    clues: OriginClues<'_>,
) -> Result<Option<LotOrigin>> {
    let pending = context.workspace.pending();
    let mut confirmed = None;
    let country = match Origin::decide(&pending, &product.subject, clues.stated)? {
        Origin::Stated(country) | Origin::OfProduct(country) => Some(country),
        Origin::Contradicted { stated, of_product } => {
            let both = format!("{} ({stated} ≠ {of_product})", product.number);
            match row
                .ask("origin", "origin-differs", &both, &["product", "file"])
                .as_deref()
            {
                Some("file") => {
                    let countries = context.confirmed_origins.entry(product.subject.clone()).or_default();
                    confirmed = countries.insert(stated.clone()).then(|| countries.clone());
                    Some(stated)
                }
                Some(_) => Some(of_product),
                None => None,
            }
        }
        Origin::Unknown => ask_unknown(row, &product.number, clues.made_in),
    };
    Ok(country.map(|country| LotOrigin { country, confirmed }))
}
