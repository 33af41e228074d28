//! The pick list, packing slips, and CN22 or CN23 of a selection. No copy is kept, since they name persons.

pub mod calls;
mod pick_list;
mod postal;
mod printer;
mod slip;
pub mod types;

use crate::declare::boxes::{self, ParcelBox};
use crate::declare::dangerous_goods::{AcceptedGoods, Inspector};
use crate::related;
use crate::selection::problem;
use crate::unprinted::obstacle;
use base::error::Result;
use base::i18n::Language;
use goods::supply_chain::expiry;
use goods::supply_chain::lot_identity::carton_number;
use ledger::Subject;
use print::format::LocaleFormat;
use printer::Printer;
use shipping::waybills::types::LabelStock;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use systems::supply_chain::view::ProductView;
use trade::consumers;
use trade::consumers::types::ConsumerOrder;
use types::{ParcelPaper, ParcelPapers};
use workspace::open_ledger::Workspace;
use workspace::query::parallel::read_each;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;

type Products = BTreeMap<Subject, ProductView>;

/// A lot as its cartons show it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct PickedLot {
    number: String,
    expires: Option<String>,
}

struct Parcel {
    /// The order, reduced to the lines of this parcel.
    order: ConsumerOrder,
    /// The whole order, as if no other shared its box.
    single: ParcelBox,
    /// Product, lot and quantity. There is no lot until the order is shipped.
    goods: Vec<(Subject, Option<PickedLot>, Quantity)>,
    is_replacement: bool,
    /// The goods in the order's other parcels.
    apart: String,
    /// Those of its whole box.
    dangerous_goods: BTreeSet<AcceptedGoods>,
}

impl Parcel {
    fn read(pending: &PendingView<'_>, mut order: ConsumerOrder) -> Result<Self> {
        let is_replacement = related::is_replacement(&order);
        let apart = related::goods_text(&related::other_parts(pending, &order)?);
        let single = ParcelBox::new(order.clone(), Vec::new());
        // Papers show only this parcel. With the lines reduced, the other parcels must not be deducted from them again.
        order.sale.lines = order.parcel_lines();
        order.further.clear();
        order.histories.clear();
        let goods = if order.shipment.is_some() {
            let mut goods = Vec::new();
            for packed in single.contents(pending, &order)? {
                let lot = PickedLot {
                    number: carton_number(pending, &packed.lot)?,
                    expires: expiry::of(pending, &packed.lot)?.map(|day| day.to_string()),
                };
                goods.push((packed.product, Some(lot), packed.quantity));
            }
            goods
        } else {
            let ordered = consumers::ledger_lines(pending, &order.sale)?.into_iter();
            ordered.map(|line| (line.product, None, line.quantity)).collect()
        };
        Ok(Self {
            order,
            single,
            goods,
            is_replacement,
            apart,
            dangerous_goods: BTreeSet::new(),
        })
    }

    /// The consumer's name and address, with the country in English for the post.
    fn address(&self) -> String {
        let Some(person) = &self.order.consumer else {
            return String::new();
        };
        let town = format!("{} {}", person.postcode, person.town);
        let country = LocaleFormat::new(Language::En).country(&self.order.sale.country);
        let lines = [&person.name, &person.company]
            .into_iter()
            .chain(&person.street)
            .chain([&town, &person.region, &country]);
        lines
            .map(|line| line.trim())
            .filter(|line| !line.is_empty())
            .collect::<Vec<_>>()
            .join("\n")
    }
}

fn products(pending: &PendingView<'_>, parcels: &[Parcel]) -> Result<Products> {
    let all = parcels
        .iter()
        .flat_map(|parcel| &parcel.goods)
        .map(|(product, ..)| product);
    let mut products = Products::new();
    for subject in all.collect::<BTreeSet<_>>() {
        if let Some(View::Product(view)) = pending.view_or_disclosure(subject)? {
            products.insert(subject.clone(), view);
        }
    }
    Ok(products)
}

/// The parcels that dangerous goods do not stop, each with those that its papers must state.
fn inspect(printer: &mut Printer<'_>, pending: &PendingView<'_>, parcels: Vec<Parcel>) -> Result<Vec<Parcel>> {
    let mut inspector = Inspector::new(pending, printer.language);
    let boxes = boxes::complete(pending, parcels.iter().map(|parcel| &parcel.single))?;
    let mut passed = Vec::new();
    for (parcel, packed) in parcels.into_iter().zip(boxes) {
        match inspector.of_box(&packed?)? {
            Ok(dangerous_goods) => passed.push(Parcel {
                dangerous_goods,
                ..parcel
            }),
            Err(reason) => printer.reply.problems.push(problem(&parcel.order, reason)),
        }
    }
    Ok(passed)
}

fn print(
    workspace: &Workspace,
    orders: &[Subject],
    papers: &[ParcelPaper],
    stock: LabelStock,
    language: Language,
) -> Result<ParcelPapers> {
    let pending = workspace.pending();
    let mut printer = Printer::new(workspace, language)?;
    let mut parcels = Vec::new();
    let mut seen = BTreeSet::new();
    let distinct = Vec::from_iter(orders.iter().filter(|subject| seen.insert(*subject)));
    let outcomes = read_each(&distinct, |subject| {
        let order = consumers::require(&pending, subject)?;
        Ok(match obstacle(&order) {
            Some(code) => Err(problem(&order, printer.text(code, &[]))),
            None => Ok(Parcel::read(&pending, order)?),
        })
    })?;
    for outcome in outcomes {
        match outcome {
            Ok(parcel) => parcels.push(parcel),
            Err(problem) => printer.reply.problems.push(problem),
        }
    }
    let parcels = inspect(&mut printer, &pending, parcels)?;
    if parcels.is_empty() {
        return Ok(printer.reply);
    }
    printer.note(
        "unshipped",
        parcels.iter().filter(|parcel| parcel.order.shipment.is_none()).count(),
    );
    let products = products(&pending, &parcels)?;
    if papers.contains(&ParcelPaper::PickList) {
        pick_list::print(&mut printer, &parcels, &products)?;
    }
    if papers.contains(&ParcelPaper::Slips) {
        slip::print(&mut printer, &parcels, &products, stock)?;
    }
    let is_parcel_post = papers.contains(&ParcelPaper::Cn23);
    if is_parcel_post || papers.contains(&ParcelPaper::Customs) {
        postal::print(&mut printer, &parcels, is_parcel_post)?;
    }
    // A pick list stays in the warehouse, so it alone does not count as a parcel's papers.
    if papers.iter().any(|paper| *paper != ParcelPaper::PickList) {
        printer.reply.printed = parcels.into_iter().map(|parcel| parcel.order.order).collect();
    }
    Ok(printer.reply)
}
