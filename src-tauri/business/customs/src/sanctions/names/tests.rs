//! Tests the comparison of names, and measures it on OFAC's list and on real firms' names.

use super::matcher::NameIndex;
use std::collections::BTreeMap;

#[test]
fn names_meet_across_order_form_spelling_and_script() {
    let listed = [
        "ZUBRILOV, Yuriy Petrovich",
        "DANDONG LANXIU TRADE CO., LTD.",
        "Wolkenbrück Maschinen GmbH",
        "AL-DARWAZI, 'Abd al-Karim",
        "KOUTSOPETROS, Evangelos",
        "CHONGQING BAOLEI IMPORT & EXPORT",
        "AYYUB ABDALLAH SIRAJUDDIN AL-ZUBAIDI",
        "عمر تورک",
        "تورک آغا",
        "ATLANTIC",
    ];
    let index = NameIndex::new(listed.into_iter());
    let best = |name: &str| index.search(name).first().map(|found| found.name);
    let spellings = [
        &["Juri Subrilow", "Юрий Зубрилов", "Yuriy Petrovich Zubirlov"][..],
        &["丹东兰秀贸易有限公司", "Lan Xiu Trading (Dandong) Limited"],
        &["WOLKENBRUECK MASCHINENBAU A.G.", "Wolkenbruck"],
        &["عبد الكريم الدروازي", "Abdulkarim Darwazi"],
        &["Ευάγγελος Κουτσοπέτρος"],
        &["重庆宝雷进出口有限公司"],
        &["ایوب عبد الله سراج الدين الزبيدي"],
        &["Omar Turk"],
    ];
    for (number, names) in spellings.into_iter().enumerate() {
        for name in names {
            assert_eq!(best(name), Some(number), "{name}");
        }
    }
    let others = "Dandong Minghui Trade Co., Ltd.|深圳兰秀贸易有限公司|Weber Maschinen GmbH|Yuriy Petrovich Sokolov|\
        Atlantic Zeiser GmbH|Autark GmbH|Trading Co., Ltd.|…|";
    for name in others.split('|') {
        assert_eq!(best(name), None, "{name}");
    }
    let words = &index.search("Юрий Зубрилов")[0].words;
    assert_eq!(words[1], ("zubrilov".to_owned(), "zubrilov".to_owned()));
}

/// The name with one letter of one word dropped, replaced, added or swapped with the next.
fn misspell(name: &str, seed: usize) -> String {
    let mut words: Vec<String> = name.split(' ').map(str::to_owned).collect();
    let is_long = |word: &&mut String| word.chars().filter(char::is_ascii_alphabetic).count() >= 4;
    let mut long: Vec<&mut String> = words.iter_mut().filter(is_long).collect();
    let chosen = seed / 4 % long.len().max(1);
    let Some(word) = long.get_mut(chosen) else {
        return String::new();
    };
    let at = seed / 8 % (word.len() - 1);
    let letter = char::from(b'A' + (seed % 26) as u8);
    let removed = word.remove(at);
    match seed % 4 {
        0 => {}
        1 => word.insert(at, letter),
        2 => word.insert_str(at, &format!("{removed}{letter}")),
        _ => word.insert(at + 1, removed),
    }
    words.join(" ")
}

fn without_comments(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|line| !line.starts_with('#'))
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn listed_names_are_found_and_ordinary_firms_are_not() {
    let corpus = std::path::PathBuf::from(std::env::var_os("SEALROAD_CORPUS").unwrap());
    let list = std::fs::read_to_string(corpus.join("sanctions/sdn.csv")).unwrap();
    let entries = list.lines().filter_map(|line| {
        let (number, rest) = line.split_once(",\"")?;
        Some((number, rest.split_once("\",")?.0))
    });
    let entries: Vec<(&str, &str)> = entries.collect();
    let index = NameIndex::new(entries.iter().map(|entry| entry.1));
    let mut counts: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
    let mut count = |group, name: &str, number: Option<&str>| {
        let mut found = index.search(name).into_iter();
        let is_hit = found.any(|found| number.is_none_or(|number| entries[found.name].0 == number));
        if is_hit != number.is_some() {
            println!("{group}: {name}");
        }
        let (hits, all) = counts.entry(group).or_default();
        (*hits, *all) = (*hits + usize::from(is_hit), *all + 1);
    };
    for (seed, (number, name)) in entries.iter().step_by(7).enumerate() {
        let reversed: Vec<&str> = name.split(' ').rev().collect();
        if reversed.len() > 1 {
            count("reordered", &reversed.join(" "), Some(*number));
        }
        let misspelt = misspell(name, seed);
        if !misspelt.is_empty() && !misspelt.eq_ignore_ascii_case(name) {
            count("misspelt", &misspelt, Some(*number));
        }
    }
    for line in without_comments(include_str!("spellings.txt")) {
        let fields: Vec<&str> = line.splitn(3, ' ').collect();
        count(fields[0], fields[2], Some(fields[1]));
    }
    without_comments(include_str!("ordinary_firms.txt")).for_each(|name| count("ordinary", name, None));
    println!("{counts:?}");
    for (group, (hits, all)) in counts {
        match group {
            "ordinary" => assert!(all == 1_000 && hits <= 15, "{hits} false hits in {all}"),
            "reordered" | "misspelt" => assert!(hits * 100 >= all * 95, "{group}: {hits} of {all}"),
            _ => assert!(hits * 100 >= all * 75, "{group}: {hits} of {all}"),
        }
    }
}
