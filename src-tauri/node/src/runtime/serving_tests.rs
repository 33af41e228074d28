//! Tests that what a node serves verifies, during writes and after damage.

use super::driver::Driver;
use super::light::server::serve_page;
use super::reading::Asking;
use super::testing::Firm;
use crate::bft::encode_decided_blocks;
use crate::chain::Snapshot;
use crate::chain::evidence::EvidenceDraft;
use crate::error::{NodeError, Result};
use ledger::light::page::{Known, PageRequest};
use ledger::{Evidence, Profile, Subject, Trust, Verdict};
use serde_json::json;

impl Firm {
    fn product(&self, number: u32) -> Subject {
        Subject::owned("product", &self.party, &number.to_string()).unwrap()
    }

    fn define(&self, number: u32) {
        let body = json!({"number": number.to_string(), "name": {"en": "Lamp"}, "unit": "H87"});
        self.confirm("supply-chain.product-defined.1", &body);
    }

    fn flush(&self) {
        self.node.with_driver(Driver::flush).unwrap();
    }

    /// The height of a file that verifies, and its number of records.
    fn verified(&self, file: &[u8]) -> (u64, usize) {
        let report = ledger::verify(file, &Trust::Expect(self.node.anchor()), None);
        assert_eq!(report.verdict(), Verdict::Accepted, "{report:?}");
        let evidence = Evidence::parse(file).unwrap();
        (evidence.head.height, evidence.records.len())
    }
}

#[test]
fn records_are_confirmed_while_evidence_is_held_open() {
    let firm = Firm::new(Profile::Solo, "snapshot-held");
    // Part of the index is in the file and part only in memory.
    (0..20).for_each(|number| firm.define(number));
    firm.flush();
    firm.define(20);
    let height = firm.node.head().unwrap().height;
    let collect = |snapshot: &Snapshot<'_>, ()| {
        (21..30).for_each(|number| firm.define(number));
        firm.flush();
        firm.define(30);
        let drafts = (0..=30).map(|number| EvidenceDraft::of_history(snapshot, None, &firm.product(number)));
        drafts.collect::<Result<Vec<_>>>()
    };
    let drafts = firm.node.with_snapshot(|_| (), collect).unwrap();
    assert_eq!(firm.node.head().unwrap().height, height + 10);
    for (number, draft) in drafts.into_iter().enumerate() {
        let file = firm
            .node
            .read(|store| draft.finish(store, firm.node.genesis(), Vec::new()));
        // The later products are proved absent.
        let records = if number <= 20 { 2 } else { 0 };
        assert_eq!(firm.verified(&file.unwrap()), (height, records), "{number}");
    }
    let file = firm.node.evidence(&firm.product(30), Vec::new()).unwrap();
    assert_eq!(firm.verified(&file), (height + 10, 2));
}

#[test]
fn evidence_built_during_writes_verifies() {
    let firm = Firm::new(Profile::Solo, "snapshot-writes");
    let first = firm.node.head().unwrap().height + 1;
    std::thread::scope(|scope| {
        let writing = scope.spawn(|| {
            for number in 0..40 {
                firm.define(number);
                if number % 7 == 0 {
                    firm.flush();
                }
            }
        });
        let mut is_last = false;
        while !is_last {
            is_last = writing.is_finished();
            let (height, records) = firm.verified(&firm.node.evidence(&firm.product(20), Vec::new()).unwrap());
            assert_eq!(records, if height >= first + 20 { 2 } else { 0 });
        }
    });
}

#[test]
fn a_damaged_block_is_not_served() {
    let firm = Firm::new(Profile::Solo, "serving-damage");
    let first = firm.node.head().unwrap().height + 1;
    (0..5).for_each(|number| firm.define(number));
    let damage = format!(
        r#"UPDATE bodies SET body = CAST(replace(body, 'Lamp', 'Lamb') AS BLOB)
            WHERE first = (SELECT first FROM blocks WHERE height = {first} + 1);
        UPDATE blocks SET certificate = CAST(replace(certificate, '"round":0', '"round":1') AS BLOB)
            WHERE height = {first} + 3;
        UPDATE subjects SET state = CAST(replace(state, 'H87', 'KGM') AS BLOB) WHERE changed = {first} + 4"#
    );
    let write = move |driver: &mut Driver| Ok(driver.chain.store.connection.execute_batch(&damage)?);
    firm.node.with_driver(write).unwrap();

    let served = [0, 1, 2, 3].map(|offset| {
        let blocks = firm
            .node
            .read(|store| encode_decided_blocks(store, first + offset..u64::MAX));
        blocks.ok().map(|blocks| blocks.len())
    });
    assert_eq!(served, [Some(1), None, Some(1), None]);

    let page = |number| {
        let subject = firm.product(number);
        let request = PageRequest {
            subjects: vec![Known { have: 0, subject }],
            ..PageRequest::default()
        };
        serve_page(&firm.node, Asking::Validator, request)
    };
    assert_eq!(page(0).unwrap().unwrap().page.records.len(), 1);
    assert!(matches!(page(1), Err(NodeError::Damaged { .. })));
    assert!(matches!(page(4), Err(NodeError::Damaged { .. })));
    let evidence = firm.node.evidence(&firm.product(1), Vec::new());
    assert!(matches!(evidence, Err(NodeError::Damaged { .. })));
}
