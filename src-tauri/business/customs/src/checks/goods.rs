//! Checks the declared quantity, mass, package count and origin of the goods.
//!
//! Each is compared with the packed goods, the waybill or the order. `pair` holds the lines of these documents that
//! mean the same goods. A contradiction cannot be right as it stands, whereas a warning may have an innocent cause.

use super::Checker;
use super::pairs::{LineMatch, amounts, convert_quantity, line_number, sum_quantities};
use crate::trade_documents::DeclarationDocument;
use formats::decimal::Decimal;
use systems::customs::records::Regime;

pub(super) fn check(checker: &mut Checker<'_>) {
    let Some(declaration) = &checker.documents.declaration else {
        return;
    };
    check_masses(checker, declaration);
    check_against_waybill(checker, declaration);
    // A declaration without any lines is incomplete, and would have all its goods reported as undeclared.
    if !declaration.lines.is_empty() {
        for pair in checker.pairs {
            check_quantity(checker, declaration, pair);
            check_origin(checker, declaration, pair);
        }
    }
    check_measures(checker, declaration);
}

/// Checks that net mass does not exceed gross, nor the lines the total.
fn check_masses(checker: &mut Checker<'_>, declaration: &DeclarationDocument) {
    let whole = ("declaration".to_owned(), declaration.net, declaration.gross);
    let lines = declaration.lines.iter().enumerate();
    let lines = lines.map(|(at, line)| (format!("declaration.lines.{at}"), line.net, line.gross));
    for (path, net, gross) in std::iter::once(whole).chain(lines) {
        if let (Some(net), Some(gross)) = (net, gross)
            && net > gross
        {
            let draft = checker
                .report_contradiction("mass.net", format!("{path}.net"))
                .against(format!("{path}.gross"));
            draft.with_figure("net", net).with_figure("gross", gross);
        }
    }
    let net = || declaration.lines.iter().filter_map(|line| line.net).sum::<Decimal>();
    let gross = || declaration.lines.iter().filter_map(|line| line.gross).sum::<Decimal>();
    for (field, sum, whole) in [
        // Without a net total, the gross total still limits the lines' net masses.
        ("net", net(), declaration.net.or(declaration.gross)),
        ("gross", gross(), declaration.gross),
    ] {
        let Some(whole) = whole else { continue };
        // Lines are weighed and rounded separately, so allow five percent and ten grams.
        let tolerance = whole.pro_rata(1.into(), 20.into()) + Decimal::from_minor(10, 3);
        if sum > whole + tolerance {
            checker
                .report_contradiction("mass.sum", format!("declaration.{field}"))
                .with_figure("sum", sum)
                .with_figure("whole", whole);
            return;
        }
    }
}

/// Tolerance for scales and carriers' rounding: five percent, or half a kilogram for parcels.
fn mass_tolerance(mass: Decimal) -> Decimal {
    mass.pro_rata(1.into(), 20.into())
        .max(Decimal::from_minor(500, 3).min(mass))
}

/// Compares mass and package count with the waybill.
fn check_against_waybill(checker: &mut Checker<'_>, declaration: &DeclarationDocument) {
    let Some(waybill) = &checker.documents.waybill else {
        return;
    };
    if let (Some(carried), Some(declared)) = (waybill.gross, declaration.gross)
        && carried != declared
    {
        let far = carried.abs_diff(declared) > mass_tolerance(carried.max(declared));
        // China's customs compares the two automatically, to the gram.
        let exact = declaration.regime.is_some_and(Regime::is_chinese);
        if far || exact {
            let draft = if far {
                checker.report_contradiction("mass.waybill", "declaration.gross")
            } else {
                checker.report_warning("mass.waybill", "declaration.gross")
            };
            draft
                .against("waybill.gross")
                .with_figure("waybill", carried)
                .with_figure("declared", declared);
        }
    }
    // Two pallets may hold forty cartons.
    let kinds = (&waybill.package_kind, &declaration.package_kind);
    let other_kinds = matches!(kinds, (Some(one), Some(other)) if one != other);
    if let (Some(carried), Some(declared)) = (waybill.packages, declaration.packages)
        && carried != declared
        && !other_kinds
    {
        checker
            .report_contradiction("packages.waybill", "declaration.packages")
            .against("waybill.packages")
            .with_arg("waybill", carried)
            .with_arg("declared", declared);
    }
}

/// A quantity with its unit.
type Amount<'a> = Option<(Decimal, Option<&'a str>)>;

/// Both quantities, if they differ and can be converted to the unit of the first.
fn quantity_mismatch(one: Amount<'_>, other: Amount<'_>) -> Option<(Decimal, Decimal)> {
    let (one, unit) = one?;
    let (other, other_unit) = other?;
    let other = convert_quantity(other, other_unit.or(unit), unit.or(other_unit))?;
    (one != other).then_some((one, other))
}

/// Compares declared with packed quantities, or with ordered ones if the packing is unknown.
fn check_quantity(checker: &mut Checker<'_>, declaration: &DeclarationDocument, pair: &LineMatch) {
    let documents = checker.documents;
    let declared = sum_quantities(amounts!(pair.declared.iter().map(|at| &declaration.lines[*at])));
    let Some(at) = pair.declared.first() else {
        return report_undeclared(checker, pair);
    };
    let field = format!("declaration.lines.{at}.quantity");
    let line = line_number(declaration.lines[*at].number, *at);
    if let Some(lot) = pair.packed.first() {
        let packed = sum_quantities(amounts!(pair.packed.iter().map(|at| &documents.packed[*at])));
        if let Some((declared, packed)) = quantity_mismatch(declared, packed) {
            let draft = checker
                .report_contradiction("quantity.packed", field)
                .against(format!("packed.{lot}.quantity"));
            draft
                .with_arg("line", line)
                .with_figure("declared", declared)
                .with_figure("packed", packed);
        }
    } else if !documents.packed.is_empty() && !pair.item.is_empty() {
        // The packing is known and lacks this item. A line without an item number could not have been matched.
        checker
            .report_contradiction("quantity.absent", field)
            .with_arg("line", line);
    } else if let Some((order, at)) = pair.ordered.first() {
        let ordered = sum_quantities(amounts!(
            pair.ordered
                .iter()
                .map(|(order, at)| &documents.orders[*order].lines[*at])
        ));
        if let Some((declared, ordered)) = quantity_mismatch(declared, ordered) {
            // Less than was ordered may be a part delivery.
            let draft = if declared > ordered {
                checker.report_contradiction("quantity.more", field)
            } else {
                checker.report_warning("quantity.less", field)
            };
            let draft = draft.against(format!("orders.{order}.lines.{at}.quantity"));
            draft
                .with_arg("line", line)
                .with_figure("declared", declared)
                .with_figure("ordered", ordered);
        }
    }
}

/// Reports goods without a declaration line: a contradiction if they are packed, a warning if only ordered, since they
/// may follow later.
fn report_undeclared(checker: &mut Checker<'_>, pair: &LineMatch) {
    let draft = if let Some(lot) = pair.packed.first() {
        checker
            .report_contradiction("quantity.hidden", "declaration.lines")
            .against(format!("packed.{lot}.quantity"))
    } else if let Some((order, at)) = pair.ordered.first().filter(|_| checker.documents.packed.is_empty()) {
        checker
            .report_warning("quantity.left", "declaration.lines")
            .against(format!("orders.{order}.lines.{at}.quantity"))
    } else {
        return;
    };
    draft.with_arg("item", &pair.item);
}

/// Compares the declared origin with where the lots were made, regardless of the country of dispatch.
fn check_origin(checker: &mut Checker<'_>, declaration: &DeclarationDocument, pair: &LineMatch) {
    let documents = checker.documents;
    let lots = pair
        .packed
        .iter()
        .filter_map(|at| Some((*at, documents.packed[*at].origin.as_ref()?)));
    let traced: Vec<(usize, &String)> = lots.collect();
    let from = documents.waybill.as_ref().and_then(|waybill| waybill.from.as_ref());
    for at in &pair.declared {
        let line = &declaration.lines[*at];
        let Some(declared) = &line.origin else { continue };
        let known = traced.iter().any(|(_, lot_origin)| *lot_origin == declared);
        let other = traced.iter().find(|(_, lot_origin)| *lot_origin != declared);
        let field = format!("declaration.lines.{at}.origin");
        let draft = match other {
            // No lot is from the declared country.
            Some((lot, lot_origin)) if !known => {
                let draft = checker
                    .report_contradiction("origin.traced", field)
                    .against(format!("packed.{lot}.origin"));
                draft.with_country("traced", lot_origin)
            }
            // Lots from two countries need separate lines.
            Some((lot, lot_origin)) if pair.declared.len() == 1 => {
                let draft = checker
                    .report_contradiction("origin.mixed", field)
                    .against(format!("packed.{lot}.origin"));
                draft.with_country("other", lot_origin)
            }
            // With no lot to trace, the country of dispatch is the only hint.
            _ => match from.filter(|from| traced.is_empty() && *from != declared) {
                Some(from) => checker
                    .report_warning("origin.dispatch", field)
                    .against("waybill.from")
                    .with_country("from", from),
                None => continue,
            },
        };
        draft.with_line(line.number, *at).with_country("declared", declared);
    }
}

/// A line repeats its quantity in the tariff's units (`measures`). Two figures in the same unit must be equal.
fn check_measures(checker: &mut Checker<'_>, declaration: &DeclarationDocument) {
    for (at, line) in declaration.lines.iter().enumerate() {
        let mut known = vec![(line.quantity, line.unit.as_deref())];
        for (place, (quantity, unit)) in amounts!(line.measures.iter()).enumerate() {
            let earlier = known
                .iter()
                .find(|(_, known_unit)| unit.is_some() && *known_unit == unit);
            if let (Some((Some(one), Some(unit))), Some(other)) = (earlier, quantity)
                && *one != other
            {
                checker
                    .report_contradiction(
                        "quantity.unit",
                        format!("declaration.lines.{at}.measures.{place}.quantity"),
                    )
                    .against(format!("declaration.lines.{at}.quantity"))
                    .with_line(line.number, at)
                    .with_figure("one", *one)
                    .with_figure("other", other)
                    .with_arg("unit", unit);
            }
            known.push((quantity, unit));
        }
    }
}
