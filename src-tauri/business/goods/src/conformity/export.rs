//! Writes the claims of a lot for its buyer: a workbook of figures and gaps, or the plots as GeoJSON.
//!
//! A claim has public *figures* and sealed details, which are written only if we hold them. A *gap* is a required claim
//! that is missing, or whose details the supplier has not sent.

use super::claim_types::{ClaimedGoods, SupplierClaimLine, SupplierClaims, SupplierClaimsFormat, SupplierFigures};
use super::plots;
use super::query::claims;
use base::convert::{in_language, parse_language};
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use formats::decimal::Decimal;
use rust_xlsxwriter::{Format, Workbook, XlsxError};
use systems::view::Row;
use workspace::open_ledger::Workspace;

/// The file for the buyer of a product or lot.
pub(crate) fn export_claims(
    workspace: &Workspace,
    subject: &str,
    format: SupplierClaimsFormat,
    language: &str,
) -> Result<GeneratedFile> {
    let subject = crate::supply_chain::goods::resolve(workspace, subject)?;
    let language = parse_language(language)?;
    let all = claims::collect(workspace, &subject)?;
    let number = Row::from_subject(&subject).number;
    let (bytes, ending) = match format {
        SupplierClaimsFormat::Geojson => (geojson(&all)?.into_bytes(), "geojson"),
        SupplierClaimsFormat::Xlsx => (
            workbook(&rows(&all, &number, language)).map_err(UserError::bad_reply)?,
            "xlsx",
        ),
    };
    let stem = number.replace(|c: char| !c.is_alphanumeric(), "-");
    Ok(GeneratedFile::inline(format!("claims-{stem}.{ending}"), &bytes))
}

fn geojson(all: &SupplierClaims) -> Result<String> {
    let mut features = Vec::new();
    let sealed = all.lines.iter().filter_map(|line| line.details.as_ref());
    for claim in sealed.filter_map(|set| set.plots.as_ref()) {
        let feature = |plot| plots::feature(plot, claim.declared_by.as_deref(), &claim.country);
        features.extend(claim.plots.iter().map(feature));
    }
    // Several lots may come from the same plots.
    let mut seen = std::collections::BTreeSet::new();
    features.retain(|feature| seen.insert(feature.clone()));
    if features.is_empty() {
        return Err(ErrorCode::ClaimNoPlots.into());
    }
    let features = features.join(",\n");
    Ok(format!(
        "{{\"type\":\"FeatureCollection\",\"features\":[\n{features}\n]}}\n"
    ))
}

/// The fields of one claim, each with the key of its label.
fn fields(line: &SupplierClaimLine, figures: &SupplierFigures, language: Language) -> Vec<(&'static str, String)> {
    let text = |key: &str| translate(language, &format!("supplier-claims.{key}"), &[]);
    let yes = |holds: &bool| text(if *holds { "yes" } else { "no" });
    let number = |figure: &Option<Decimal>| figure.map(String::from).unwrap_or_default();
    let set = line.details.as_ref();
    let mut found = Vec::new();
    let declared_by = match figures {
        SupplierFigures::Plots {
            country,
            count,
            deforestation_free,
        } => {
            found.extend([("country", country.clone()), ("count", count.to_string())]);
            found.push(("deforestation_free", yes(deforestation_free)));
            let claim = set.and_then(|set| set.plots.as_ref());
            if let Some(claim) = claim {
                found.extend([("from", claim.from.to_string()), ("until", claim.until.to_string())]);
            }
            claim.and_then(|claim| claim.declared_by.clone())
        }
        SupplierFigures::Emissions {
            direct,
            indirect,
            default_values,
        } => {
            found.extend([("direct", direct.to_string()), ("indirect", number(indirect))]);
            found.push(("default_values", yes(default_values)));
            let claim = set.and_then(|set| set.emissions.as_ref());
            if let Some(claim) = claim {
                found.push(("installation", claim.installation.clone()));
                found.push(("year", claim.year.to_string()));
            }
            claim.and_then(|claim| claim.declared_by.clone())
        }
        SupplierFigures::Packaging { parts, within_limits } => {
            for part in parts {
                found.push(("material", text(&format!("materials.{}", part.material))));
                found.push(("grams", part.grams.to_string()));
                found.push(("recycled_percent", number(&part.recycled_percent)));
            }
            found.push(("within_limits", yes(within_limits)));
            let claim = set.and_then(|set| set.packaging.as_ref());
            if let Some(claim) = claim {
                found.push(("declaration", claim.declaration.clone().unwrap_or_default()));
            }
            claim.and_then(|claim| claim.declared_by.clone())
        }
    };
    found.push(("declared_by", declared_by.unwrap_or_default()));
    found.retain(|(_, value)| !value.is_empty());
    found
}

/// The header, a row for each field, and a row for each gap.
fn rows(all: &SupplierClaims, number: &str, language: Language) -> Vec<[String; 7]> {
    let text = |key: &str| translate(language, &format!("supplier-claims.{key}"), &[]);
    let row = |goods: &ClaimedGoods, kind: &str, field: String, value: String| {
        let role = text(if goods.is_input { "input" } else { "itself" });
        let name = in_language(&goods.name, language);
        let hs = goods.hs.clone().unwrap_or_default();
        [
            number.to_owned(),
            role,
            name.to_owned(),
            hs,
            text(&format!("kinds.{kind}")),
            field,
            value,
        ]
    };
    let headers = ["number", "about", "goods", "hs", "claim", "field", "value"];
    let mut found = vec![headers.map(|header| text(&format!("columns.{header}")))];
    for line in &all.lines {
        for figures in &line.figures {
            for (field, value) in fields(line, figures, language) {
                found.push(row(&line.goods, figures.kind().key(), text(field), value));
            }
        }
    }
    for gap in &all.gaps {
        let state = text(if gap.unsent { "unsent" } else { "missing" });
        found.push(row(&gap.goods, gap.kind.key(), state, String::new()));
    }
    found
}

fn workbook(rows: &[[String; 7]]) -> Result<Vec<u8>, XlsxError> {
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    sheet.set_row_format(0, &Format::new().set_bold())?;
    for (row, cells) in (0_u32..).zip(rows) {
        for (column, cell) in (0_u16..).zip(cells) {
            // Another firm's text may be longer than a cell.
            sheet.write_string(row, column, cell.chars().take(1_000).collect::<String>())?;
        }
    }
    sheet.autofit();
    book.save_to_buffer()
}
