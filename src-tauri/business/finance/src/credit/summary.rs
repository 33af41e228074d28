//! Writes the remarks that accompany a credit score in documents and the terminal.

use base::i18n::{Language, translate};
use systems::credit::score::{ScoreSummary, Unrated};

/// Why the firm is not rated or who stands behind its score, and what it has left undone or contests; a line for each.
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
    let operators = summary.operators.filter(|_| summary.unrated.is_none());
    for (code, count) in [
        ("report.operators", operators.unwrap_or_default()),
        ("report.unpaid.defaults", summary.defaults),
        ("report.unpaid.overdue_awards", summary.overdue_awards),
        ("report.unpaid.overdue_invoices", summary.overdue_invoices),
        (
            "report.unpaid.overdue_orders",
            summary.overdue_orders.unwrap_or_default(),
        ),
        ("report.unpaid.open_awards", summary.open_awards),
        ("report.unpaid.contested", summary.contested.unwrap_or_default()),
    ] {
        if count > 0 {
            lines.push(translate(language, code, &[("number", &count.to_string())]));
        }
    }
    lines
}
