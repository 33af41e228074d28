//! Checks goods descriptions for vagueness, and tariff codes against the description and material.
//!
//! The `Lexicon` holds the rule packs' words: those too vague for customs, and those that imply a code or a material.

use super::Checker;
use super::lexicon::Lexicon;
use super::pairs::{LineMatch, line_number};
use crate::trade_documents::DeclarationDocument;

pub(super) fn check(checker: &mut Checker<'_>) {
    let documents = checker.documents;
    let packs = checker.packs;
    let lexicon = Lexicon::from_rules(&packs.words);
    let waybill_text = documents
        .waybill
        .as_ref()
        .and_then(|waybill| waybill.description.as_ref());
    if let Some(text) = waybill_text.filter(|text| lexicon.is_vague(text)) {
        checker
            .report_missing("description.vague", "waybill.description")
            .with_arg("text", text);
    }
    let Some(declaration) = &documents.declaration else {
        return;
    };
    for (at, line) in declaration.lines.iter().enumerate() {
        if let Some(text) = line.description.as_ref().filter(|text| lexicon.is_vague(text)) {
            checker
                .report_missing("description.vague", format!("declaration.lines.{at}.description"))
                .with_arg("text", text);
        }
    }
    for pair in checker.pairs {
        for at in &pair.declared {
            check_tariff(checker, &lexicon, declaration, pair, *at);
        }
    }
}

/// Reports a tariff code that does not fit the goods' name, kind or material.
fn check_tariff(
    checker: &mut Checker<'_>,
    lexicon: &Lexicon<'_>,
    declaration: &DeclarationDocument,
    pair: &LineMatch,
    at: usize,
) {
    let documents = checker.documents;
    let line = &declaration.lines[at];
    let Some(code) = line.tariff.as_deref() else { return };
    let field = format!("declaration.lines.{at}.tariff");
    let number = line_number(line.number, at);
    let declared = line
        .description
        .as_deref()
        .map(|text| (format!("declaration.lines.{at}.description"), text));
    // The seller's description in the order is the most candid.
    let sold = pair.ordered.first().and_then(|(order, at)| {
        let text = documents.orders[*order].lines[*at].description.as_deref()?;
        Some((format!("orders.{order}.lines.{at}.description"), text))
    });
    for (source, text) in declared.iter().chain(&sold) {
        if let Some((wanted, rule)) = lexicon.tariff_mismatch(text, code) {
            checker
                .report_contradiction("tariff.words", field)
                .against(source)
                .rule_id(&rule.id)
                .with_arg("line", number)
                .with_arg("text", text)
                .with_arg("code", code)
                .with_arg("wanted", wanted.join(", "));
            return;
        }
    }
    check_material(checker, lexicon, declaration, pair, at);
}

/// Reports a tariff code for another material than the goods are made of.
fn check_material(
    checker: &mut Checker<'_>,
    lexicon: &Lexicon<'_>,
    declaration: &DeclarationDocument,
    pair: &LineMatch,
    at: usize,
) {
    let documents = checker.documents;
    let line = &declaration.lines[at];
    let Some(code) = line.tariff.as_deref() else { return };
    let field = format!("declaration.lines.{at}.tariff");
    let number = line_number(line.number, at);
    let lot = pair
        .packed
        .iter()
        .find(|at| !documents.packed[**at].materials.is_empty());
    let made_of = lot.map_or(&[][..], |at| &documents.packed[*at].materials);
    let Some(mismatch) = lexicon.material_mismatch(code, made_of, line.description.as_deref().unwrap_or_default())
    else {
        return;
    };
    // The code either is for one material (`wanted`), or for other materials than the one that was found.
    let message_key = if mismatch.wanted.is_some() {
        "tariff.material"
    } else {
        "tariff.others"
    };
    // A lot's recorded material is a fact, whereas a word of the description is only a hint.
    let draft = if mismatch.known {
        checker.report_contradiction(message_key, field)
    } else {
        checker.report_warning(message_key, field)
    };
    draft
        .against(lot.map_or(format!("declaration.lines.{at}.description"), |lot| {
            format!("packed.{lot}.materials")
        }))
        .rule_id(&mismatch.found.rule.id)
        .with_arg("line", number)
        .with_arg("code", code)
        .with_text("found", mismatch.found.name.clone())
        .with_text(
            "wanted",
            mismatch.wanted.map(|wanted| wanted.name.clone()).unwrap_or_default(),
        );
}
