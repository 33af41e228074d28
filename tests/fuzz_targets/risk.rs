//! The fuzz target for tables of declarations and risk models.

use app::fuzzing;
use customs::risk::Model;

/// Whatever is trained can be read back.
pub fn fuzz_risk(bytes: &[u8]) {
    if let Some(model) = fuzzing::train_risk_model(bytes) {
        assert!(Model::parse(&model).is_ok());
    }
}

/// A labelled table and its model.
pub fn seeds() -> Vec<Vec<u8>> {
    let rows = (0..40).map(|row| format!("{row},94052{},1{row}.5,2,{}\n", row % 2, row % 2));
    let table = format!("ID,HS code,Value,Net mass,Fraud\n{}", rows.collect::<String>()).into_bytes();
    fuzzing::train_risk_model(&table).into_iter().chain([table]).collect()
}
