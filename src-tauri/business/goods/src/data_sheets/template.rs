//! The templates of data sheets, which are data files in `assets/rules/data-sheets`.

use super::types::Attribute;
use base::error::{ErrorCode, Result};
use serde::Deserialize;
use serde_json::{Map, Value};
use std::sync::LazyLock;
use systems::shared::goods::LocalText;

const FILES: &[&str] = &[include_str!("../../../../../assets/rules/data-sheets/battery.json")];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Template {
    pub id: String,
    pub name: LocalText,
    /// Prefixes of the HS codes for which it is proposed.
    pub hs: Vec<String>,
    pub sections: Vec<Section>,
    /// The outline of each exported file, which `battery_pass` fills in.
    pub export: Map<String, Value>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Section {
    pub title: LocalText,
    pub rows: Vec<Attribute>,
}

impl Template {
    pub fn all() -> Result<&'static [Self]> {
        static ALL: LazyLock<serde_json::Result<Vec<Template>>> =
            LazyLock::new(|| FILES.iter().map(|file| serde_json::from_str(file)).collect());
        ALL.as_deref()
            .map_err(|error| ErrorCode::ProgramFault.with("what", error))
    }

    /// `None` also for a supplier's template that this version lacks.
    pub fn find(id: &str) -> Result<Option<&'static Self>> {
        Ok(Self::all()?.iter().find(|template| template.id == id))
    }

    pub fn rows(&self) -> impl Iterator<Item = &Attribute> {
        self.sections.iter().flat_map(|section| &section.rows)
    }
}
