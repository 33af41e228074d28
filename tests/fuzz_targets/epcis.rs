//! Fuzz targets for EPCIS documents and queries.

use app::fuzzing;

const XML: &[u8] = include_bytes!("../fixtures/import/files/epcis-1.2.xml");

/// An event that was read is read again unchanged, and its XML is one event, whatever text it holds.
pub fn fuzz_document(bytes: &[u8]) {
    for (event, counts) in fuzzing::round_trip_epcis(bytes) {
        assert!(counts.iter().all(|count| *count == 1), "{event}");
        let again = fuzzing::round_trip_epcis(event.as_bytes());
        assert!(
            again.len() <= 1 && again.iter().all(|(text, _)| *text == event),
            "{event}"
        );
    }
}

/// A parameter that is given twice selects the same.
pub fn fuzz_query(bytes: &[u8]) {
    let query = String::from_utf8_lossy(bytes);
    let once = fuzzing::match_epcis_query(&query, XML);
    let twice = fuzzing::match_epcis_query(&format!("{query}&{query}"), XML);
    assert!(twice.is_none() || twice == once);
}

/// A document in XML, and its events in JSON with and without deviations.
pub(super) fn document_seeds() -> Vec<Vec<u8>> {
    let mut seeds = vec![XML.to_vec()];
    for (event, _) in fuzzing::round_trip_epcis(XML) {
        let deviant = event
            .replace("12.50", "\"12.50\"")
            .replacen('{', r#"{"comment":"x","uom":null,"#, 1);
        seeds.extend([event.into_bytes(), deviant.into_bytes()]);
    }
    seeds
}

/// One query for each kind of parameter.
pub(super) fn query_seeds() -> Vec<Vec<u8>> {
    let queries = [
        "eventType=ObjectEvent|AggregationEvent&GE_eventTime=2026-01-01T00:00:00%2B08:00&EQ_action=ADD",
        "MATCH_anyEPC=urn:epc:idpat:sgtin:4012345.*.*&orderBy=eventTime&orderDirection=ASC&eventCountLimit=3",
        "EQ_ILMD_cbvmda:lotNumber=007&GT_INNER_mes:power=-1.5&EXISTS_mes:line=true&maxEventCount=5",
        "EQ_bizTransaction_po=urn:x:1&LE_quantity=5&EQ_type=Temperature&WD_readPoint=geo:1,2",
    ];
    queries.map(|query| query.as_bytes().to_vec()).to_vec()
}
