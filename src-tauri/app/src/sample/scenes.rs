//! Expands the scenes in `assets/sample/full`, whose steps are played once for each row of a table.
//!
//! `{name}` is that column of the row, or else that entry of `values.json`. If a step's day is a column that the row
//! lacks, the step has not happened yet and is left out.

use super::script::bad_sample_error;
use super::story::Step;
use base::error::{ErrorCode, Result};
use serde::Deserialize;
use serde_json::{Map, Value};

pub(super) type Row = Map<String, Value>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Scene {
    /// What happens in it.
    about: String,
    steps: Vec<Value>,
    /// Without rows, the steps are played once.
    rows: Option<Vec<Row>>,
}

impl Scene {
    pub(super) fn expand(self, shared: &Row) -> Result<Vec<Step>> {
        let mut steps = Vec::new();
        for row in self.rows.unwrap_or_else(|| vec![Row::new()]) {
            let values = Values { row: &row, shared };
            for template in self.steps.iter().filter(|template| has_happened(template, &row)) {
                let step = base::json::from_value(values.fill(template)?);
                steps.push(step.map_err(|error| ErrorCode::BadSample.with("what", error).with("step", &self.about))?);
            }
        }
        Ok(steps)
    }
}

fn has_happened(template: &Value, row: &Row) -> bool {
    let day = template["at"].as_str().and_then(split_at_placeholder);
    day.is_none_or(|(_, column, _)| row.contains_key(column))
}

/// The text before the first placeholder, its name, and the text after it.
fn split_at_placeholder(text: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = text.split_once('{')?;
    let (name, after) = rest.split_once('}')?;
    Some((before, name, after))
}

struct Values<'a> {
    row: &'a Row,
    shared: &'a Row,
}

impl Values<'_> {
    fn get(&self, name: &str) -> Result<&Value> {
        let value = self.row.get(name).or_else(|| self.shared.get(name));
        value.ok_or_else(|| bad_sample_error(name))
    }

    fn fill(&self, template: &Value) -> Result<Value> {
        match template {
            Value::String(text) => self.fill_text(text),
            Value::Array(list) => list.iter().map(|one| self.fill(one)).collect(),
            Value::Object(members) => {
                let filled = members.iter().map(|(name, one)| Ok((name.clone(), self.fill(one)?)));
                Ok(Value::Object(filled.collect::<Result<_>>()?))
            }
            other => Ok(other.clone()),
        }
    }

    /// A placeholder that stands alone keeps the type of its value.
    fn fill_text(&self, text: &str) -> Result<Value> {
        match split_at_placeholder(text) {
            None => Ok(Value::from(text)),
            Some(("", name, "")) => self.fill(self.get(name)?),
            Some((before, name, after)) => match self.get(name)? {
                Value::String(value) => self.fill_text(&format!("{before}{value}{after}")),
                Value::Number(value) => self.fill_text(&format!("{before}{value}{after}")),
                _ => Err(bad_sample_error(name)),
            },
        }
    }
}
