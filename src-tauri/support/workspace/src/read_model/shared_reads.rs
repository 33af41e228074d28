//! Reads once what many subjects of a batch need, such as the lot of many shipments.

use base::error::Result;
use node::Input;
use std::any::{Any, TypeId};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

struct Read {
    value: Rc<dyn Any>,
    inputs: BTreeSet<Input>,
}

/// Values by type and key. Unlike a plain cache, it makes each derivation that takes one depend on what was read for it.
#[derive(Default)]
pub struct SharedReads(RefCell<BTreeMap<(TypeId, String), Read>>);

impl SharedReads {
    pub fn get<T: Any>(&self, key: &str, read: impl FnOnce() -> Result<T>) -> Result<Rc<T>> {
        let key = (TypeId::of::<T>(), key.to_owned());
        if let Some(known) = self.0.borrow().get(&key)
            && let Ok(value) = Rc::clone(&known.value).downcast::<T>()
        {
            node::note_inputs(&known.inputs);
            return Ok(value);
        }
        let (result, inputs) = node::with_inputs(read);
        let value = Rc::new(result?);
        let known = Read {
            value: Rc::<T>::clone(&value),
            inputs,
        };
        self.0.borrow_mut().insert(key, known);
        Ok(value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_read_once_and_every_reader_depends_on_its_inputs() {
        let reads = SharedReads::default();
        let lot = BTreeSet::from([Input::namespace("lot")]);
        for reader in 0..3_u8 {
            let inputs = node::record_inputs(|| {
                let value = reads.get("lot", || {
                    node::note_inputs(&lot);
                    Ok(reader)
                });
                assert_eq!(value, Ok(Rc::new(0)));
            });
            assert_eq!(inputs, lot);
        }
    }
}
