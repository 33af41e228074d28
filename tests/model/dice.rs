//! Draws the details of a step from its random numbers.

/// Random numbers: the first selects the kind of step, the others its details.
pub type Choice = [u16; 12];

pub struct Dice(std::array::IntoIter<u16, 12>);

impl Dice {
    pub fn new(choice: Choice) -> Self {
        Self(choice.into_iter())
    }

    pub fn weighted<T: Copy>(&mut self, values: &[(usize, T)]) -> Option<T> {
        let repeated = values
            .iter()
            .flat_map(|(weight, value)| std::iter::repeat_n(*value, *weight));
        self.among(&Vec::from_iter(repeated))
    }

    pub fn below(&mut self, count: usize) -> Option<usize> {
        usize::from(self.0.next()?).checked_rem(count)
    }

    pub fn among<T: Copy>(&mut self, values: &[T]) -> Option<T> {
        Some(values[self.below(values.len())?])
    }

    pub fn such(&mut self, count: usize, fits: impl Fn(usize) -> bool) -> Option<usize> {
        self.among(&Vec::from_iter((0..count).filter(|at| fits(*at))))
    }

    /// From 1 to `most`, and every other time `most`.
    pub fn up_to(&mut self, most: i64) -> Option<i64> {
        let roll = i64::from(self.0.next()?);
        (most > 0).then(|| (1 + roll * most / 32_768).min(most))
    }
}
