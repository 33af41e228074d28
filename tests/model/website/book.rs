//! What a shop has done that its website must show, and what it may do next.

use crate::dice::{Choice, Dice};

pub const LOTS: usize = 3;
/// The carrier's words, and the page's status for them.
pub const STATUSES: [(&str, &str); 2] = [("In transit", "in-transit"), ("Delivered", "delivered")];
/// The firm's own files, in Sealroad's folders and named like its pages.
pub const FOREIGN_KEYS: [&str; 3] = [
    "t/0123456789abcdef0123456789abcdef.html",
    "l/shop/index.html",
    "index.html",
];

#[derive(Clone, Copy, Debug)]
pub enum Step {
    Label { lot: usize },
    Ship { lot: usize },
    Recall { lot: usize },
    Release { lot: usize },
    Repack { parcel: usize, lot: usize },
    Status { parcel: usize },
    Return { parcel: usize },
    Erase { parcel: usize },
    Foreign { file: usize },
    Outage,
    Recovery,
    Restart,
}

#[derive(Default)]
pub struct Lot {
    pub is_labelled: bool,
    /// How many it has had.
    pub recalls: usize,
    pub is_recalled: bool,
}

#[derive(Default)]
pub struct Parcel {
    pub lot: usize,
    /// How many of [`STATUSES`] it has reached.
    pub statuses: usize,
    pub is_erased: bool,
}

#[derive(Default)]
pub struct Book {
    pub lots: [Lot; LOTS],
    pub parcels: Vec<Parcel>,
    pub foreign_files: usize,
    pub is_down: bool,
}

impl Book {
    pub fn choose(&self, choice: Choice) -> Option<Step> {
        let mut dice = Dice::new(choice);
        let lot = dice.below(LOTS)?;
        let mut steps = vec![(2, Step::Restart), (2, Step::Label { lot })];
        steps.push((3, if self.is_down { Step::Recovery } else { Step::Outage }));
        if self.lots[lot].is_recalled {
            steps.push((3, Step::Release { lot }));
        } else {
            steps.extend([(5, Step::Ship { lot }), (3, Step::Recall { lot })]);
        }
        if let Some(parcel) = dice.such(self.parcels.len(), |parcel| !self.parcels[parcel].is_erased) {
            steps.push((2, Step::Erase { parcel }));
            if self.parcels[parcel].statuses < STATUSES.len() {
                steps.push((4, Step::Status { parcel }));
            }
        }
        if self.foreign_files < FOREIGN_KEYS.len() {
            steps.push((
                2,
                Step::Foreign {
                    file: self.foreign_files,
                },
            ));
        }
        dice.weighted(&steps)
    }

    pub fn apply(&mut self, step: Step) {
        match step {
            Step::Label { lot } => self.lots[lot].is_labelled = true,
            Step::Ship { lot } => self.parcels.push(Parcel {
                lot,
                ..Parcel::default()
            }),
            Step::Recall { lot } => {
                self.lots[lot].recalls += 1;
                self.lots[lot].is_recalled = true;
            }
            Step::Release { lot } => self.lots[lot].is_recalled = false,
            Step::Repack { parcel, lot } => self.parcels[parcel].lot = lot,
            Step::Status { parcel } => self.parcels[parcel].statuses += 1,
            Step::Erase { parcel } => self.parcels[parcel].is_erased = true,
            Step::Foreign { .. } => self.foreign_files += 1,
            Step::Outage => self.is_down = true,
            Step::Recovery => self.is_down = false,
            Step::Restart | Step::Return { .. } => {}
        }
    }

    /// The reason of the lot's last recall.
    pub fn last_reason(&self, lot: usize) -> String {
        format!("Fault {} of lot {lot}", self.lots[lot].recalls)
    }
}
