//! Counts the filled rows of a worksheet from its XML, which is several times quicker than reading its cells.

/// A lower bound. A single value may point to an empty shared string, so only rows with two different ones count.
#[derive(Default)]
pub(super) struct FilledRows {
    pub(super) count: usize,
    is_row_undecided: bool,
    is_in_value: bool,
    first_value: String,
}

impl FilledRows {
    pub(super) fn start_element(&mut self, name: &str) {
        self.is_in_value = matches!(name, "v" | "t");
        if name == "row" {
            self.is_row_undecided = true;
            self.first_value.clear();
        }
    }

    pub(super) const fn wants_text(&self) -> bool {
        self.is_row_undecided && self.is_in_value
    }

    pub(super) fn add_text(&mut self, text: &str) {
        let text = text.trim();
        if self.first_value.is_empty() {
            self.first_value.push_str(text);
        } else if !text.is_empty() && text != self.first_value {
            self.is_row_undecided = false;
            self.count += 1;
        }
    }
}
