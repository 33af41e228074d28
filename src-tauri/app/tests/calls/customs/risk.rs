//! Tests training and scoring on a made history and on the published benchmark.

use customs::risk::model::Model;
use customs::risk::table::{self, Declarations};
use customs::risk::train::{TrainOptions, labelled_rows, train, trial};

/// Lamps (940521) of origin XA are offences, and so are shirts (610910) of origin XB: only the pair tells.
pub(crate) fn history(rows: usize) -> String {
    let mut text = "Entry no,Date,HS code,Origin,Net mass (kg),Value (EUR),Office,Fraud,Critical fraud\n".to_owned();
    for row in 0..rows {
        let goods = row % 5;
        let origin = row / 5 % 4;
        let is_offence = u8::from(goods == origin && goods < 2);
        let tariff = ["940521", "610910", "850440", "420221", "90111"][goods];
        let origin = ["XA", "XB", "XC", "XD"][origin];
        let mass = 10 + row % 7;
        let office = row % 3;
        let day = 1 + row * 28 / rows;
        let value = mass * 20;
        let line = format!("E{row},2026-03-{day:02},{tariff},{origin},{mass},{value}.50,{office}");
        text.push_str(&format!("{line},{is_offence},{is_offence}\n"));
    }
    text
}

fn read(text: &str) -> Declarations {
    Declarations::read(text.as_bytes()).unwrap()
}

#[test]
fn model_finds_a_pair_and_reads_no_label() {
    let model = train(&read(&history(600)), &TrainOptions::default()).unwrap();
    let held_out = &model.summary.held_out;
    assert_eq!(
        (held_out.rows, held_out.base, held_out.top_10),
        (120, 1_000, 10_000),
        "{:?}",
        model.summary
    );
    assert!(
        model.term_names().iter().all(|name| !name.contains("raud")),
        "{:?}",
        model.summary
    );
    let file = model.to_bytes().unwrap();
    let again = train(&read(&history(600)), &TrainOptions::default()).unwrap();
    assert!(file == again.to_bytes().unwrap(), "training is deterministic");
    // Another language, separator and order, and no labels.
    let other = read("Ursprungsland;Nummer;Warennummer\nXA;1;9405 21 90\nXB;2;9405 21 90\nZZ;3;1111 11 11\n");
    let model = Model::parse(&file).unwrap();
    let scores = model.score(&other);
    assert!(scores[0].total > scores[1].total + 200, "{scores:?}");
    assert_eq!(scores[2].total, i64::from(model.baseline), "unseen values are neutral");
    for score in scores {
        assert_eq!(
            i64::from(model.baseline + score.contributions.iter().sum::<i32>()),
            score.total
        );
    }
    assert_eq!(
        model.missing_columns(&read("a,b\n1,2\n")).unwrap_err().code,
        "risk.other-columns"
    );
}

#[test]
fn unusable_history_is_refused_with_its_cause() {
    let refusal = |text: &str, label: Option<&str>| {
        let options = TrainOptions {
            label: label.map(str::to_owned),
            ..TrainOptions::default()
        };
        train(&read(text), &options).unwrap_err().code
    };
    assert_eq!(refusal(&history(20), None), "risk.too-few");
    assert_eq!(refusal(&history(60), Some("Verdict")), "risk.column");
    assert_eq!(refusal(&history(60), Some("Origin")), "risk.label");
    assert_eq!(refusal(&history(60).replace("raud", "x"), None), "risk.no-label");
    assert_eq!(Model::parse(b"{}").unwrap_err().code, "risk.model");
}

#[test]
fn amounts_are_read_by_the_convention_of_their_column() {
    let german = read("Nummer;Warennummer;Zollwert;Eigenmasse\n007;0901.11;1.250,50 €;1.000\n8;90111;12,00 €;2,5\n");
    let cells: Vec<&str> = german.rows[0].1.iter().map(String::as_str).collect();
    assert_eq!(cells, ["007", "0901.11", "1250.5", "1000", "EUR"]);
    assert_eq!([german.tariff(0).unwrap(), german.tariff(1).unwrap()], ["090111"; 2]);
    let typed = read("Ref,Value,Currency\nA,12,ＥＵＲ\nB,about 12,EUR.\nC,n/a,€\n");
    assert!((0..3).all(|row| typed.text(row, table::Field::Currency) == Some("EUR")));
    assert_eq!(typed.unreadable_amount(), Some((3, "Value", "about 12")));
    assert_eq!(german.unreadable_amount(), None);
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn benchmark_is_ranked_with_the_required_precision() {
    let corpus = std::path::PathBuf::from(std::env::var_os("SEALROAD_CORPUS").unwrap());
    let [training, validation] = ["train", "valid"].map(|part| {
        let file = std::fs::read(corpus.join(format!("customs-risk/df_syn_{part}_eng.csv"))).unwrap();
        Declarations::read(&file).unwrap()
    });
    let rows = labelled_rows(&validation, validation.named("Fraud", "label").unwrap()).unwrap();
    assert_eq!((training.rows.len(), rows.len()), (37_385, 8_134));
    for without_unit_price in [false, true] {
        let options = TrainOptions {
            without_unit_price,
            ..TrainOptions::default()
        };
        let model = train(&training, &options).unwrap();
        let result = trial(&model, &validation, &rows);
        println!(
            "without unit price {without_unit_price}: {result:?}, {:?}",
            model.summary
        );
        assert!(model.term_names().iter().all(|name| !name.contains("Fraud")));
        assert!(result.top_5 >= 4_500 && result.top_10 >= 4_000, "{result:?}");
    }
}
