//! The simulation's deterministic random number generator, identical on every machine.

/// xorshift64* (Vigna, 2016): enough for a schedule.
#[derive(Clone, Debug)]
pub struct SimRng(u64);

impl SimRng {
    /// Seeds the generator; adjacent seeds give unrelated sequences.
    #[must_use]
    pub const fn new(number: u64) -> Self {
        // One step of splitmix64, which yields 0 for only one input.
        let mut mixed = number.wrapping_add(0x9E37_79B9_7F4A_7C15);
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        Self((mixed ^ (mixed >> 31)) | 1)
    }

    /// The next number.
    pub const fn next_u64(&mut self) -> u64 {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        self.0.wrapping_mul(0x2545_F491_4F6C_DD1D)
    }

    /// A number in `0..bound`; 0 if `bound` is 0.
    pub fn below(&mut self, bound: usize) -> usize {
        usize::try_from(self.next_u64() >> 33).unwrap_or(0) % bound.max(1)
    }

    /// A number in `min..=max`.
    pub const fn between(&mut self, min: u64, max: u64) -> u64 {
        min + (self.next_u64() >> 33) % (max.saturating_sub(min) + 1)
    }

    /// True once in `n` times; never for 0.
    pub fn one_in(&mut self, n: usize) -> bool {
        n > 0 && self.below(n) == 0
    }
}
