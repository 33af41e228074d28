//! Tests the reading of lines from spreadsheets and mails.

use super::*;
use base::convert::encode_base64;
use systems::shared::goods::LocalText;

fn products() -> Vec<CatalogProduct> {
    let product = |number: &str, en: &str, zh: &str, gtin: Option<&str>, unit| CatalogProduct {
        subject: ledger::Subject::code("gs1", number).unwrap(),
        number: number.to_owned(),
        gtin: gtin.map(str::to_owned),
        name: LocalText {
            en: Some(en.to_owned()),
            zh: Some(zh.to_owned()),
            de: None,
        },
        unit,
    };
    vec![
        product("LT-100", "Table lamp", "台灯", Some("09521000000018"), Unit::H87),
        product("LF-200", "Floor lamp", "落地灯", None, Unit::H87),
        product("LF-201", "Floor lamp", "黑色落地灯", None, Unit::H87),
        product("CBL-15M", "Cord 15m, white", "USB线", None, Unit::H87),
        product("4711", "Cable", "电缆", None, Unit::MTR),
    ]
}

fn read(text: &str) -> PastedLines {
    let source = LinesSource {
        text: Some(text.to_owned()),
        ..LinesSource::default()
    };
    read_lines(&source, &products(), None).unwrap_or_else(|error| panic!("{text}: {error:?}"))
}

/// Each line as product, quantity, price and amount; an unknown product as `?number/name`.
fn summary(read: &PastedLines) -> String {
    let line = |line: &PastedLine| {
        let unknown = format!("?{}/{}", line.number, line.name);
        let product = line.product.as_ref().map_or(unknown, |product| product.number.clone());
        let text = format!("{product} {} {} {}", line.quantity, line.price, line.amount);
        text.trim().to_owned()
    };
    read.lines.iter().map(line).collect::<Vec<_>>().join("; ")
}

#[test]
fn one_order_is_read_alike_from_every_layout() {
    let blocks = [
        "Item\tItem No.\tDescription\tQty\tUnit\tUnit price (USD)\tAmount\r\n1\tLT-100\tTable lamp\t1,200\tpcs\t$3.85\t$4,620.00\r\n\
         2\tlf-200\t\"Floor\nlamp\"\t80\tpcs\t$12.50\t$1,000.00\r\n\tTotal\t\t1,280\t\t\t$5,620.00\r\n",
        "Bestellung 4500123\nPos.;Art.-Nr.;Bezeichnung;Menge;ME;Einzelpreis;Gesamtpreis\n\
         10;LT-100;Tischleuchte;1.200;Stk.;3,85 €;4.620,00 €\n20;LF-200;Stehleuchte;80;Stk.;12,50 €;1.000,00 €",
        "序号\t品名\t每箱数量\t数量\t单价\n1\t台灯\t20\t１２００个\t￥3.85\n2\t落地灯\t4\t80个\t￥12.5\n合计\t\t\t1280\t",
        "LT-100\t1200\t3.85\nLF-200\t80\t12.50",
        "1\tLT-100\tTable lamp\t20\t1 200\t3,85\t4620\n2\tLF-200\tFloor lamp\t4\t80\t12,5\t1000",
        "9521000000018\tUSD 3.85\t1200\nLF-200\tUSD 12.50\t80",
        "LT-100,Table lamp,1200,3.85\nLF-200,Floor lamp,80,12.50",
        "| Model | Qty | Price |\n|---|---|---|\n| LT-100 | 1,200 | 3.85 |\n| LF-200 | 80 | 12.50 |",
        "Article   Description   Quantity   Price\nLT-100    Table lamp    1,200      3.85\nLF-200    Floor lamp    80         12.50",
        "Dear Ms Li,\nplease confirm:\n> 1. LT-100 table lamp 40 W, 1,200 pcs x USD 3.85 = USD 4,620.00\n\
         > 2. 80 x LF-200 @ 12.50\nBest regards\nLicht GmbH | Hafenstraße 12\nTel. 0203 555 120",
        "LT-100台灯 1200个，单价3.85美元\n落地灯 80 12.5",
        "LT-100 Tischleuchte 1.200 Stück je 3,85 EUR\nLF-200 Stehleuchte 80 Stk. à 12,50 €/Stk.",
    ];
    let wrong = blocks.map(|block| (block, summary(&read(block))));
    let wrong = wrong
        .iter()
        .filter(|(_, read)| read != "LT-100 1200 3.85; LF-200 80 12.5");
    let wrong: Vec<_> = wrong.collect();
    assert!(wrong.is_empty(), "{wrong:#?}");

    let sheet = read(blocks[0]);
    assert_eq!((sheet.total.as_deref(), sheet.skipped.len()), (Some("5620"), 0));
    assert_eq!(
        (sheet.currencies, &*sheet.lines[0].unit),
        (vec!["USD".to_owned()], "H87")
    );
    assert_eq!(read(blocks[9]).skipped.len(), 5);
}

#[test]
fn nothing_uncertain_is_guessed() {
    for (block, expected) in [
        // A thousand or one; 1.125 or 1125.
        ("LT-100\t1,000\t2\n4711\t1,125\t3", "LT-100 1,000 2; 4711 1,125 3"),
        ("4711\t1,125\t0,0385", "4711 1.1250 0.0385"),
        // Two products have this name.
        ("Floor lamp\t5\t9.90", "?/Floor lamp 5 9.9"),
        ("SKU\tQty\tPrice\tTotal\nLT-100\t10\t3.85\t35.00", "LT-100 10 3.85 35"),
        (
            "SKU\tQty\tPrice\nLT-100\t20 cartons\t385/100\nLF-200\t-5\t1",
            "LT-100 20 cartons 385/100; LF-200 -5 1",
        ),
        ("SKU\tQty\tPrice per 100 pcs\nLT-100\t500\t385", "LT-100 500 3.85"),
        (
            "Artikel\tMenge\tPreiseinheit\tPreis\tBetrag\nLT-100\t500\t100\t385\t1925",
            "LT-100 500 3.85",
        ),
        ("SKU\tQty (doz)\tPrice\nLT-100\t2\t48", "LT-100 24 4"),
        ("SKU\tQty\tPrice\nLT-100\t5\t3 USD/kg", "LT-100 5 3 (/kg)"),
        ("SKU\tQty\tPrice (zq)\nLT-100\t5\t3", "LT-100 5 3 (Price (zq))"),
        ("Réf.\tColis\tPrix\nLT-100\t200\t14.50", "LT-100"),
        ("Item Cartons Price\nLT-100 200 14.50", "LT-100 200 ? 14.5"),
        ("SKU\tQty\tPurchase price\nLT-100\t5\t3", "LT-100 5 3"),
        ("Ref\tAbrufmenge\tFOB\tWarenwert\nNEW-1\t5\t3\t14", "?NEW-1/ 5 3 14"),
        ("编号\t订购量\t报价\nLT-100\t5\t3", "LT-100 5 3"),
        ("NEW-1\tWall lamp\t5\t2.50", "?NEW-1/Wall lamp 5 2.5"),
    ] {
        assert_eq!(summary(&read(block)), expected, "{block}");
    }
    let theirs = read("K-77\tTable lamp\t5\t3.85").lines.remove(0);
    assert!(theirs.product.is_none());
    assert_eq!(theirs.suggestion.unwrap().number, "LT-100");
}

#[test]
fn a_similar_number_or_name_is_only_proposed() {
    let line = |text: &str| read(&format!("Product\tQty\n{text}\t5")).lines.remove(0);
    for same in ["cbl–15m", "[CBL-15M] Kabel", "cord 15m (white)", "USB 线"] {
        assert_eq!(line(same).product.expect(same).number, "CBL-15M");
    }
    for similar in ["CBL-1.5M", "CBL-15M+", "Cord 1.5m, white", "Cord 1,5m white"] {
        assert!(line(similar).product.is_none(), "{similar}");
        assert_eq!(line(similar).suggestion.expect(similar).number, "CBL-15M");
    }
}

#[test]
fn packages_are_converted_or_left_open() {
    for (block, expected) in [
        ("LT-100 200 cartons of 12 at 14.50", "Carton 200 × 12 at 14.5"),
        (
            "LT-100 200 Kartons à 12 Stück zu 1,20 EUR pro Stück",
            "Carton 200 × 12 at 14.4",
        ),
        ("LT-100 200箱，每箱12个，单价14.5美元", "Carton 200 × 12 at 14.5"),
        ("LT-100\t200\tbottles\t3", "Bottle 200 ×  at 3"),
        (
            "SKU\tCartons\tPcs/ctn\tPrice\nLT-100\t200\t12\t1.20",
            "Carton 200 × 12 at 1.20 ?",
        ),
        (
            "SKU\tCartons\tPcs/ctn\tPrice\tAmount\nLT-100\t200\t12\t1.20\t2880",
            "Carton 200 × 12 at 14.4",
        ),
    ] {
        let sold = read(block).lines.remove(0).packages.expect(block);
        let found = format!("{:?} {} × {} at {}", sold.kind, sold.count, sold.content, sold.price);
        assert_eq!(found, expected, "{block}");
    }
}

#[test]
fn file_chosen_columns_and_limits() {
    let mut book = rust_xlsxwriter::Workbook::new();
    let sheet = book.add_worksheet();
    sheet.write(0, 1, "Purchase order 4500123").unwrap();
    sheet.write_row(2, 1, ["Artikel", "Menge", "Preis"]).unwrap();
    sheet.write_row(3, 1, [4711.0, 1.125, 0.0385]).unwrap();
    let mut source = LinesSource {
        file: Some(encode_base64(&book.save_to_buffer().unwrap())),
        ..LinesSource::default()
    };
    assert_eq!(
        summary(&read_lines(&source, &products(), None).unwrap()),
        "4711 1.1250 0.0385"
    );
    source.columns = Some(vec![LineColumn::Number, LineColumn::Price, LineColumn::Quantity]);
    assert_eq!(
        summary(&read_lines(&source, &products(), None).unwrap()),
        "4711 0.0385 1.1250"
    );

    let outcome = |text: String, price_list| {
        let source = LinesSource {
            text: Some(text),
            price_list,
            ..LinesSource::default()
        };
        read_lines(&source, &products(), None).map_err(|error| error.code)
    };
    let prices = outcome("LT-100\t3.85\n".repeat(501), Some(true)).unwrap();
    assert_eq!((prices.lines.len(), &*prices.lines[0].price), (501, "3.85"));
    for (text, code) in [
        ("LT-100\t5\n".repeat(501), "sales.too-many-lines"),
        ("Dear Ms Li,\nthank you.".to_owned(), "sales.no-lines"),
        ("x".repeat(2_000_000), "sales.block-large"),
    ] {
        assert_eq!(outcome(text, None).unwrap_err(), code);
    }
}

#[test]
fn known_headers_are_read_in_any_order() {
    let mut blocks = Vec::from(
        [
            "Customer item no.\tQty\tPrice\nLT-100\t24\t3",
            "SKU\tCustomer item no.\tQty\tPrice\nX-9\tLT-100\t24\t3",
            "Artikel\tKartons\tAbrufmenge\tPreis\nLT-100\t2\t24\t3",
        ]
        .map(str::to_owned),
    );
    for name in ["Name", "Goods", "Commodity", "Beschreibung", "名称", "描述"] {
        blocks.push(format!("Price\tQty\t{name}\n3\t24\tTable lamp"));
    }
    for quantity in [
        "Pcs",
        "Stk",
        "Anzahl",
        "Total quantity",
        "Open qty",
        "Qty shipped",
        "Liefermenge",
        "发货数量",
    ] {
        blocks.push(format!("SKU\tPrice\t{quantity}\nLT-100\t3\t24"));
    }
    for price in ["Rate", "EP", "EXW", "CIF", "Net price", "Cost price", "价格"] {
        blocks.push(format!("SKU\t{price}\tQty\nLT-100\t3\t24"));
    }
    let results = blocks.iter().map(|block| (block, summary(&read(block))));
    let wrong: Vec<_> = results.filter(|(_, lines)| lines != "LT-100 24 3").collect();
    assert!(wrong.is_empty(), "{wrong:#?}");

    let cartons = read("Item Cartons Price\nLT-100 200 14.50");
    assert_eq!(summary(&cartons), "LT-100 200 ? 14.5");
}
