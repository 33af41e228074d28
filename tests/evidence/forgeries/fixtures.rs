//! Builds the genuine evidence files that forgeries start from: a demo extended by three recalls, and a second demo
//! network with the same names.

use std::path::Path;

use app::{App, Options};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use crate::demo::Demo;

/// The reasons of the three recalls.
const RECALL_REASONS: [&str; 3] = ["Seam opens", "Dye batch", "Yarn count"];

/// The genuine evidence files, as JSON.
pub struct EvidenceFixtures {
    pub demo: Demo,
    /// Evidence about the item after the recalls.
    pub good: Value,
    /// The demo's own evidence, from before the recalls.
    pub older: Value,
    /// Evidence at the same height as `good`, about a shipment unrelated to the item.
    pub other: Value,
    /// Evidence from another network with the same names and history.
    pub lookalike: Value,
    /// The item, its lot, and the cloth lot that its lot was made from.
    pub recalled: [String; 3],
}

impl EvidenceFixtures {
    pub fn build() -> Self {
        let demo = Demo::run_with("lies", true);
        let app = App::open(Options {
            data: Some(demo.data_dir()),
        })
        .unwrap();
        let older: Value = serde_json::from_slice(&demo.evidence).unwrap();
        let item = older["about"].as_str().unwrap().to_owned();
        let lot = linked_subject(&older, &item, "lot:");
        let cloth = linked_subject(&older, &lot, "lot:");
        let shipment = linked_subject(&older, &item, "shipment:").replace("JL-0117", "JL-0118");
        let recalled = [item, lot, cloth];
        act_as_maker(&app, &recalled[0]);
        for (about, reason) in recalled.iter().zip(RECALL_REASONS) {
            submit_recall(&app, about, reason);
        }
        let lookalike = Demo::run("alike");
        Self {
            good: export_evidence(&app, &recalled[0]),
            other: export_evidence(&app, &shipment),
            older,
            lookalike: serde_json::from_slice(&lookalike.evidence).unwrap(),
            demo,
            recalled,
        }
    }

    /// Path of the genuine network's anchor. The look-alike's anchor is never trusted.
    pub fn anchor(&self) -> &Path {
        &self.demo.anchor_path
    }
}

/// The first subject of the given type that a subject's state links to.
fn linked_subject(file: &Value, subject: &str, kind: &str) -> String {
    let shown = file["subjects"].as_array().unwrap();
    let shown = shown.iter().find(|shown| shown["subject"] == subject).unwrap();
    let links = shown["state"]["links"].as_array().unwrap();
    let mut links = links.iter().filter_map(Value::as_str);
    links.find(|link| link.starts_with(kind)).unwrap().to_owned()
}

fn call_app(app: &App, request: Value) -> Value {
    app.call(request).unwrap()
}

/// Switches to the identity of the firm that made an item.
fn act_as_maker(app: &App, item: &str) {
    let party = item.trim_start_matches("item:").rsplit_once(':').unwrap().0;
    call_app(app, json!({"call": "step-into", "party": party}));
}

fn submit_recall(app: &App, about: &str, reason: &str) {
    let text = json!({"en": reason});
    let body = json!({"about": [about], "hazard": "quality", "reason": text, "instruction": text});
    let payload = json!({"kind": "supply-chain.recalled.1", "body": body});
    let review = call_app(app, json!({"call": "review", "payloads": [payload]}));
    assert_eq!(review["problems"], json!([]));
    let signed = call_app(app, json!({"call": "sign", "review": review["review"], "draft": null}));
    assert_eq!(signed["records"][0][1], "confirmed");
}

fn export_evidence(app: &App, subject: &str) -> Value {
    let file = call_app(
        app,
        json!({"call": "export", "subject": subject, "record": null, "as": "evidence", "for": "full"}),
    );
    let file = STANDARD.decode(file["content"].as_str().unwrap()).unwrap();
    serde_json::from_slice(&file).unwrap()
}
