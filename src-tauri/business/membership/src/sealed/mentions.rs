//! Finds a person's name, address and numbers in other texts, and removes them from local data.

use base::error::Result;
use formats::spelling::{is_han, tokenize};
use serde_json::Value;
use workspace::local::{drafts, import_history, saved_views};
use workspace::open_ledger::Workspace;

/// Members of a profile or contact person that identify nobody.
const IMPERSONAL_MEMBERS: [&str; 6] = ["country", "number", "position", "roles", "scheme", "visibility"];
/// Shorter values, in bytes, would match by chance. Two Chinese characters are a name.
const MIN_TERM_BYTES: usize = 4;
/// The key of the only saved views that can search for consumers.
const ORDER_VIEWS: &str = "orders";

/// The values by which a person is recognised.
#[derive(Default)]
pub(super) struct PersonalValues {
    /// As they were entered.
    pub(super) texts: Vec<String>,
    /// As they are searched for.
    terms: Vec<String>,
    /// The words of each consumer's name. A name would match namesakes too, so it is searched only in saved views.
    consumer_names: Vec<Vec<String>>,
}

/// The words of a text between spaces, without case, accents or punctuation.
fn normalise(text: &str) -> String {
    format!(" {} ", tokenize(text).join(" "))
}

/// An entry of the local store.
pub(super) struct LocalEntry {
    namespace: &'static str,
    key: String,
    value: Value,
}

impl PersonalValues {
    /// Adds the texts of a profile or contact person.
    pub(super) fn add(&mut self, value: &Value) {
        match value {
            Value::String(text) if !self.texts.contains(text) => {
                self.texts.push(text.clone());
                let words = normalise(text);
                // Chinese has no spaces around a name.
                let term = if words.trim().chars().all(is_han) {
                    words.trim()
                } else {
                    words.as_str()
                };
                if term.trim().len() >= MIN_TERM_BYTES {
                    self.terms.push(term.to_owned());
                }
            }
            Value::Array(list) => list.iter().for_each(|one| self.add(one)),
            Value::Object(members) => {
                let personal = members
                    .iter()
                    .filter(|(name, _)| !IMPERSONAL_MEMBERS.contains(&name.as_str()));
                personal.for_each(|(_, one)| self.add(one));
            }
            _ => {}
        }
    }

    /// Adds a consumer's full name. A single word is ignored unless it is Chinese, since it may name a firm or product.
    pub(super) fn add_consumer_name(&mut self, name: &str) {
        let words = tokenize(name);
        if words.len() > 1 || (name.len() >= MIN_TERM_BYTES && name.chars().all(is_han)) {
            self.consumer_names.push(words);
        }
    }

    /// Deletes the saved views that search for one of the consumers, or are named after one.
    fn delete_consumer_views(&self, workspace: &Workspace) -> Result<()> {
        if self.consumer_names.is_empty() {
            return Ok(());
        }
        let Some(Value::Array(mut views)) = workspace.local_store.get(saved_views::NAMESPACE, ORDER_VIEWS)? else {
            return Ok(());
        };
        let has_name = |text: &Value| {
            let words = tokenize(text.as_str().unwrap_or_default());
            self.consumer_names
                .iter()
                .any(|name| name.iter().all(|word| words.contains(word)))
        };
        let count = views.len();
        views.retain(|view| !has_name(&view["name"]) && !has_name(&view["query"]["text"]));
        if views.len() < count {
            workspace
                .local_store
                .put(saved_views::NAMESPACE, ORDER_VIEWS, &Value::Array(views))?;
        }
        Ok(())
    }

    /// Whether a text mentions the person.
    pub(super) fn occur_in(&self, text: &str) -> bool {
        let words = normalise(text);
        self.terms.iter().any(|term| words.contains(term))
    }

    /// The first text within a value that mentions the person.
    pub(super) fn find<'a>(&self, value: &'a Value) -> Option<&'a str> {
        match value {
            Value::String(text) => self.occur_in(text).then_some(text.as_str()),
            Value::Array(list) => list.iter().find_map(|one| self.find(one)),
            Value::Object(members) => members.values().find_map(|one| self.find(one)),
            _ => None,
        }
    }

    /// Empties every text within a value that mentions the person.
    fn redact(&self, value: &mut Value) {
        match value {
            Value::String(text) if self.occur_in(text) => text.clear(),
            Value::Array(list) => list.iter_mut().for_each(|one| self.redact(one)),
            Value::Object(members) => members.values_mut().for_each(|one| self.redact(one)),
            _ => {}
        }
    }

    /// The drafts, saved views, remembered customs particulars, notes on sanctions hits and entries of the import history
    /// that mention the person.
    pub(super) fn local_entries(&self, workspace: &Workspace) -> Result<Vec<LocalEntry>> {
        let mut found = Vec::new();
        let namespaces = [drafts::NAMESPACE, saved_views::NAMESPACE].into_iter();
        for namespace in namespaces.chain(import_history::NAMESPACES).chain(
            workspace
                .systems
                .storage
                .iter()
                .flat_map(|system| system.personal_namespaces()),
        ) {
            let entries = workspace.local_store.list(namespace)?.into_iter();
            let entries = entries.filter(|(_, value, _)| self.find(value).is_some());
            found.extend(entries.map(|(key, value, _)| LocalEntry { namespace, key, value }));
        }
        Ok(found)
    }

    /// Removes the person from all [`Self::local_entries`], with one write for each namespace.
    pub(super) fn redact_local_entries(&self, workspace: &Workspace) -> Result<()> {
        self.delete_consumer_views(workspace)?;
        let mut found = self.local_entries(workspace)?;
        for entry in &mut found {
            self.redact(&mut entry.value);
        }
        for entries in found.chunk_by(|entry, next| entry.namespace == next.namespace) {
            let redacted = entries.iter().map(|entry| (entry.key.clone(), entry.value.clone()));
            workspace.local_store.put_all(entries[0].namespace, redacted)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn matches_whole_values_in_any_spelling() {
        let mut person = PersonalValues::default();
        person.add(&json!([{ "name": "Jörg Weiß", "position": "Sales", "phone": "7" }, { "name": "王芳" }]));
        let texts = ["Call JORG WEISS.", "请联系王芳女士", "Jörg Weißmann", "Sales 7"];
        assert_eq!(texts.map(|text| person.occur_in(text)), [true, true, false, false]);
    }
}
