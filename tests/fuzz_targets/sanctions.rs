//! The fuzz target for sanctions lists and the names in them, and its seeds.

/// Reads the input as a list. Every name that is kept is one bounded line, and scores stay within their range.
pub fn fuzz_sanctions(bytes: &[u8]) {
    for (name, scores) in app::fuzzing::screen_sanctions_list(bytes) {
        assert!(
            name.chars().count() <= 500 && !name.contains(char::is_control),
            "{name:?}"
        );
        assert!(scores.iter().all(|score| (85..=100).contains(score)), "{name:?}");
    }
}

/// A list in each format.
pub fn seeds() -> Vec<Vec<u8>> {
    let seeds = [
        "36,\"LANXIU, S.A.\",-0- ,\"A] [B\",-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- \r\n\x1a",
        "36,12,\"aka\",\"Юрий Зубрилов\",-0- \r\n",
        "编号;名称;别名\n1;重庆兰秀进出口有限公司;Ευάγγελος|كريم الدروازي\n",
        "<CONSOLIDATED_LIST dateGenerated=\"2020-03-04\"><ENTITIES><ENTITY><FIRST_NAME>A &amp; B</FIRST_NAME>\
         <ENTITY_ALIAS><ALIAS_NAME>C; D</ALIAS_NAME></ENTITY_ALIAS></ENTITY></ENTITIES></CONSOLIDATED_LIST>",
        "<sdnList><sdnEntry><lastName>A</lastName><akaList><aka><lastName>B</lastName></aka></akaList>\
         </sdnEntry></sdnList>",
        "<export><sanctionEntity logicalId=\"1\"><nameAlias wholeName=\"Müller\"/></sanctionEntity></export>",
    ];
    for seed in seeds {
        assert!(
            !app::fuzzing::screen_sanctions_list(seed.as_bytes()).is_empty(),
            "{seed}"
        );
    }
    seeds.map(|seed| seed.as_bytes().to_vec()).to_vec()
}
