//! Merges a row's route into the stored one, treating origin, destination, stops, modes and departure as separate
//! fields.
//!
//! The *main carriage* runs from port to port, perhaps with a transshipment. *Pre-carriage* and *on-carriage* are the
//! legs before and after it. A row from Ningbo to Hamburg thus keeps a stored truck leg from Hamburg to Berlin.

use super::amend::{Changes, same_time, set_if_present, update_field};
use crate::files::field_values::{intermediate_stops, same_place};
use shipping::journey::route::main_carriage;
use systems::logistics::records::Leg;
use systems::shared::goods::Place;

/// Completes the row's route with the stored pre-carriage, on-carriage and transshipment, where the row leaves them
/// out and its ports are the same.
fn completed(new: &[Leg], old: &[Leg]) -> Option<Vec<Leg>> {
    /// The pre-carriage, the main carriage and the on-carriage.
    fn parts(legs: &[Leg]) -> Option<[&[Leg]; 3]> {
        let main = main_carriage(legs);
        let start = legs.iter().position(|leg| Some(leg) == main.first())?;
        Some([&legs[..start], main, &legs[start + main.len()..]])
    }
    let [mut before, mut main, mut after] = parts(new)?;
    let [old_before, old_main, old_after] = parts(old)?;
    let first = main.first()?;
    let last = main.last()?;
    let is_same_mode = first.mode == old_main.first()?.mode;
    let starts_alike = is_same_mode && same_place(&first.from, &old_main.first()?.from);
    let ends_alike = is_same_mode && same_place(&last.to, &old_main.last()?.to);
    if starts_alike && before.is_empty() {
        before = old_before;
    }
    if ends_alike && after.is_empty() {
        after = old_after;
    }
    if starts_alike && ends_alike && main.len() == 1 {
        main = old_main;
    }
    let mut main = main.to_vec();
    main.first_mut()?.departs = first.departs;
    main.last_mut()?.arrives = last.arrives;
    Some([before, &main, after].concat())
}

/// Merges the new legs into the old. A row without stops leaves the stored stops unchanged.
pub(super) fn merge_legs(new: &[Leg], old: &mut Vec<Leg>, lacks_mode: bool, changes: &mut Changes<'_>) {
    let new = &completed(new, old).unwrap_or_default();
    let (Some(first), Some(last)) = (new.first(), new.last()) else {
        return;
    };
    if let Some(leg) = old.first_mut().filter(|leg| !same_place(&first.from, &leg.from)) {
        update_field("from", &first.from, &mut leg.from, changes);
    }
    if let Some(leg) = old.last_mut().filter(|leg| !same_place(&last.to, &leg.to)) {
        update_field("to", &last.to, &mut leg.to, changes);
    }
    let same_stops = new.len() == old.len()
        && intermediate_stops(new)
            .zip(intermediate_stops(old))
            .all(|(a, b)| same_place(a, b));
    if new.len() > 1 && !same_stops {
        let legs = with_stops(old, new);
        update_field("via", &legs, old, changes);
    }
    if !lacks_mode {
        // If the legs cannot be paired, all take the mode of the row's first.
        let leg_by_leg = new.len() == old.len();
        for (index, leg) in old.iter_mut().enumerate() {
            let source_leg = new.get(index).filter(|_| leg_by_leg).unwrap_or(first);
            update_field("mode", &source_leg.mode, &mut leg.mode, changes);
        }
    }
    if let Some(leg) = old.first_mut()
        && !same_time(first.departs, leg.departs, Some(&first.from))
    {
        set_if_present("departs", first.departs.as_ref(), &mut leg.departs, changes);
    }
    // A leg's times apply only to a stored leg that starts at the same place.
    for (leg, stored) in new.iter().zip(old) {
        if !same_place(&leg.from, &stored.from) {
            continue;
        }
        if !same_time(leg.departs, stored.departs, Some(&leg.from)) {
            set_if_present("departs", leg.departs.as_ref(), &mut stored.departs, changes);
        }
        if !same_time(leg.arrives, stored.arrives, Some(&leg.to)) {
            set_if_present("eta", leg.arrives.as_ref(), &mut stored.arrives, changes);
        }
    }
}

/// The stored route with the stops of `new`. Retained places preserve their times and outbound mode.
fn with_stops(old: &[Leg], new: &[Leg]) -> Vec<Leg> {
    let (Some(first), Some(last)) = (old.first(), old.last()) else {
        return new.to_vec();
    };
    let places: Vec<&Place> = [&first.from]
        .into_iter()
        .chain(intermediate_stops(new))
        .chain([&last.to])
        .collect();
    let mut mode = first.mode;
    let leg = |(from, to): (&&Place, &&Place)| {
        let leaving = old.iter().find(|leg| same_place(&leg.from, from));
        let arriving = old.iter().find(|leg| same_place(&leg.to, to));
        mode = leaving.map_or(mode, |leg| leg.mode);
        Leg {
            from: (*from).clone(),
            to: (*to).clone(),
            mode,
            departs: leaving.and_then(|leg| leg.departs),
            arrives: arriving.and_then(|leg| leg.arrives),
        }
    };
    places.iter().zip(places.iter().skip(1)).map(leg).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use formats::places;
    use systems::shared::goods::Mode;

    fn legs_through(names: &str, mode: Mode) -> Vec<Leg> {
        let all: Vec<Place> = names
            .split(' ')
            .map(|name| places::unlisted_place(name, None))
            .collect();
        let leg = |pair: &[Place]| Leg {
            from: pair[0].clone(),
            to: pair[1].clone(),
            mode,
            departs: None,
            arrives: None,
        };
        all.windows(2).map(leg).collect()
    }

    #[test]
    fn route_parts_are_merged_independently() {
        let time = "2027-03-15T10:00:00.000Z".parse().ok();
        let timed = |names: &str, mode: Mode| {
            let mut legs = legs_through(names, mode);
            legs[0].departs = time;
            legs.last_mut().unwrap().arrives = time;
            legs
        };
        for (row, mode, protected, result, result_mode, fields) in [
            ("A Z", Mode::Rail, "", "A B Z", Mode::Rail, ""),
            ("A B Z", Mode::Rail, "", "A B Z", Mode::Rail, ""),
            ("A Y", Mode::Air, "", "A B Y", Mode::Air, "to mode"),
            ("A C D Z", Mode::Rail, "", "A C D Z", Mode::Rail, "via"),
            ("X C Z", Mode::Air, "mode", "X C Z", Mode::Rail, "from via"),
            ("A C D Y", Mode::Air, "via", "A B Y", Mode::Air, "to mode"),
            ("A C Y", Mode::Rail, "to", "A C Z", Mode::Rail, "via"),
        ] {
            let mut stored = timed("A B Z", Mode::Rail);
            let protected = [protected];
            let mut changes = Changes::with_protected(&protected);
            merge_legs(&legs_through(row, mode), &mut stored, false, &mut changes);
            assert_eq!(stored, timed(result, result_mode), "{row}");
            assert_eq!(changes.changed.join(" "), fields, "{row}");
        }
    }
}
