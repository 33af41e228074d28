//! Reads a data sheet for its page and its form.
//!
//! Each line shows the goods' *own* value, and the *inherited* one that counts without it: the lot's, the product's or
//! the supplier's.

use super::editing::resolve;
use super::publication::PublicRows;
use super::sheet::{Sheet, Stated};
use super::template::Template;
use super::types::{Attribute, DataSheet, DataSheetLine, DataSheetSection, DataSheetTemplate};
use super::values::{ENTRY_SEPARATOR, as_typed};
use super::{supplied_serials, units};
use crate::publications;
use crate::serials::find_goods;
use crate::supply_chain::goods::Goods;
use base::convert::in_language;
use base::error::Result;
use base::i18n::Language;
use base::sort::IndirectSort;
use ledger::Subject;
use std::collections::BTreeMap;
use workspace::open_ledger::Workspace;

pub(super) fn read(
    workspace: &Workspace,
    subject: &str,
    serial: Option<&str>,
    language: Language,
) -> Result<DataSheet> {
    let named = find_goods(workspace, subject)?;
    if named.owner() != Some(workspace.party()) {
        return of_member(workspace, &named, language);
    }
    let (goods, serial) = resolve(workspace, subject, serial)?;
    let mut sheet = Sheet::read(workspace, &goods)?;
    let mut unit = serial
        .map(|serial| units::read_one(workspace, &goods, &serial))
        .transpose()?;
    let values = sheet.values(unit.as_ref());
    // Once the goods' own values are taken out of the sheet, the inherited values remain.
    let own = match &mut unit {
        Some(unit) => std::mem::take(&mut unit.own),
        None => std::mem::take(&mut sheet.nearest_mut().own.values),
    };
    let inherited = sheet.values(unit.as_ref());
    let template = sheet.template()?;
    let line = |attribute: &Attribute| DataSheetLine {
        value: own
            .get(&attribute.key)
            .map(|value| as_typed(attribute, value, language)),
        inherited: inherited
            .get(&attribute.key)
            .map(|value| as_typed(attribute, value, language)),
        is_missing: template.is_some_and(|template| sheet.lacks(template, attribute, &values)),
        attribute: attribute.clone(),
    };
    let of_template = template
        .iter()
        .flat_map(|template| &template.sections)
        .map(|section| DataSheetSection {
            title: Some(section.title.clone()),
            lines: section.rows.iter().map(line).collect(),
        });
    let added = DataSheetSection {
        title: None,
        lines: sheet.added_rows().map(line).collect(),
    };
    let stored = sheet.nearest();
    let is_supplied = stored.supplied != Stated::default();
    Ok(DataSheet {
        product: (sheet.product.owner() == goods.owner()).then(|| sheet.product.clone()),
        template: template.map(|template| template.id.clone()),
        templates: templates(workspace, &goods)?,
        own_rows: sheet.of_product.own.rows.clone(),
        sections: of_template
            .chain([added])
            .filter(|section| !section.lines.is_empty())
            .collect(),
        awaits_adoption: is_supplied && !sheet.of_product.is_adopted,
        units: stored.units,
        omitted_units: stored.omitted_units,
        has_unlisted_units: is_supplied && supplied_serials::are_unlisted(workspace, &goods)?,
    })
}

/// All templates. Those for the goods' HS code are proposed.
fn templates(workspace: &Workspace, goods: &Subject) -> Result<Vec<DataSheetTemplate>> {
    let hs = Goods::read(workspace, goods)?.hs.unwrap_or_default();
    let offer = |template: &Template| DataSheetTemplate {
        id: template.id.clone(),
        name: template.name.clone(),
        is_proposed: template.hs.iter().any(|prefix| hs.starts_with(prefix)),
    };
    Ok(Template::all()?.iter().map(offer).collect())
}

/// What another member has published of its goods.
fn of_member(workspace: &Workspace, goods: &Subject, language: Language) -> Result<DataSheet> {
    let goods = Goods::read(workspace, goods)?;
    let mut parts = publications::read::<PublicRows>(workspace, &goods.product)?;
    parts.extend(publications::read::<PublicRows>(workspace, &goods.subject)?);
    // A lot's rows override its product's. The key `lot` sorts before `product`, so the parts are read in reverse.
    let mut rows = Vec::from_iter(BTreeMap::from_iter(parts.into_values().rev().flat_map(|part| part.0)));
    rows.order_by_key(|(_, row)| row.position);
    let lines = Vec::from_iter(rows.into_iter().map(|(key, row)| {
        let value = row.value.unwrap_or_default();
        let chosen = row
            .choices
            .get(&value)
            .map(|label| in_language(label, language).to_owned());
        DataSheetLine {
            attribute: Attribute {
                unit: row.unit,
                is_public: true,
                ..Attribute::new(key, row.label, row.r#type)
            },
            value: None,
            inherited: Some(chosen.unwrap_or_else(|| value.replace(ENTRY_SEPARATOR, "\n"))),
            is_missing: false,
        }
    }));
    let mut sheet = DataSheet::default();
    if !lines.is_empty() {
        sheet.sections.push(DataSheetSection { title: None, lines });
    }
    Ok(sheet)
}
