//! Divides the packed cartons of a shipment, with their measures, pallets and containers. A *split* moves some cartons
//! to a new shipment. Each side then numbers its pallets and containers from 1 again.

use super::current_containers;
use super::details::{CartonDetails, PackingDetails, read_packing};
use super::ranges::{first_numbers, runs};
use super::types::{Container, Pallets};
use base::error::{ErrorCode, Result};
use formats::carton_marks::CartonMark;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::logistics::records::Package;
use systems::view::ShipmentView;
use workspace::open_ledger::Workspace;

/// The packing of one side of a split.
#[derive(Default)]
pub struct Part {
    pub packages: Vec<Package>,
    pub details: PackingDetails,
    /// The numbers that its pallets had.
    pub pallets: BTreeSet<u32>,
    /// For each package, its position in the range of measures that it comes from.
    starts: Vec<u32>,
}

/// Returns the part that stays and the part that goes. What goes are the cartons in these ranges of numbers or, without
/// ranges, those in these containers. Neither part may be empty, and no pallet may be divided.
pub fn divide(
    workspace: &Workspace,
    shipment: &Subject,
    view: &ShipmentView,
    containers: &[String],
    cartons: &[(u32, u32)],
) -> Result<[Part; 2]> {
    let mut parts = [Part::default(), Part::default()];
    if view.packages.is_empty() {
        return Ok(parts);
    }
    let mut whole_packing = read_packing(workspace, shipment, view)?;
    whole_packing.containers = current_containers(view, whole_packing.containers);
    let is_chosen = |container: &Container| {
        container
            .number
            .as_ref()
            .is_some_and(|number| containers.contains(number))
    };
    // A run is a range of cartons that are alike. Each carton is assigned singly, since a split may cut a run.
    for run in runs(&view.packages, &whole_packing) {
        let container = run.details.and_then(|carton| {
            whole_packing
                .containers
                .get((carton.container? as usize).checked_sub(1)?)
        });
        let range = Package {
            mark: run.first.clone(),
            count: Some(run.count),
            ..run.package.clone()
        };
        let mut previous_goes = None;
        for (number, mark) in (run.number..=u32::MAX).zip(range.marks()) {
            let goes = match cartons {
                // A split by containers is refused if a carton's container is unknown.
                [] => is_chosen(container.ok_or_else(|| ErrorCode::SplitCartons.at("cartons"))?),
                _ => cartons.iter().any(|(from, to)| (*from..=*to).contains(&number)),
            };
            let part = &mut parts[usize::from(goes)];
            let continues_range = previous_goes == Some(goes);
            let continued = if continues_range {
                part.packages.last_mut()
            } else {
                None
            };
            match continued {
                Some(package) => package.count = Some(package.count() + 1),
                None => {
                    part.packages.push(Package {
                        mark,
                        count: None,
                        ..range.clone()
                    });
                    let carton = run.details.cloned().unwrap_or_default();
                    part.starts.push(number.saturating_sub(carton.from));
                    part.details.cartons.push(CartonDetails {
                        pallet: run.pallet,
                        ..carton
                    });
                    part.pallets.extend(run.pallet);
                }
            }
            previous_goes = Some(goes);
        }
    }
    let [staying, going] = &parts;
    let divides_pallet = !staying.pallets.is_disjoint(&going.pallets);
    if staying.packages.is_empty() || going.packages.is_empty() || divides_pallet {
        return Err(ErrorCode::SplitCartons.at("cartons"));
    }
    // If no containers were chosen, both sides keep all of them.
    for (part, goes) in parts.iter_mut().zip([false, true]) {
        let own_containers = (1..)
            .zip(&whole_packing.containers)
            .filter(|(_, container)| containers.is_empty() || is_chosen(container) == goes);
        part.renumber(&whole_packing, &Vec::from_iter(own_containers));
    }
    Ok(parts)
}

impl Part {
    /// Renumbers this part's cartons, pallets and containers, and gives it its share of the total masses. `containers`
    /// are the part's own, each with its position before the split.
    fn renumber(&mut self, whole_packing: &PackingDetails, containers: &[(u32, &Container)]) {
        let numbered = first_numbers(&self.packages).into_iter().zip(&self.packages);
        for ((carton, (first, package)), start) in self.details.cartons.iter_mut().zip(numbered).zip(&self.starts) {
            let own_cartons = *start..start.saturating_add(package.count());
            let net = |(product, total): &(Subject, i64)| {
                let grams_per_carton = carton
                    .net_grams
                    .iter()
                    .find(|(of, _)| of == product)
                    .map(|(_, grams)| *grams);
                Some((
                    product.clone(),
                    carton.part_of(Some(*total), grams_per_carton, &own_cartons)?,
                ))
            };
            carton.net_total_grams = carton.net_total_grams.iter().filter_map(net).collect();
            carton.gross_total_grams = carton.part_of(carton.gross_total_grams, carton.gross_grams, &own_cartons);
            carton.mark = carton
                .mark
                .as_deref()
                .and_then(CartonMark::parse)
                .map(|mark| mark.after(*start));
            carton.from = first;
            carton.to = first.saturating_add(package.count() - 1);
            carton.pallet = (1..)
                .zip(&self.pallets)
                .find(|(_, old)| Some(**old) == carton.pallet)
                .map(|(new, _)| new);
            carton.container = (1..)
                .zip(containers)
                .find(|(_, (old, _))| Some(*old) == carton.container)
                .map(|(new, _)| new);
        }
        let count = base::convert::saturating_u32(self.pallets.len() as u64);
        self.details.pallets = whole_packing
            .pallets
            .filter(|_| count > 0)
            .map(|pallets| Pallets { count, ..pallets });
        self.details.containers = containers.iter().map(|(_, container)| (*container).clone()).collect();
        self.details.marks.clone_from(&whole_packing.marks);
    }
}
