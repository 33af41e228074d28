//! Words what stands beside a score, for documents and the terminal.

use base::i18n::{Language, translate};
use systems::credit::score::{ScoreSummary, Unrated};

/// Why the firm is not rated, and what it has left unpaid; a line for each.
pub fn summary_lines(summary: &ScoreSummary, language: Language) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(unrated) = summary.unrated {
        let code = match unrated {
            Unrated::NoTrade => "report.unrated.no-trade",
            Unrated::NoVouchedPartner => "report.unrated.no-vouched-partner",
            Unrated::NoOperatorTrade => "report.unrated.no-operator-trade",
        };
        lines.push(translate(language, code, &[]));
    }
    for (code, count) in [
        ("report.unpaid.defaults", summary.defaults),
        ("report.unpaid.overdue_awards", summary.overdue_awards),
        ("report.unpaid.overdue_invoices", summary.overdue_invoices),
        ("report.unpaid.open_awards", summary.open_awards),
    ] {
        if count > 0 {
            lines.push(translate(language, code, &[("number", &count.to_string())]));
        }
    }
    lines
}
