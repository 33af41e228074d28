//! Reads the packing list of one shipment: a new shipment of an order, or one that is planned already. The sheet's rows
//! replace those of the draft that the packing form would propose. A list that repeats a stored packing is only
//! compared with it, so that importing a file twice does not ship the goods twice.

use super::route::Route;
use super::rows::{Line, read_lines};
use super::{totals, weights};
use crate::files::documents::context::Context;
use crate::files::documents::packed_for_orders::PackedForOrders;
use crate::files::documents::{Build, Document};
use crate::files::lots::stock_questions;
use crate::files::rows::group::RowGroup;
use crate::files::rows::reader::SheetReader;
use crate::files::types::ImportChange;
use base::error::Result;
use formats::cell_value::ImportValue;
use formats::table;
use ledger::Subject;
use node::RowQuery;
use std::collections::BTreeSet;
use systems::SubjectType;
use systems::view::RowFilter;
use trade::packing;
use trade::packing::types::{PackingInput, PackingRow};
use trade::shipments::packing_list;
use trade::shipments::shipped::shipped;
use trade::shipments::types::{Container, PackedLine, PackingList, Pallets};
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Reads the packing of a shipment. It is a conflict if the shipment already has a different packing.
pub(in crate::files) fn read(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    reader: &SheetReader<'_>,
) -> Result<Option<Document>> {
    let (rows, values): (Vec<_>, Vec<_>) = weighed_lines(context, group, reader)?
        .into_iter()
        .map(Line::finish)
        .unzip();
    let number = group.stating("shipment").given_code("shipment");
    let shipment = find(context, SubjectType::Shipment, number.as_deref())?;
    let is_planned = shipment.is_some();
    let subject = match shipment {
        Some(shipment) => Some(shipment),
        None => find_order(context, group)?,
    };
    let (Some(subject), false) = (subject, group.has_errors()) else {
        return Ok(None);
    };
    let workspace = context.workspace;
    let mut draft = match packing::draft(workspace, &subject) {
        Ok(draft) => draft,
        Err(error) => return Ok(Some(Document::refused(error))),
    };
    let input = &mut draft.input;
    let proposed_marks = input.marks.clone().filter(|_| !is_planned);
    fill_in(group, rows, input);
    if let Some(marks) = proposed_marks.filter(|marks| input.marks.as_ref() == Some(marks)) {
        context.state_default("marks", &marks.replace('\n', " / "));
    }
    let list = match packing::preview(workspace, input) {
        Ok(preview) => preview.list,
        Err(error) => return Ok(Some(Document::refused(error))),
    };
    let mut document = Document::default();
    let mut lacks_route = false;
    if is_planned {
        let stored = packing_list(workspace, &subject)?;
        if !stored.ranges.is_empty() {
            let changes = repacking(context, group, &stored, &list)?;
            let is_applied = changes.iter().any(|change| change.applied);
            document.differences = Some(changes);
            if !is_applied {
                return Ok(Some(document));
            }
        }
    } else {
        if number.is_none()
            && let Some(stored) = shipped_already(context, &subject, &list)?
        {
            let kept = differences(context, group, &stored, &list)?.into_iter();
            return Ok(Document::keeping(
                group,
                kept.map(|(field, old, _)| (field, old)).collect(),
            ));
        }
        context.note(
            "import.shipments-planned",
            number.clone().unwrap_or_else(|| group.id.clone()),
        );
        input.number = number.clone().unwrap_or_default();
        let route = Route::read(context, group, &subject)?;
        lacks_route = !route.is_complete();
        input.legs = vec![route.leg()];
    }
    // A stored packing is already deducted from what is open for the other lists.
    match document.differences {
        None => context.packed_for_orders.add(&draft, &list, group.first()),
        Some(_) => PackedForOrders::default().add(&draft, &list, group.first()),
    }
    let needs_number = !is_planned && number.is_none();
    document.values = values;
    document.build = Some(build(context, group, draft.input, needs_number)?);
    Ok((!lacks_route).then_some(document))
}

/// Checks the stock, and returns the builder of the records. A shipment that `needs_number` gets the next one at
/// signing.
fn build(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    input: PackingInput,
    needs_number: bool,
) -> Result<Build> {
    let numbered = move |workspace: &Workspace| -> Result<PackingInput> {
        let mut input = input.clone();
        if needs_number {
            input.number = packing::next_number(workspace)?;
        }
        Ok(input)
    };
    let planned = numbered(context.workspace)?;
    let shortfall = stock_questions::check_packing(context, group, &planned)?;
    Ok(Box::new(move |workspace| {
        let mut input = numbered(workspace)?;
        input.shortfall.clone_from(&shortfall);
        packing::unreviewed(workspace, &input)
    }))
}

/// The lines with each weight counted once, compared with the sheet's totals.
fn weighed_lines(context: &mut Context<'_>, group: &mut RowGroup<'_>, reader: &SheetReader<'_>) -> Result<Vec<Line>> {
    let mut lines = read_lines(context, &mut group.rows);
    if !group.has_errors() {
        weights::share_merged(context, &mut lines, &mut group.rows)?;
        let adds_up = totals::gross_adds_up(reader, &lines, &group.rows);
        weights::join_mixed(context, &mut lines, &mut group.rows, adds_up);
    }
    if !group.has_errors() {
        context.packed.compare(reader, &lines, &mut group.rows);
    }
    Ok(lines)
}

/// The shipment or order with this number: our own, or else the only open one that we can read, such as a customer's
/// order.
fn find(context: &Context<'_>, subject_type: SubjectType, number: Option<&str>) -> Result<Option<Subject>> {
    let Some(number) = number else { return Ok(None) };
    if let Ok(own) = subject_type.subject(&context.workspace.party(), number)
        && context
            .workspace
            .pending()
            .state(&own)?
            .is_some_and(|state| !state.is_vacant())
    {
        return Ok(Some(own));
    }
    let query = RowQuery {
        type_filter: vec![subject_type],
        filter: RowFilter {
            numbers: Some(vec![number.to_owned()]),
            ..RowFilter::default()
        },
        reader: Some(context.workspace.party()),
        open: true,
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let mut rows = context.workspace.node.with_outbox(|tables| tables.rows(&query))?.rows;
    rows.retain(|row| row.number == number);
    let only = rows.pop().filter(|_| rows.is_empty());
    Ok(only.map(|row| row.subject))
}

fn find_order(context: &Context<'_>, group: &mut RowGroup<'_>) -> Result<Option<Subject>> {
    let row = group.stating("order");
    let number = row.given_code("order");
    let order = find(context, SubjectType::Order, number.as_deref())?;
    match (&order, number) {
        (Some(_), _) => {}
        (None, Some(number)) => row.add_error("order", &number, "import.order-unknown"),
        (None, None) => row.add_error("order", "", "import.order-needed"),
    }
    Ok(order)
}

/// Replaces the proposed packing by that of the sheet.
fn fill_in(group: &mut RowGroup<'_>, rows: Vec<PackingRow>, input: &mut PackingInput) {
    let mut containers = Vec::<Container>::new();
    for (PackingRow { container, .. }, row) in rows.iter().zip(&mut group.rows) {
        if container.is_some() && containers.iter().all(|known| known.number != *container) {
            containers.push(Container {
                number: container.clone(),
                kind: row.given_text("container_type"),
                seal: row.given_code("seal"),
            });
        }
    }
    if !containers.is_empty() {
        input.containers = containers;
    }
    if rows.iter().any(|row| row.pallet.is_some()) {
        // The count follows from the rows.
        let known = input.pallets.unwrap_or_default();
        input.pallets = Some(Pallets { count: 0, ..known });
    }
    // The origin applies to all lots that are made to cover a shortfall, so it is used only if all rows agree on it.
    let mut origins = BTreeSet::from_iter(group.rows.iter_mut().map(|row| row.parse_country("origin")));
    input.origin = origins.pop_first().flatten().filter(|_| origins.is_empty());
    let marks = group.rows.iter().find_map(|row| row.given_text("marks"));
    input.marks = marks.or(input.marks.take());
    input.rows = rows;
}

/// Whether two packings have the same goods in as many cartons of the same weight and volume.
fn is_same(stored: &PackingList, new: &PackingList) -> bool {
    // A stored packing may have each carton's weight rounded to a gram, so allow half a gram for each.
    let is_near = |old: Option<i64>, other: Option<i64>| match old.zip(other) {
        Some((old, other)) => old.abs_diff(other) <= u64::from(new.totals.packages.div_ceil(2)),
        None => old == other,
    };
    let goods = |line: &PackedLine| {
        (
            line.product.clone(),
            line.quantity.millionths(),
            line.totals.packages,
            line.totals.volume_mm3,
        )
    };
    let mut totals = stored
        .lines
        .iter()
        .zip(&new.lines)
        .map(|(old, new)| (old.totals, new.totals));
    !stored.ranges.is_empty()
        && stored.lines.iter().map(goods).eq(new.lines.iter().map(goods))
        && totals.all(|(old, new)| is_near(old.net_grams, new.net_grams) && is_near(old.gross_grams, new.gross_grams))
}

/// The stored packing of this order that a list without a shipment number repeats. It is recognised by its contents; if
/// the file was imported before, the closest packing counts.
fn shipped_already(context: &mut Context<'_>, order: &Subject, list: &PackingList) -> Result<Option<PackingList>> {
    let mut all = Vec::new();
    for part in shipped(context.workspace, order)?.shipments {
        all.push((packing_list(context.workspace, &part.shipment)?, part.shipment));
    }
    all.retain(|(stored, _)| context.is_repeated || is_same(stored, list));
    let distance = |stored: &PackingList| (!is_same(stored, list), stored.containers != list.containers);
    let Some((stored, shipment)) = all.into_iter().min_by_key(|(stored, _)| distance(stored)) else {
        return Ok(None);
    };
    context.note(
        "import.packed-already",
        names::row(context.workspace, &shipment)?.number,
    );
    Ok(Some(stored))
}

/// The values of a packing that its totals do not show, by field.
fn particulars(list: &PackingList) -> [(&'static str, BTreeSet<String>); 7] {
    let containers = || list.containers.iter();
    let ranges = || list.ranges.iter();
    let numbers = || {
        ranges()
            .map(|range| format!("{}-{}", range.first, range.last))
            .collect::<BTreeSet<_>>()
    };
    [
        (
            "container",
            containers().filter_map(|container| container.number.clone()).collect(),
        ),
        (
            "container_type",
            containers().filter_map(|container| container.kind.clone()).collect(),
        ),
        (
            "seal",
            containers().filter_map(|container| container.seal.clone()).collect(),
        ),
        ("marks", list.marks.iter().cloned().collect()),
        (
            "pallet",
            ranges()
                .filter_map(|range| Some(format!("{} ({})", range.pallet?, range.first)))
                .collect(),
        ),
        ("carton_numbers", numbers()),
        ("carton_from", numbers()),
    ]
}

/// The fields that the rows state differently, each with its stored value and its new value.
fn differences(
    context: &Context<'_>,
    group: &RowGroup<'_>,
    stored: &PackingList,
    new: &PackingList,
) -> Result<Vec<(&'static str, String, String)>> {
    if !is_same(stored, new) {
        return Ok(vec![(
            "cartons",
            stored.totals.packages.to_string(),
            new.totals.packages.to_string(),
        )]);
    }
    let mut found = Vec::new();
    let text = |values: BTreeSet<String>| table::join_names(values.into_iter());
    for ((field, old), (_, stated)) in particulars(stored).into_iter().zip(particulars(new)) {
        if old != stated && group.rows.iter().any(|row| row.given_text(field).is_some()) {
            found.push((field, text(old), text(stated)));
        }
    }
    let stated: BTreeSet<String> = group.rows.iter().filter_map(|row| row.given_text("lot")).collect();
    let contents = stored.ranges.iter().flat_map(|range| &range.contents);
    let pending = context.workspace.pending();
    let mut lots = BTreeSet::new();
    for lot in contents
        .flat_map(|content| &content.goods)
        .filter(|_| !stated.is_empty())
    {
        lots.insert(names::shown_number(&pending, lot)?);
        lots.extend(stated.get(&names::number_of(lot)).cloned());
    }
    if !stated.is_subset(&lots) {
        found.push(("lot", text(lots), text(stated)));
    }
    Ok(found)
}

/// The changes to a stored packing. A packing is replaced whole, so the user's choice on the first change decides all.
fn repacking(
    context: &Context<'_>,
    group: &RowGroup<'_>,
    stored: &PackingList,
    new: &PackingList,
) -> Result<Vec<ImportChange>> {
    let found = differences(context, group, stored, new)?;
    let first = found.first().map(|(field, ..)| *field);
    let applied = first.is_some_and(|field| context.overwrites(group.rows[0].line, field));
    let change = |(field, old, new): (&str, String, String)| {
        let value = if field == "cartons" {
            ImportValue::Number
        } else {
            ImportValue::Text
        };
        ImportChange {
            field: field.to_owned(),
            old: Some(value(old)),
            new: Some(value(new)),
            conflict: first == Some(field),
            applied,
        }
    };
    Ok(found.into_iter().map(change).collect())
}
