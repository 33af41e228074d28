//! Finds outlines of plots that cross, touch or retrace themselves, which the EU's information system refuses.

/// Longitude and latitude in millionths of a degree. Products of their differences fit an `i64`.
pub(super) type Point = (i32, i32);
/// The two ends of a side, the smaller first.
type Side = [Point; 2];

/// 1 if `point` is left of the line through a side, −1 if it is right of it, 0 if it is on it.
fn orientation([from, to]: Side, point: Point) -> i64 {
    let (from_x, from_y) = from;
    let offset = |(x, y): Point| (i64::from(x - from_x), i64::from(y - from_y));
    let (side_x, side_y) = offset(to);
    let (point_x, point_y) = offset(point);
    (side_x * point_y - side_y * point_x).signum()
}

/// Whether two sides share a point; neighbours may share their corner.
fn meet(first: Side, second: Side, are_neighbours: bool) -> bool {
    let ends = |side: Side, other: Side| other.map(|point| orientation(side, point));
    match (ends(first, second), ends(second, first)) {
        // Both sides lie on one line, so they meet if their extents overlap.
        ([0, 0], _) => {
            let start = first[0].max(second[0]);
            let end = first[1].min(second[1]);
            start < end || start == end && !are_neighbours
        }
        // Otherwise they meet if the ends of each lie on different sides of the other.
        ([a, b], [c, d]) => a != b && c != d && !are_neighbours,
    }
}

/// Whether the sides of a closed ring meet only at its corners. The ring must not repeat a point consecutively.
pub(super) fn is_simple(ring: &[Point]) -> bool {
    let sides = ring.windows(2).map(|ends| [ends[0].min(ends[1]), ends[0].max(ends[1])]);
    let mut sides: Vec<(Side, usize)> = sides.zip(0..).collect();
    // From west to east, so that a side is compared only with those that begin before it ends.
    sides.sort_unstable();
    sides.iter().enumerate().all(|(at, (side, number))| {
        let mut near = sides[at + 1..].iter().take_while(|(other, _)| other[0] <= side[1]);
        !near.any(|(other, other_number)| {
            let distance = number.abs_diff(*other_number);
            meet(*side, *other, distance == 1 || distance == sides.len() - 1)
        })
    })
}
